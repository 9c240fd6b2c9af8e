/** The cumulative distribution of a measure, with one curve for each variant. */

import {
  curveStepAfter,
  extent,
  format,
  least,
  leastIndex,
  line,
  range,
  type ScaleContinuousNumeric,
  scaleLinear,
  scaleLog,
  scaleSymlog,
} from 'd3';
import { labelWidth } from '#view/drawing';
import { labelMarks } from './labels.ts';
import { areaOf, axisMarks, colourOf, lineMark, type Mark, type Plot, type PlotStyle, type Point, textMark } from './marks.ts';
import { figureText, plottedSamples, type Report } from './report.ts';
import { seriesLine } from './series.ts';

const steps = line<Point>().curve(curveStepAfter).digits(1);

interface ValueAxis {
  readonly x: ScaleContinuousNumeric<number, number>;
  readonly ticks: readonly number[];
}

function valueAxis(values: readonly number[], isLogarithmic: boolean, count: number): ValueAxis {
  const [low = 0, high = 1] = extent(values);
  const domain = [Math.min(0, low), high > 0 || low < 0 ? Math.max(0, high) : 1];
  if (!isLogarithmic) {
    const x = scaleLinear().domain(domain).nice(count);
    return { x, ticks: x.ticks(count) };
  }
  if (low > 0) {
    const x = scaleLog().domain([low / 1.15, high * 1.15]);
    const isLabelled = (tick: number): boolean => high / low < 5 || (count > 4 ? /^[125]e/ : /^[13]e/).test(tick.toExponential());
    return { x, ticks: x.ticks().filter(isLabelled) };
  }
  // A logarithm has no zero. This scale is linear around it.
  const powers = range(16).map((exponent) => Number(`1e${exponent}`));
  const ticks = [...powers.map((power) => -power).reverse(), 0, ...powers];
  return { x: scaleSymlog().domain(domain), ticks: ticks.filter((tick) => tick >= low && tick <= Math.max(0, high)) };
}

/** Keeps the last point in each pixel, so that the size of a path does not grow with the number of runs. */
function thinned(points: readonly Point[]): readonly Point[] {
  return points.filter(([x], index) => Math.round(x) !== Math.round(points[index + 1]?.[0] ?? Number.NaN));
}

/** Returns a point for about every third pixel of a step curve. */
function traced(corners: readonly Point[]): readonly Point[] {
  return corners.flatMap(([x, y], index) => {
    const [fromX, fromY] = corners[index - 1] ?? [x, y];
    return [...range(fromX, x, 3).map((at): Point => [at, fromY]), ...range(fromY, y, -3).map((at): Point => [x, at])];
  });
}

/** The milliseconds after which a run of Figure 16 ends. The paper's longer figures stand beyond the axis, with their values. */
const LONGEST_RUN = 10_000;
const PAPER_SHARES = [0.5, 0.9];

function diamond([x, y]: Point, colour: string, { font, palette }: PlotStyle): Mark {
  const r = 0.4 * font;
  return lineMark(`M${x - r} ${y}l${r} ${-r}l${r} ${r}l${-r} ${r}Z`, colour, font / 8, { fill: palette.ground });
}

/** Returns the paper's percentiles, each joined to its own curve, and their key. */
function paperMarks(
  { reference, words }: Report,
  traces: readonly (readonly Point[])[],
  x: ValueAxis['x'],
  y: ValueAxis['x'],
  style: PlotStyle,
): readonly Mark[] {
  const { font, palette } = style;
  // A narrow plot has no space for the vertical axis's title beside the key.
  const keyLeft = style.width - labelWidth(words.paperMarks, font) - font;
  const isWide = keyLeft > labelWidth(words.shareOfRuns, font) + 2 * font;
  const marks = (reference?.paperPercentiles ?? []).flatMap((values, variant) =>
    values.flatMap((value, index) => {
      const [level, colour] = [y(PAPER_SHARES[index] ?? 0), colourOf(palette, variant)];
      const own = traces[variant]?.find((point) => point[1] <= level)?.[0];
      if (own === undefined) return [];
      const at = value > LONGEST_RUN ? areaOf(style).right - 1.5 * font : x(value);
      const note =
        value > LONGEST_RUN
          ? textMark(
              isWide ? words.paperValue(figureText(value)) : figureText(value),
              [at - 0.7 * font, level + (isWide && index > 0 ? 1.3 : 0.35) * font],
              colour,
              {
                textAnchor: 'end',
              },
            )
          : lineMark(`M${own} ${level}H${at}`, colour, font / 14);
      return [note, diamond([at, level], colour, style)];
    }),
  );
  const left = Math.max(font / 2, keyLeft);
  const key = [
    ...(isWide ? [textMark(words.shareOfRuns, [font / 2, 0.85 * font], palette.ink, { textAnchor: 'start' })] : []),
    diamond([left, 0.6 * font], palette.ink, style),
    textMark(words.paperMarks, [left + 0.8 * font, 0.95 * font], palette.ink, { textAnchor: 'start' }),
  ];
  return marks.length === 0 ? [] : [...marks, ...key];
}

