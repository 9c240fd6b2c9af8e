/** A session without a browser: the edges are values, the clock is the test's. */
import { LocalHost, type NodeOutput, type ProgramLoader } from '#node';
import { fetchProgram } from '#programs';
import type { NodeId } from '#raft';
import { memoryAddress } from './keep/address.ts';
import type { RunStore } from './keep/kept-runs.ts';
import { saveSlot } from './keep/saved.ts';
import { sharedSlot } from './keep/shared-slot.ts';
import type { SimulatedRun } from './run/simulated-run.ts';
import { Session } from './session.ts';
import type { Scheduler } from './state/scheduler.ts';
import type { Screens } from './state/screens.ts';
import type { Lease } from './workers/lease.ts';
import type { DiskFiles, NodePool } from './workers/machines.ts';

export interface TestSession {
  readonly session: Session;
  readonly address: ReturnType<typeof memoryAddress>;
  /** Lets that much real time pass in animation frames of 16 ms, each after the work of the one before. */
  readonly pass: (realMillis: number) => Promise<void>;
  /** One animation frame of 16 ms, whatever work is pending. */
  readonly draw: () => void;
  /** The page goes away. */
  readonly hide: () => void;
}

export const testScheduler: Scheduler = { millis: () => performance.now(), pause: () => new Promise((resolve) => setTimeout(resolve, 0)) };

/** Obeys the Storage contract where the session uses it. */
export function memoryStorage(): RunStore {
  const values = new Map<string, string>();
  return {
    getItem: (key) => values.get(key) ?? null,
    setItem: (key, value) => {
      values.set(key, value);
    },
    removeItem: (key) => {
      values.delete(key);
    },
  };
}

/** A machine so slow that every event takes long. */
export function slowScheduler(): Scheduler {
  let now = 0;
  return {
    millis: () => {
      now += 600;
      return now;
    },
    pause: testScheduler.pause,
  };
}

interface TestSessionOptions {
  readonly fragment?: string;
  readonly isNewVisit?: boolean;
  readonly storage?: RunStore;
  readonly pool?: NodePool;
  readonly scheduler?: Scheduler;
  readonly screens?: Screens;
  /** With a lease, the session shares its save with the other tabs of that lease. */
  readonly lease?: Lease;
  readonly loadProgram?: ProgramLoader;
}

export async function openTestSession(options: TestSessionOptions = {}): Promise<TestSession> {
  const testSession = beginTestSession(options);
  await testSession.session.settled();
  return testSession;
}

/** The first run may still be opening. */
export function beginTestSession(options: TestSessionOptions): TestSession {
  const address = memoryAddress(options.fragment ?? '');
  const slot = saveSlot(options.storage ?? memoryStorage());
  let tick: (realMillis: number) => void = () => {};
  let hide: () => void = () => {};
  const session = new Session({
    pool: options.pool,
    animate: (callback) => {
      tick = callback;
      return () => {
        tick = () => {};
      };
    },
    onHide: (listener) => {
      hide = listener;
      return () => {};
    },
    scheduler: options.scheduler ?? testScheduler,
    address,
    screens: options.screens,
    isNewVisit: options.isNewVisit,
    slot: options.lease === undefined ? slot : sharedSlot(slot, options.lease, options.screens?.storedAddress),
    lease: options.lease,
    loadProgram: options.loadProgram ?? fetchProgram,
  });
  const pass = async (realMillis: number) => {
    for (let left = realMillis; left > 0; left -= 16) {
      tick(Math.min(16, left));
      await session.settled();
    }
  };
  return { session, address, pass, draw: () => tick(16), hide: () => hide() };
}

/** What the screen shows, as far as two runs can be compared. */
export function shown(session: Session): {
  readonly cursor: number;
  readonly head: number;
  readonly hash: number;
  readonly headHash: number;
} {
  const { cursor, head } = session.store.getState();
  return { cursor, head, hash: session.frame(cursor).hash, headHash: session.frame(head).hash };
}

export interface TestPool extends NodePool {
  /** What the machines' disks hold; a pool given the same disks is the same place after a reload. */
  readonly disks: Map<NodeId, DiskFiles>;
  /** Every machine brought up so far, in order. */
  readonly broughtUp: NodeId[];
}

/** A pool in this process. `answer` may change what a machine says, or lose the machine (undefined). */
export function testPool(
  disks: Map<NodeId, DiskFiles> = new Map(),
  answer: (id: NodeId, output: NodeOutput) => NodeOutput | undefined = (_id, output) => output,
): TestPool {
  const broughtUp: NodeId[] = [];
  return {
    disks,
    broughtUp,
    storage: () => 'indexeddb',
    trouble: () => undefined,
    bringUp: async (id, config, journal) => {
      broughtUp.push(id);
      const host = new LocalHost(
        config,
        undefined,
        (config.etcd ?? config.algorithm) && (await fetchProgram({ algorithm: config.algorithm?.name, change: config.algorithm?.change })),
      );
      for (const input of journal) host.handle(input);
      disks.set(id, host.durableFiles());
      return {
        handle: async (input) => {
          const output = answer(id, host.handle(input));
          disks.set(id, host.durableFiles());
          return output;
        },
        files: async () => disks.get(id),
        close: () => {},
      };
    },
    inspect: async (id) => disks.get(id) ?? { files: [] },
    dispose: () => {},
  };
}

/** Steps through events, and lets every node reach its worker after each. */
export async function stepOnWorkers(session: Session, events: number): Promise<void> {
  for (let event = 0; event < events; event += 1) {
    await session.next();
    await session.settled();
  }
}

/** Moves the nodes that still run in the page to workers. */
export async function handOverAll({ hosts }: SimulatedRun, pool: NodePool): Promise<void> {
  for (let id = hosts.nextLocal(); id !== undefined; id = hosts.nextLocal()) {
    if ((await hosts.handOver(id, pool)) !== 'done') throw new Error(`Node ${id} got no worker.`);
  }
}

const STAGES = { lab: 'laboratory', learn: 'hides', lesson: 'replaces', code: 'shares', feature: 'shares' };

/** Screens between which the test moves with `go`. `stored.address` stands for the tab's storage. */
export function testScreens(first, stored) {
  let current = { name: first, visit: 0, stage: STAGES[first] };
  let onChange = () => {};
  return {
    current: () => current,
    onChange: (listener) => {
      onChange = listener;
      return () => {};
    },
    storedAddress: { get: () => stored.address, set: (address) => Object.assign(stored, { address }) },
    go: (name, more = {}) => {
      current = { name, visit: current.visit + 1, stage: STAGES[name], ...more };
      onChange();
    },
  };
}
