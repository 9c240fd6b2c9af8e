/** The five stages, and the optional one for snapshots. A run is a function of its stage and its seed. */

import { Driver, ExtraFaults, type FaultKind, pick, STRATEGIES, type Swarm, type TimedCommand } from '#proof';
import { type NodeId, Random } from '#raft';
import type { Command, Frame } from '#sim';
import { addDenseFaults } from './dense-faults.ts';
import { fitsFamilies, playFamily } from './families.ts';
import { awaitLeader, awaitWrites, heal, PATIENCE } from './progress.ts';
import { SITUATIONS } from './situations.ts';
import { playSnapshotFamily, SNAPSHOT_FAMILIES, SNAPSHOT_FAMILY_CLUSTER } from './snapshot-families.ts';
import { holdSteady, holdUnderLoad } from './steady.ts';
import { FIRST_STAGE_WITH_CRASHES, type Subject, sized, Trial } from './trial.ts';

export const STAGES = [1, 2, 3, 4, 5] as const;
export const SNAPSHOT_STAGE = 6;
export const ALL_STAGES = [...STAGES, SNAPSHOT_STAGE] as const;
export type Stage = (typeof ALL_STAGES)[number];

/** The runs of stage 6 before those of `SITUATIONS`. */
const MIXED_SNAPSHOT_RUNS = 56;

export const DEFAULT_RUNS: Readonly<Record<Stage, number>> = {
  1: 10,
  2: 10,
  3: 40,
  4: 40,
  5: 200,
  6: MIXED_SNAPSHOT_RUNS + SITUATIONS.length,
};

/** For the first runs of stage 2: the writes in each election timeout. */
export const LOADS: readonly number[] = [15, 8, 40];

/** The cluster sizes that no earlier stage has. Stage 5 begins with one write on each, without faults. */
export const UNUSUAL_SIZES: readonly number[] = [1, 2, 4];

const NETWORK_FAULTS: readonly FaultKind[] = ['pause', 'partition', 'one-way', 'links', 'museum', 'campaign'];

export interface StageRun {
  readonly trial: Trial;
  /** The commands before the network was healed. Undefined in a run without random faults. */
  readonly faults?: readonly TimedCommand[];
}

/** The patience of a run in which only safety matters, in election timeouts. */
const SAFETY_PATIENCE = 4;
/** A program that polls gets this many election timeouts of faults, within this many events. */
const POLLED_RUN = { timeouts: 6, events: 15_000 } as const;

export function seedOfRun(seed: number, stage: Stage, number: number): number {
  return new Random(seed, stage, number).next() >>> 0;
}

/** `number` counts the runs of a stage from 0. */
export function stageRun(subject: Subject, stage: Stage, seed: number, number: number): StageRun {
  const runSeed = seedOfRun(seed, stage, number);
  const voters = number % 2 === 0 ? 3 : 5;
  const unusualSize = stage === 5 && subject.cluster.given === undefined ? UNUSUAL_SIZES[number] : undefined;
  if (unusualSize !== undefined && !subject.isSafetyOnly) {
    const trial = new Trial(subject, stage, { ...subject.cluster, voters: unusualSize }, runSeed);
    recover(trial);
    return { trial };
  }
  if (stage > 2) {
    const trial = (stage === SNAPSHOT_STAGE ? snapshotRun : runWithFaults)(subject, stage, runSeed, number);
    const faults = [...trial.run.timed];
    recover(trial, trial.isSafetyOnly ? SAFETY_PATIENCE : PATIENCE);
    return { trial, faults };
  }
  const trial = new Trial(subject, stage, { ...subject.cluster, voters }, runSeed);
  if (subject.cluster.given !== undefined) {
    trial.boot();
    heal(trial);
  }
  (stage === 1 ? elect : replicate)(trial, idsOf(trial));
  const load = stage === 2 ? LOADS[number] : undefined;
  if (load !== undefined && number === 0) holdSteady(trial);
  if (load !== undefined) holdUnderLoad(trial, load);
  return { trial };
}

function runWithFaults(subject: Subject, stage: Stage, seed: number, number: number): Trial {
  const isFamily = number % 6 === 5 && fitsFamilies(subject.cluster);
  return (isFamily ? familyRun : number % 3 === 0 ? denseRun : swarmRun)(subject, stage, seed, number);
}

/** Families alternate with runs that have the faults of stage 5 and a snapshot every 1 to 10 entries. The situations follow. */
function snapshotRun(subject: Subject, stage: Stage, seed: number, number: number): Trial {
  const random = new Random(seed, 2);
  const situation = SITUATIONS[(number % DEFAULT_RUNS[stage]) - MIXED_SNAPSHOT_RUNS];
  const voters = situation?.voters ?? 3;
  const family = situation?.family ?? (number % 2 === 0 ? SNAPSHOT_FAMILIES[(number >> 1) % SNAPSHOT_FAMILIES.length] : undefined);
  if (family === undefined || sized(subject.cluster, voters).voters !== voters) {
    const cluster = { ...subject.cluster, snapshots: true, snapshotEvery: pick(random, [1, 1, 2, 2, 3, 4, 6, 10]) } as const;
    return runWithFaults({ ...subject, cluster }, stage, seed, number >> 1);
  }
  const snapshotEvery = situation?.snapshotEvery ?? SNAPSHOT_FAMILY_CLUSTER.snapshotEvery;
  const trial = new Trial(subject, stage, { ...subject.cluster, ...SNAPSHOT_FAMILY_CLUSTER, snapshotEvery, voters }, seed);
  playSnapshotFamily(trial, random, family);
  return trial;
}

function idsOf(trial: Trial): readonly NodeId[] {
  return trial.head.nodes.map(({ id }) => id);
}

