/** A measure with few values, as one group of bars for each value. */

import { group, least, range, scaleBand, scaleLinear } from 'd3';
import { textWidth } from '#view/drawing';
import { termsProbability } from '../core/formulas.ts';
import type { MeasureSummary } from '../core/open.ts';
import {
  areaOf,
  axisMarks,
  boxMark,
  colourOf,
  lineMark,
  type Mark,
  type Plot,
  type PlotStyle,
  type Point,
  shortened,
  textMark,
} from './marks.ts';
import { plottedSamples, type Report } from './report.ts';
import { seriesBox } from './series.ts';

const MOST_VALUES = 20;

/** Returns the value of each group of bars, with null for unfinished runs. Returns undefined for times, and for too many values. */
export function barValues({ isTime, variants }: MeasureSummary): readonly (number | null)[] | undefined {
  if (isTime) return undefined;
  const found = new Set(variants.flatMap(plottedSamples).map(({ value }) => value));
  const hasUnfinished = found.delete(null);
  if (found.size > MOST_VALUES) return undefined;
  const values = [...found].map(Number).sort((a, b) => a - b);
  const [low = 0, high = -1] = [values[0], values.at(-1)];
  const isDense = values.every(Number.isInteger) && high - low < 1.5 * MOST_VALUES;
  return [...(isDense ? range(low, high + 1) : values), ...(hasUnfinished ? [null] : [])];
}

/** Returns the legend, which may take several lines, and its lower edge. */
function legend({ labels, reference, words }: Report, style: PlotStyle): readonly [readonly Mark[], number] {
  const { font, palette } = style;
  const { left, right } = areaOf(style);
  let [x, y] = [left, 1.2 * font];
  const marks = [...labels, ...(reference?.splitVotes ? [words.formula] : [])].flatMap((whole, variant) => {
    if (whole === '') return [];
    const label = shortened(whole, font, right - left - 1.5 * font);
    const width = textWidth(label, font) + 1.5 * font;
    if (x > left && x + width > right) [x, y] = [left, y + 1.3 * font];
    const isFormula = variant === labels.length;
    const [colour, half] = isFormula ? [palette.ink, font / 14] : [colourOf(palette, variant), 0.5 * font];
    const box = { left: x, right: x + 1.2 * font, top: y - 0.35 * font - half, bottom: y - 0.35 * font + half };
    const name = textMark(label, [x + 1.5 * font, y], colour, { textAnchor: 'start', fontWeight: 600 });
    x += width + font;
    return [...(isFormula ? [boxMark(box, colour)] : seriesBox(box, variant, palette, font)), name];
  });
  return [marks, y + font];
}

export function barPlot(report: Report, values: readonly (number | null)[], style: PlotStyle): Plot {
  const { font, palette } = style;
  const { variants } = report.measure;
  const area = areaOf(style);
  const [legendMarks, legendEnd] = legend(report, style);
  const x = scaleBand(values.map(String), [area.left, area.right]).padding(0.15);
  const y = scaleLinear([0, 1], [area.bottom, legendEnd]);
  const width = x.bandwidth() / variants.length;
  const leftOf = (value: number | null, variant: number): number => (x(`${value}`) ?? 0) + variant * width;
  const bars = variants.map(plottedSamples).flatMap((samples, variant) =>
    [...group(range(samples.length), (rank) => samples[rank]?.value ?? null)].map(([value, ranks]) => {
      const left = leftOf(value, variant);
      // A single run among thousands stays visible.
      const top = Math.min(area.bottom - 2, y(ranks.length / samples.length));
      return { variant, ranks, left, right: left + 0.9 * width, top, bottom: area.bottom };
    }),
  );
  const predictions = (report.reference?.splitVotes ?? []).flatMap((split, variant) =>
    values.flatMap((value) => {
      const level = value === null ? area.bottom : y(termsProbability(split, value));
      return area.bottom - level < 2
        ? []
        : [lineMark(`M${leftOf(value, variant) - 0.05 * width} ${level}h${width}`, palette.ink, font / 7)];
    }),
  );
  const ticks = values.map((value) => [leftOf(value, variants.length / 2), `${value ?? report.unfinishedTitle}`] as const);
  const pointsOf = ({ ranks, left, right, top, bottom }: (typeof bars)[number]): readonly Point[] =>
    ranks.map((_, index) => [(left + right) / 2, bottom + ((top - bottom) * (index + 0.5)) / ranks.length]);
  return {
    marks: [
      ...axisMarks(style, y, ticks, report.axisTitle),
      ...bars.flatMap((bar) => seriesBox(bar, bar.variant, palette, font)),
      ...predictions,
      ...legendMarks,
    ],
    points: variants.map((_, variant) => bars.filter((bar) => bar.variant === variant).flatMap(pointsOf)),
    runAt: ([atX, atY]) => {
      const bar = least(bars, ({ left, right }) => Math.abs((left + right) / 2 - atX));
      if (bar === undefined) return undefined;
      const index = scaleLinear([bar.bottom, bar.top], [0, bar.ranks.length - 1]).clamp(true)(atY);
      return [bar.variant, bar.ranks[Math.round(index)] ?? 0];
    },
  };
}
