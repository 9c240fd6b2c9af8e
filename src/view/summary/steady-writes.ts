/** Records the steady client's writes, and the commands that change how long a write takes. */
import { baseDelay, type ClusterSetup, type Frame, type FrameNumber, nodeIn, nodeOf } from '#sim';
import { type AtStep, countUpTo, factsBetween, knownAt, type RequestFate } from './facts.ts';
import { fateAt, type RequestRecord } from './request-record.ts';

/** The typical latency is the median of this many writes. */
const SAMPLE = 5;
/** The first write after a change can wait for a probe or for older messages, so fewer writes than this say little about the others. */
export const TELLING_WRITES = 3;

const CLIENT_COMMANDS: readonly string[] = ['request', 'write-every'];

export class SteadyWrites {
  /** In the order of sending. The client sends one write at a time, so only the last can still be pending. */
  readonly all: RequestRecord[] = [];
  readonly #speedChanges: AtStep[] = [];
  readonly #setup: ClusterSetup;

  constructor(setup: ClusterSetup) {
    this.#setup = setup;
  }

  /** Takes the frame of each command of the user. */
  addCommand(previous: Frame, frame: Frame): void {
    const speedsIn = ({ nodes, links }: Frame): string => {
      const changed = links.filter(({ from, to, latency }) => latency !== baseDelay(this.#setup, from, to).latency);
      const disk = nodeOf(nodes, nodeIn(frame))?.faults.flushLatency ?? this.#setup.flushLatency;
      return `${disk} ${changed.map(({ from, to, latency }) => [from, to, latency])}`;
    };
    // With sites, the latency also depends on where the leader is, and on which nodes it can reach.
    const mayMoveMajority =
      this.#setup.sites !== undefined && frame.event.type === 'command' && !CLIENT_COMMANDS.includes(frame.event.command.type);
    if (mayMoveMajority || speedsIn(previous) !== speedsIn(frame)) this.#speedChanges.push({ frame: frame.number });
  }

  /** Returns the last step up to `to` at which the user has changed the speed of a disk or a link; 0 if there is none. */
  speedChangeAt(to: FrameNumber): FrameNumber {
    return this.#speedChanges[countUpTo(this.#speedChanges, to) - 1]?.frame ?? 0;
  }

  /** True if the writes that were sent after the step `from` show their new latency by the step `to`, or one of them has failed. */
  haveShownPace(from: FrameNumber, to: FrameNumber): boolean {
    const first = countUpTo(this.all, from);
    const ended = this.all.slice(first, first + TELLING_WRITES).filter(({ answered, abandoned }) => knownAt(answered ?? abandoned, to));
    return ended.length === TELLING_WRITES || ended.some(({ answered }) => answered?.latency === undefined);
  }

  /** Returns the first few writes that were sent after the step `from`, and have been acknowledged by this frame. */
  firstSample(from: FrameNumber, frame: Frame): readonly RequestFate[] {
    const first = countUpTo(this.all, from);
    return acknowledgedBy(frame, this.all.slice(first, first + TELLING_WRITES));
  }

  /** Returns the last few writes that were sent at the present speeds, and have been acknowledged by this frame. */
  sampleAt(frame: Frame): readonly RequestFate[] {
    const count = countUpTo(this.all, frame.number);
    const latest = factsBetween(this.all.slice(Math.max(0, count - SAMPLE - 1), count), this.speedChangeAt(frame.number), frame.number);
    return acknowledgedBy(frame, latest).slice(-SAMPLE);
  }
}

function acknowledgedBy(frame: Frame, records: readonly RequestRecord[]): readonly RequestFate[] {
  return records.filter(({ answered }) => knownAt(answered, frame.number)?.latency !== undefined).map((record) => fateAt(record, frame));
}

/** Returns the write of median latency. Of two in the middle it takes the faster, because the first after a pause can be slow. */
export function typicalOf(sample: readonly RequestFate[]): RequestFate | undefined {
  const sorted = sample.toSorted((a, b) => (a.answered?.latency ?? 0) - (b.answered?.latency ?? 0));
  return sorted[Math.floor((sorted.length - 1) / 2)];
}
