/** A table of a page. Where it has no room for its columns, each row becomes a block of labelled values. */
import type { ReactNode } from 'react';
import styles from './table.module.css';

interface TableColumn {
  readonly title: string;
  /** A `number` is aligned to the right. Only `text`, the default, wraps. */
  readonly kind?: 'text' | 'short' | 'number' | undefined;
}

interface TableRow {
  readonly key: string | number;
  readonly cells: readonly ReactNode[];
  /** `strong` emphasizes the first cell. */
  readonly tone?: 'strong' | 'muted' | undefined;
}

interface TableProps {
  /** The accessible name. */
  readonly label: string;
  readonly columns: readonly TableColumn[];
  readonly rows: readonly TableRow[];
}

export function Table({ label, columns, rows }: TableProps): ReactNode {
  return (
    <div className={styles.frame}>
      <table className={styles.table} aria-label={label}>
        <thead>
          <tr>
            {columns.map(({ title, kind }) => (
              <th key={title} scope="col" data-kind={kind}>
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ key, cells, tone }) => (
            <tr key={key} data-tone={tone}>
              {columns.map(({ title, kind = 'text' }, index) => (
                <td key={title} data-kind={kind} data-label={title}>
                  {cells[index]}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
