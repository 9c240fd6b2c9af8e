/** The state of the node loop: the Ready that it handles, how far it has come, and the core's input. Contents come from the node's trace. */
import type { CoreInput, Trace, TracedReady } from '#node';
import type { Index } from '#raft';
import type { Frame } from '#sim';
import { isOwnRemoval } from './facts.ts';
import type { Substep, SubstepKind } from './step.ts';

export interface ReadyProgress extends TracedReady {
  /** The number of messages that have left, the early ones first. */
  readonly sent: number;
  readonly save: 'waits' | 'written' | 'syncing' | 'synced';
  /** The last entry that is applied or, with asynchronous writes, passed to the apply thread. */
  readonly applied: Index;
  readonly hasPassedReads: boolean;
  readonly isAdvanced: boolean;
}

export interface Loop {
  /** The latest Ready since the node has started. A crash leaves it as it was. */
  readonly current: ReadyProgress | undefined;
  /** The core's latest input. One tick or one Advance can give it several. */
  readonly inputs: readonly CoreInput[];
  /** The Readys on which the storage threads work, oldest first. Both are empty with synchronous storage. */
  readonly appending: readonly TracedReady[];
  readonly applying: readonly TracedReady[];
  /** The index of the latest snapshot that this process has taken, synced or not. */
  readonly snapshot: Index;
}

export const IDLE_LOOP: Loop = { current: undefined, inputs: [], appending: [], applying: [], snapshot: 0 };

const ALL = Number.POSITIVE_INFINITY;

const taken = (traced: TracedReady): ReadyProgress => ({
  ...traced,
  sent: 0,
  save: 'waits',
  applied: 0,
  hasPassedReads: false,
  isAdvanced: false,
});

function finished(traced: TracedReady): ReadyProgress {
  return { ...traced, sent: ALL, save: traced.flush === 0 ? 'written' : 'synced', applied: ALL, hasPassedReads: true, isAdvanced: true };
}

/** Returns the state once the loop has done all that it can do for a new Ready without waiting for the disk. */
function handled(loop: Loop, traced: TracedReady, isAsync: boolean): Loop {
  const waiting = { ...(isAsync ? finished(traced) : taken(traced)), sent: traced.early.length, save: 'syncing' as const };
  return {
    ...loop,
    current: traced.flush === 0 ? finished(traced) : waiting,
    appending: isAsync && traced.flush > 0 ? [...loop.appending, traced] : loop.appending,
    applying: isAsync && traced.ready.committedEntries.length > 0 ? [...loop.applying, traced] : loop.applying,
  };
}

/** Removes the work that the event completes from the threads. A start begins with nothing. */
function begun(before: Loop, { event, facts }: Frame): Loop {
  if (facts.some(({ type }) => type === 'Recovered')) return IDLE_LOOP;
  if (event.type !== 'stored' || facts[0]?.type === 'Stopped') return before;
  if (event.thread === 'apply') return { ...before, applying: before.applying.slice(1) };
  return { ...before, appending: before.appending.filter(({ flush }) => flush !== event.id) };
}

const isSyncedBy = (facts: Frame['facts'], { flush }: TracedReady): boolean =>
  facts.some((fact) => fact.type === 'Flushed' && fact.id === flush);

function inputsOf({ inputs }: Trace, source: CoreInput['source'] | undefined, after: number): readonly CoreInput[] {
  return inputs.filter((input) => input.source === source && input.after === after);
}

/** Returns the state after a whole event of the node. */
export function loopAfter(before: Loop, frame: Frame, trace: Trace, isAsync: boolean): Loop {
  const last = trace.inputs.at(-1);
  let loop = begun(before, frame);
  if (last !== undefined) loop = { ...loop, inputs: inputsOf(trace, last.source, last.after) };
  const synced = loop.current !== undefined && isSyncedBy(frame.facts, loop.current) ? loop.current : undefined;
  // A node that fails discards the output of its last event.
  if (frame.facts.some((fact) => fact.type === 'Stopped' && fact.failure.code !== 'member-removed')) {
    const failed = trace.readys.at(-1);
    return { ...loop, current: failed ? taken(failed) : synced ? { ...synced, save: 'synced' } : loop.current };
  }
  if (synced !== undefined) loop = { ...loop, current: finished(synced) };
  for (const traced of trace.readys) loop = handled(loop, traced, isAsync);
  if (loop.current && frame.facts.some(isOwnRemoval)) loop = { ...loop, current: { ...loop.current, isAdvanced: false } };
  const snapshot = frame.facts.findLast((fact) => fact.type === 'SnapshotTaken')?.snapshot.index;
  return snapshot === undefined ? loop : { ...loop, snapshot };
}

