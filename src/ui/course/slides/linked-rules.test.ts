import { expect, test } from 'vitest';
import { RULE_CATALOGUE, ruleAddress } from '#scenario';
import { unitSections } from '../content/lectures/files.ts';
import { linkedRules, storiesOnSlide, unknownRuleLinks } from './linked-rules.ts';

const idsOf = (rules) => rules.map(({ id }) => id);

test('a slide links to each rule once, and code, unknown rules and links to a step do not count', () => {
  const text = '**[a](#rule-fsync)** [b](#rule-learners) [c](#rule-fsync) `[d](#rule-no-op)` [e](#rule-none) [f](#rule-majority?step=3)';
  expect(idsOf(linkedRules(text))).toEqual(['fsync', 'learners']);
});

test('a copied address tells its story like the bare one, also on a line that ends with a space', () => {
  const link = '[a](#rule-one-vote?step=13&versus=change+vote-twice)';
  const parts = [`See ${link}.`, `${link} \nMore`, link.replace(')', ' "optional")')].map((text) => ({ text }));
  expect(parts.map(({ text }) => idsOf(linkedRules(text)))).toEqual([['one-vote'], ['one-vote'], ['one-vote']]);
  expect(parts.map((_part, position) => idsOf(storiesOnSlide(parts, position)))).toEqual([['one-vote'], ['one-vote'], []]);
});

test.each(['?versus=voters+5', '?seed=7', '?step=13&versus=change+vote-twice&mark=3'])('a rule with %s is an ordinary run', (query) => {
  expect(linkedRules(`[a](#rule-one-vote${query})`)).toEqual([]);
});

test('a later slide repeats a story only if the link has a line of its own', () => {
  const parts = ['See [a](#rule-fsync).', '[a](#rule-fsync) and [b](#rule-no-op)', 'Again:\n[a](#rule-fsync)'].map((text) => ({ text }));
  expect(parts.map((_part, position) => idsOf(storiesOnSlide(parts, position)))).toEqual([['fsync'], ['no-op'], ['fsync']]);
});

test('an optional link only offers its story, and leaves it to a later slide', () => {
  const parts = ['**[a](#rule-fsync "optional")**', 'See [a](#rule-fsync).', '[a](#rule-fsync "optional")'].map((text) => ({ text }));
  expect(parts.map(({ text }) => idsOf(linkedRules(text)))).toEqual([['fsync'], ['fsync'], ['fsync']]);
  expect(parts.map((_part, position) => idsOf(storiesOnSlide(parts, position)))).toEqual([[], ['fsync'], []]);
});

const LISTED = ['elections', 'safety', 'practice'];
const LECTURES = [...LISTED, 'lecture-1', 'lecture-2', 'lab'];
const slideTexts = (language, names = LECTURES) => names.flatMap((name) => unitSections(name, language)).map(({ text }) => text);

test('the lectures link only to listed rules, and to the same ones in both languages', () => {
  const written = slideTexts('en').map((text) => text.match(/#rule-[^ )]*/g) ?? []);
  expect(RULE_CATALOGUE.map(ruleAddress)).toEqual(expect.arrayContaining(written.flat()));
  for (const language of ['en', 'zh']) expect(slideTexts(language).map((text) => linkedRules(text).map(ruleAddress))).toEqual(written);
});

test('the lectures link to every rule of the course’s summary', () => {
  const linked = slideTexts('en', LISTED).flatMap(linkedRules);
  expect(idsOf(RULE_CATALOGUE.filter((rule) => rule.protects !== undefined && !linked.includes(rule)))).toEqual([]);
});

test('a mistyped rule is reported once, and other links are not', () => {
  const text = '[a](#rule-prevote) [b](#rule-prevote) [c](#rule-pre-vote?step=3) [d](#figure-8) `[e](#rule-none)`';
  expect(unknownRuleLinks(text)).toEqual(['#rule-prevote']);
});
