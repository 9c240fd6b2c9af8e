/** For every site: what a commit costs if it leads, and what remains if it is lost. */
import type { ReactNode } from 'react';
import { configurationOf, sitesAmong } from '#view/network';
import { type SiteRow, siteTable } from '#view/sites';
import { useWords } from '../../feature-text.ts';
import { useFrame, useSetup } from '../../session-context.tsx';
import styles from './site-table.module.css';
import type { SiteWords } from './text/en.ts';
import { SITE_WORDS } from './text/index.ts';

interface SiteTableProps {
  readonly rows: readonly SiteRow[];
  /** Returns the cells that replace a row's name and its number of voters. */
  readonly fieldsOf?: (position: number) => ReactNode;
  /** Returns a further cell at the end of a row. */
  readonly endOf?: (position: number) => ReactNode;
}

export function SiteTable({ rows, fieldsOf, endOf }: SiteTableProps): ReactNode {
  const { site: words, screen } = useWords(SITE_WORDS);
  const hasTwo = rows.filter(({ voters }) => voters > 0).length === 2;
  return (
    <table className={styles.table} aria-label={words.whichMayFail}>
      <caption>{screen.sentences([...(hasTwo ? [words.twoSites] : []), words.atLeast])}</caption>
      <thead>
        <tr>
          {Object.values(words.columns).map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
          {endOf && <td />}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, position) => (
          <tr key={row.name}>
            {fieldsOf?.(position) ?? (
              <>
                <th scope="row">{row.name}</th>
                <td>{row.voters}</td>
              </>
            )}
            <td>{row.commit === undefined ? '–' : timeRange(row.commit, row.commit)}</td>
            <td data-stops={row.commitWithout === undefined} data-column={words.columns.lost}>
              {lossText(row, words)}
            </td>
            {endOf?.(position)}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** The table for the configuration at the playhead. */
export function CurrentSiteTable(): ReactNode {
  const setup = useSetup();
  const frame = useFrame();
  return frame.nodes.length > 0 && <SiteTable rows={siteTable(setup, sitesAmong(setup, frame.nodes.length), configurationOf(frame))} />;
}

function lossText({ remaining, commitWithout }: SiteRow, words: SiteWords): string {
  const count = words.joint(remaining.map(({ have, voters }) => words.remaining(have.length, voters.length)));
  return commitWithout === undefined ? words.stops(count) : words.survives(count, timeRange(...commitWithout));
}

/** The range stays on one line. */
function timeRange(least: number, most: number): string {
  return `${least === most ? '' : `${least / 1_000}\u2060–\u2060`}${most / 1_000}\u00a0ms`;
}
