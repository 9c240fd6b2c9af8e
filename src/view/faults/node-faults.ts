/**
 * The faults of a node, one row each. The ring, the outcome, the timeline, the Text view, the menus and the tests' random runs derive
 * from these rows. Their words are in the catalogues, under the rows' keys and the states that `test` returns.
 */
import type { NodeId } from '#raft';
import type { ClusterSetup, Command, CommandOf, CommandType, CommandWith, FrameNumber, NodeView } from '#sim';
import { DAMAGE_PLACES, LIMITS, TICK_PER_MILLE } from '#sim';

export type DamagePlace = CommandOf<'damage'>['where'];
export type FaultChoice = number | string;

export interface NodeFault<State extends string = string> {
  /** The commands that cause it. A menu offers the first. */
  readonly givenBy: readonly CommandType[];
  /** Returns the fault's state on a node; undefined if it is not in force. */
  test(node: NodeView, setup: ClusterSetup): State | undefined;
  /** The values of the command's argument, and the one that a menu starts with. */
  readonly choices?: { readonly all: readonly FaultChoice[]; readonly initial: FaultChoice };
  command(node: NodeId, choice: FaultChoice | undefined, step: FrameNumber): Command;
  /** Absent if the fault ends by itself, or never. */
  repair?(node: NodeId, setup: ClusterSetup): Command;
  /** Its look on the timeline. The Disk view lists the faults with `disk`. */
  readonly look: 'down' | 'frozen' | 'clock' | 'disk' | 'filter';
  /** The disk forgets what it has confirmed, so Raft promises nothing. */
  readonly isBeyondModel?: true;
}

/** The ring shows these by the node's shape, and the node's own menu offers them. */
const PROCESS_FAULTS = {
  crash: {
    givenBy: ['crash'],
    test: ({ health, incarnation }) => (health === 'up' || incarnation === 0 ? undefined : health),
    command: (node) => ({ type: 'crash', node }),
    repair: (node) => ({ type: 'restart', node }),
    look: 'down',
  },
  pause: {
    givenBy: ['pause'],
    test: ({ paused, health }) => (paused && health === 'up' ? 'paused' : undefined),
    command: (node) => ({ type: 'pause', node }),
    repair: (node) => ({ type: 'resume', node }),
    look: 'frozen',
  },
} as const satisfies Readonly<Record<string, NodeFault>>;

