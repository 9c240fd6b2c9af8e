/** A fact that the table leaves to an aspect of the account gets no sentence of its own, so that aspect must tell what it means. */
import { expect, test } from 'vitest';
import { SettlingRun } from '../../src/view/narrator/range/outcome.testkit.ts';
import { withScenes } from '../../src/view/narrator/tests/demonstrations.testkit.ts';
import { EVENT_TABLE, FACT_TABLE } from '../../src/view/summary/fact-table.ts';
import { sceneOutcomes } from './scenes.testkit.ts';
import { captionOf, flattened, tellInBoth } from './verify.testkit.ts';

const led = (options) => new SettlingRun({ voters: 3, firstTimeouts: [150, 290, 290], ...options }, 1).wait(300_000);
const isolate = (node) => ({ type: 'partition', groups: [[node], [1, 2, 3].filter((id) => id !== node)] });
const crash = (node) => ({ type: 'crash', node });
const transfer = (to, node = 1) => ({ type: 'transfer-leader', node, to });
const read = (local) => ({ type: 'request', node: 1, op: { type: 'get', key: 'x', ...(local && { local }) } });
const remove = (...ids) => ({
  type: 'conf-change',
  node: 1,
  changes: ids.map((nodeId) => ({ type: 'ConfChangeRemoveNode', nodeId })),
  transition: 'ConfChangeTransitionAuto',
  v1: false,
});
const filter = (drop, hold = []) => ({ type: 'filter', from: 1, to: 3, both: false, drop, hold });
const HEAL = { type: 'heal-all' };

/** Node 3 is down, and the leader has compacted the entries that it lacks. */
const compacted = (options) =>
  led({ catchUpEntries: 0, ...options })
    .give(crash(3))
    .write('1')
    .write('2')
    .wait(100_000)
    .give({ type: 'snapshot', node: 1 })
    .wait(400_000);
const restarted = (run) => run.give({ type: 'restart', node: 3 });
const overwritten = (options) => led(options).give(isolate(1)).write('1', 1).write('2', 1).wait(700_000).give(HEAL);

/** Each row has a run, the facts that it shows, and a part of a claim that its caption must have in the scene of each fact. */
const RUNS = [
  [
    () => led({ voters: 5, firstTimeouts: [150, 290, 290, 290, 290] }).give(remove(4, 5)),
    'SwitchedConfig ConfApplied AutoLeaveProposed',
    { type: 'configuration', wasJoint: true },
  ],
  [() => led({ voters: 1, firstTimeouts: [150] }).give(remove(1)), 'ConfCancelled', { cause: { reason: 'impossible' } }],
  [() => led({ checkQuorum: true }).give(crash(2), crash(3)), 'QuorumLost BecameFollower', { statement: 'majority-down' }],
  [() => led().give(crash(1)), 'BecameLeader', { type: 'took-over' }],
  [() => led().give(crash(3)), 'Crashed', { type: 'keeps-majority', absences: [{ cause: 'down', nodes: [3] }] }],
  [() => led().write('1'), 'Applied', { verdict: 'committed' }],
  [() => led().give(read()), 'ReadServed', { type: 'read-returned' }],
  [() => led().give(read(true)), 'LocalReadServed', { service: { way: 'local' } }],
  [
    () => led().give(crash(1)).wait(160_000).give(isolate(2)).wait(400_000).write('1', 2),
    'RequestDropped',
    { cause: { reason: 'no-leader' } },
  ],
  [() => led({ callTimeout: 100_000 }).give(crash(2), crash(3), read()).wait(200_000), 'call-timeout', { verdict: 'unanswered' }],
  [() => led().give(transfer(2)), 'TransferStarted TimeoutNowAtOnce', { type: 'handed-over', to: 2 }],
  [() => led().write('1').give(transfer(2)), 'TimeoutNowAfterCatchUp', { verdict: 'transferred' }],
  [() => led().give(transfer(1)), 'TransferToSelfIgnored', { cause: { reason: 'already-leader' } }],
  [() => led({ learners: 1 }).give(transfer(4)), 'TransferToLearnerIgnored', { cause: { reason: 'learner' } }],
  [() => led().give(crash(2), transfer(2), transfer(3)), 'TransferReplaced', { cause: { reason: 'replaced' } }],
  [() => led().give({ type: 'forget-leader', node: 2 }, transfer(3, 2)), 'TransferDroppedNoLeader', { cause: { reason: 'no-leader' } }],
  [overwritten, 'ConflictFound', { verdict: 'discarded' }],
  [() => restarted(compacted()), 'SnapshotSent SnapshotInstalled', { type: 'catch-up', way: 'snapshot' }],
  [() => restarted(compacted().give(filter(['MsgSnap']))), 'SnapshotFailed', { stall: 'dropsSnapshots' }],
];

test.each(RUNS.flatMap(([makeRun, facts, claim]) => facts.split(' ').map((fact) => [fact, makeRun, claim])))(
  '%s reaches the caption',
  (fact, makeRun, claim) => {
    const settling = makeRun();
    settling.settle();
    const run = withScenes(settling);
    const scenes = sceneOutcomes(run).map((outcome) => tellInBoth(run, outcome));
    const hasFact = ({ evidence }) =>
      evidence.frames.slice(evidence.from + 1).some(({ event, facts }) => [event, ...facts].some(({ type }) => type === fact));
    const claims = scenes.filter(hasFact).flatMap(({ told }) => flattened(captionOf(told[0])));
    expect(claims).toContainEqual(expect.toSatisfy((each) => isLike(each, claim)));
  },
);

function isLike(value, pattern) {
  return typeof pattern === 'object' ? Object.entries(pattern).every(([key, part]) => isLike(value?.[key], part)) : value === pattern;
}

test('every row that names an aspect has a run', () => {
  const rows = Object.entries({ ...FACT_TABLE, ...EVENT_TABLE }).filter(
    ([, row]) => typeof row === 'string' && !['routine', 'outside'].includes(row),
  );
  expect(RUNS.flatMap(([, facts]) => facts.split(' ')).sort()).toEqual(rows.map(([fact]) => fact).sort());
});
