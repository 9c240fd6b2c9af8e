/** Draws the steady writes on a true time axis: a stem for each write's latency, the outages, and a tick for each command. */
import { scaleLinear } from 'd3';
import type { FrameNumber, VirtualTime } from '#sim';
import { hatching, rectangle } from '../drawing/drawing.ts';
import { filled, round, type Shape, stroke, type WordShape, word } from '../drawing/shapes.ts';
import { textWidth } from '../drawing/text-width.ts';
import { duration } from '../text/duration.ts';
import type { WriteFigures } from './figures.ts';

/** Pixels: the room for the labels of the latency axis, for a line of labels above and below the plot, and between two labels. */
const AXIS = 48;
const LINE = 14;
const GAP = 8;
const FONT_SIZE = 12;
const LEAST_SCALE = { time: 1_000_000, latency: 10_000 };
/** A shorter wait, in pixels, is that of an ordinary write, and would only flicker. */
const LEAST_WAIT = 8;

interface ChartOptions {
  readonly width: number;
  readonly height: number;
  /** The figures of all charts that share the scales, including this one. */
  readonly peers: readonly WriteFigures[];
  /** Returns a word or two for the command at a step. */
  readonly labelOf: (step: FrameNumber) => string | undefined;
}

interface Plot {
  readonly x: (time: VirtualTime) => number;
  readonly y: (latency: VirtualTime) => number;
  readonly top: number;
  readonly base: number;
}

export function writesChart(figures: WriteFigures, { width, height, peers, labelOf }: ChartOptions): readonly Shape[] {
  const length = roundUp(Math.max(LEAST_SCALE.time, ...peers.map(({ start, now }) => now - start)));
  const slowest = roundUp(Math.max(LEAST_SCALE.latency, ...peers.flatMap(({ writes }) => writes.map(({ latency = 0 }) => latency))));
  const [top, base, right] = [LINE, height - LINE - 1, width - 4];
  const x = scaleLinear([figures.start, figures.start + length], [AXIS, right]).clamp(true);
  const plot = { x, y: scaleLinear([0, slowest], [base, top]), top, base };
  const label = (left: number, y: number, text: string, more: Partial<WordShape> = {}): WordShape =>
    word(left, y, text, 'ink-muted', { font: 'text', anchor: 'start', ...more });
  const centred = (middle: number, y: number, text: string, more?: Partial<WordShape>): WordShape =>
    label(Math.max(AXIS, Math.min(middle - widthOf(text) / 2, width - widthOf(text))), y, text, more);

  const lengths = figures.outages
    .toSorted((a, b) => b.length - a.length)
    .map(({ start, length: lasted }) =>
      centred((x(start.time) + x(start.time + lasted)) / 2, top - 3, duration(lasted), { ink: 'ink', bold: true }),
    );
  const ticks = figures.commands.map(({ time }) => x(time));
  const commands = figures.commands.flatMap(({ frame, time }) => {
    const text = labelOf(frame);
    return text === undefined ? [] : label(x(time) + 6, height - 2, text, { ink: 'ink' });
  });
  const timesOf = (count: number): readonly WordShape[] => x.ticks(count).map((time) => centred(x(time), height - 2, duration(time)));
  const times = timesOf(Math.max(2, width / 160));
  // One time comes before the commands' labels, so that the axis always has a scale.
  const scale = withoutOverlaps([...timesOf(10), ...times].toReversed(), ticks, width).slice(0, 1);
  return [
    ...outageShapes(figures, plot),
    stroke(`M${AXIS} ${top}H${right}`, 'line-strong', 1, { dash: '1 3' }),
    stroke(`M${AXIS} ${base}H${right}`, 'line-strong', 1),
    ...writeShapes(figures, plot),
    filled(ticks.map((at) => `M${round(at)} ${base + 1}l4 7h-8Z`).join(''), 'ink'),
    label(AXIS - 6, top + 4, duration(slowest), { anchor: 'end' }),
    label(AXIS - 6, base + 4, '0', { anchor: 'end' }),
    ...withoutOverlaps(lengths, [], width),
    ...withoutOverlaps([...scale, ...commands, ...times], ticks, width),
  ];
}

/** Rounds up to a value that changes seldom, so that the chart stands still during playback. */
function roundUp(time: VirtualTime): VirtualTime {
  let power = 1;
  while (10 * power <= time) power *= 10;
  return power * ([1, 1.5, 2, 3, 4, 5, 6, 8].find((factor) => factor * power >= time) ?? 10);
}

function outageShapes({ outages }: WriteFigures, { x, top, base }: Plot): readonly Shape[] {
  const boxes = outages.map(({ start: { time }, length }) => ({
    x: x(time),
    y: top,
    width: Math.max(1.5, x(time + length) - x(time)),
    height: base - top,
  }));
  return [
    filled(boxes.map(rectangle).join(''), 'role-candidate', { opacity: 0.16 }),
    stroke(boxes.map((box) => hatching(box, 6)).join(''), 'role-candidate', 1, { opacity: 0.6 }),
  ];
}

/** A stem stands where its write was acknowledged. A write that fails is a dashed line for as long as its client waits, and then a cross. */
function writeShapes({ writes, now }: WriteFigures, { x, y, base }: Plot): readonly Shape[] {
  const stems = writes.flatMap(({ end, latency }) =>
    latency === undefined ? [] : `M${round(x(end))} ${base}V${round(Math.min(base - 2, y(latency)))}`,
  );
  const waits = writes.flatMap(({ start, end, latency }) =>
    latency === undefined && x(end) - x(start) >= LEAST_WAIT ? `M${round(x(start))} ${base - 5}H${round(x(end))}` : [],
  );
  const crosses = writes.flatMap(({ end, hasFailed }) => (hasFailed ? `M${round(x(end) - 3)} ${base - 8}l6 6m0 -6l-6 6` : []));
  const stemWidth = Math.round((x(now) - AXIS) / (2 * Math.max(1, writes.length)));
  return [
    stroke(stems.join(''), 'message-append', Math.max(1, Math.min(3, stemWidth))),
    stroke(waits.join(''), 'ink', 1.5, { dash: '3 2' }),
    stroke(crosses.join(''), 'ink', 1.5),
  ];
}

const widthOf = (text: string): number => textWidth(text, FONT_SIZE);

/** Keeps each label that covers neither a tick nor a label before it in the list. */
function withoutOverlaps(labels: readonly WordShape[], ticks: readonly number[], width: number): readonly WordShape[] {
  const kept: WordShape[] = [];
  for (const label of labels) {
    const [left, right] = [label.x, label.x + widthOf(label.word)];
    const coversTick = ticks.some((at) => at > left - 5 && at < right + 5);
    const coversLabel = kept.some((other) => other.x < right + GAP && left < other.x + widthOf(other.word) + GAP);
    if (!coversTick && !coversLabel && right <= width + 1) kept.push(label);
  }
  return kept;
}
