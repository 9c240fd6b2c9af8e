/** Runs a built-in experiment, and draws its first measure for its card. */
import { extent, range, scaleLinear, scaleLog } from 'd3';
import { experimentOf } from '#testkit/scenario/experiment/experiment';
import type { BuiltIn } from '../../src/features/experiments/core/built-in.ts';
import type { MeasureSummary } from '../../src/features/experiments/core/open.ts';
import { barValues } from '../../src/features/experiments/view/bars.ts';
import { plottedSamples } from '../../src/features/experiments/view/report.ts';

const [WIDTH, HEIGHT] = [200, 60];
const [BAR_GROUPS, BAR_STEP] = [4, 8];
const CURVE_POINTS = 40;

interface CardPlot {
  readonly measure: string;
  readonly hasBars: boolean;
  /** An SVG path for each variant. */
  readonly series: readonly string[];
}

/** A variant's values in ascending order. An unfinished run has an infinite one. */
type Values = readonly number[];

export function cardPlot({ source, isLogarithmic }: BuiltIn): CardPlot {
  const measure = experimentOf(source).result.measures[0] as MeasureSummary;
  const variants = measure.variants.map((variant) =>
    plottedSamples(variant)
      .map(({ value }) => value ?? Number.POSITIVE_INFINITY)
      .sort((a, b) => a - b),
  );
  const groups = barValues(measure);
  const series = groups === undefined ? curves(variants, isLogarithmic === true) : bars(variants, groups.slice(0, BAR_GROUPS));
  return { measure: measure.name, hasBars: groups !== undefined, series };
}

/** Draws the cumulative distributions. */
function curves(variants: readonly Values[], isLogarithmic: boolean): readonly string[] {
  const shares = range(CURVE_POINTS + 1).map((point) => Math.min(0.995, point / CURVE_POINTS));
  const quantiles = variants.map((values) => shares.map((share) => values[Math.floor(share * values.length)] ?? 0).filter(Number.isFinite));
  const [low = 0, high = 1] = extent(quantiles.flat());
  const x = isLogarithmic ? scaleLog([low, high], [2, WIDTH]) : scaleLinear([0, high], [2, WIDTH]);
  return quantiles.map((values) => {
    const points = values.map((value, point) => `${x(value).toFixed(1)} ${HEIGHT - (point * HEIGHT) / CURVE_POINTS}`);
    return `M${points.join(' ')}H${WIDTH}`;
  });
}

function bars(variants: readonly Values[], groups: readonly (number | null)[]): readonly string[] {
  return variants.map((values, variant) => {
    const strokes = groups.map((group, index) => {
      const share = values.filter((value) => value === group).length / values.length;
      return `M${(index * WIDTH) / BAR_GROUPS + (variant + 1.5) * BAR_STEP} ${HEIGHT}v-${(share * HEIGHT).toFixed(1)}`;
    });
    return strokes.join('');
  });
}
