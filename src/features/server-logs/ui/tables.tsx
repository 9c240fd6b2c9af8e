/** The tables of a report: its unexplained lines and its files. */
import type { ReactNode } from 'react';
import { useWords } from '#ui/feature-text.ts';
import type { Report } from '../core/index.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { accountCells, skippedText, unexplainedRows } from '../view/index.ts';
import styles from './tables.module.css';

interface TableProps {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
  readonly isMarked: (row: number) => boolean;
}

function Table({ columns, rows, isMarked }: TableProps): ReactNode {
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((cells, row) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two rows may read the same, and the rows never move.
          <tr key={row} data-marked={isMarked(row)}>
            {cells.map((cell, i) => (
              <td key={columns[i]} data-label={columns[i]}>
                {cell}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function UnexplainedTable({ report }: { readonly report: Report }): ReactNode {
  const text = useWords(LOGS_WORDS);
  const { title, columns } = text.serverLogs.unexplained;
  return (
    <section className={styles.unexplained} aria-label={title}>
      <h2>{title}</h2>
      <Table columns={columns} rows={unexplainedRows(text, report)} isMarked={(row) => report.unexplained[row]?.level !== 'warning'} />
    </section>
  );
}

/** A support bundle has thousands of files. Those with etcd's lines come first. */
const MAX_ROWS = 200;

export function Accounts({ report }: { readonly report: Report }) {
  const text = useWords(LOGS_WORDS);
  const { input: words } = text.serverLogs;
  const accounts = report.accounts.toSorted((a, b) => Math.sign(b.recognized) - Math.sign(a.recognized));
  const rows = accounts.slice(0, MAX_ROWS).map((account) => accountCells(text, account, report.isLab));
  const hidden = Math.max(0, accounts.length - MAX_ROWS) + Math.max(0, report.skipped.length - MAX_ROWS);
  if (accounts.length + report.skipped.length === 0) return null;
  return (
    <section className={styles.accounts} aria-label={words.title}>
      <h3>{words.title}</h3>
      {rows.length > 0 && <Table columns={words.columns} rows={rows} isMarked={(row) => accounts[row]?.recognized === 0} />}
      {report.skipped.slice(0, MAX_ROWS).map((skipped) => (
        <p key={`${skipped.code} ${skipped.path}`}>{skippedText(text, skipped)}</p>
      ))}
      {hidden > 0 && <p>{words.more(hidden)}</p>}
    </section>
  );
}
