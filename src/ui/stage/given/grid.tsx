/** The editable logs: a row of entries for each node, with its term, vote, commit index and whether it is down. */

import { type ClipboardEvent, type CSSProperties, type KeyboardEvent, type MouseEvent, useEffect, useMemo, useRef } from 'react';
import type { NodeId } from '#raft';
import { type Cell, electableOf, isTermStated, printLogs, verdictsOf } from '#scenario';
import { GIVEN_LIMITS, type GivenRow } from '#sim';
import { NumberInput } from '../../controls/number-input.tsx';
import { useWords } from '../../feature-text.ts';
import { useSetup } from '../../session-context.tsx';
import { EntryCellView } from '../log/entry-cell.tsx';
import styles from './grid.module.css';
import { effectOfKey } from './grid-keys.ts';
import { LOGS_EDITOR_WORDS } from './text/index.ts';
import type { Editor } from './use-editor.ts';

/** The cells keep their width until the logs need more columns than this. */
const RESERVED_COLUMNS = 8;
const FIELDS = ['term', 'vote', 'commit', 'snapshot'] as const;

/** Only a cluster with snapshots has their column. */
function useFields(): readonly (typeof FIELDS)[number][] {
  return useSetup().snapshots ? FIELDS : FIELDS.slice(0, -1);
}

interface GridProps {
  readonly editor: Editor;
  /** The cells that break a rule. */
  readonly marked: readonly Cell[];
  readonly showsAnswers: boolean;
}

