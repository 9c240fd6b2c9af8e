/** Where writes go, over time: one row a range of keys, one column a stretch of time. */
import { useMemo } from 'react';
import type { Frame } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { REGIONS_WORDS } from '../text/index.ts';
import { type Heat, heatOf } from '../view/index.ts';
import styles from './placement.module.css';
import { useWrites } from './use-traffic.ts';

const ROW = 18;
const COLUMN = 10;
/** The faintest cell is still seen. */
const FAINTEST = 0.18;

export function HeatMap({ frame }: { readonly frame: Frame }) {
  const { placement: words } = useWords(REGIONS_WORDS);
  const heat = useHeat(frame);
  return (
    <section className={styles.heat} aria-label={words.heat}>
      <h3>{words.heat}</h3>
      {heat.cells.length === 0 ? (
        <p className={styles.hint}>{words.noWrites}</p>
      ) : (
        <>
          <HeatGrid heat={heat} labels={heat.rows.map((from) => (from === '' ? words.first : from))} />
          <p className={styles.hint}>{words.heatMeans}</p>
        </>
      )}
    </section>
  );
}

export function useHeat(frame: Frame): Heat {
  const writes = useWrites(frame);
  return useMemo(() => heatOf(writes, frame), [writes, frame]);
}

/** `labels`: one for each row. The rows stretch to the height that the grid is given. */
export function HeatGrid({ heat: { rows, columns, width, cells }, labels }: { readonly heat: Heat; readonly labels: readonly string[] }) {
  const { placement: words } = useWords(REGIONS_WORDS);
  return (
    <div className={styles.map}>
      <ol className={styles.rows}>
        {rows.map((from, row) => (
          <li key={from}>{labels[row]}</li>
        ))}
      </ol>
      <svg viewBox={`0 0 ${columns * COLUMN} ${rows.length * ROW}`} preserveAspectRatio="none" role="img" aria-label={words.heatMeans}>
        {rows.map((from, row) => (
          <line key={from} x2={columns * COLUMN} y1={row * ROW} y2={row * ROW} />
        ))}
        {cells.map(({ column, region, top, bottom, writes, heat }) => (
          <rect
            key={`${column} ${region}`}
            x={column * COLUMN}
            y={top * ROW}
            width={COLUMN}
            height={(bottom - top) * ROW}
            fillOpacity={FAINTEST + (1 - FAINTEST) * heat}
          >
            <title>{words.cell(region, writes, column * width, (column + 1) * width)}</title>
          </rect>
        ))}
      </svg>
    </div>
  );
}
