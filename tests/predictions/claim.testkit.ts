/** Helpers of the prediction tests: a checked claim, the future of a frame, and a catalogue that records the sentences it builds. */
import type { Message, NodeId } from '#raft';
import type { Frame, LocalRun, NodeView, VirtualTime } from '#sim';
import { initialNodeView, nodeOf } from '#sim';
import type { Catalogue } from '#view/text';
import { EN, WHY_WORDS } from '#view/text';

export interface Claim {
  readonly kind: string;
  /** The sentence on the page. */
  readonly text: string;
  readonly cameTrue: boolean;
}

export type FrameTest = (frame: Frame) => boolean;

/** A frame and the frames that follow it without further commands. */
export class Future {
  readonly now: Frame;
  readonly run: LocalRun;

  constructor(run: LocalRun, now: Frame) {
    this.run = run;
    this.now = now;
  }

  /** The first later frame that passes the test. */
  first(test: FrameTest): Frame | undefined {
    const { frames } = this.run;
    for (let number = this.now.number + 1; number < frames.length; number++) if (test(frames[number] as Frame)) return frames[number];
    return undefined;
  }

  never(test: FrameTest): boolean {
    return this.first(test) === undefined;
  }

  /** `effect` does not occur before `cause` has; they may occur in the same frame. */
  notBefore(effect: FrameTest, cause: FrameTest): boolean {
    const first = this.first((frame) => effect(frame) || cause(frame));
    return first === undefined || cause(first);
  }

  /** The test passes exactly `delay` from now. */
  after(delay: VirtualTime, test: FrameTest): boolean {
    return !this.never((frame) => frame.time === this.now.time + delay && test(frame));
  }
}

export function runFor(run: LocalRun, micros: VirtualTime): void {
  const end = run.head.time + micros;
  while (run.head.time < end && run.step() !== undefined);
}

export function view(frame: Frame, id: NodeId): NodeView {
  return nodeOf(frame.nodes, id) ?? initialNodeView(id);
}

export function receives(id: NodeId, fits: (message: Message) => boolean = () => true): FrameTest {
  return ({ event }) => event.type === 'deliver' && event.node === id && fits(event.flight.message);
}

export function sends(id: NodeId, fits: (message: Message) => boolean): FrameTest {
  return ({ event, flights, number }) =>
    event.type !== 'origin' && event.node === id && flights.some(({ sentIn, message }) => sentIn === number && fits(message));
}

/** A disk write of the node ends, also with an error. */
export function stores(id: NodeId): FrameTest {
  return ({ event }) => event.type === 'stored' && event.node === id;
}

export interface Sentence {
  /** Its path in the catalogue, such as `why.not.flying`. */
  readonly key: string;
  /** Its numeric arguments, in order. */
  readonly numbers: readonly number[];
  readonly text: string;
}

let recorded: Sentence[] = [];

function recording(value: unknown, key: string): unknown {
  if (typeof value === 'function') {
    return (...given: readonly unknown[]): string => {
      const text: string = value(...given);
      recorded.push({ key, numbers: given.filter((each) => typeof each === 'number'), text });
      return text;
    };
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, recording(inner, key === '' ? name : `${key}.${name}`)]));
}

const RECORDING = recording(EN, '') as Catalogue;
// The answers to "Why not?" take their words from a section of their own.
Object.assign(WHY_WORDS.en.why, { not: recording(WHY_WORDS.en.why.not, 'why.not') });

/** Calls `render` with the English catalogue; returns its result and the sentences that appear in that result. */
export function withSentences<T>(render: (text: Catalogue) => T): readonly [T, readonly Sentence[]] {
  recorded = [];
  const result = render(RECORDING);
  const shown = JSON.stringify(result);
  return [result, recorded.filter(({ text }) => shown.includes(text))];
}
