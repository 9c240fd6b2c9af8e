/** The figures of a measure, each of which selects its run, and the published figures beside them. */

import type { ReactNode } from 'react';
import type { Distribution, RunId, Sample } from '#scenario';
import { TextButton } from '#ui/controls/button.tsx';
import { ManualLink } from '#ui/controls/manual-link.tsx';
import { useWords } from '#ui/feature-text.ts';
import { EXPERIMENT_WORDS } from '../text/index.ts';
import { colourOf } from '../view/marks.ts';
import { type Report, STATISTICS } from '../view/report.ts';
import { PAGE_PALETTE } from './chart.tsx';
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

/** The percentiles among unfinished runs have the same lower bound, so they share one cell. */
function cellsOf(distribution: Distribution): readonly { readonly name: (typeof STATISTICS)[number]; readonly span: number }[] {
  const first = STATISTICS.findIndex((name) => distribution[name]?.value === null);
  const shown = first < 0 ? STATISTICS : STATISTICS.slice(0, first + 1);
  return shown.map((name, index) => ({ name, span: index === first ? STATISTICS.length - first : 1 }));
}

export function Figures({ report, onSelect }: { readonly report: Report; readonly onSelect: (run: RunId) => void }): ReactNode {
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
              <span className={styles.swatch} style={{ background: colourOf(PAGE_PALETTE, variant) }} />
              {report.labels[variant] || report.words.allRuns}
            </th>
            {cellsOf(each).map(({ name, span }) => (
              <td key={name} colSpan={span}>
                {link(variant, each[name], report.cell(each[name]))}
              </td>
            ))}
            <td>{link(variant, each.samples[each.samples.length - each.unfinished], `${each.unfinished}`)}</td>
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
      {report.reference?.published && (
        <>
          <p className={styles.note}>{words.modelDiffers}</p>
          <ManualLink page="experiments">{words.details}</ManualLink>
        </>
      )}
    </div>
  );
}
