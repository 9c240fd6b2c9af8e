import { expect, test } from 'vitest';
import { Random } from '#raft';
import { DEFAULT_SETUP, LocalRun, leaderOf } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { questionsOf, runLesson } from '../course/own-lesson.ts';
import { generateDecision } from '../course/round.ts';
import { choicesOf } from './choices.ts';
import { decisionsIn } from './decision.ts';
import { followFigure2 } from './figure-2.testkit.ts';
import { readAction, writeAction, wrongParts } from './judge.ts';
import { correctionsOf, decisionWords } from './sentences.ts';

const decisionOf = (kind) => generateDecision(kind, 1, WITH_PROGRAMS).decision;
const lesson = (ask, algorithm = 'paper') =>
  runLesson(
    `scenario: a\ncluster:\n  algorithm: ${algorithm}\nsteps:\n  campaign 1\n  ${ask}\n  when leader: scene "b"\n`,
    'en',
    WITH_PROGRAMS,
  );

test('in random runs of five nodes, each decision follows Figure 2 and has one right choice', () => {
  for (let seed = 1; seed <= 12; seed++) {
    const random = new Random(seed);
    const run = new LocalRun({ ...DEFAULT_SETUP, algorithm: 'paper', loss: 200, duplicate: 100, reorder: true }, seed, WITH_PROGRAMS);
    for (let turn = 1; turn <= 30; turn++) {
      run.runTo(run.head.number + 5 + random.below(20));
      const node = 1 + random.below(5);
      run.act({ type: 'request', node: leaderOf(run.head)?.id ?? node, op: { type: 'put', key: 'x', value: `${turn}` } });
      for (const type of [['campaign'], ['crash', 'restart'], [], []][random.below(4)]) run.act({ type, node });
    }
    for (const decision of decisionsIn(run.frames)) {
      expect(wrongParts(decision, followFigure2(decision)), JSON.stringify(decision)).toEqual([]);
      expect(choicesOf(decision, 'en').filter(({ isRight }) => isRight)).toHaveLength(1);
    }
  }
});

test('nextIndex may go back by any amount', () => {
  const decision = decisionOf('lower-next');
  const { key } = decision;
  expect([0, 1, key.next, key.next + 1].map((next) => wrongParts(decision, { ...key, next }))).toEqual([['next'], [], [], ['next']]);
});

test.each([
  ['deny-behind', { term: 0 }, /first move to term \d+ and stay a follower/],
  ['deny-old-term', { term: 0 }, /^Stay in term/],
  ['keep-late', { kept: 1 }, /^Keep your whole log/],
  ['keep-late', { accepts: false }, /^Reply success/],
  ['append', { kept: 0 }, /^Keep entries 1–/],
  ['append', { commit: 0 }, /^Keep commit index/],
  ['reject-other-term', { kept: 1 }, /^You must reject this request/],
  ['commit', { match: 0, next: 1 }, /^Set matchIndex/],
])('in %s, the mistake %j gets the rule that it breaks', (kind, mistake, rule) => {
  const decision = decisionOf(kind);
  expect(correctionsOf(decisionWords('en'), decision, { ...decision.key, ...mistake })).toEqual([expect.stringMatching(rule)]);
});

test('a stored action reads back, and other text does not', () => {
  const { key } = decisionOf('conflict');
  expect([writeAction(key), '2', `${writeAction(key)} 1`].map(readAction)).toEqual([key, undefined, undefined]);
});

test('a lesson asks about the next decision of a node, and explains it', () => {
  const { run } = lesson('ask "?": decision of 2');
  expect([questionsOf(run)[0].decision.kind, run.steps[1].note]).toEqual(['grant', expect.stringMatching(/^Grant: .*both logs are empty/)]);
});

test('a decision on etcd’s algorithm is an error in the line that asks for it', () => {
  expect(lesson('ask "?": decision of 2', 'etcd').trouble).toMatchObject({ code: 'no-decision', line: 6, found: '2' });
});

test('a decision takes no written choices', () => {
  expect(lesson('ask "?": decision of 2\n  choice "a" correct').problems).toMatchObject([{ code: 'unexpected', line: 7 }]);
});
