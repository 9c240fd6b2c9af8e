/** Figure 8 refutes "on a majority, so every later leader has it". The entry must be stored on a majority in its own term. */
import { expect, test } from 'vitest';
import { courseSection } from './chapters/sections.ts';
import { unitSections } from './lectures/files.ts';
import { proofText } from './proofs/words.ts';

const FILES = import.meta.glob(['./*/*.md', '/src/**/*.raft'], { query: '?raw', import: 'default', eager: true });
const LINES = Object.values(FILES).flatMap((text) => text.split('\n'));

const WORDS = [
  {
    language: 'en',
    majority: /majorit/i,
    conclusion: /(?:later|future) leader|cannot be (?:lost|overwritten|forgotten)|(?:it|entry|term) is safe\b/i,
    premise: /own term/,
    citation: 'By Leader Completeness',
  },
  {
    language: 'zh',
    majority: /多数/,
    conclusion: /(?:之后|未来)的?每个领导者|不会再?被?(?:丢失|替换|覆盖|遗忘)/,
    premise: /自己的?任期/,
    citation: '根据领导者完整性',
  },
];

test.each(WORDS)('in $language, a paragraph that infers safety from a majority names the entry’s own term', (words) => {
  const inferences = LINES.filter((line) => words.majority.test(line) && words.conclusion.test(line));
  expect(inferences.length).toBeGreaterThan(3);
  expect(inferences.filter((line) => !words.premise.test(line))).toEqual([]);
});

test.each(WORDS)(
  'in $language, the chapter, the figure, the slide and the summary have the commit rule',
  ({ language, premise, citation }) => {
    const { title, reason } = courseSection('leader-completeness', language);
    const slide = unitSections('safety', language).find(({ head }) => title.toLowerCase().endsWith(head.slice(2).toLowerCase()));
    const [, , , completeness, safety] = courseSection('summary-argument', language).problem.split('\n');
    const { claim, method } = proofText('proof-leader-completeness', language);
    for (const text of [reason, slide.text, completeness, claim, method]) expect(text).toMatch(premise);
    expect(safety).toContain(citation);
  },
);
