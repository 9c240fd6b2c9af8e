import { expect, test } from 'vitest';
import type { ConfChangeSingle } from '#raft';
import type { Command } from '../command.ts';
import type { Frame } from '../frame.ts';
import { leaderOf } from '../index.ts';
import { LocalRun } from '../local-run.ts';
import { type ClusterSetup, DEFAULT_SETUP } from '../setup.ts';
import { regionFrame } from './region-frame.ts';

const ONE: ClusterSetup = { ...DEFAULT_SETUP, voters: 4, epochs: true, regions: [{ from: 'a', on: [1, 2, 3] }] };

const put = (key: string, node = 1, value = '1'): Command => ({ type: 'request', node, op: { type: 'put', key, value } });

function until(run: LocalRun, is: (frame: Frame) => boolean): Frame {
  for (let step = 0; step < 5_000 && !is(run.head); step += 1) run.step();
  return is(run.head) ? run.head : expect.unreachable();
}

const leader = (run: LocalRun) => leaderOf(regionFrame(run.head, 1))?.id ?? 0;
const member = (frame: Frame, node: number) => regionFrame(frame, 1).nodes[node - 1]?.member;
const facts = (frame: Frame) => (frame.regions ?? []).flatMap((own) => (own.number === frame.number ? own.facts : []));

function change(run: LocalRun, changes: readonly ConfChangeSingle[], transition: 'Auto' | 'JointExplicit' = 'Auto'): Frame {
  const before = member(run.head, leader(run))?.info?.epoch.members ?? 0;
  run.act({ type: 'conf-change', node: leader(run), changes, transition: `ConfChangeTransition${transition}`, v1: false });
  return until(run, (frame) => leader(run) !== 0 && (member(frame, leader(run))?.info?.epoch.members ?? 0) > before);
}

/** The leader is another node than 1, and b = 1 is applied. */
function ready(): LocalRun {
  const run = new LocalRun(ONE, 4);
  until(run, (frame) => regionFrame(frame, 1).nodes.filter(({ lead }) => lead !== 0).length === 3);
  if (leader(run) === 1) run.act({ type: 'transfer-leader', node: 1, to: 2 });
  until(run, () => leader(run) > 1);
  run.act(put('b'));
  until(run, ({ nodes }) => nodes.filter(({ pairs }) => pairs.has('b')).length === 3);
  return run;
}

/** As placement would: a learner, its snapshot, both changes of votes at once, and out. */
function moved(run: LocalRun, from: number, to: number): void {
  change(run, [{ type: 'ConfChangeAddLearnerNode', nodeId: to }]);
  until(run, (frame) => regionFrame(frame, 1).nodes[to - 1]?.pairs.has('b') === true);
  change(
    run,
    [
      { type: 'ConfChangeAddNode', nodeId: to },
      { type: 'ConfChangeAddLearnerNode', nodeId: from },
    ],
    'JointExplicit',
  );
  change(run, []);
  change(run, [{ type: 'ConfChangeRemoveNode', nodeId: from }]);
}

test('a region moves from one node to another: a learner, a snapshot, a joint configuration, a tombstone; the epoch counts it all', () => {
  const run = ready();
  const epochs: string[] = [];
  const note = () =>
    epochs.push(`${member(run.head, leader(run))?.info?.epoch.members},${member(run.head, leader(run))?.info?.epoch.keys}`);
  note();
  change(run, [{ type: 'ConfChangeAddLearnerNode', nodeId: 4 }]);
  note();
  const begun = until(run, (frame) => member(frame, 4) !== undefined);
  expect(member(begun, 4)).toEqual({ info: undefined, life: 4, isGone: false });
  expect(regionFrame(begun, 1).event).toMatchObject({ type: 'boot', node: 4 });
  until(run, (frame) => regionFrame(frame, 1).nodes[3]?.pairs.has('b') === true);
  change(
    run,
    [
      { type: 'ConfChangeAddNode', nodeId: 4 },
      { type: 'ConfChangeAddLearnerNode', nodeId: 1 },
    ],
    'JointExplicit',
  );
  note();
  change(run, []);
  note();
  change(run, [{ type: 'ConfChangeRemoveNode', nodeId: 1 }]);
  note();
  expect(epochs).toEqual(['3,1', '4,1', '6,1', '8,1', '9,1']);
  run.act(put('c', leader(run)));
  until(run, ({ nodes }) => nodes.filter(({ pairs }) => pairs.has('c')).length === 3);
  expect(run.head.regions?.flatMap(({ violations }) => violations)).toEqual([]);
});

test('who was removed leaves a tombstone; who comes back is another member, and no old message reaches it', () => {
  const run = ready();
  // A message to node 1 that is held until node 1 is somebody else.
  run.act(put('c', leader(run)));
  const { id: held = 0 } = regionFrame(run.head, 1).flights.find(({ message: { to, entries } }) => to === 1 && entries.length > 0) ?? {};
  run.act({ type: 'hold', message: held });
  moved(run, 1, 4);
  expect(member(run.head, 1)).toMatchObject({ life: 0, isGone: false });
  // It has not heard of its removal: its call for votes is answered by a farewell.
  run.act({ type: 'campaign', node: 1 });
  const gone = until(run, (frame) => member(frame, 1)?.isGone === true);
  expect(facts(gone)).toContainEqual({ type: 'MemberLeft', life: 0 });
  expect(regionFrame(gone, 1).nodes[0]).toMatchObject({ health: 'down', term: 0, log: { length: 0 }, pairs: new Map() });

  change(run, [{ type: 'ConfChangeAddLearnerNode', nodeId: 1 }]);
  const back = until(run, (frame) => member(frame, 1)?.isGone === false);
  expect(member(back, 1)).toMatchObject({ life: 10 });
  run.act({ type: 'release', message: held });
  const ignored = until(run, (frame) => facts(frame).some(({ type }) => type === 'LetterIgnored'));
  expect(facts(ignored)).toContainEqual({ type: 'LetterIgnored', from: leader(run), reason: 'receiver' });
  const whole = until(run, (frame) => regionFrame(frame, 1).nodes[0]?.pairs.has('c') === true);
  expect(whole.regions?.flatMap(({ violations }) => violations)).toEqual([]);
});
