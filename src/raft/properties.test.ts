/**
 * Bare cores on a network that loses, repeats and reorders, with crashes: the five properties of Raft (paper, figure 3), and progress.
 * Also covers the behaviour of etcd's TestLeaderElectionOverwriteNewerLogsPreVote, TestCandidateSelfVoteAfterLostElectionPreVote,
 * TestBasicProgress, TestRestart, TestPause.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { AppliedChange, Options } from './cluster.testkit.ts';
import { bytes, cluster, TestNode } from './cluster.testkit.ts';
import { changeConfig } from './members/confchange.ts';
import type { Message } from './message.ts';
import { Random } from './random.ts';
import type { Rules } from './rules.ts';
import { RULES } from './rules.ts';
import type { ConfChangeSingle, ConfChangeV2, Entry, Index, NodeId, Term } from './types.ts';

/** How often each happens. `calm`: for a while everything arrives, in order. `change`: the leader is asked for other members. */
const STEPS = {
  tick: 4,
  calm: 4,
  deliver: 12,
  repeat: 2,
  lose: 2,
  propose: 4,
  campaign: 1,
  compact: 2,
  crash: 1,
  'crash-unsaved': 1,
  change: 0,
};

interface Step {
  readonly type: keyof typeof STEPS;
  /** Which node, or which message on its way. */
  readonly pick: number;
}

function text(entry: Entry): string {
  return `${entry.term}/${entry.index} ${entry.data === undefined ? '' : new TextDecoder().decode(entry.data)}`;
}

/** As `expect(found).toBe(wanted)`, which costs more than what is compared: it is asked a million times. */
function expectSame(found: string | undefined, wanted: string): void {
  if (found !== wanted) expect(found).toBe(wanted);
}

class World {
  readonly nodes: TestNode[];
  queue: Message[] = [];
  private proposed = 0;
  private readonly leaders = new Map<Term, NodeId>();
  /** What was committed first at an index, and what was applied. */
  private readonly committed = new Map<Index, string>();
  private readonly leaderLogs = new Map<NodeId, { readonly term: Term; readonly firstIndex: Index; readonly log: readonly string[] }>();
  private readonly checkedApplied = new Map<NodeId, number>();

  constructor(size: number, seed: number, options: Options) {
    const voters = Array.from({ length: size }, (_, i) => i + 1);
    const random = new Random(seed);
    this.nodes = voters.map((id) => new TestNode(id, { voters, options: { ...options, random: (n) => random.below(n) } }));
  }

  take({ type, pick }: Step): void {
    const node = this.nodes[pick % this.nodes.length] as TestNode;
    switch (type) {
      case 'tick':
        return this.send(node.tick(5));
      case 'propose':
        node.raw.propose(bytes(`${++this.proposed}`));
        return this.send(node.settle());
      case 'campaign':
        node.raw.campaign();
        return this.send(node.settle());
      case 'compact':
        if (node.raw.applied >= node.raw.firstIndex) {
          node.storage.createSnapshot(node.raw.applied, node.raw.appliedConfig, undefined);
          node.storage.compact(node.raw.applied);
        }
        return;
      case 'calm':
        for (let count = 0; count < 20 && this.queue.length > 0; count++) this.deliver(this.queue.shift() as Message);
        return;
      case 'crash':
        node.restart();
        return this.send(node.settle());
      case 'change':
        return this.change(pick);
      default:
        return this.carry(type, pick);
    }
  }

  /** Whichever node leads is asked to change the members, if that is possible. */
  private change(pick: number): void {
    const change = changeOf(pick, this.nodes.length);
    for (const node of this.nodes.filter(({ raw }) => raw.state === 'StateLeader')) {
      if (changeConfig(node.raw.config, change).ok) node.raw.proposeConfChange(change, false);
      this.send(node.settle());
    }
  }

  /** Something happens to one message on its way, not always the oldest. */
  private carry(type: Step['type'], pick: number): void {
    const place = pick % Math.min(8, this.queue.length);
    const m = this.queue[place];
    if (m === undefined) return;
    if (type !== 'repeat') this.queue.splice(place, 1);
    const arrives = type === 'deliver' || type === 'repeat';
    if (arrives) this.deliver(m);
    if (type === 'crash-unsaved') {
      // It has heard the message, and nothing of what it made of it is saved or sent.
      this.node(m.to).raw.step(m);
      this.node(m.to).restart();
      this.send(this.node(m.to).settle());
    }
    // The transport knows what became of a snapshot.
    if (m.type === 'MsgSnap') this.node(m.from).raw.reportSnapshot(m.to, arrives);
  }

  deliver(m: Message): void {
    this.node(m.to).raw.step(m);
    this.send(this.node(m.to).settle());
    if (m.type === 'MsgSnap') this.node(m.from).raw.reportSnapshot(m.to, true);
  }