export function Grid({ editor, marked, showsAnswers }: GridProps) {
  const words = useWords(LOGS_EDITOR_WORDS).logsEditor;
  const { logs, place } = editor;
  const fields = useFields();
  const table = useRef<HTMLTableElement>(null);
  const typing = useRef('');
  const movesFocus = useRef(false);
  const verdicts = useMemo(() => (showsAnswers ? verdictsOf(logs) : []), [logs, showsAnswers]);
  const winners = useMemo(() => (showsAnswers ? electableOf(logs) : []), [logs, showsAnswers]);
  const isMarked = (node: NodeId, at: Cell['at']): boolean => marked.some((cell) => cell.node === node && cell.at === at);
  const lengths = logs.map(({ entries }) => entries.length);
  const indexes = Array.from({ length: Math.min(Math.max(...lengths) + 1, GIVEN_LIMITS.entries) }, (_, at) => at + 1);
  useEffect(() => {
    // An edit can remove the focused cell, which leaves the focus on the body.
    const isLost = document.activeElement === document.body || table.current?.querySelector('button:focus') !== null;
    if (movesFocus.current && isLost) table.current?.querySelector<HTMLElement>('button[tabindex="0"]')?.focus();
  });
  const press = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.target instanceof HTMLInputElement) return;
    const effect = effectOfKey(event.key, logs, place, typing.current === `${place.node}/${place.index}`);
    if (effect === undefined) return;
    event.preventDefault();
    const isDone = effect.edit === undefined || editor.edit(effect.edit);
    if (isDone) typing.current = effect.isTyping ? `${place.node}/${place.index}` : '';
    if (effect.place !== undefined) editor.select(effect.place);
  };
  const copy = (event: ClipboardEvent): void => {
    if (event.target instanceof HTMLInputElement) return;
    event.preventDefault();
    event.clipboardData.setData('text/plain', printLogs(logs).join('\n'));
  };
  const hasCommands = logs.some(({ entries }) => entries.some(({ command }) => command !== undefined));
  return (
    <table
      ref={table}
      className={styles.grid}
      style={{ '--rows': logs.length, '--columns': Math.max(indexes.length, RESERVED_COLUMNS) } as CSSProperties}
      aria-label={words.grid}
      data-commands={hasCommands}
      onKeyDown={press}
      onCopy={copy}
      onFocus={({ target }) => {
        movesFocus.current = target instanceof HTMLButtonElement;
      }}
      onBlur={({ target }) => {
        typing.current = '';
        // The blur of a cell that is being removed comes while it is still connected.
        queueMicrotask(() => {
          if (target.isConnected && !table.current?.contains(document.activeElement)) movesFocus.current = false;
        });
      }}
    >
      <thead>
        <tr>
          <th className={styles.name}>{words.columns.node}</th>
          {indexes.map((index) => (
            <th key={index}>{index}</th>
          ))}
          {[...fields, 'down' as const].map((field) => (
            <th key={field} className={styles.field}>
              {words.columns[field]}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {logs.map((row, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a row's position is its node.
          <tr key={at} data-down={row.down} data-selected={place.node === at + 1}>
            <th scope="row" className={styles.name}>
              {at + 1}
              {row.label !== undefined && <span className={styles.label}> ({row.label})</span>}
              {winners.includes(at + 1) && (
                <span className={styles.winner} role="img" aria-label={words.canWin} title={words.canWin}>
                  ★
                </span>
              )}
            </th>
            {indexes.map((index) => (
              <td key={index}>
                {index <= row.entries.length + 1 && (
                  <EntryCell
                    editor={editor}
                    node={at + 1}
                    index={index}
                    verdict={verdicts[at]?.[index - 1]}
                    isMarked={isMarked(at + 1, index)}
                  />
                )}
              </td>
            ))}
            <RowState editor={editor} node={at + 1} row={row} isMarked={isMarked} />
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface EntryCellProps {
  readonly editor: Editor;
  readonly node: NodeId;
  readonly index: number;
  readonly verdict: 'safe' | 'open' | 'lost' | undefined;
  readonly isMarked: boolean;
}

/** After the last entry it is the button that appends one. */
function EntryCell({ editor, node, index, verdict, isMarked }: EntryCellProps) {
  const words = useWords(LOGS_EDITOR_WORDS).logsEditor;
  const { entries = [], commit = 0 } = editor.logs[node - 1] ?? {};
  const entry = entries[index - 1];
  const isSelected = editor.place.node === node && editor.place.index === index;
  const notes = [entry?.command, index <= commit && words.committed, verdict && words.verdict[verdict], isMarked && words.broken];
  const name =
    entry === undefined
      ? words.append(node)
      : words.cell(
          node,
          index,
          entry.term,
          notes.filter((note) => typeof note === 'string'),
        );
  const select = ({ currentTarget }: MouseEvent<HTMLElement>): void => {
    editor.select({ node, index });
    // Safari does not focus a button that is clicked.
    currentTarget.focus();
    if (entry === undefined) editor.edit({ type: 'set-term', node, index, term: entries.at(-1)?.term ?? 1 });
  };
  const attributes = {
    tabIndex: isSelected ? 0 : -1,
    title: name,
    'aria-label': name,
    'aria-current': isSelected,
    'data-marked': isMarked,
    onClick: select,
  };
  if (entry === undefined)
    return (
      <button type="button" className={styles.append} {...attributes}>
        +
      </button>
    );
  const cell = { term: entry.term, label: entry.command ?? '', state: index <= commit ? 'committed' : 'stored' } as const;
  return <EntryCellView isButton form="block" cell={cell} className={styles.cell} data-verdict={verdict} {...attributes} />;
}

interface RowStateProps {
  readonly editor: Editor;
  readonly node: NodeId;
  readonly row: GivenRow;
  readonly isMarked: (node: NodeId, at: Cell['at']) => boolean;
}

function RowState({ editor, node, row, isMarked }: RowStateProps) {
  const words = useWords(LOGS_EDITOR_WORDS).logsEditor;
  const isUnstated = { term: !isTermStated(editor.logs, node), vote: row.vote === 0, commit: false, snapshot: row.snapshot === undefined };
  const most = { term: GIVEN_LIMITS.term, vote: editor.logs.length, commit: row.entries.length, snapshot: row.entries.length };
  const fields = useFields();
  const set = (field: (typeof FIELDS)[number], value: number): boolean =>
    editor.edit({ type: 'set-state', node, state: { [field]: value } });
  return (
    <>
      {fields.map((field) => (
        <td key={field} className={styles.field}>
          <NumberInput
            name={words.field(words.columns[field], node)}
            aria-label={words.field(words.columns[field], node)}
            placeholder={{ term: `${row.term}`, vote: '–', commit: undefined, snapshot: '–' }[field]}
            data-marked={field !== 'snapshot' && isMarked(node, field)}
            range={{ most: most[field] }}
            value={isUnstated[field] ? undefined : row[field]}
            onFocus={({ target }) => target.select()}
            onChange={(value) => set(field, value)}
            onClear={() => (field === 'term' ? editor.edit({ type: 'unstate-term', node }) : set(field, 0))}
          />
        </td>
      ))}
      <td className={styles.field}>
        <input
          type="checkbox"
          aria-label={words.field(words.columns.down, node)}
          checked={row.down}
          onChange={({ target }) => editor.edit({ type: 'set-state', node, state: { down: target.checked } })}
        />
      </td>
    </>
  );
}