export function curvePlot(report: Report, style: PlotStyle): Plot {
  const { labels, axisTitle, unfinishedTitle } = report;
  const variants = report.measure.variants.map((each) => ({ samples: plottedSamples(each), unfinished: each.waiting + each.failed }));
  const { font, palette } = style;
  const area = areaOf(style);
  // Unfinished runs stand in a column of their own, beyond the end of the axis.
  const open = variants.filter(({ unfinished }) => unfinished > 0);
  const end = area.right - (open.length > 0 ? 4.5 * font : 0);
  const values = variants.flatMap(({ samples, unfinished }) => [samples[0]?.value ?? [], samples.at(-1 - unfinished)?.value ?? []].flat());
  const published = report.reference?.paperPercentiles?.flat().filter((value) => value <= LONGEST_RUN) ?? [];
  const { x, ticks } = valueAxis([...values, ...published], style.isLogarithmic, Math.max(2, (end - area.left) / (7 * font)));
  x.range([area.left, end]);
  const y = scaleLinear([0, 1], [area.bottom, area.top]);
  const curves = variants.map((distribution) => {
    const { samples, unfinished } = distribution;
    const beyond = area.right - (3 * font * (open.indexOf(distribution) + 0.5)) / (open.length || 1);
    const points = samples.map(({ value }, rank): Point => [value === null ? beyond : x(value), y((rank + 1) / samples.length)]);
    const finished = thinned(points.slice(0, samples.length - unfinished));
    const body: readonly Point[] = finished[0] === undefined ? [] : [[finished[0][0], area.bottom], ...finished];
    const tail: readonly Point[] = unfinished === 0 ? [] : [body.at(-1) ?? [area.left, area.bottom], [beyond, area.top]];
    return { points, body, tail, trace: [...traced(body), ...traced(tail)] };
  });
  const lines = curves.flatMap(({ body, tail }, variant) => [
    seriesLine(steps(body) ?? '', variant, palette, font / 5.5),
    lineMark(steps(tail) ?? '', colourOf(palette, variant), font / 14),
  ]);
  const named = values.length === 0 ? [] : ticks.map((tick) => [x(tick), format(',~f')(tick)] as const);
  const axes = axisMarks(style, y, open.length > 0 ? [...named, [area.right - 1.5 * font, unfinishedTitle]] : named, axisTitle);
  const traces = curves.map(({ trace }) => trace);
  const paper = paperMarks(report, traces, x, y, style);
  return {
    marks: [
      ...axes,
      ...lines.filter(({ attributes }) => attributes.d !== ''),
      ...labelMarks(labels, traces, style, paper.length > 0 ? PAPER_SHARES.map(y) : []),
      ...paper,
    ],
    points: curves.map(({ points }) => points),
    runAt: ([atX, atY]) => {
      const distance = ([px, py]: Point): number => Math.hypot(px - atX, py - atY);
      const hit = least(
        curves.flatMap(({ trace }, variant) => trace.map((point) => ({ variant, point }))),
        ({ point }) => distance(point),
      );
      return hit && [hit.variant, leastIndex(curves[hit.variant]?.points ?? [], distance) ?? 0];
    },
  };
}
