/** The figures of a measure, each of which selects its run, and the published figures beside them. */

import type { ReactNode } from 'react';
import type { Distribution, RunId, Sample } from '#scenario';
import { TextButton } from '#ui/controls/button.tsx';
import { ManualLink } from '#ui/controls/manual-link.tsx';
import { useWords } from '#ui/feature-text.ts';
import { EXPERIMENT_WORDS } from '../text/index.ts';
import { barValues } from '../view/bars.ts';
import { type Report, STATISTICS } from '../view/report.ts';
import { seriesBox, seriesLine } from '../view/series.ts';
import { Marks, PAGE_PALETTE } from './chart.tsx';
import styles from './experiments.module.css';

function Head({ cells = [] }: { readonly cells: readonly string[] | undefined }): ReactNode {
  return (
    <thead>
      <tr>
        {cells.map((cell) => (
          <th key={cell} scope="col">
            {cell}
          </th>
        ))}
      </tr>
    </thead>
  );
}

/** Percentiles among unfinished runs share one cell if they read the same. */
function cellsOf(
  report: Report,
  distribution: Distribution,
): readonly { readonly name: (typeof STATISTICS)[number]; readonly span: number }[] {
  const keys = STATISTICS.map((name) => (distribution[name]?.value === null ? report.cell(distribution[name]) : name));
  return STATISTICS.flatMap((name, index) =>
    keys[index - 1] === keys[index] ? [] : [{ name, span: keys.filter((key) => key === keys[index]).length }],
  );
}

function Swatch({ variant, isBar }: { readonly variant: number; readonly isBar: boolean }): ReactNode {
  const marks = isBar
    ? seriesBox({ left: 0, right: 24, top: 0, bottom: 12 }, variant, PAGE_PALETTE, 14)
    : [seriesLine('M0 7H24', variant, PAGE_PALETTE, 2)];
  return (
    <svg className={styles.swatch} width={24} height={12} aria-hidden="true">
      <Marks marks={marks} />
    </svg>
  );
}

export function Figures({ report, onSelect }: { readonly report: Report; readonly onSelect: (run: RunId) => void }): ReactNode {
  const hasBars = barValues(report.measure) !== undefined;
  const link = (variant: number, sample: Sample | undefined, shown: string): ReactNode =>
    sample === undefined ? shown : <TextButton onClick={() => onSelect({ variant, seed: sample.seed })}>{shown}</TextButton>;
  return (
    <table className={styles.table}>
      <caption>{report.axisTitle}</caption>
      <Head cells={report.table[0]} />
      <tbody>
        {report.measure.variants.map((each, variant) => (
          <tr key={each.variant}>
            <th scope="row">
              <Swatch variant={variant} isBar={hasBars} />
              {report.labels[variant] || report.words.allRuns}
            </th>
            {cellsOf(report, each).map(({ name, span }) => (
              <td key={name} colSpan={span}>
                {link(variant, each[name], report.cell(each[name]))}
              </td>
            ))}
            {report.outcomes.map((outcome) => (
              <td key={outcome}>
                {link(
                  variant,
                  each.samples.find((sample) => sample.outcome === outcome),
                  `${each[outcome]}`,
                )}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function Comparison({ report }: { readonly report: Report }): ReactNode {
  const { experiments: words } = useWords(EXPERIMENT_WORDS);
  const [head, ...rows] = report.comparison;
  if (head === undefined) return null;
  return (
    <div>
      <table className={styles.table}>
        <Head cells={head} />
        <tbody>
          {rows.map(([name, ours, theirs]) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{ours}</td>
              <td>{theirs}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {report.reference?.published && <ManualLink page="experiments">{words.details}</ManualLink>}
    </div>
  );
}
