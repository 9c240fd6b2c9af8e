/**
 * Lays out a history as in the papers on linearizability. Each client has a row, each call has a bar from request to response, and a point
 * on the bar marks when the call may have taken effect.
 */
import type { NodeId } from '#raft';
import type { CallRecord } from '#sim';
import { codeWidth } from '#view/drawing';
import type { CallsText } from '../text/index.ts';
import { AFTER, type CallAxis, callAxis, callRuler, type Ruler, xAt } from './axis.ts';
import { type CallFate, callFate, callLabel } from './calls.ts';
import { type KeyVerdict, reasonOf } from './verdict.ts';

export interface HistoryBar {
  readonly record: CallRecord;
  readonly label: string;
  readonly fate: CallFate;
  readonly reads: boolean;
  /** The x coordinates of the bar's ends. */
  readonly from: number;
  readonly to: number;
  /** The y coordinate of the bar's centre line. */
  readonly y: number;
  /** The linearization point: its x coordinate, and the call's position in the order of its key, from 1. */
  readonly point: { readonly x: number; readonly place: number } | undefined;
  /** True if this is the first call that cannot be placed in a legal order. */
  readonly blocked: boolean;
}

interface ClientRow {
  readonly client: NodeId;
  readonly top: number;
  readonly height: number;
}

export interface HistoryScene {
  readonly axis: CallAxis;
  readonly ruler: Ruler;
  readonly height: number;
  readonly rows: readonly ClientRow[];
  /** The bars, in the order in which their calls were sent. */
  readonly bars: readonly HistoryBar[];
  /** An SVG path for each key, which connects its linearization points in order. */
  readonly threads: readonly string[];
  /** SVG paths from the end of a write to the start of the blocked call that contradicts it, if the write ended before that call began. */
  readonly conflicts: readonly string[];
}

/** The height of the ruler. All lengths here are in pixels. */
export const RULER = 24;
/** The height of a lane, which holds a bar with its label above it and its position below it. */
const LANE = 50;
/** The distance from the top of a lane to the centre line of its bar. */
const MIDDLE = 27;
const ROW_GAP = 6;
/** The padding of a label. */
const LABEL_PADDING = 14;
/** The length by which an unanswered call's bar extends beyond its last known point. */
const TAIL = 30;
/** The preferred distance between two linearization points. */
const POINT_GAP = 18;
/** The preferred distance between a linearization point and the ends of its bar. */
const INSET = 9;

export function historyScene(
  text: CallsText,
  calls: readonly CallRecord[],
  verdicts: ReadonlyMap<string, KeyVerdict>,
  width: number,
): HistoryScene {
  const labels = calls.map((record) => callLabel(text, record));
  const axis = callAxis(
    calls,
    labels.map((label) => lengthOf(label)),
    width,
  );
  const points = pointsOf(axis, calls, verdicts);
  const extents = calls.map((record) => extentOf(axis, record, points.get(record.call.call)?.x));
  const { rows, tops, nexts, height } = stack(
    calls,
    extents.map(({ from, to }, i) => ({ from, to: Math.max(to, from + lengthOf(labels[i] ?? '')) })),
  );
  const bars = calls.map((record, i): HistoryBar => {
    const { call } = record;
    const verdict = verdicts.get(call.op.key);
    return {
      record,
      label: labels[i] ?? '',
      fate: callFate(record),
      reads: call.op.type === 'get',
      from: extents[i]?.from ?? 0,
      to: call.status === 'pending' ? Math.min(axis.width, nexts[i] ?? axis.width) : (extents[i]?.to ?? 0),
      y: (tops[i] ?? 0) + MIDDLE,
      point: points.get(call.call),
      blocked: verdict?.verdict === 'illegal' && verdict.blocked === call.call,
    };
  });
  return { axis, ruler: callRuler(axis), height, rows, bars, threads: threadsOf(bars, verdicts), conflicts: conflictsOf(bars, verdicts) };
}

/** Returns the SVG path of a bar's outline. It is open on the right if the call is pending or its outcome is unknown. */
export function spanPath({ fate, from, to, y }: HistoryBar): string {
  return isOpen(fate) ? `M${to} ${y - 5}H${from}V${y + 5}H${to}` : `M${from} ${y - 5}H${to}V${y + 5}H${from}Z`;
}

/** Returns the SVG path of a bar's end marks. An arrowhead replaces the right mark if the call has no response. */
export function capsPath({ fate, from, to, y }: HistoryBar): string {
  return `M${from} ${y - 8}V${y + 8}${isOpen(fate) ? `M${to - 5} ${y - 4}L${to} ${y}L${to - 5} ${y + 4}` : `M${to} ${y - 8}V${y + 8}`}`;
}

function isOpen(fate: CallFate): boolean {
  return fate === 'unknown' || fate === 'pending';
}

interface Extent {
  readonly from: number;
  readonly to: number;
}

function lengthOf(label: string): number {
  return codeWidth(label, 12) + LABEL_PADDING;
}

function extentOf(axis: CallAxis, { call, endedIn }: CallRecord, point: number | undefined): Extent {
  const from = xAt(axis, call.askedIn, call.askedAt);
  // A pending call reserves only a short tail. `historyScene` later extends its bar over the free space.
  if (endedIn === undefined) return { from, to: Math.max(from, point ?? 0) + TAIL };
  const to = Math.max(from + 4, xAt(axis, endedIn, call.endedAt));
  return call.status === 'unknown' ? { from, to: Math.min(axis.width, Math.max(to, point ?? 0) + TAIL) } : { from, to };
}

/**
 * Arranges the calls in one row for each client, ordered by ID. Overlapping calls of a client go into separate lanes of its row. For each
 * call, `tops` is the top of its lane, and `nexts` is the x coordinate just before the next call in that lane.
 */
