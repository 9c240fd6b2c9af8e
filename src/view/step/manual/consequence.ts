/** Finds the most important consequence of Deliver all. Its last delivery is usually a reply that changes nothing. */
import { type EventKind, type Frame, type FrameNumber, nodeOf } from '#sim';
import { discardedWrites } from '../replication/discarded.ts';
import type { NarratedRun } from '../run.ts';

interface Consequence {
  /** The step of the command. */
  readonly command: FrameNumber;
  /** The key event that matters most. It is the last delivery if none matters. */
  readonly step: FrameNumber;
  /** That event has discarded a write which no client of this run has sent, so no outcome names it. */
  readonly discardsGivenWrite: boolean;
}

/** The most important first. `discard` is an event that removes the last copy of a write. */
const IMPORTANCE: readonly (EventKind | 'discard')[] = [
  ...(['violation', 'discard', 'stop', 'win', 'configuration', 'commit', 'term-commit', 'installed', 'repair'] as const),
  ...(['split-vote', 'step-down', 'count-vote', 'learn-commit', 'acknowledge', 'store', 'append'] as const),
];

/** Returns undefined unless a Deliver all has ended at this step. */
export function consequenceAt(run: NarratedRun, number: FrameNumber): Consequence | undefined {
  const last = run.frame(number);
  const command = deliverAllBefore(run, last);
  if (command === undefined) return undefined;
  const events = run.keyEvents();
  let best = { step: number, rank: IMPORTANCE.length, discardsGivenWrite: false };
  for (let step = number; step > command; step = events.stopBefore(step)) {
    const key = events.at(step);
    if (key === undefined) continue;
    const discarded = discardedWrites(run.frame(key.decision), run.frame(key.decision - 1));
    const kind = key.kind !== 'violation' && discarded.length > 0 ? 'discard' : key.kind;
    const rank = IMPORTANCE.indexOf(kind);
    const [then, now] = [nodeOf(run.frame(step).nodes, key.node), nodeOf(last.nodes, key.node)];
    // A sentence about a leader or a candidate would contradict a picture in which the node has another role.
    const stillHolds = kind === 'violation' || kind === 'discard' || (then?.term === now?.term && then?.state === now?.state);
    // Of equal events the latest counts, except that later violations follow from the first.
    if (rank < 0 || !stillHolds || (rank >= best.rank && kind !== 'violation')) continue;
    best = { step, rank, discardsGivenWrite: kind === 'discard' && discarded.every(({ call }) => call === undefined) };
  }
  return { command, step: best.step, discardsGivenWrite: best.discardsGivenWrite };
}

function deliverAllBefore(run: NarratedRun, last: Frame): FrameNumber | undefined {
  if (last.manual === undefined || last.manual === 'busy' || last.event.type === 'command') return undefined;
  for (let step = last.number - 1; step > 0 && run.frame(step).manual === 'busy'; step -= 1) {
    const { event } = run.frame(step);
    if (event.type === 'command') return event.command.type === 'deliver-all' ? step : undefined;
  }
  return undefined;
}