const SOURCES: Partial<Record<SubstepKind, CoreInput['source']>> = {
  propose: 'outside',
  arrive: 'outside',
  report: 'outside',
  tick: 'outside',
  order: 'outside',
  advance: 'storage',
  start: 'start',
};

function sourceOf({ kind, facts }: Substep): CoreInput['source'] | undefined {
  if (facts.some(({ type }) => type === 'ConfApplied')) return 'apply';
  return facts[0]?.type === 'ProposalsReleased' ? 'held' : SOURCES[kind];
}

/** Returns the state after `steps`, which are the first substeps of the event. */
export function loopDuring(before: Loop, frame: Frame, trace: Trace, isAsync: boolean, steps: readonly Substep[]): Loop {
  let loop = begun(before, frame);
  let count = 0;
  for (const step of steps) {
    const { kind } = step;
    const inputs = inputsOf(trace, sourceOf(step), count);
    // A tick that steps no message must not seem to have caused the previous one.
    if (inputs.length > 0 || kind === 'tick') loop = { ...loop, inputs };
    const traced = kind === 'ready' ? trace.readys[count++] : undefined;
    const current = traced === undefined ? loop.current && progressed(loop.current, step, isAsync) : taken(traced);
    loop = { ...loop, current };
    if (kind === 'snapshot') loop = { ...loop, snapshot: step.to };
    if (isAsync && current && kind === 'write') loop = { ...loop, appending: [...loop.appending, current] };
    if (current && kind === 'hand') loop = { ...loop, applying: [...loop.applying, current] };
  }
  return loop;
}

function progressed(current: ReadyProgress, { kind, facts, flights, to }: Substep, isAsync: boolean): ReadyProgress {
  // A save without an fsync has no substep. It follows the early messages.
  const saved: ReadyProgress = current.flush === 0 ? { ...current, save: 'written' } : current;
  switch (kind) {
    case 'send':
      // These messages belong to an earlier write of the append thread.
      if (current.save === 'syncing') return current;
      return { ...(current.sent < current.early.length ? current : saved), sent: current.sent + flights.length };
    case 'write':
      return { ...current, sent: current.early.length, save: 'written' };
    case 'flush':
      return { ...current, save: 'syncing' };
    case 'flushed':
      return isSyncedBy(facts, current) ? { ...current, save: 'synced' } : current;
    case 'apply':
    case 'hand':
      return { ...saved, applied: Math.max(current.applied, to) };
    case 'read':
      return { ...saved, hasPassedReads: true };
    case 'advance':
      return isAsync ? current : finished(current);
    default:
      return current;
  }
}

function isSilent({ ready, early, late, flush }: TracedReady): boolean {
  return early.length + late.length + ready.committedEntries.length + flush === 0;
}

/** Frames do not reveal a Ready that sends, syncs and applies nothing. Adds its substeps. */
export function withSilentReadys(steps: readonly Substep[], { readys }: Trace, isAsync: boolean): readonly Substep[] {
  if (steps.length === 0 || steps.at(-1)?.kind === 'stop') return steps;
  const kinds: readonly SubstepKind[] = isAsync ? ['ready'] : ['ready', 'advance'];
  const added = kinds.map((kind) => ({ kind, facts: [], flights: [], from: 0, to: 0, call: 0 }));
  let all = steps;
  for (const [i, traced] of readys.entries()) {
    const places = all.flatMap(({ kind }, at) => (kind === 'ready' ? [at] : []));
    const next = places[i] ?? all.length;
    if (places.length >= readys.length || (next < all.length && !isSilent(traced))) continue;
    // An etcd server continues only after the Ready that has confirmed its read.
    const resumed = all.findIndex(({ kind }, at) => at > (places[i - 1] ?? 0) && at < next && SERVER_STEPS.includes(kind));
    const isAwaited = resumed >= 0 && traced.ready.readStates.length > 0 && all[0]?.kind !== 'ask';
    all = all.toSpliced(isAwaited ? resumed : next, 0, ...added);
  }
  return all;
}

const SERVER_STEPS: readonly SubstepKind[] = ['propose', 'call', 'print'];
