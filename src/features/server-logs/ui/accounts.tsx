/** Shows a summary of each file that was read, and lists the skipped files. */
import { useWords } from '#ui/feature-text.ts';
import type { Report } from '../core/index.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { accountCells, skippedText } from '../view/index.ts';
import styles from './accounts.module.css';

/** A support bundle has thousands of files. Those with etcd's lines come first. */
const MAX_ROWS = 200;

export function Accounts({ report }: { readonly report: Report }) {
  const text = useWords(LOGS_WORDS);
  const { input: words } = text.serverLogs;
  const accounts = report.accounts.toSorted((a, b) => Math.sign(b.recognized) - Math.sign(a.recognized));
  const hidden = Math.max(0, accounts.length - MAX_ROWS) + Math.max(0, report.skipped.length - MAX_ROWS);
  if (accounts.length + report.skipped.length === 0) return null;
  return (
    <section className={styles.accounts} aria-label={words.title}>
      <h3>{words.title}</h3>
      {accounts.length > 0 && (
        <table>
          <thead>
            <tr>
              {words.columns.map((column) => (
                <th key={column} scope="col">
                  {column}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {accounts.slice(0, MAX_ROWS).map((account, row) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: two files may have the same path, and the rows never move.
              <tr key={row} data-unread={account.recognized === 0}>
                {accountCells(text, account, report.isLab).map((cell, i) => (
                  <td key={words.columns[i]} data-label={words.columns[i]}>
                    {cell}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {report.skipped.slice(0, MAX_ROWS).map((skipped) => (
        <p key={`${skipped.code} ${skipped.path}`}>{skippedText(text, skipped)}</p>
      ))}
      {hidden > 0 && <p>{words.more(hidden)}</p>}
    </section>
  );
}