function stack(calls: readonly CallRecord[], extents: readonly Extent[]) {
  /** For each client, the index of the last call in each of its lanes. */
  const lanes = new Map<NodeId, number[]>();
  const nexts: number[] = [];
  const laneOf = calls.map(({ client }, i) => {
    const { from } = extents[i] as Extent;
    const last = lanes.get(client) ?? [];
    lanes.set(client, last);
    const found = last.findIndex((before) => (extents[before]?.to ?? 0) <= from);
    const lane = found < 0 ? last.length : found;
    const before = last[lane];
    if (before !== undefined) nexts[before] = from - LABEL_PADDING / 2;
    last[lane] = i;
    return lane;
  });
  let top = RULER;
  const rows = [...lanes]
    .sort(([a], [b]) => a - b)
    .map(([client, last]): ClientRow => {
      const row = { client, top, height: last.length * LANE + ROW_GAP };
      top += row.height;
      return row;
    });
  const topOf = new Map(rows.map((row) => [row.client, row.top]));
  const tops = calls.map(({ client }, i) => (topOf.get(client) ?? 0) + (laneOf[i] ?? 0) * LANE);
  return { rows, tops, nexts, height: top };
}

/**
 * Chooses a linearization point for each ordered call, within its bar and not before the previous point. The point is as near as the order
 * allows to the frame in which a node first applied the call, or otherwise to the middle of the bar.
 */
function pointsOf(
  axis: CallAxis,
  calls: readonly CallRecord[],
  verdicts: ReadonlyMap<string, KeyVerdict>,
): ReadonlyMap<number, { readonly x: number; readonly place: number }> {
  const byNumber = new Map(calls.map((record) => [record.call.call, record]));
  const points = new Map<number, { readonly x: number; readonly place: number }>();
  for (const verdict of verdicts.values()) {
    if (verdict.verdict !== 'linearizable' && verdict.verdict !== 'illegal') continue;
    const order = verdict.order.flatMap((call) => byNumber.get(call) ?? []);
    if (order.length < verdict.order.length) continue;
    const spans = order.map((record) => spanOf(axis, record));
    const latest = latestOf(spans);
    let before = 0;
    order.forEach(({ call }, i) => {
      const { from, to, wanted } = spans[i] as Span;
      const last = latest[i] as number;
      const first = Math.max(from, before);
      const inset = Math.min(INSET, (to - from) / 3);
      const apart = i === 0 ? first : Math.max(first, Math.min(before + POINT_GAP, last));
      const x = Math.min(last, Math.max(apart, Math.min(to - inset, Math.max(from + inset, wanted))));
      points.set(call.call, { x, place: i + 1 });
      before = x;
    });
  }
  return points;
}

/** The range in which a linearization point may lie, with its preferred x coordinate. */
interface Span extends Extent {
  readonly wanted: number;
}

function spanOf(axis: CallAxis, { call, endedIn, appliedIn }: CallRecord): Span {
  const from = xAt(axis, call.askedIn, call.askedAt);
  const open = call.status !== 'answered' || endedIn === undefined;
  const to = open ? axis.width - AFTER / 3 : xAt(axis, endedIn, call.endedAt);
  const near = endedIn === undefined ? from + INSET : (from + xAt(axis, endedIn, call.endedAt)) / 2;
  const place = appliedIn === undefined ? -1 : axis.moments.findLastIndex(({ frame }) => frame <= appliedIn);
  const [low, high] = [axis.moments[place], axis.moments[place + 1]];
  if (appliedIn === undefined || low === undefined || high === undefined) return { from, to, wanted: near };
  return { from, to, wanted: low.x + ((high.x - low.x) * (appliedIn - low.frame)) / (high.frame - low.frame) };
}

/** Returns the largest x coordinate for each linearization point that leaves room for the points after it. */
function latestOf(spans: readonly Span[]): readonly number[] {
  const latest: number[] = [];
  let earliest = 0;
  const firsts = spans.map(({ from }) => {
    earliest = Math.max(earliest, from);
    return earliest;
  });
  let after = Number.POSITIVE_INFINITY;
  for (let i = spans.length - 1; i >= 0; i -= 1) {
    const { to } = spans[i] as Span;
    after = Math.min(to, Math.max(firsts[i] as number, after - POINT_GAP), after);
    latest[i] = after;
  }
  return latest;
}

function threadsOf(bars: readonly HistoryBar[], verdicts: ReadonlyMap<string, KeyVerdict>): readonly string[] {
  const byNumber = new Map(bars.map((bar) => [bar.record.call.call, bar]));
  return [...verdicts.values()].flatMap((verdict) => {
    if (verdict.verdict !== 'linearizable' && verdict.verdict !== 'illegal') return [];
    const stops = verdict.order.flatMap((call) => {
      const bar = byNumber.get(call);
      return bar?.point === undefined ? [] : [`${bar.point.x.toFixed(1)} ${bar.y}`];
    });
    return stops.length < 2 ? [] : [`M${stops.join('L')}`];
  });
}

function conflictsOf(bars: readonly HistoryBar[], verdicts: ReadonlyMap<string, KeyVerdict>): readonly string[] {
  return bars.flatMap((bar) => {
    const verdict = verdicts.get(bar.record.call.op.key);
    if (!bar.blocked || verdict?.verdict !== 'illegal') return [];
    const reason = reasonOf(
      bars.map(({ record }) => record),
      verdict,
    );
    const standing = bars.find(({ record }) => record === reason?.standing);
    if (standing === undefined || reason?.over !== true) return [];
    return [`M${standing.to.toFixed(1)} ${standing.y}L${bar.from.toFixed(1)} ${bar.y}`];
  });
}
