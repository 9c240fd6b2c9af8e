import { expect, test } from 'vitest';
import type { Command, Frame } from '#sim';
import { lastTwo, run, settledRun, until } from '#testkit/sim/run';
import { EN } from '../text/en.ts';
import { narrate } from './clauses.testkit.ts';

function tell(frame: Frame, frames: readonly Frame[]) {
  return narrate(frame, frames[frame.number - 1], EN);
}

test('a timeout in manual mode names no time, because the clock of the run does not show it', () => {
  const { world } = settledRun();
  const node = world.head.nodes.find(({ state }) => state === 'StateFollower').id;
  for (const command of [
    { type: 'manual', on: true },
    { type: 'timeout', node },
  ])
    world.act(command);
  until(world, ({ nodes }) => nodes[node - 1].state === 'StateCandidate');
  expect(tell(world.head, world.frames).because).toBe('Its election timeout elapsed with no message from a leader.');
});

test('an election is told from the timer to the win, with reasons', () => {
  const world = run({ firstTimeouts: [150, 290, 290, 290, 290] });
  until(world, ({ nodes }) => nodes[0]?.state === 'StateLeader');
  const told = world.frames.map((frame) => tell(frame, world.frames));
  const stands = told.find(({ what }) => what === 'Node 1 becomes a candidate and starts term 1.');
  expect(stands?.because).toBe('Its election timeout elapsed: no message from a leader for 150 ms.');
  expect(told.some(({ what }) => what === 'Node 2 votes for node 1 in term 1.')).toBe(true);
  expect(told.at(-1)).toMatchObject({
    what: 'Node 1 wins the election and becomes leader of term 1.',
    because: expect.stringMatching(/^A majority has voted for it: nodes 1, \d and \d\.$/),
  });
});

test('a refused vote names the rule that refused it', () => {
  const world = run({ firstTimeouts: [150, 151, 290, 290, 290] });
  const frame = until(world, ({ facts }) => facts.some((fact) => fact.type === 'VoteRejected'));
  expect(tell(frame, world.frames).because).toBe('In term 1 it has already voted for itself, and a node votes only once per term.');
});

test('a log that is behind is refused with both ends named', () => {
  const { world, leader } = settledRun();
  const behind = (leader % 5) + 1;
  world.act({ type: 'partition', groups: [[behind], [1, 2, 3, 4, 5].filter((id) => id !== behind)] });
  world.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: '1' } });
  until(world, ({ nodes }) => nodes[leader - 1]?.commit === 2);
  world.act({ type: 'heal-all' });
  world.act({ type: 'campaign', node: behind });
  const frame = until(world, ({ facts }) => facts.some((fact) => fact.type === 'VoteRejected' && fact.reason === 'log-behind'));
  expect(tell(frame, world.frames).because).toBe(
    `Node ${behind}’s log ends at entry 1 of term 1. The voter’s log ends at entry 2 of term 1, and is more up-to-date because it is longer.`,
  );
});

test('a follower behind a compaction is told by what its disk holds, and a snapshot by how far it and the compaction go', () => {
  const { world, leader } = settledRun({ catchUpEntries: 2 });
  const behind = (leader % 5) + 1;
  world.act({ type: 'partition', groups: [[behind], [1, 2, 3, 4, 5].filter((id) => id !== behind)] });
  for (let i = 0; i < 5; i++) world.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: String(i) } });
  until(world, ({ nodes }) => nodes[leader - 1]?.applied === 6);
  world.act({ type: 'snapshot', node: leader });
  expect(narrate(world.head, world.frames.at(-2), EN, world.setup).so).toMatch(
    /^The snapshot covers all entries up to 6\. The log keeps the last 2 /,
  );
  world.act({ type: 'snapshot', node: leader });
  expect(tell(world.head, world.frames).so).toBe('Nothing happens: no entry has been applied since the last snapshot.');
  until(world, ({ nodes }) => nodes[leader - 1]?.durable.snapshot.index === 6);
  expect(tell(world.head, world.frames).what).toBe(`Node ${leader} has persisted its snapshot up to entry 6.`);

  world.act({ type: 'heal-all' });
  until(world, ({ nodes }) => nodes[behind - 1]?.durable.last.index === 6);
  expect(tell(world.head, world.frames).what).toBe(`Node ${behind} has persisted its snapshot up to entry 6.`);
  until(world, ({ event }) => event.type === 'feedback');
  expect(tell(world.head, world.frames).so).toBe(`It probes node ${behind} from entry 7, after the next reply.`);
});

