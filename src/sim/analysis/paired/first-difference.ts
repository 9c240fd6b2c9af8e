/**
 * Finds where two runs first differ in something that the stage shows. Each aspect of each node is a trace of its changes, and the traces
 * are compared one by one. A message that merely takes a little longer is therefore no difference, unless nothing else differs.
 */
import type { NodeId } from '#raft';
import type { Command, FrameNumber, VirtualTime } from '../../command.ts';
import type { Frame, LogView, NodeView } from '../../frame.ts';
import { entryAt, lastIdOf, lastIndexOf } from '../../log-view.ts';
import { leaderOf } from '../../role.ts';
import { type Alignment, type GrowingRun, mapPair, otherSide, type Pair, SIDES, type Side } from './alignment.ts';

export interface Difference {
  /** The steps at which it appears. */
  readonly frames: Pair<FrameNumber>;
  /** The node that acts differently; 0 if the difference concerns no single node. */
  readonly node: NodeId;
  /** The runs have differed before, in a way that left no trace by the first command. */
  readonly isAfterFirstCommand: boolean;
}

interface Change {
  readonly aspect: string;
  readonly frame: FrameNumber;
  readonly node: NodeId;
  readonly value: string;
}

/** The changes of each aspect, ascending by frame. */
type Traces = Map<string, Change[]>;

/** In this order, so that among simultaneous differences a cause is preferred to its effect. */
const ASPECTS: Readonly<Record<string, (node: NodeView) => string>> = {
  role: ({ health, paused, state, term, vote }) => `${health} ${paused} ${state} ${term} ${vote}`,
  log: ({ log }) => `${JSON.stringify(lastIdOf(log))} ${log.snapshot.index} ${endsWithNoOp(log)}`,
  commit: ({ commit }) => `${commit}`,
  members: ({ conf }) => JSON.stringify(conf),
  values: ({ pairs }) => JSON.stringify([...pairs]),
};

/** A no-op in one run can have the index and the term of a write in the other. */
function endsWithNoOp(log: LogView): boolean {
  return !entryAt(log, lastIndexOf(log))?.data?.length;
}

/** A run is at most this many changes behind: a follower's term, for example, and then its vote. */
const MAX_CATCHING_UP = 2;

/**
 * `firstCommands`: the frames of the first command, if there is one. A change counts as different if it comes more than `tolerance` later
 * in one run. Returns undefined if the runs do not differ so far.
 */
export function firstDifference(
  alignment: Alignment,
  firstCommands: Pair<FrameNumber> | undefined,
  tolerance: VirtualTime,
): Difference | undefined {
  const [ourSize, theirSize] = mapPair(alignment.runs, (run) => run.frame(0).nodes.length);
  const changes = mapPair(alignment.runs, (run) => changesOf(run, ourSize !== theirSize));
  const search = (from: Pair<FrameNumber>, tolerances: readonly VirtualTime[]): Difference | undefined => {
    const traces = mapPair(changes, (own, side) => tracesOf(own, from[side]));
    const starts = mapPair(alignment.runs, (run, side) => run.frame(from[side] - 1));
    for (const side of SIDES) dropCatchingUp(traces[side], starts[side], starts[otherSide(side)]);
    return tolerances.map((each) => earliestMismatch(alignment, traces, each)).find((found) => found !== undefined);
  };
  const first = search([1, 1], [tolerance, 0]);
  if (first === undefined || firstCommands === undefined || first.frames[0] >= firstCommands[0]) return first;
  const [ours, theirs] = mapPair(alignment.runs, (run, side) => standingOf(run.frame(firstCommands[side] - 1)));
  const later = ours === theirs ? search(firstCommands, [tolerance]) : undefined;
  return later === undefined ? first : { ...later, isAfterFirstCommand: true };
}

/** Before the first command, the leader, its term and its log decide everything else. */
function standingOf(frame: Frame): string {
  const leader = leaderOf(frame);
  return JSON.stringify(leader && [leader.id, leader.term, lastIdOf(leader.log)]) ?? '';
}

/** One run may be a little behind where the search begins. Its changes up to the other run's state there are no difference. */
function dropCatchingUp(traces: Traces, own: Frame, other: Frame): void {
  for (const [position, node] of other.nodes.entries()) {
    for (const [aspect, read] of Object.entries(ASPECTS)) {
      if (node.incarnation === 0 || read(own.nodes[position] ?? node) === read(node)) continue;
      const trace = traces.get(`${aspect} ${node.id}`) ?? [];
      const caughtUp = trace.slice(0, MAX_CATCHING_UP).findIndex(({ value }) => value === read(node));
      trace.splice(0, caughtUp + 1);
    }
  }
}

function changesOf(run: GrowingRun, sizesDiffer: boolean): readonly Change[] {
  const changes: Change[] = [];
  for (let frame = 1; frame <= run.head(); frame += 1) {
    for (const [aspect, node, value] of changesIn(run.frame(frame - 1), run.frame(frame), sizesDiffer))
      changes.push({ aspect, frame, node, value });
  }
  return changes;
}

function tracesOf(changes: readonly Change[], from: FrameNumber): Traces {
  const later = changes.filter(({ frame }) => frame >= from);
  return Map.groupBy(later, ({ aspect }) => aspect);
}