/** Cuts a node off, and returns the others. Fewer than three nodes stay together, because the others would be no majority. */
function isolate(trial: Trial, node: NodeId): readonly NodeId[] {
  if (trial.head.nodes.length < 3) return idsOf(trial);
  const others = idsOf(trial).filter((id) => id !== node);
  trial.act({ type: 'partition', groups: [[node], others] });
  return others;
}

function elect(trial: Trial, all: readonly NodeId[]): void {
  const first = awaitLeader(trial, all);
  holdSteady(trial);
  awaitLeader(trial, isolate(trial, first));
  heal(trial);
  awaitLeader(trial, all);
  holdSteady(trial);
}

function replicate(trial: Trial, all: readonly NodeId[]): void {
  awaitWrites(trial, all, ['a']);
  awaitWrites(trial, all, ['b', 'c', 'd']);
  const leader = awaitLeader(trial, all);
  const others = isolate(trial, (leader % all.length) + 1);
  awaitWrites(trial, others, ['e']);
  awaitWrites(trial, others, ['f', 'g']);
  heal(trial);
  awaitWrites(trial, all, ['h']);
}

function familyRun(subject: Subject, stage: Stage, seed: number, number: number): Trial {
  const trial = new Trial(subject, stage, { ...subject.cluster, voters: 5 }, seed);
  playFamily(trial, new Random(seed, 1), Math.floor(number / 6));
  return trial;
}

function denseRun(subject: Subject, stage: Stage, seed: number, number: number): Trial {
  const random = new Random(seed, 1);
  const network = pick(random, [{}, {}, { reorder: true }, { reorder: true, duplicate: 300 }]);
  const trial = new Trial(subject, stage, { ...subject.cluster, voters: number % 2 === 0 ? 3 : 5, ...network }, seed);
  addDenseFaults(trial, random, 300 + random.below(500));
  return trial;
}

/** Draws faults as the chaos campaigns of the etcd core do. */
function swarmRun(subject: Subject, stage: Stage, seed: number, number: number): Trial {
  const random = new Random(seed, 1);
  const swarm = drawSwarm(subject, stage, random, number);
  const trial = new Trial(subject, stage, swarm.cluster, seed);
  const driver = new Driver(swarm, random, new ExtraFaults(swarm, random));
  const events = stage >= 5 ? 200 + random.below(1_000) : 200 + random.below(400);
  // Ticks that send nothing do not count, so that a program which polls a timer meets as many faults as any other.
  const hasTime = ({ number: frame, time }: Frame): boolean =>
    frame < 5 * events || (frame < POLLED_RUN.events && time < POLLED_RUN.timeouts * trial.timeout);
  for (let counted = 0; counted < events && hasTime(trial.head) && !trial.isOver;) {
    const { event, flights, number: frame } = trial.head;
    const isIdle = event.type === 'origin' || event.type === 'boot' || (event.type === 'timer' && flights.at(-1)?.sentIn !== frame);
    const command = isIdle ? undefined : allowed(driver.next(trial.run), stage);
    if (!isIdle) counted += 1;
    if (command !== undefined) trial.act(command);
    else if (!trial.step()) heal(trial);
    if (trial.head.number === frame) break;
  }
  return trial;
}

/** Ends all faults. The cluster must then commit a write, and the clients' history must be linearizable. */
export function recover(trial: Trial, patience: number = PATIENCE): void {
  trial.boot();
  heal(trial);
  awaitWrites(trial, idsOf(trial), ['end'], patience);
  trial.checkHistory();
}

function allowed(command: Command | undefined, stage: Stage): Command | undefined {
  if (command?.type === 'crash') return stage < FIRST_STAGE_WITH_CRASHES ? undefined : { type: 'crash', node: command.node };
  return command?.type === 'forget-leader' ? undefined : command;
}

/** Each run leaves out about half of the kinds of faults, so that the others meet more often. */
function drawSwarm({ cluster }: Subject, stage: Stage, random: Random, number: number): Swarm {
  const seldom = (values: readonly number[]) => (random.below(3) === 0 ? pick(random, values) : 0);
  const strategy = STRATEGIES[number % STRATEGIES.length] ?? 'swarm';
  const isTimed = strategy === 'moments' || strategy === 'museum';
  const crashes = stage === FIRST_STAGE_WITH_CRASHES || (stage >= 5 && random.below(2) === 0);
  const troubles: FaultKind[] = [...NETWORK_FAULTS.filter(() => random.below(2) === 0), ...(crashes ? (['crash', 'crash'] as const) : [])];
  const network = {
    latency: pick(random, [1_000, 8_000, 30_000]),
    jitter: pick(random, [0, 6_000, 60_000]),
    reorder: random.below(2) === 0,
    loss: seldom([20, 100, 300]),
    duplicate: seldom([20, 200]),
  };
  const clients = { clientRetries: pick(random, [0, 0, 3]), callTimeout: pick(random, [100_000, 1_000_000]) };
  // A fault that only a cluster of one shows belongs to stage 5, and must not cost a second stage.
  const smallest = stage === SNAPSHOT_STAGE ? 3 : 1;
  const voters = pick(random, stage >= 5 ? [smallest, 2, 3, 3, 3, 3, 4, 5, 5, 5] : [3, 3, 5]);
  return {
    cluster: { ...sized(cluster, voters), ...(isTimed && random.below(4) > 0 ? {} : network), ...(stage >= 5 && clients) },
    strategy,
    faultKinds: troubles.length > 0 ? troubles : ['partition'],
    extraFaults: stage >= 5 && random.below(4) === 0 ? ['clocks'] : [],
    eventsPerFault: pick(random, isTimed ? [25, 50, 100] : [6, 12, 25, 50]),
    eventsPerRequest: pick(random, [6, 15, 40]),
    disks: 0,
  };
}