/** The faults of a node's clock, disk and transport, from the mildest to the worst. */
export const MACHINE_FAULTS = {
  clock: {
    givenBy: ['tick-period'],
    test: ({ faults: { tickPerMille } }) => {
      if (tickPerMille === TICK_PER_MILLE.asSetUp) return undefined;
      return tickPerMille > TICK_PER_MILLE.asSetUp ? 'clock-slow' : 'clock-fast';
    },
    choices: { all: [500, 800, 1_250, 1_500, 2_000], initial: 2_000 },
    command: (node, perMille) => ({ type: 'tick-period', node, perMille: Number(perMille) }),
    repair: (node) => ({ type: 'tick-period', node, perMille: TICK_PER_MILLE.asSetUp }),
    look: 'clock',
  },
  slow: {
    givenBy: ['flush-latency'],
    test: ({ faults }, setup) => (faults.flushLatency > setup.flushLatency ? 'slow' : undefined),
    choices: { all: [20_000, 120_000, 400_000, 2_000_000], initial: 120_000 },
    command: (node, micros) => ({ type: 'flush-latency', node, micros: Number(micros) }),
    repair: (node, setup) => ({ type: 'flush-latency', node, micros: setup.flushLatency }),
    look: 'disk',
  },
  'fail-flush': {
    givenBy: ['fail-flush'],
    test: ({ faults }) => (faults.failNextFlush ? 'fail-flush' : undefined),
    command: (node) => ({ type: 'fail-flush', node }),
    look: 'disk',
  },
  full: {
    givenBy: ['disk-capacity'],
    test: ({ faults: { capacity } }) => {
      if (capacity >= LIMITS.diskBytes) return undefined;
      return capacity === 0 ? 'full' : 'limited';
    },
    command: (node) => ({ type: 'disk-capacity', node, bytes: 0 }),
    repair: (node) => ({ type: 'disk-capacity', node, bytes: LIMITS.diskBytes }),
    look: 'disk',
  },
  muted: {
    givenBy: ['mute-feedback'],
    test: ({ faults }) => (faults.feedbackMuted ? 'muted' : undefined),
    command: (node) => ({ type: 'mute-feedback', node, on: true }),
    repair: (node) => ({ type: 'mute-feedback', node, on: false }),
    look: 'filter',
  },
  damage: {
    givenBy: ['damage'],
    test: ({ faults }) => (faults.damaged ? 'damaged' : undefined),
    choices: { all: DAMAGE_PLACES, initial: 'middle' },
    // Each step flips another bit, so that a second command does not undo the first.
    command: (node, where, step) => ({ type: 'damage', node, where: where as DamagePlace, bit: 64 + (step % 512) }),
    look: 'disk',
  },
  lose: {
    givenBy: ['lose-disk'],
    test: ({ faults }) => (faults.lost ? 'lost' : undefined),
    command: (node) => ({ type: 'lose-disk', node }),
    look: 'disk',
  },
  stale: {
    givenBy: ['stale-disk', 'load-disk'],
    // A fake fsync has the same lasting effect.
    test: ({ faults }) => (faults.beyondModel ? 'beyond-model' : undefined),
    // The last choice is more than any log of a run has.
    choices: { all: [1, 2, 4, 8, 1_000_000], initial: 2 },
    command: (node, records) => ({ type: 'stale-disk', node, records: Number(records) }),
    look: 'disk',
    isBeyondModel: true,
  },
  lying: {
    givenBy: ['lying-disk'],
    test: ({ faults }) => (faults.lying ? 'lying' : undefined),
    command: (node) => ({ type: 'lying-disk', node, on: true }),
    repair: (node) => ({ type: 'lying-disk', node, on: false }),
    look: 'disk',
    isBeyondModel: true,
  },
} as const satisfies Readonly<Record<string, NodeFault>>;

export type MachineFault = keyof typeof MACHINE_FAULTS;
export type MachineState = NonNullable<ReturnType<(typeof MACHINE_FAULTS)[MachineFault]['test']>>;
export type ProcessState = NonNullable<ReturnType<(typeof PROCESS_FAULTS)[keyof typeof PROCESS_FAULTS]['test']>>;

/** Fails to compile unless `Missing` is empty; the error names what is missing. */
export type NoneOf<Missing extends never> = Missing;

export type CommandsWithoutRow = NoneOf<
  Exclude<CommandWith<{ moment: 'fault' }>['type'], (typeof MACHINE_FAULTS)[MachineFault]['givenBy'][number]>
>;

interface ActiveFault<State extends string> {
  readonly state: State;
  readonly row: NodeFault;
}

function activeIn<State extends string>(
  table: Readonly<Record<string, NodeFault<State>>>,
  node: NodeView,
  setup: ClusterSetup,
): readonly ActiveFault<State>[] {
  return Object.values(table).flatMap((row) => {
    const state = row.test(node, setup);
    return state === undefined ? [] : [{ state, row }];
  });
}

/** Returns the faults in force on a node's clock, disk and transport, the worst last. */
export function machineFaultsOf(node: NodeView, setup: ClusterSetup): readonly ActiveFault<MachineState>[] {
  return activeIn<MachineState>(MACHINE_FAULTS, node, setup);
}

export function nodeFaultsOf(node: NodeView, setup: ClusterSetup): readonly ActiveFault<ProcessState | MachineState>[] {
  return [...activeIn<ProcessState>(PROCESS_FAULTS, node, setup), ...machineFaultsOf(node, setup)];
}

/** Returns false if the two views of a node are certain to have the same faults. */
export function mayDifferInFaults(before: NodeView | undefined, after: NodeView | undefined): boolean {
  return before?.faults !== after?.faults || before?.paused !== after?.paused || before?.health !== after?.health;
}
