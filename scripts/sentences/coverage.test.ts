import { expect, test } from 'vitest';
import { EN } from '#view/text';
import { SettlingRun } from '../../src/view/step/outcome/outcome.testkit.ts';
import { pathsOf } from '../checks/catalogue-keys.ts';
import { Evidence } from './evidence.testkit.ts';
import { CHECKS, problemsOfText } from './verify.testkit.ts';

/** Labels, names, buttons and the glue between clauses claim nothing. */
const NO_CLAIM =
  /^summary\.(since|label|name|allLines|goToStep|keep|unavailable|unsupported|headline\.(sentence|withWrites))|^outcome\.(lastEvent|\w+Button)|\.label$/;

test('every kind of sentence in outcomes and comparisons has a check', () => {
  const { summary, outcome, compare, harm } = EN;
  const scenes = { clause: EN.scenes.clause, reason: EN.scenes.reason };
  const { splitVote, noMajority, droppedVote, outdatedLog, staleLeader } = EN.story.reason;
  const story = { reason: { splitVote, noMajority, droppedVote, outdatedLog, staleLeader } };
  const kinds = pathsOf({ summary, outcome, harm, scenes, story, compare: { absent: compare.absent, leaderless: compare.leaderless } }).map(
    (path) => path.join('.'),
  );
  const checked = new Set(CHECKS.flatMap(({ keys }) => keys));
  expect(kinds.filter((kind) => !NO_CLAIM.test(kind) && !checked.has(kind))).toEqual([]);
});

const written = new SettlingRun({ voters: 3, firstTimeouts: [150, 290, 290] }, 1).wait(300_000).write('7');
const { to } = written.settle();

test.each([
  ['Node 1 led throughout, and x=7 is committed.', []],
  ['Node 2 led throughout, and x=7 is committed.', ['Untrue: Node 2 led throughout']],
  ['An acknowledged write is lost: x=7.', ['Untrue: An acknowledged write is lost: x=7']],
  ['x=7 was refused. Node 3 is down.', ['Untrue: x=7 was refused', 'Untrue: Node 3 is down']],
  ['Node 1 (term 1, transferred).', ['Untrue: Node 1 (term 1, transferred)']],
  ['No further campaign.', ['No check: No further campaign']],
])('after one write, “%s” has the problems %j', (text, problems) => {
  expect(problemsOfText(new Evidence(written.run, 0, to), text)).toEqual(problems);
});
