/** Regions that split and move while nodes crash, links break and clients write: whatever is done, by chance, from a seed. */
import type { ConfChangeSingle, NodeId } from '#raft';
import { Random } from '#raft';
import type { Command } from '../command.ts';
import type { Frame } from '../frame.ts';
import { LocalRun } from '../local-run.ts';
import { leaderOf } from '../role.ts';
import { type ClusterSetup, DEFAULT_SETUP } from '../setup.ts';

const MACHINES = 5;
/** Between two acts, at most; and at the end, so that all can heal. */
const GAP = 60_000;
const HEALING = 6_000_000;

export interface RandomFaults {
  readonly run: LocalRun;
  /** Undefined: all is as it must be. */
  readonly broken: string | undefined;
}

function setupBy(chance: Random): ClusterSetup {
  const flag = () => chance.below(2) === 0;
  return {
    ...DEFAULT_SETUP,
    voters: MACHINES,
    epochs: true,
    preVote: flag(),
    checkQuorum: flag(),
    snapshotEvery: [0, 4, 10][chance.below(3)] ?? 0,
    catchUpEntries: chance.below(4),
    ticksWaitForDisk: flag(),
    asyncStorageWrites: chance.below(4) === 0,
    reorder: chance.below(4) === 0,
    regionKeys: chance.below(3) === 0 ? 5 : 0,
    regions: [
      { from: 'a', on: [1, 2, 3] },
      { from: 'm', on: [2, 3, 4] },
    ],
  };
}

/** A run that keeps no frame: each is looked at once. */
class PassingRun extends LocalRun {
  private readonly look: (frame: Frame) => void;

  constructor(setup: ClusterSetup, seed: number, look: (frame: Frame) => void) {
    super(setup, seed, { forgets: true });
    this.look = look;
  }

  override step(): Frame | undefined {
    const frame = super.step();
    if (frame !== undefined) this.look(frame);
    return frame;
  }
}

/** `acts`: how many; `more`: of the cluster; `look`: sees each frame, and the run keeps none. */
export function withRandomFaults(
  seed: number,
  acts: number,
  more: Partial<ClusterSetup> = {},
  look?: (frame: Frame) => void,
): RandomFaults {
  const chance = new Random(seed, 0x7e9);
  const setup = { ...setupBy(chance), ...more };
  const run = look === undefined ? new LocalRun(setup, seed) : new PassingRun(setup, seed, look);
  for (let act = 0; act < acts; act += 1) {
    pass(run, chance.below(GAP));
    run.act(actBy(chance, run.head, act));
    if (violationIn(run.head) !== undefined) break;
  }
  run.act({ type: 'heal-all' });
  for (let node = 1; node <= MACHINES; node += 1) run.act({ type: 'restart', node });
  for (let from = 1; from < MACHINES; from += 1)
    for (let to = from + 1; to <= MACHINES; to += 1) run.act({ type: 'link', from, to, both: true, loss: 0, duplicate: 0 });
  if (violationIn(run.head) === undefined) pass(run, HEALING);
  const broken = violationIn(run.head) ?? failureIn(run.head) ?? holeIn(run.head);
  return { run, broken: broken ?? (run.setup.hibernate ? sleepingIn(run) : undefined) };
}

function pass(run: LocalRun, micros: number): void {
  const end = run.head.time + micros;
  while ((run.due() ?? end) < end) run.step();
}

function actBy(chance: Random, { regions = [] }: Frame, act: number): Command {
  const region = 1 + chance.below(regions.length);
  const { nodes = [] } = regions[region - 1] ?? {};
  const node = 1 + chance.below(MACHINES);
  const other = 1 + ((node + chance.below(MACHINES - 1)) % MACHINES);
  const leader = leaderOf({ nodes });
  const at = leader?.id ?? node;
  const key = `${'abcdefghijklmnopqrstuvwxyz'[chance.below(26)]}${chance.below(3)}`;
  const kind = chance.below(29);
  const one = (): Command => {
    if (kind < 8) return { type: 'request', node, op: kind < 2 ? { type: 'get', key } : { type: 'put', key, value: `${act}` } };
    if (kind < 10) return { type: 'split', node: at, key };
    if (kind < 15)
      return { type: 'conf-change', node: at, ...changeBy(chance, leader?.conf.votersOutgoing ?? [], node, other, at), v1: false };
    if (kind < 16) return { type: 'transfer-leader', node: at, to: node };
    if (kind < 18) return { type: 'crash', node, survive: { keep: chance.below(4), tornBytes: 16 * chance.below(3) } };
    if (kind < 22) return { type: 'restart', node: nodes.find(({ health }) => health !== 'up')?.id ?? node };
    if (kind < 24) return { type: 'cut', from: node, to: other, both: chance.below(2) === 0 };
    if (kind < 26) return { type: 'heal-all' };
    if (kind < 27) return { type: 'campaign', node };
    if (kind < 28) return { type: 'snapshot', node };
    return { type: 'link', from: node, to: other, both: true, loss: 300 * chance.below(2), duplicate: 200 * chance.below(2) };
  };
  return { ...one(), region };
}