function* changesIn(
  previous: Frame,
  frame: Frame,
  sizesDiffer: boolean = false,
): Generator<readonly [aspect: string, node: NodeId, value: string]> {
  const { event, nodes, calls, violations } = frame;
  if (event.type === 'command' && event.note === undefined) yield ['command', event.node, commandKey(event.command, previous, sizesDiffer)];
  for (const [position, node] of nodes.entries()) {
    const before = previous.nodes[position];
    // The algorithms start their nodes with different internal states.
    if (before === node || before === undefined || before.incarnation === 0) continue;
    for (const [aspect, read] of Object.entries(ASPECTS)) {
      // A crash sets the commit index back to the saved one, which depends only on when the node last synced its log.
      if (aspect === 'commit' && before.health !== node.health) continue;
      if (isUnchanged(aspect, before, node)) continue;
      const value = read(node);
      if (read(before) !== value) yield [`${aspect} ${node.id}`, node.id, value];
    }
  }
  // A frame holds the latest calls in order, so the earlier frame has them at a fixed offset.
  const offset = previous.calls.findIndex((each) => each.call === calls[0]?.call);
  for (const [position, { call, node, status, result }] of calls === previous.calls ? [] : calls.entries()) {
    const before = offset < 0 ? undefined : previous.calls[offset + position];
    if (status !== (before?.status ?? 'pending')) yield [`call ${call}`, node, JSON.stringify([status, result])];
  }
  for (const { property, nodes } of violations.slice(previous.violations.length)) yield ['violation', nodes[0] ?? 0, property];
}

/** Frames share the parts that have not changed, which saves turning the larger aspects into text at every event. */
function isUnchanged(aspect: string, before: NodeView, after: NodeView): boolean {
  if (aspect === 'log') return before.log === after.log;
  return aspect === 'members' ? before.conf === after.conf : aspect === 'values' && before.pairs === after.pairs;
}

/** Message ids differ between runs, so a message stands for its type and its ends. */
function commandKey(command: Command, before: Frame, sizesDiffer: boolean): string {
  // The same partition names more nodes in the larger cluster.
  if (sizesDiffer && (command.type === 'partition' || command.type === 'topology')) return command.type;
  if (!('message' in command)) return JSON.stringify(command, withSortedKeys);
  const { type, from, to } = before.flights.find(({ id }) => id === command.message)?.message ?? {};
  return `${command.type} ${type} ${from} ${to}`;
}

/** A command from a link has its keys in another order. */
function withSortedKeys(_key: string, value: unknown): unknown {
  const isRecord = typeof value === 'object' && value !== null && !Array.isArray(value);
  return isRecord ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;
}

function earliestMismatch(alignment: Alignment, traces: Pair<Traces>, tolerance: VirtualTime): Difference | undefined {
  const mismatches = [...new Set([...traces[0].keys(), ...traces[1].keys()])].flatMap((aspect) => {
    const changes = mapPair(traces, (each) => each.get(aspect) ?? []);
    return mismatchOf(alignment, changes, tolerance) ?? [];
  });
  const [earliest] = mismatches.sort((a, b) => a.onset - b.onset);
  return earliest && { frames: earliest.frames, node: earliest.node, isAfterFirstCommand: false };
}

/**
 * `onset` orders mismatches. Where a node acts differently at nearly the same time, `frames` show both of its actions,
 * unless further changes have replaced the earlier one on the stage by then.
 */
function mismatchOf(
  alignment: Alignment,
  changes: Pair<readonly Change[]>,
  tolerance: VirtualTime,
): { readonly onset: number; readonly frames: Pair<FrameNumber>; readonly node: NodeId } | undefined {
  for (let position = 0; position < Math.max(changes[0].length, changes[1].length); position += 1) {
    const [ours, theirs] = mapPair(changes, (each) => each[position]);
    const both = ours && theirs && ([ours.frame, theirs.frame] as const);
    const isClose = both !== undefined && gapOf(alignment, both) <= tolerance;
    if (isClose && ours?.value === theirs?.value) continue;
    const side: Side = theirs === undefined || (both !== undefined && alignment.order(both) <= 0) ? 0 : 1;
    const { frame, node } = changes[side][position] as Change;
    // The other run may still make the same change.
    if (alignment.isAhead(side, frame)) return undefined;
    const first = alignment.pairAt(side, frame);
    const other = otherSide(side);
    const hasBoth =
      isClose && ours?.node === theirs?.node && alignment.delayAt(side, frame) !== undefined && !alignment.isAhead(other, both[other]);
    const later = hasBoth ? alignment.pairAt(other, both[other]) : first;
    const frames = hasChanges(alignment.runs[side], frame, later[side]) ? first : later;
    return { onset: first[0] + first[1], frames, node };
  }
  return undefined;
}

function hasChanges(run: GrowingRun, after: FrameNumber, last: FrameNumber): boolean {
  for (let number = after + 1; number <= last; number += 1) {
    if (!changesIn(run.frame(number - 1), run.frame(number)).next().done) return true;
  }
  return false;
}

/** Returns the time between two frames; 0 in manual mode. */
function gapOf(alignment: Alignment, frames: Pair<FrameNumber>): VirtualTime {
  const delay = alignment.delayAt(1, frames[1]);
  const [ours, theirs] = mapPair(alignment.runs, (run, side) => run.frame(frames[side]).time);
  return delay === undefined ? 0 : Math.abs(theirs - delay - ours);
}
