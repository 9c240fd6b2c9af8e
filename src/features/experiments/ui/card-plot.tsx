/** The small plot of a built-in experiment, for its card. */
import type { ReactNode } from 'react';
import { useWords } from '#ui/feature-text.ts';
import type { BuiltInId } from '../core/built-in.ts';
import { EXPERIMENT_WORDS } from '../text/index.ts';
import { CARD_PLOTS } from '../view/card-plots.ts';
import { colourOf, FILE_PALETTE } from '../view/marks.ts';
import styles from './experiments.module.css';

/** The experiment's plot in small, from runs that `npm run examples` made. */
export function CardPlot({ id }: { readonly id: BuiltInId }): ReactNode {
  const { experiments: words } = useWords(EXPERIMENT_WORDS);
  const { measure, hasBars, series } = CARD_PLOTS[id];
  return (
    <svg className={styles.cardPlot} viewBox="-4 -2 208 80" aria-hidden="true">
      <path d="M0 0V60H200" stroke="var(--line-strong)" />
      {[...series.entries()].map(([variant, path]) => (
        <path
          key={variant}
          d={path}
          stroke={`var(--series-${variant}, ${colourOf(FILE_PALETTE, variant)})`}
          strokeWidth={hasBars ? 7 : 1.5}
        />
      ))}
      <text x={100} y={75}>
        {words.known[measure].title}
      </text>
    </svg>
  );
}
