/**
 * Turns an observed run into frames like those of a simulation. Fields that logs do not reveal keep the values of a node that never
 * started.
 */
import { type Flight, type Frame, type FrameEvent, initialNodeView, type NodeView } from '#sim';
import type { Place } from '../facts.ts';
import { roundedLineTest } from '../precision.ts';
import { type ObservedRun, shownMembers } from '../run.ts';
import type { Micros } from '../time.ts';
import { stepsOfLines } from './lines.ts';
import type { LogStep, StepDescription } from './step.ts';
import { stepsOfTrace } from './traced.ts';

export interface ObservedFrame extends Frame {
  readonly says: StepDescription;
  /** The consequences of the event that `says` describes. */
  readonly then: readonly StepDescription[];
  /** The line that the frame comes from. It is undefined for the first frame, and for an event that is only inferred. */
  readonly line: Place | undefined;
  /** Whether the line's time has only whole seconds. */
  readonly isTimeRounded: boolean;
}

export interface ObservedFrames {
  /** The moment at which the frames' time is 0. */
  readonly begin: Micros;
  /** False if the frames cover only a part of a long run. */
  readonly isWhole: boolean;
  /** Whether the frames come from Raft's state tracing, which also reveals logs, commit indexes and more kinds of messages. */
  readonly isTrace: boolean;
  readonly frames: readonly ObservedFrame[];
}

/** The most frames that the page keeps in memory. Only a part of a longer run is shown. */
const MOST_FRAMES = 20_000;
/**
 * The most messages in flight in one frame; the newest are kept. Each frame has its own list, and in a trace without times all messages
 * would be in flight at once.
 */
const MOST_FLIGHTS = 1_000;

/** Returns the run's frames, or the `most` frames nearest to the time `around`. An extra first frame shows the state before them. */
export function observedFrames(run: ObservedRun, around = Number.NEGATIVE_INFINITY, most = MOST_FRAMES): ObservedFrames {
  const isTrace = run.traced.length > 0;
  const steps = isTrace ? stepsOfTrace(run) : stepsOfLines(run);
  const begin = steps[0]?.at ?? 0;
  const middle = steps.findIndex(({ at }) => at >= around);
  const first = Math.max(0, Math.min((middle < 0 ? steps.length : middle) - (most >> 1), steps.length - most));
  let nodes = initialNodes(run);
  let flights: readonly Flight[] = [];
  let sent = 0;
  let time = 0;
  const frames: ObservedFrame[] = [];
  const isRounded = roundedLineTest(run);
  const add = (event: FrameEvent, { says, then = NONE, line }: Pick<LogStep, 'says' | 'then' | 'line'>) => {
    const nothing = { links: NONE, calls: NONE, facts: NONE, violations: NONE, hash: 0 };
    const isTimeRounded = line !== undefined && isRounded(line);
    frames.push({ number: frames.length, time, isTimeRounded, event, nodes, flights, ...nothing, says, then, line });
  };
  for (const [i, step] of steps.entries()) {
    if (frames.length > most) break;
    const { node, event = { type: 'line', node } as const, change, about, sends, ends } = step;
    if (i === first) add({ type: 'origin' }, { says: { what: 'begin', who: '', other: '', term: 0 }, line: undefined });
    // Corrected clocks still have an error, so keep time from running backwards between a cause and its effect.
    time = Math.max(time, step.at - begin);
    const arrived = ends && flights.find(({ id }) => id === ends.id);
    const left = flights.filter((flight) => flight !== arrived && (flight.status !== 'lost' || flight.due > time));
    if (left.length < flights.length) flights = left;
    for (const message of sends ?? NONE) {
      sent += 1;
      message.id = sent;
      const { sentAt, due } = message.flight;
      flights = [
        ...flights.slice(1 - MOST_FLIGHTS),
        { ...message.flight, id: sent, sentAt: time, due: time + Math.max(0, due - sentAt), sentIn: frames.length },
      ];
    }
    const changes = [{ node, change }, about].filter((each) => each?.change !== undefined);
    if (changes.length > 0) nodes = nodes.map((view) => changes.reduce((now, each) => changed(now, each), view));
    if (i >= first) add(arrived === undefined ? event : { type: 'deliver', node, flight: arrived }, step);
  }
  return { begin, isWhole: steps.length <= most, isTrace, frames };

  function changed(view: NodeView, each: Pick<LogStep, 'node' | 'change'> | undefined): NodeView {
    return each?.node === view.id ? { ...view, ...each.change?.(view), asOf: time } : view;
  }
}

const NONE: readonly never[] = [];

function initialNodes(run: ObservedRun): readonly NodeView[] {
  const shown = shownMembers(run);
  const voters = shown.flatMap((member, i) => (run.voters[0]?.voters.has(member) ? i + 1 : []));
  return shown.map((_, i) => {
    const view = initialNodeView(i + 1);
    return { ...view, conf: { ...view.conf, voters } };
  });
}
