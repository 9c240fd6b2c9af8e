/** The path of one write through the nodes, in 13 steps. */
import type { Index, NodeId } from '#raft';
import type { Frame, FrameNumber } from '#sim';
import { type Insides, machineOf, substepsIn } from './insides.ts';
import type { Substep, SubstepKind } from './step.ts';

/** One substep on the way. */
export interface WritePathStop {
  readonly frame: FrameNumber;
  readonly node: NodeId;
  /** Which substep of the frame, from 0. */
  readonly at: number;
  /** 1 to WRITE_STEPS; several substeps may have the same. */
  readonly number: number;
}

export interface WritePath {
  readonly call: number;
  readonly entry: Index;
  /** Whose answer made the majority; 0: none so far. */
  readonly follower: NodeId;
  readonly stops: readonly WritePathStop[];
  /** The client has its answer, and the follower that made the majority has applied the entry. */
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

/** Frames in which a write is looked for; one that takes longer has no way to be shown. */
const LONGEST = 2_000;

const AT_LEADER: Partial<Record<SubstepKind, number>> = { ask: 1, propose: 2, append: 3, ready: 4, send: 5, write: 5, flush: 5 };
const AT_FOLLOWER: Partial<Record<SubstepKind, number>> = { arrive: 6, append: 7, ready: 8, write: 9, flush: 9 };
const COMMITTING: Partial<Record<SubstepKind, number>> = { arrive: 10, commit: 11, send: 12 };

/** Of a client's call, as far as `insides` reaches. Undefined: the node that was asked made no entry of it, or had the entry committed alone. */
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
  const stops = numbered(asked, askedIn, leader, AT_LEADER);
  const followers = new Map<NodeId, WritePathStop[]>();
  const seen = { saved: false, committedBy: 0, applied: false, answered: false, followed: false };
  const end = Math.min(insides.last.number, askedIn + LONGEST);
  for (let number = askedIn + 1; number <= end && !(seen.answered && seen.followed); number++) {
    const frame = frameAt(number);
    const node = machineOf(frame);
    if (node === 0) continue;
    const steps = stepsAt(number);
    if (node !== leader) {
      const has = followers.get(node);
      if (has === undefined) {
        if (reaches(steps, 'append', entry)) followers.set(node, numbered(steps, number, node, AT_FOLLOWER));
      } else if (seen.committedBy === 0) {
        const saved = (frame.nodes[node - 1]?.durable.last.index ?? 0) >= entry && !has.some(({ frame }) => frame > (has[0]?.frame ?? 0));
        if (saved) has.push(...numbered(steps, number, node, { flushed: 9, send: 9 }));
      }
      if (node === seen.committedBy && !seen.followed && reaches(steps, 'apply', entry)) {
        seen.followed = true;
        stops.push(...numbered(steps, number, node, { commit: 13, apply: 13 }));
      }
      continue;
    }
    if (seen.committedBy === 0 && reaches(steps, 'commit', entry)) {
      const { event } = frame;
      seen.committedBy = event.type === 'deliver' ? event.flight.message.from : 0;
      const follower = followers.get(seen.committedBy);
      if (follower === undefined) return undefined;
      stops.push(...follower, ...numbered(steps, number, leader, COMMITTING));
    } else if (!seen.saved && seen.committedBy === 0 && steps[0]?.kind === 'flushed') {
      seen.saved = (frame.nodes[leader - 1]?.durable.last.index ?? 0) >= entry;
      // What a slow disk says later than the followers do would take the story back.
      if (seen.saved && followers.size === 0) stops.push(...numbered(steps, number, leader, { flushed: 5, advance: 5 }));
    }
    if (seen.committedBy > 0 && !seen.answered) {
      const mine = steps.map((step) =>
        (step.kind === 'apply' && covers(step, entry)) || (step.kind === 'answer' && step.call === call) ? step : undefined,
      );
      mine.forEach((step, at) => {
        if (step !== undefined) stops.push({ frame: number, node: leader, at, number: 13 });
        seen.answered ||= step?.kind === 'answer';
      });
    }
  }
  return { call, entry, follower: seen.committedBy, stops, isComplete: seen.answered && seen.followed };
}

function numbered(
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

function reaches(steps: readonly Substep[], kind: SubstepKind, entry: Index): boolean {
  return steps.some((step) => step.kind === kind && covers(step, entry));
}

function covers({ from, to }: Substep, entry: Index): boolean {
  return from <= entry && entry <= to;
}
