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
import { labelMarks } from './labels.ts';
import { areaOf, axisMarks, colourOf, lineMark, type Plot, type PlotStyle, type Point } from './marks.ts';
import type { Report } from './report.ts';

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

export function curvePlot({ measure: { variants }, labels, words, axisTitle }: Report, style: PlotStyle): Plot {
  const { font, palette } = style;
  const area = areaOf(style);
  // Unfinished runs stand in a column of their own, beyond the end of the axis.
  const open = variants.filter(({ unfinished }) => unfinished > 0);
  const end = area.right - (open.length > 0 ? 4.5 * font : 0);
  const values = variants.flatMap(({ samples, unfinished }) => [samples[0]?.value ?? [], samples.at(-1 - unfinished)?.value ?? []].flat());
  const { x, ticks } = valueAxis(values, style.isLogarithmic, Math.max(2, (end - area.left) / (7 * font)));
  x.range([area.left, end]);
  const y = scaleLinear([0, 1], [area.bottom, area.top]);
  const curves = variants.map((distribution) => {
    const { samples, unfinished } = distribution;
    const beyond = area.right - (3 * font * (open.indexOf(distribution) + 0.5)) / (open.length || 1);
    const points = samples.map(({ value }, rank): Point => [value === null ? beyond : x(value), y((rank + 1) / samples.length)]);
    const finished = thinned(points.slice(0, samples.length - unfinished));
    const solid: readonly Point[] = finished[0] === undefined ? [] : [[finished[0][0], area.bottom], ...finished];
    const dashed: readonly Point[] = unfinished === 0 ? [] : [solid.at(-1) ?? [area.left, area.bottom], [beyond, area.top]];
    return { points, solid, dashed, trace: [...traced(solid), ...traced(dashed)] };
  });
  const lines = curves.flatMap(({ solid, dashed }, variant) => [
    lineMark(steps(solid) ?? '', colourOf(palette, variant), font / 5.5),
    lineMark(steps(dashed) ?? '', colourOf(palette, variant), font / 7, { strokeDasharray: `${font / 3} ${font / 3}` }),
  ]);
  const named = values.length === 0 ? [] : ticks.map((tick) => [x(tick), format(',~f')(tick)] as const);
  const axes = axisMarks(style, y, open.length > 0 ? [...named, [area.right - 1.5 * font, words.unfinished]] : named, axisTitle);
  return {
    marks: [
      ...axes,
      ...lines.filter(({ attributes }) => attributes.d !== ''),
      ...labelMarks(
        labels,
        curves.map(({ trace }) => trace),
        style,
      ),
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