  private send(messages: readonly Message[]): void {
    this.queue.push(...messages);
  }

  private node(id: NodeId): TestNode {
    return this.nodes[id - 1] as TestNode;
  }

  /** From now on everything arrives, in order, and time goes on for everybody. */
  heal(): void {
    for (let round = 0; round < 120; round++) {
      for (const node of this.nodes) this.send(node.tick(1));
      for (let m = this.queue.shift(); m !== undefined; m = this.queue.shift()) this.deliver(m);
      if (round % 10 === 9) this.check();
    }
  }

  check(): void {
    for (const node of this.nodes) {
      const log = node.raw.entriesFrom(node.raw.firstIndex).map(text);
      if (node.raw.state === 'StateLeader') this.checkLeader(node, log);
      this.checkCommitted(node, log);
      this.checkApplied(node);
    }
    this.checkMatching();
  }

  /** Election safety; leaders only append; leader completeness. */
  private checkLeader(node: TestNode, log: readonly string[]): void {
    const { id, raw } = node;
    expect(this.leaders.get(raw.term) ?? id).toBe(id);
    if (!this.leaders.has(raw.term)) {
      this.leaders.set(raw.term, id);
      for (const [index, entry] of this.committed) {
        if (index >= raw.firstIndex) expectSame(log[index - raw.firstIndex], entry);
      }
    }
    const before = this.leaderLogs.get(id);
    if (before?.term === raw.term) {
      const kept = before.log.slice(Math.max(0, raw.firstIndex - before.firstIndex));
      expectSame(log.slice(0, kept.length).join('\n'), kept.join('\n'));
    }
    this.leaderLogs.set(id, { term: raw.term, firstIndex: raw.firstIndex, log });
  }

  /** Nobody commits anything else at an index that is committed. */
  private checkCommitted(node: TestNode, log: readonly string[]): void {
    const { firstIndex, committed } = node.raw;
    for (let index = firstIndex; index <= committed; index++) {
      const entry = log[index - firstIndex] as string;
      expectSame(this.committed.get(index) ?? entry, entry);
      this.committed.set(index, entry);
    }
  }

  /** State machine safety: what is applied at an index is what was committed there. */
  private checkApplied(node: TestNode): void {
    for (const entry of node.applied.slice(this.checkedApplied.get(node.id) ?? 0)) {
      expectSame(text(entry), this.committed.get(entry.index) ?? text(entry));
    }
    this.checkedApplied.set(node.id, node.applied.length);
  }

  /** Log matching: two logs that agree at an index on the term agree on everything before it that both hold. */
  private checkMatching(): void {
    for (const [i, a] of this.nodes.entries()) {
      for (const b of this.nodes.slice(i + 1)) {
        const first = Math.max(a.raw.firstIndex, b.raw.firstIndex);
        let last = Math.min(a.raw.lastIndex, b.raw.lastIndex);
        while (last >= first && a.raw.termAt(last) !== b.raw.termAt(last)) last--;
        const part = (node: TestNode) =>
          node.raw
            .entriesFrom(first)
            .slice(0, Math.max(0, last - first + 1))
            .map(text)
            .join('\n');
        expectSame(part(a), part(b));
      }
    }
  }
}

const OPERATIONS = ['ConfChangeAddNode', 'ConfChangeRemoveNode', 'ConfChangeAddLearnerNode'] as const;

/** Up to four operations on one or two members, so that a member is often changed twice. None: a joint configuration is left. */
function changeOf(pick: number, size: number): ConfChangeV2 {
  const random = new Random(pick);
  const members = [1 + random.below(size), 1 + random.below(size)];
  const count = random.below(5);
  const changes = Array.from({ length: count }, (_, i): ConfChangeSingle => {
    return { type: OPERATIONS[random.below(3)] ?? 'ConfChangeAddNode', nodeId: members[count < 4 ? 0 : i % 2] as NodeId };
  });
  const isExplicit = changes.length > 0 && random.below(3) === 0;
  return { transition: isExplicit ? 'ConfChangeTransitionJointExplicit' : 'ConfChangeTransitionAuto', changes, context: undefined };
}

/** Was the member unknown at any moment of the change? A voter stays known as one of the outgoing half. */
function startsAnew({ change, from }: AppliedChange, id: NodeId): boolean {
  const isKnown = [...from.voters, ...from.votersOutgoing, ...from.learners].includes(id);
  const own = change.changes.filter((each) => each.nodeId === id);
  return !isKnown || (!from.voters.includes(id) && own.some(({ type }) => type === 'ConfChangeRemoveNode'));
}

interface Setting {
  readonly size: number;
  readonly seed: number;
  readonly options: Options;
  readonly steps: readonly Step[];
}

