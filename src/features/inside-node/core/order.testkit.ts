/** The machines' own order: local machines write down whatever they put out, as they do it. Nothing in the product changes. */
import { LocalHost, type NodeInput, type NodeOutput } from '#node';
import { type Frame, LocalRun } from '#sim';
import { WAL } from '#wal';
import { extendInsides, type Insides, substepsIn } from './insides.ts';
import type { Substep } from './step.ts';

type Lists = Record<'messages' | 'work' | 'answers' | 'facts', unknown[]>;

/** One event, as the substeps tell it and as its machine has written it down itself. */
export interface RecordedEvent {
  readonly frame: Frame;
  readonly steps: readonly Substep[];
  readonly order: readonly unknown[];
}

/** Plays, and shows every event of every run in between. */
export function writtenDown(play: () => void, see: (event: RecordedEvent) => void): void {
  let order: unknown[] = [];
  const { handle } = LocalHost.prototype;
  const { save } = WAL.prototype;
  const { step } = LocalRun.prototype;
  const noting = (what: (item: never) => unknown) => {
    const list: unknown[] = [];
    const push = (item: never) => {
      order.push(what(item));
      return Array.prototype.push.call(list, item);
    };
    return Object.defineProperty(list, 'push', { value: push });
  };
  LocalHost.prototype.handle = function (this: LocalHost, input: NodeInput): NodeOutput {
    order = [];
    const { out } = (this as unknown as { node: { out: Lists } }).node;
    out.messages = noting((message) => message);
    out.facts = noting((fact) => fact);
    out.answers = noting(({ call }: { call: number }) => `answer ${call}`);
    out.work = noting(({ thread }: { thread: string }) => (thread === 'apply' ? 'to be applied' : 'to be flushed'));
    const output = handle.call(this, input);
    // What a machine that stops was about to say is never said.
    if (output.facts.some(({ type }) => type === 'Stopped')) order = order.filter((each) => output.facts.includes(each as never));
    return output;
  };
  WAL.prototype.save = function (this: WAL, ...given: Parameters<typeof save>) {
    const entries = given[1];
    if (entries.length > 0) order.push(`write ${entries[0]?.index} to ${entries.at(-1)?.index}`);
    return save.apply(this, given);
  };
  const known = new WeakMap<LocalRun, Insides>();
  const look = (run: LocalRun, before: Frame, frame: Frame) => {
    const insides = extendInsides(known.get(run), run.setup, (number) => (number === frame.number ? frame : before), frame.number);
    known.set(run, insides);
    // raftexample has responded at once, so the simulation discards the node's later answer.
    if (run.setup.raftexample) order = order.filter((each) => typeof each !== 'string' || !each.startsWith('answer '));
    see({ frame, steps: substepsIn(insides, before, frame), order: order.splice(0) });
  };
  LocalRun.prototype.step = function (this: LocalRun) {
    const before = this.head;
    const frame = step.call(this);
    if (frame !== undefined) look(this, before, frame);
    return frame;
  };
  try {
    play();
  } finally {
    LocalHost.prototype.handle = handle;
    WAL.prototype.save = save;
    LocalRun.prototype.step = step;
  }
}

/** Events in which the substeps tell another order than the machine, or not all of it. */
export function wrongSteps(name: string, play: () => void): readonly string[] {
  const wrong: string[] = [];
  writtenDown(play, ({ frame, steps, order }) => {
    if (!isSame(toldBy(steps), order)) wrong.push(`${name} #${frame.number}: ${steps.map(({ kind }) => kind).join(' ')}`);
  });
  return wrong;
}

export const isSame = (a: readonly unknown[], b: readonly unknown[]) => a.length === b.length && a.every((each, i) => each === b[i]);

/** The same, as the substeps tell it. */
export function toldBy(steps: readonly Substep[]): readonly unknown[] {
  return steps.flatMap(({ kind, facts, flights, from, to, call }): readonly unknown[] => {
    switch (kind) {
      case 'call':
        return [...facts, ...flights.map(({ message }) => message)];
      case 'send':
        return flights.map(({ message }) => message);
      case 'write':
        return to > 0 ? [`write ${from} to ${to}`] : [];
      case 'flush':
      case 'snapshot':
        return ['to be flushed', ...facts];
      case 'hand':
        return ['to be applied'];
      case 'answer':
      case 'refuse':
        return [...facts, `answer ${call}`];
      default:
        return facts;
    }
  });
}