test('a commit is told with what made it one', () => {
  const { world, leader } = settledRun();
  world.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: '1' } });
  const frame = until(world, ({ nodes }) => nodes[leader - 1]?.commit === 2);
  const { what, because, so } = tell(frame, world.frames);
  expect(what).toBe('x=1 is committed.');
  expect(because).toMatch(/^A majority has entry 2 \(nodes \d, \d and \d\), and the entry is from the leader’s own term 1\.$/);
  expect(so).toContain('The leader applies it and notifies its followers.');
  expect(so).toContain('The client receives the response to put x = 1: done.');
});

test('a command is told as what happens, whoever gave it, and as nothing when it could do nothing', () => {
  const { world, leader } = settledRun();
  world.act({ type: 'crash', node: leader });
  expect(narrate(...lastTwo(world), EN)).toMatchObject({ what: `Node ${leader} crashes.` });
  world.act({ type: 'crash', node: leader });
  expect(narrate(...lastTwo(world), EN).because).toBe('Nothing happens: the node is down.');
  world.act({
    type: 'partition',
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
  });
  expect(narrate(...lastTwo(world), EN).what).toBe('Network partition: {1, 2} and {3, 4, 5}.');
});

test('groups that share a node are told by their shape, and not as a partition', () => {
  const { world } = settledRun();
  world.act({ type: 'partition', groups: [1, 3, 4, 5].map((id) => [2, id]) });
  expect(narrate(...lastTwo(world), EN).what).toBe('Only node 2 reaches the others.');
});

/** Anything a person can do, at node a (and b), from a number. */
function someCommand(dice: number): Command {
  const node = (dice % 5) + 1;
  const to = ((dice >>> 3) % 5) + 1;
  const message = dice % 400;
  const commands: readonly Command[] = [
    { type: 'request', node, op: { type: 'put', key: 'k', value: String(dice % 9) } },
    { type: 'request', node, op: { type: 'get', key: 'k' } },
    { type: 'request', node, op: { type: 'cas', key: 'k', expect: '3', value: '4' } },
    { type: 'request', node, op: { type: 'delete', key: 'k' } },
    { type: 'crash', node },
    { type: 'restart', node },
    { type: 'pause', node },
    { type: 'resume', node },
    { type: 'campaign', node },
    { type: 'transfer-leader', node, to },
    { type: 'forget-leader', node },
    { type: 'snapshot', node },
    { type: 'cut', from: node, to, both: dice % 2 === 0 },
    { type: 'heal', from: node, to, both: dice % 2 === 0 },
    { type: 'heal-all' },
    { type: 'partition', groups: [[node], [to]] },
    { type: 'link', from: node, to, both: true, latency: 20_000, loss: 200 },
    { type: 'drop', message },
    { type: 'hold', message },
    { type: 'release', message },
    { type: 'deliver', message },
    { type: 'delay', message, micros: 5_000 },
    { type: 'duplicate', message },
    { type: 'flush-latency', node, micros: 9_000 },
  ];
  return commands[(dice >>> 6) % commands.length] as Command;
}

test('every frame of any run has a sentence, and none has a hole in it', () => {
  const kinds = new Set<string>();
  for (let seed = 1; seed <= 24; seed++) {
    const odd = seed % 2 === 1;
    const world = run(
      { preVote: odd, checkQuorum: seed % 3 === 0, snapshotEvery: odd ? 3 : 0, catchUpEntries: 1, asyncStorageWrites: seed % 4 === 0 },
      seed,
    );
    for (let i = 1, dice = seed * 7_919; i <= 90; i++) {
      dice = (Math.imul(dice, 1_103_515_245) + 12_345) >>> 0;
      world.runTo(world.head.number + (dice >>> 28));
      world.act(someCommand(dice >>> 4));
    }
    for (const frame of world.frames) {
      const { what, because = '', so = '' } = tell(frame, world.frames);
      expect(what).toMatch(/[.…]$/);
      expect(`${what} ${because} ${so}`).not.toMatch(/undefined|NaN|null|\[object|node 0\b/);
      kinds.add(frame.event.type);
    }
  }
  expect([...kinds].sort()).toEqual(expect.arrayContaining(['boot', 'command', 'deliver', 'origin', 'stored', 'timer']));
});
