import { expect, test } from 'vitest';
import { answerFor, chooseVersion } from './grading-version.ts';

const version = (title, outcome, seed = 7) => ({
  format: 'flotilla-assignment',
  version: 1,
  title,
  seed,
  items: [{ type: 'change', text: 'A vote is forgotten.', outcome, link: '?tab=own-raft' }],
});
const HANDED_OUT = version('Week 3', 'harmless');
const CORRECTED = version('Week 3', 'unsafe');
const RENAMED = version('Week 3, corrected', 'unsafe');
const NEXT_WEEK = version('Week 4', 'stalls');
const RESULTS = [{ ok: true, source: 'a.json', document: { format: 'flotilla-result', title: 'Week 3' } }];
const choose = (drafts, answer, kept = HANDED_OUT) => chooseVersion(kept, RESULTS, Object.entries(drafts), answer);

test.each([
  ['the only one with the seed and title', { a: CORRECTED }, CORRECTED],
  ['the same beside next week’s copy', { b: NEXT_WEEK, a: CORRECTED }, CORRECTED],
  ['either of two equal ones', { a: CORRECTED, b: { ...CORRECTED } }, CORRECTED],
  ['the handed-out copy, without any in Teach', {}, HANDED_OUT],
  ['the handed-out copy, beside another assignment with its title', { a: version('Week 3', 'unsafe', 8) }, HANDED_OUT],
  ['the handed-out copy, if only the title has changed', { a: version('Week three', 'harmless') }, HANDED_OUT],
  ['nothing yet, if several have the title', { a: CORRECTED, b: version('Week 3', 'stalls') }, undefined],
  ['nothing yet, after a correction with a new title', { a: RENAMED }, undefined],
  ['nothing yet, if only next week’s copy is left', { a: NEXT_WEEK }, undefined],
])('the version that grades is %s', (_what, drafts, expected) => {
  expect(choose(drafts).chosen?.assignment).toBe(expected);
});

test('each answer is remembered while the assignments are edited', () => {
  const asked = choose({ a: RENAMED, b: NEXT_WEEK });
  const edited = { a: version(RENAMED.title, 'stalls'), b: version('Week 4', 'unsafe') };
  const chosen = asked.options.map((option) => choose(edited, answerFor(asked, option)).chosen.assignment);
  expect(chosen).toEqual([edited.a, edited.b, HANDED_OUT]);
});

test('an answer does not follow an assignment that becomes next week’s, and does not apply to other results', () => {
  const asked = choose({ a: RENAMED });
  const answer = answerFor(asked, asked.options[0]);
  expect(choose({ a: NEXT_WEEK }, answer, RENAMED).chosen).toBeUndefined();
  expect(choose({ a: RENAMED }, { ...answer, title: 'Week 2' }).chosen).toBeUndefined();
});
