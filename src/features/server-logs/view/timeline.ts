/** Computes the geometry of an incident's timeline: the leaders and each member's roles over time. Long quiet periods are compressed. */
import { cumsum, pairs, type ScaleLinear, scaleLinear, sum } from 'd3';
import type { Alarm, DurationRange, Micros, Report, Span } from '../core/index.ts';
import { clockOf } from './sentences.ts';

export interface Bar {
  readonly x: number;
  readonly width: number;
  /** The state that the bar shows. `none` means that the cluster has no leader. */
  readonly is: Span['is'] | 'none';
  readonly from: Micros;
  readonly to: Micros;
  /** The leader's label, in the row of leaders. */
  readonly leader?: string | undefined;
  readonly durationRange?: DurationRange | undefined;
}

export interface TimelineDrawing {
  /** The period of the main finding. */
  readonly about: Pick<Bar, 'x' | 'width'>;
  readonly leading: readonly Bar[];
  /** One lane for each member, in the report's order. */
  readonly lanes: readonly { readonly label: string; readonly bars: readonly Bar[] }[];
  /** One for each member of a partition. `lane` is the member's index. */
  readonly cuts: readonly (Pick<Bar, 'x' | 'width' | 'from' | 'to'> & { readonly lane: number; readonly peer: string | undefined })[];
  /** The alarms, each in the lane of the member that first reported it. */
  readonly alarms: readonly { readonly x: number; readonly lane: number; readonly at: Micros; readonly alarm: Alarm }[];
  readonly ticks: readonly { readonly x: number; readonly text: string }[];
  /** The x positions at which the axis is compressed. */
  readonly breaks: readonly number[];
  readonly xOf: (at: Micros) => number;
  readonly momentAt: (x: number) => Micros;
}

/** The width in pixels that each interval between two changes gets at least, if there is room. */
const MIN_INTERVAL_WIDTH = 10;
/** Bars that are narrower than this many pixels are not drawn. */
const THINNEST = 0.7;
/** The share of the width to which a long quiet period is compressed, approximately. */
const MOST_QUIET = 0.16;
/** The approximate limit on the axis's points. */
const MOST_MOMENTS = 400;
/** The width of a time label in pixels, without and with the day. */
const TICK = 66;
const TICK_WITH_DAY = 104;

export function timelineDrawing(report: Report, width: number): TimelineDrawing {
  const { leading, members, findings, partitions } = report;
  const [main] = findings;
  const about =
    main === undefined ? [] : [main.onset ?? main.from, main.to ?? main.from].map((at) => Math.min(Math.max(at, report.from), report.to));
  const alarms = report.events.flatMap((event) => (event.type === 'alarm' ? [event] : []));
  const keyTimes = [...about, ...alarms.map(({ at }) => at), ...[...leading, ...partitions].flatMap(({ from, to }) => [from, to])];
  const axis = axisOf(report, keyTimes, width);
  const bar = ({ from, to }: Pick<Span, 'from' | 'to'>): Omit<Bar, 'is'> => ({ x: axis(from), width: axis(to) - axis(from), from, to });
  const laneOf = (member: string): number => members.findIndex(({ label }) => label === member);
  const leadingBars = leading.map(
    (each): Bar => ({
      ...bar(each),
      is: each.isUnknown ? 'unknown' : each.leader === undefined ? 'none' : 'leader',
      leader: each.leader,
      durationRange: each.durationRange,
    }),
  );
  const [begin = 0, end = begin] = about.map(axis);
  return {
    // A highlight that covers almost the whole timeline is left out.
    about: { x: begin, width: end - begin > 0.9 * width ? 0 : Math.max(0, end - begin) },
    leading: leadingBars.filter((each) => each.width >= THINNEST),
    lanes: members.map(({ label, isMissing, spans }) => {
      const seen = spans.map((span): Bar => ({ ...bar(span), is: span.is })).filter((each) => each.width >= THINNEST);
      // A member without a log still gets the bars in which the others saw it lead.
      return { label, bars: isMissing ? [...seen, ...leadingBars.filter(({ leader }) => leader === label)] : seen };
    }),
    cuts: partitions.flatMap(({ members: side, from, to, peer }) => {
      const span = bar({ from: Math.max(from, report.from), to: Math.min(to, report.to) });
      return side.map((label) => ({ ...span, peer, lane: laneOf(label) })).filter(({ lane }) => lane >= 0);
    }),
    alarms: alarms.map(({ at, alarm, member }) => ({ x: axis(at), lane: Math.max(0, laneOf(member)), at, alarm })),
    ticks: ticksOf(report, axis, keyTimes, width),
    breaks: breaksOf(axis),
    xOf: axis,
    momentAt: axis.invert,
  };
}

type Axis = ScaleLinear<number, number>;

/** Maps time to pixels, linearly between each two moments at which something changes. */
function axisOf({ from, to, members }: Report, keyTimes: readonly Micros[], width: number): Axis {
  if (to <= from) return scaleLinear([from, from], [0, 0]);
  const changes = members.flatMap(({ spans }) => spans.map((span) => span.from));
  const all = [...new Set([from, to, ...keyTimes, ...changes])].filter((at) => at >= from && at <= to).sort((a, b) => a - b);
  const every = Math.ceil(all.length / MOST_MOMENTS);
  const moments = all.filter((_, i) => i % every === 0 || i === all.length - 1);
  const gaps = pairs(moments, (a, b) => b - a);
  let weights = gaps;
  for (let i = 0; i < 6; i++) {
    const most = MOST_QUIET * sum(weights);
    weights = gaps.map((gap) => Math.min(gap, Math.max(most, 1)));
  }
  const least = Math.min(MIN_INTERVAL_WIDTH, width / 3 / Math.max(1, gaps.length));
  const scale = (width - least * gaps.length) / Math.max(1, sum(weights));
  return scaleLinear(moments, [0, ...cumsum(weights, (weight) => least + weight * scale)]).clamp(true);
}

/** Returns time labels that do not overlap. The given times have priority over the timeline's start and end. */
function ticksOf(report: Report, axis: Axis, keyTimes: readonly Micros[], width: number): TimelineDrawing['ticks'] {
  const clock = clockOf(report);
  const ticks: { readonly x: number; readonly text: string }[] = [];
  for (const at of [...keyTimes, report.from, report.to]) {
    const text = clock(at);
    const room = text.length > 8 ? TICK_WITH_DAY : TICK;
    const x = Math.min(Math.max(axis(at), room / 2), width - room / 2);
    if (ticks.every((tick) => Math.abs(tick.x - x) >= room && tick.text !== text)) ticks.push({ x, text });
  }
  return ticks.sort((a, b) => a.x - b.x);
}

function breaksOf(axis: Axis): readonly number[] {
  const gaps = pairs(axis.domain(), (from, to) => {
    const width = axis(to) - axis(from);
    return { middle: axis(from) + width / 2, pace: (to - from) / width, width };
  });
  const usual = gaps.map(({ pace }) => pace).sort((a, b) => a - b)[Math.floor(gaps.length / 2)] ?? 0;
  return gaps.filter(({ pace, width }) => pace > 4 * usual && width > 2 * MIN_INTERVAL_WIDTH).map(({ middle }) => middle);
}

/** Returns false if the lines show no role, leader, partition or alarm, so that the timeline would be empty. */
export function hasTimeline({ members, leading, partitions, events }: Report): boolean {
  const hasRole = members.some(({ spans }) => spans.some(({ is }) => is !== 'unknown'));
  return hasRole || leading.some(({ isUnknown }) => !isUnknown) || partitions.length > 0 || events.some(({ type }) => type === 'alarm');
}
