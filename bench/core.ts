/** Measures CPU time and allocation of the Raft core's operations. */
import type { Message, Ready } from '#raft';
import { EMPTY_CONF_STATE, jointIndex, MemoryStorage, NO_LIMIT, NONE, RawNode, RULES } from '#raft';
import { type Context, collectGarbage, cpuMillis, type Figure, figure } from './benchmark.ts';

/** Runs `count` operations; the work before it is not measured. */
type Workload = (count: number) => void;

/** A group of members in memory: everything is saved and applied at once, every message arrives. */
class Group {
  readonly members: readonly Member[];
  private readonly inbox: Message[] = [];

  constructor(size: number) {
    const voters = Array.from({ length: size }, (_, i) => i + 1);
    this.members = voters.map((id) => new Member(id, voters));
    this.leader.node.campaign();
    this.settle();
  }

  get leader(): Member {
    return this.members[0] as Member;
  }

  /** Handles Readies and messages until nothing is left to do. */
  settle(): void {
    const { inbox, members } = this;
    for (const member of members) member.work(inbox);
    for (let at = 0; at < inbox.length; at++) {
      const message = inbox[at] as Message;
      const member = members[message.to - 1] as Member;
      member.node.step(message);
      member.work(inbox);
    }
    inbox.length = 0;
  }
}

/** How many entries a log keeps: compacted in portions, as an application does it. */
const KEPT = 1_000;

class Member {
  readonly node: RawNode;
  private readonly storage = new MemoryStorage();

  constructor(id: number, voters: readonly number[]) {
    this.storage.applySnapshot({ data: undefined, metadata: { index: 0, term: 0, confState: { ...EMPTY_CONF_STATE, voters } } });
    this.node = new RawNode({
      id,
      electionTick: 10,
      heartbeatTick: 1,
      storage: this.storage,
      maxSizePerMsg: NO_LIMIT,
      maxInflightMsgs: 256,
      random: () => 0,
      report: () => undefined,
    });
  }

  work(outbox: Message[]): void {
    while (this.node.hasReady()) {
      const ready = this.node.ready();
      this.save(ready);
      for (const message of ready.messages) outbox.push(message);
      this.node.advance();
    }
  }

  private save(ready: Ready): void {
    if (ready.hardState !== undefined) this.storage.setHardState(ready.hardState);
    this.storage.append(ready.entries);
    const { applied } = this.node;
    if (applied >= this.storage.firstIndex() + 2 * KEPT) this.storage.compact(applied - KEPT);
  }
}

const DATA = new Uint8Array(16);

/** Proposes, and goes on when the proposal is committed and applied by the leader. */
function proposals(size: number): Workload {
  const group = new Group(size);
  const { node } = group.leader;
  return (count) => {
    const target = node.committed + count;
    for (let i = 0; i < count; i++) {
      node.propose(DATA);
      group.settle();
    }
    if (node.committed !== target) throw new Error(`committed ${node.committed} of ${target}`);
  };
}

function statuses(): Workload {
  const { node } = new Group(3).leader;
  return (count) => {
    let matches = 0;
    for (let i = 0; i < count; i++) matches += node.status().progress[0]?.match ?? NONE;
    if (matches !== count) throw new Error('the leader matches itself');
  };
}

/** The committed index of acknowledgements that change from operation to operation. */
function committedIndexes(voters: number): Workload {
  const matches: number[] = [];
  return (count) => {
    let sum = 0;
    for (let i = 0; i < count; i++) {
      for (let voter = 0; voter < voters; voter++) matches[voter] = (i * (voter + 7)) % 1_000;
      sum += jointIndex(matches, [], RULES);
    }
    if (sum <= 0) throw new Error('something is committed');
  };
}

const WORKLOADS: readonly { readonly name: string; readonly make: () => Workload }[] = [
  { name: 'one voter, propose to commit', make: () => proposals(1) },
  { name: 'two voters, propose to commit', make: () => proposals(2) },
  { name: 'three voters, propose to commit', make: () => proposals(3) },
  { name: 'one status of three nodes', make: statuses },
  { name: 'committed index of 3 voters', make: () => committedIndexes(3) },
  { name: 'committed index of 7 voters', make: () => committedIndexes(7) },
];

const WARM_UP_ROUNDS = 20;
const ROUNDS = 9;

function nanoseconds(workload: Workload, count: number): number {
  const start = cpuMillis();
  workload(count);
  return (cpuMillis() - start) * 1e6;
}

/** Returns nanoseconds per operation in the median round. Each round lasts at least about `roundNanos`. */
function timeOf(workload: Workload, roundNanos: number): number {
  let count = 100;
  // Warm up first. Otherwise compilation makes a few operations look like a whole round, and all rounds end before the code is optimised.
  for (let spent = 0; spent < WARM_UP_ROUNDS * roundNanos;) spent += nanoseconds(workload, count);
  while (nanoseconds(workload, count / 2) < roundNanos / 2) count *= 2;
  const rounds = Array.from({ length: ROUNDS }, () => nanoseconds(workload, count) / count).sort((a, b) => a - b);
  return rounds[ROUNDS >>> 1] as number;
}

/** Operations whose garbage fits well into the young generation (16 MiB by default), so that nothing is collected meanwhile. */
const COUNTED = 500;

/**
 * How much the heap grows over operations between which nothing is collected. Each attempt begins with a full collection, and the
 * smallest of several growths counts: whatever else the engine allocates now and then (compiled code, a growing array) is not the core's.
 */
function bytesOf(workload: Workload): number {
  let least = Number.POSITIVE_INFINITY;
  for (let attempt = 0; attempt < 7; attempt++) {
    collectGarbage();
    const before = process.memoryUsage().heapUsed;
    workload(COUNTED);
    const grown = process.memoryUsage().heapUsed - before;
    if (grown >= 0) least = Math.min(least, grown);
  }
  return least / COUNTED;
}

export function benchmark({ isSmoke }: Context): readonly Figure[] {
  return WORKLOADS.flatMap(({ name, make }) => {
    const workload = make();
    return [
      figure(`${name}: CPU time`, timeOf(workload, isSmoke ? 0 : 1e8) / 1_000, 'µs'),
      figure(`${name}: allocated`, bytesOf(workload), 'B'),
    ];
  });
}
