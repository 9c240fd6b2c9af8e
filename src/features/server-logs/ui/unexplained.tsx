/** Lists the warnings and errors that no finding explains. */
import type { ReactNode } from 'react';
import { useWords } from '#ui/feature-text.ts';
import type { Report } from '../core/index.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { unexplainedRows } from '../view/index.ts';
import styles from './unexplained.module.css';

export function UnexplainedTable({ report }: { readonly report: Report }): ReactNode {
  const text = useWords(LOGS_WORDS);
  const { title, columns } = text.serverLogs.unexplained;
  return (
    <section className={styles.unexplained} aria-label={title}>
      <h2>{title}</h2>
      <table>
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
          {unexplainedRows(text, report).map((cells, row) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two rows may read the same, and the rows never move.
            <tr key={row} data-level={report.unexplained[row]?.level}>
              {cells.map((cell, i) => (
                <td key={columns[i]}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
