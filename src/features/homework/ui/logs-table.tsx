/** The logs of a question as a table. Terms are printed in the cells, so it needs no colour. */

import type { ReactNode } from 'react';
import type { GivenLogs } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { EntryCellView } from '#ui/kit/shapes.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import styles from './question.module.css';

interface LogsTableProps {
  readonly logs: GivenLogs;
  /** The entry that the question is about. */
  readonly asked?: { readonly node: number; readonly index: number } | undefined;
}

export function LogsTable({ logs, asked }: LogsTableProps): ReactNode {
  const { question: words } = useWords(HOMEWORK_WORDS).homework;
  const indexes = Array.from({ length: Math.max(...logs.map(({ entries }) => entries.length)) }, (_, at) => at + 1);
  const rows = logs.map((row, at) => ({ ...row, node: at + 1 }));
  const isAsked = (node: number, index: number): boolean => asked?.node === node && asked.index === index;
  return (
    <table className={styles.logs}>
      <caption>{words.logs}</caption>
      <thead>
        <tr>
          <th scope="col">{words.index}</th>
          {indexes.map((index) => (
            <th key={index} scope="col">
              {index}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ node, entries, down, leader, label }) => (
          <tr key={node}>
            <th scope="row">
              {words.node(node)} {label !== undefined && `(${label}) `}
              {down && <small>{words.down}</small>}
              {leader && <small>{words.leader}</small>}
            </th>
            {indexes.map((index) => {
              const term = entries[index - 1]?.term;
              return (
                <td key={index} data-asked={isAsked(node, index) || undefined}>
                  {term !== undefined && <EntryCellView form="block" cell={{ term, label: '', state: 'stored' }} />}
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
