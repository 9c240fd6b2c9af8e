/** Decides by process ids whether an exit that a log reports is that of the member's own process. A host may run several etcds. */
import { groupsBy, latestAt } from './lists.ts';
import type { OpenLine } from './read/open-line.ts';
import { type Micros, SECOND } from './time.ts';

/** A journal may record the last lines of a process this long after its exit, which has only whole seconds. */
export const LAST_LINES: Micros = 2 * SECOND;

interface Range {
  from: Micros;
  to: Micros;
}

/** Lines of one process. A start begins another span, because an id can return after a reboot. */
export interface Span extends Range {
  readonly pid: number;
  readonly hasFacts: boolean;
  readonly isStart: boolean;
}

interface OpenSpan {
  readonly pid: number;
  readonly isStart: boolean;
  hasFacts: boolean;
  readonly own: Range;
  /** The times that only a wrapper gives. They need its offset, which is known at the end of the file. */
  readonly ofWrapper: Range;
}

/** A line belongs to the start of its process, states another fact, or does neither. */
export type LineRole = 'start' | 'fact' | 'other';

/** Returns whether an exit at this time, which may name a process, can be the end of the member's own. */
export type ExitTest = (at: Micros, pid: number | undefined) => boolean;

const emptyRange = (): Range => ({ from: Number.POSITIVE_INFINITY, to: Number.NEGATIVE_INFINITY });

/** The processes that wrote the lines of one stream. The result does not depend on whether the newest line comes first or last. */
export class ProcessIds {
  readonly #spans: OpenSpan[] = [];
  readonly #latestSpans = new Map<number, OpenSpan>();

  addLine({ pid, at, isWrapperTime }: OpenLine, role: LineRole): void {
    if (pid === undefined || Number.isNaN(at)) return;
    const isStart = role === 'start';
    let span = this.#latestSpans.get(pid);
    // A line of a start has a span to itself, because it is not known yet on which side its process continues.
    if (span === undefined || span.isStart || isStart) {
      span = { pid, isStart, hasFacts: false, own: emptyRange(), ofWrapper: emptyRange() };
      this.#spans.push(span);
      this.#latestSpans.set(pid, span);
    }
    const range = isWrapperTime ? span.ofWrapper : span.own;
    range.from = Math.min(range.from, at);
    range.to = Math.max(range.to, at);
    span.hasFacts ||= role !== 'other';
  }

  spans(wrapperOffset: Micros): readonly Span[] {
    return this.#spans.map(({ own, ofWrapper, ...span }) => ({
      ...span,
      from: Math.min(own.from, ofWrapper.from + wrapperOffset),
      to: Math.max(own.to, ofWrapper.to + wrapperOffset),
    }));
  }
}

/** An exit passes unless it names another process than the member's, or that process goes on writing. Without ids, every exit passes. */
export function exitTestOf(spans: readonly Span[]): ExitTest {
  if (spans.length === 0) return () => true;
  const hasStart = spans.some(({ isStart }) => isStart);
  // A process that states no fact is taken for the member's only if none does.
  const speakers = new Set(spans.filter(({ hasFacts }) => hasFacts).map(({ pid }) => pid));
  const ofMember = spans.filter(({ pid }) => speakers.size === 0 || speakers.has(pid));
  const reachesOfAll = reachesOf(spans);
  const reachesByPid = new Map([...groupsBy(ofMember, ({ pid }) => pid)].map(([pid, own]) => [pid, reachesOf(own)]));
  return (at, pid) => {
    const reaches = pid === undefined ? reachesOfAll : (reachesByPid.get(pid) ?? []);
    const before = latestAt(reaches, at - 1, ({ from }) => from);
    // If the log begins with the exit, only a start shows that the lines after it are those of a new process.
    if (before === undefined && pid === undefined && hasStart) return true;
    const reach = before ?? reaches.at(-1);
    return reach !== undefined && reach.to < at + LAST_LINES;
  };
}

/** Sorts ranges by their beginning, and extends each to the latest end of the ranges so far. */
function reachesOf(ranges: readonly Range[]): readonly Range[] {
  let latest = Number.NEGATIVE_INFINITY;
  return ranges
    .toSorted((a, b) => a.from - b.from)
    .map(({ from, to }) => {
      latest = Math.max(latest, to);
      return { from, to: latest };
    });
}