function settingsWith(steps: Readonly<Record<Step['type'], number>>): fc.Arbitrary<Setting> {
  const stepType = fc.oneof(...Object.entries(steps).map(([type, weight]) => ({ arbitrary: fc.constant(type as Step['type']), weight })));
  return fc.record({
    size: fc.integer({ min: 3, max: 7 }),
    seed: fc.nat(),
    options: fc.record({ preVote: fc.boolean(), checkQuorum: fc.boolean() }),
    steps: fc.array(fc.record({ type: stepType, pick: fc.nat(1_000) }), { minLength: 50, maxLength: 250 }),
  });
}

const settings = settingsWith(STEPS);
const changing = settingsWith({ ...STEPS, change: 12, calm: 16, deliver: 6, tick: 3 });

/** A storm, then calm: in the end everybody follows one leader and has applied the same. */
function outlast({ size, seed, options, steps }: Setting): World {
  const world = new World(size, seed, options);
  for (const step of steps) {
    world.take(step);
    world.check();
  }
  world.heal();
  const leader = world.nodes.find(({ raw }) => raw.state === 'StateLeader') as TestNode;
  leader.raw.propose(bytes('the end'));
  world.queue.push(...leader.settle());
  world.heal();
  expect(world.nodes.map(({ raw }) => raw.state).filter((state) => state === 'StateLeader')).toHaveLength(1);
  for (const node of world.nodes) {
    expect(node.raw).toMatchObject({ term: leader.raw.term, applied: leader.raw.lastIndex, lead: leader.id });
    expect(node.applied.map(text).at(-1)).toMatch(/the end$/);
  }
  return world;
}

test('three to seven cores keep the five properties whatever the network and crashes do, and agree once it heals', async () => {
  await fc.assert(
    fc.property(settings, (setting) => {
      outlast(setting);
    }),
    { numRuns: 40 },
  );
});

test('in the storms there are elections, commits, conflicts and snapshots', async () => {
  const seen = { BecameLeader: 0, ConflictFound: 0, SnapshotRestored: 0, VoteRejected: 0, AppendRejected: 0 };
  for (const setting of await fc.sample(settings, { numRuns: 40 })) {
    const world = outlast(setting);
    for (const type of Object.keys(seen) as (keyof typeof seen)[]) {
      if (world.nodes.some((node) => node.noticed(type).length > 0)) seen[type]++;
    }
  }
  for (const worlds of Object.values(seen)) expect(worlds).toBeGreaterThan(0);
});

test('the properties hold while members come and go', async () => {
  const run = ({ size, seed, options, steps }: Setting) => {
    const world = new World(size, seed, options);
    for (const step of steps) {
      world.take(step);
      world.check();
    }
    return world.nodes.flatMap((node) => node.changes).length;
  };
  expect((await fc.sample(changing, { numRuns: 10 })).map(run)).toContainEqual(expect.toSatisfy((changes: number) => changes > 20));
  await fc.assert(
    fc.property(changing, (setting) => void run(setting)),
    { numRuns: 15 },
  );
});

test('a leader begins anew with every member that it did not know for a moment, and with no other', () => {
  const seen = { anew: 0, kept: 0, again: 0 };
  for (let seed = 1; seed <= 100; seed++) {
    const c = cluster(5);
    c.campaign(1);
    for (let i = 0; i < 12; i++) {
      const change = changeOf(seed * 100 + i, 5);
      const isPossible = changeConfig(c.raw(1).config, change).ok && change.changes.every(({ nodeId }) => nodeId !== 1);
      if (isPossible) c.raw(1).proposeConfChange(change, false);
      c.settle();
    }
    for (const applied of c.node(1).changes) {
      for (const { id, match } of applied.after) {
        const before = applied.before.find((each) => each.id === id);
        const isNew = startsAnew(applied, id);
        expect({ seed, id, match }).toEqual({ seed, id, match: isNew ? 0 : before?.match });
        seen[isNew ? (before === undefined ? 'anew' : 'again') : 'kept']++;
      }
    }
  }
  for (const times of Object.values(seen)) expect(times).toBeGreaterThan(5);
});

test.each<[string, Partial<Rules>]>([
  ['votes for everybody', { mayVote: () => true }],
  ['votes for candidates whose log is behind', { isUpToDate: () => true }],
  ['decides with one vote', { quorumSize: () => 1 }],
  ['accepts every append', { previousMatches: () => true }],
])('a core that %s is found out', async (_, broken) => {
  const rules = { ...RULES, ...broken };
  const sound = fc.property(settings, ({ size, seed, options, steps }) => {
    const world = new World(size, seed, { ...options, rules });
    for (const step of steps) {
      world.take(step);
      world.check();
    }
  });
  await expect(fc.assert(sound, { numRuns: 2_000, endOnFailure: true })).rejects.toThrow(/^Property failed/);
});
