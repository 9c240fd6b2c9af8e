/** The tables of a report: its unexplained lines and its files. */
import type { ReactNode } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { Note, Section, Table } from '#ui/kit/pages.ts';
import type { Report } from '../core/index.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { accountCells, skippedText, unexplainedRows } from '../view/index.ts';

export function UnexplainedTable({ report }: { readonly report: Report }): ReactNode {
  const text = useWords(LOGS_WORDS);
  const { unexplained: words } = text.serverLogs;
  return (
    <Section title={words.title}>
      <Table
        label={words.title}
        columns={words.columns.map((title) => ({ title, kind: title === words.columns.at(-1) ? 'text' : 'short' }))}
        rows={unexplainedRows(text, report).map((cells, key) => ({
          key,
          cells,
          tone: report.unexplained[key]?.level === 'warning' ? undefined : 'strong',
        }))}
      />
    </Section>
  );
}

const ACCOUNT_COLUMNS = ['text', 'number', 'number'] as const;

/** A support bundle has thousands of files. Those with etcd's lines come first. */
const MAX_ROWS = 200;

export function Accounts({ report }: { readonly report: Report }) {
  const text = useWords(LOGS_WORDS);
  const { input: words } = text.serverLogs;
  const accounts = report.accounts.toSorted((a, b) => Math.sign(b.recognized) - Math.sign(a.recognized));
  const rows = accounts.slice(0, MAX_ROWS).map((account) => accountCells(text, account, report));
  const hidden = Math.max(0, accounts.length - MAX_ROWS) + Math.max(0, report.skipped.length - MAX_ROWS);
  if (accounts.length + report.skipped.length === 0) return null;
  return (
    <Section title={words.title}>
      {rows.length > 0 && (
        <Table
          label={words.title}
          columns={words.columns.map((title, index) => ({ title, kind: ACCOUNT_COLUMNS[index] }))}
          rows={rows.map((cells, key) => ({ key, cells, tone: accounts[key]?.recognized === 0 ? 'muted' : undefined }))}
        />
      )}
      {report.skipped.slice(0, MAX_ROWS).map((skipped) => (
        <Note key={`${skipped.code} ${skipped.path}`}>{skippedText(text, skipped)}</Note>
      ))}
      {hidden > 0 && <Note>{words.more(hidden)}</Note>}
    </Section>
  );
}