function changeBy(chance: Random, outgoing: readonly NodeId[], node: NodeId, other: NodeId, leader: NodeId) {
  const transition = 'ConfChangeTransitionAuto' as const;
  const changes = (...all: readonly ConfChangeSingle[]) => ({ changes: all, transition });
  if (outgoing.length > 0) return changes();
  switch (chance.below(4)) {
    case 0:
      return changes({ type: node === leader ? 'ConfChangeAddNode' : 'ConfChangeRemoveNode', nodeId: node });
    case 1:
      return changes({ type: 'ConfChangeAddLearnerNode', nodeId: node });
    case 2:
      return changes({ type: 'ConfChangeAddNode', nodeId: node });
    default:
      return {
        ...changes({ type: 'ConfChangeAddNode', nodeId: node }, { type: 'ConfChangeAddLearnerNode', nodeId: other }),
        transition: 'ConfChangeTransitionJointExplicit' as const,
      };
  }
}

function violationIn({ regions = [] }: Frame): string | undefined {
  const [first] = regions.flatMap(({ violations }) => violations);
  return first && JSON.stringify(first);
}

function failureIn({ regions = [] }: Frame): string | undefined {
  const [first] = regions.flatMap(({ nodes }) => nodes.flatMap(({ failure }) => failure ?? []));
  return first && JSON.stringify(first);
}

/** The leader of a region is lost, and the others are woken, or wake by themselves (ClusterSetup.liveness): then the region has a leader soon (votes may be split), if a majority is left. One alone may not win (tikv#16429). */
function sleepingIn(run: LocalRun): string | undefined {
  const { tick, electionTick } = run.setup;
  for (const { region } of run.head.keys ?? []) {
    const leader = () => leaderOf(run.head.regions?.[region - 1] ?? { nodes: [] });
    const elected = () => {
      const end = run.head.time + 20 * tick * electionTick;
      while (leader() === undefined && (run.due() ?? end) < end) run.step();
      return leader();
    };
    const before = elected();
    if (before === undefined) return `region ${region} has no leader`;
    const { nodes = [] } = run.head.regions?.[region - 1] ?? {};
    const left = before.conf.voters.filter((id) => id !== before.id && nodes[id - 1]?.health === 'up');
    if (left.length < 2 || left.length + 1 < before.conf.voters.length || before.conf.votersOutgoing.length > 0) continue;
    // Who has missed a change of members cannot win and asks others for votes than those who can: Raft itself then promises no leader soon.
    const epochOf = (id: NodeId) => nodes[id - 1]?.member?.info?.epoch.members;
    if (left.some((id) => epochOf(id) !== epochOf(before.id))) continue;
    run.act({ type: 'crash', node: before.id });
    // Its last heartbeat may still be in flight, and would put them to sleep again.
    pass(run, 10 * run.setup.latency);
    if (!run.setup.liveness) for (const node of left) run.act({ type: 'snapshot', node, region });
    if (elected() === undefined) return `region ${region} sleeps on`;
    run.act({ type: 'restart', node: before.id });
  }
  return violationIn(run.head);
}

/** All keys, each once. */
function holeIn({ keys = [] }: Frame): string | undefined {
  const isWhole = keys.every(
    ({ info }, at) => info?.from === (keys[at - 1]?.info?.to ?? '') && (info?.to === '') === (at === keys.length - 1),
  );
  return isWhole ? undefined : JSON.stringify(keys.map(({ info }) => [info?.region, info?.from, info?.to]));
}
