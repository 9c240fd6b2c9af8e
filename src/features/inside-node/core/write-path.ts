/**
 * The path of one write through the nodes, in 13 steps. A substep is one part of an event inside a node, and one step can have several.
 *
 * The leader gets the request (1), proposes it (2), appends it (3), takes a Ready (4), and sends and saves the entry (5). A follower
 * receives it (6), appends it (7), takes a Ready (8), and saves and acknowledges it (9). The leader receives the acknowledgement (10),
 * commits (11), and sends the new commit index (12). Both apply the entry, and the client gets its answer (13).
 */
import type { Index, NodeId } from '#raft';
import type { Frame, FrameNumber } from '#sim';
import { type Insides, machineOf, substepsIn } from './insides.ts';
import type { Substep, SubstepKind } from './step.ts';

/** One substep on a write's path. */
export interface WritePathStop {
  readonly frame: FrameNumber;
  readonly node: NodeId;
  /** The substep's index within the frame. */
  readonly at: number;
  /** The step of the path, from 1 to `WRITE_STEPS`. Several stops can share a step. */
  readonly number: number;
}

export interface WritePath {
  readonly call: number;
  readonly entry: Index;
  /** The follower whose acknowledgement completed the majority, or 0 while the entry is uncommitted. */
  readonly follower: NodeId;
  readonly stops: readonly WritePathStop[];
  /** True once the client has its answer, and the follower that made the majority has applied the entry. */
  readonly isComplete: boolean;
}

export const WRITE_STEPS = 13;

/** Names a stop by its step. Stops that share a step also get a letter, as in "5b", so that no two stops have the same name. */
export function stopName({ stops }: WritePath, stop: WritePathStop): string {
  const sharing = stops.filter(({ number }) => number === stop.number);
  if (sharing.length === 1) return `${stop.number}`;
  const letter = String.fromCharCode('a'.charCodeAt(0) + sharing.indexOf(stop));
  return `${stop.number}${letter}`;
}

/** The number of frames after the request that are searched. The path of a slower write stays incomplete. */
const MAX_FRAMES = 2_000;

/**
 * These three tables give each kind of substep its step: when the leader proposes, when a follower appends, and when the leader commits.
 */
const AT_LEADER: Partial<Record<SubstepKind, number>> = { ask: 1, propose: 2, append: 3, ready: 4, send: 5, write: 5, flush: 5 };
const AT_FOLLOWER: Partial<Record<SubstepKind, number>> = { arrive: 6, append: 7, ready: 8, write: 9, flush: 9 };
const COMMITTING: Partial<Record<SubstepKind, number>> = { arrive: 10, commit: 11, send: 12 };

/**
 * Returns the path of the write `call`, requested in frame `askedIn`, as far as `insides` has derived the substeps of the run. Returns
 * undefined if the node appended no entry for the call, or if it committed the entry in a later event that no traced follower's message
 * caused.
 */
export function writePathOf(
  insides: Insides,
  frameAt: (number: FrameNumber) => Frame,
  askedIn: FrameNumber,
  call: number,
): WritePath | undefined {
  const stepsAt = (number: FrameNumber) => substepsIn(insides, frameAt(number - 1), frameAt(number));
  const leader = machineOf(frameAt(askedIn));
  const asked = stepsAt(askedIn);
  const entry = asked.find(({ kind }) => kind === 'append')?.to;
  if (entry === undefined || asked[0]?.call !== call) return undefined;
  const stops = stopsOf(asked, askedIn, leader, AT_LEADER);
  // Each follower's stops are collected, because the commit will show only later whose acknowledgement completes the majority.
  const followers = new Map<NodeId, WritePathStop[]>();
  let hasLeaderSaved = false;
  // The follower whose acknowledgement completed the majority, or 0 before the commit.
  let committedBy = 0;
  let hasFollowerApplied = false;
  let isAnswered = false;
  const end = Math.min(insides.last.number, askedIn + MAX_FRAMES);
  for (let number = askedIn + 1; number <= end && !(isAnswered && hasFollowerApplied); number++) {
    const frame = frameAt(number);
    const node = machineOf(frame);
    if (node === 0) continue;
    const steps = stepsAt(number);
    if (node !== leader) {
      const followerStops = followers.get(node);
      if (followerStops === undefined) {
        if (hasStepFor(steps, 'append', entry)) followers.set(node, stopsOf(steps, number, node, AT_FOLLOWER));
      } else if (committedBy === 0) {
        // The follower's path has at most one further event: the end of its fsync, in which it sends the acknowledgement.
        const hasFurtherEvent = followerStops.some((stop) => stop.frame > (followerStops[0]?.frame ?? 0));
        if (hasSaved(frame, node, entry) && !hasFurtherEvent) followerStops.push(...stopsOf(steps, number, node, { flushed: 9, send: 9 }));
      }
      if (node === committedBy && !hasFollowerApplied && hasStepFor(steps, 'apply', entry)) {
        hasFollowerApplied = true;
        stops.push(...stopsOf(steps, number, node, { commit: 13, apply: 13 }));
      }
      continue;
    }
    if (committedBy === 0 && hasStepFor(steps, 'commit', entry)) {
      const { event } = frame;
      committedBy = event.type === 'deliver' ? event.flight.message.from : 0;
      const follower = followers.get(committedBy);
      if (follower === undefined) return undefined;
      stops.push(...follower, ...stopsOf(steps, number, leader, COMMITTING));
    } else if (!hasLeaderSaved && committedBy === 0 && steps[0]?.kind === 'flushed') {
      hasLeaderSaved = hasSaved(frame, leader, entry);
      // The leader's fsync belongs to step 5. If it ends after a follower has appended, it is left out, so that the steps never go
      // backwards.
      if (hasLeaderSaved && followers.size === 0) stops.push(...stopsOf(steps, number, leader, { flushed: 5, advance: 5 }));
    }
    if (committedBy === 0 || isAnswered) continue;
    for (const [at, step] of steps.entries()) {
      const isAnswer = step.kind === 'answer' && step.call === call;
      if (isAnswer || (step.kind === 'apply' && covers(step, entry))) stops.push({ frame: number, node: leader, at, number: 13 });
      isAnswered ||= isAnswer;
    }
  }
  return { call, entry, follower: committedBy, stops, isComplete: isAnswered && hasFollowerApplied };
}

/** Returns a stop for each substep whose kind has a step in `numbers`. */
function stopsOf(
  steps: readonly Substep[],
  frame: FrameNumber,
  node: NodeId,
  numbers: Partial<Record<SubstepKind, number>>,
): WritePathStop[] {
  return steps.flatMap(({ kind }, at) => {
    const number = numbers[kind];
    return number === undefined ? [] : [{ frame, node, at, number }];
  });
}

function hasSaved({ nodes }: Frame, node: NodeId, entry: Index): boolean {
  return (nodes[node - 1]?.durable.last.index ?? 0) >= entry;
}

function hasStepFor(steps: readonly Substep[], kind: SubstepKind, entry: Index): boolean {
  return steps.some((step) => step.kind === kind && covers(step, entry));
}

function covers({ from, to }: Substep, entry: Index): boolean {
  return from <= entry && entry <= to;
}
