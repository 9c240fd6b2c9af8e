/** Formats the figures of several runs as table rows. */
import type { Figure } from './benchmark.ts';

type Runs = readonly (readonly Figure[])[];

export function row(label: string, ...cells: readonly string[]): string {
  return `${label.padEnd(64)}${cells.map((cell) => ` ${cell.padStart(15)}`).join('')}`;
}

/** One row per figure, with its median. */
export function figureRows(runs: Runs): readonly string[] {
  return (runs[0] ?? []).map(({ label, unit }) => row(`  ${label}`, formatted(valuesOf(runs, label), unit)));
}

/** One row per figure: both medians, then the median and the range of subject / reference over the pairs of runs. */
export function ratioRows(reference: Runs, subject: Runs): readonly string[] {
  return (subject[0] ?? []).map(({ label, unit }) => {
    const [before, after] = [valuesOf(reference, label), valuesOf(subject, label)];
    const ratios = after.map((value, run) => value / (before[run] ?? Number.NaN));
    const range = `${Math.min(...ratios).toFixed(2)}-${Math.max(...ratios).toFixed(2)}`;
    const cells = ratios.every(Number.isFinite) ? [median(ratios).toFixed(2), range] : ['-', '-'];
    return row(`  ${label}`, formatted(before, unit), formatted(after, unit), ...cells);
  });
}

function valuesOf(runs: Runs, label: string): readonly number[] {
  return runs.flatMap((figures) => figures.filter((each) => each.label === label).map(({ value }) => value));
}

function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  return ((sorted[(sorted.length - 1) >> 1] ?? Number.NaN) + (sorted[sorted.length >> 1] ?? Number.NaN)) / 2;
}

function formatted(values: readonly number[], unit: string): string {
  if (values.length === 0) return '-';
  const value = median(values);
  const digits = Math.abs(value) >= 100 ? { maximumFractionDigits: 0 } : { maximumSignificantDigits: 3 };
  return `${value.toLocaleString('en', digits)} ${unit}`.trimEnd();
}
