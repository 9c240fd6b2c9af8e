/** The rows of a decision's board, with the cells of the Logs view. */

import { createContext, type ReactNode, useContext } from 'react';
import { decisionWords, logAfter, type NodeAction, type Situation } from '#scenario';
import { cellText } from '#view/log';
import type { Catalogue } from '#view/text';
import { useText } from '../../session-context.tsx';
import { EmptyCell, EntryCellView } from '../../stage/log/entry-cell.tsx';
import styles from './board.module.css';

export interface RowProps {
  readonly situation: Situation;
  /** The student's changes so far. */
  readonly action: NodeAction;
  /** The correct action, once the answer is judged. Entries that differ from it are marked. */
  readonly correct?: NodeAction | undefined;
  /** With it, entries can be stored and deleted. */
  readonly onChange?: ((change: Partial<NodeAction>) => void) | undefined;
}

/** The cells are wide enough for "term 4" in place of "t4". */
export const HasWideCells = createContext(false);

interface CellProps {
  readonly column: number;
  readonly term: number;
  readonly text: string;
  /** The accessible name. */
  readonly name: string;
  /** `named`: an entry of which the message has only the index and the term. */
  readonly look?: 'named' | 'stored' | 'deleted' | undefined;
  readonly isCommitted?: boolean;
  readonly isWrong?: boolean;
  readonly isPressed?: boolean;
  /** The term of the entry that this one has replaced. */
  readonly replaces?: number | undefined;
  readonly onClick?: (() => void) | undefined;
}

function Cell({ column, term, text, name, look, isCommitted, isWrong, isPressed, replaces, onClick }: CellProps): ReactNode {
  const { screen } = useText();
  const spellsTerm = useContext(HasWideCells) && text !== '';
  const state = look === 'deleted' ? 'lost' : isCommitted ? 'committed' : 'stored';
  return (
    <EntryCellView
      {...(onClick === undefined ? { role: 'img' } : { isButton: true, 'aria-pressed': isPressed, onClick })}
      form="block"
      cell={{ term, label: text, state }}
      termName={spellsTerm ? screen.term(term) : undefined}
      replacedTerm={replaces}
      className={styles.cell}
      style={{ gridColumn: column }}
      aria-label={name}
      data-look={look}
      data-broken={isWrong}
    />
  );
}

export function RequestRow({ situation, action, onChange }: RowProps): ReactNode {
  const catalogue = useText();
  const words = decisionWords(catalogue.language);
  const { input } = situation;
  if (!('args' in input) || input.type === 'requestVoteReply') return null;
  const { args } = input;
  const [index, term, entries, text] =
    'entries' in args
      ? [args.prevLogIndex, args.prevLogTerm, args.entries, words.rows.previous]
      : [args.lastLogIndex, args.lastLogTerm, [], words.rows.last];
  const first = Math.max(1, index);
  if (index + entries.length === 0) return null;
  return (
    <div className={styles.row} data-row="request">
      <small>{'reply' in input ? words.rows.sent : words.rows.request}</small>
      <div className={styles.request} style={{ gridColumn: `${first + 1} / ${index + entries.length + 2}` }}>
        {index > 0 && (
          <span className={styles.named}>
            <Cell column={1} term={term} text={text} name={`${text}: ${words.entry(index, term)}`} look="named" />
          </span>
        )}
        {entries.map((entry, at) => {
          const name = words.entry(index + at + 1, entry.term);
          return (
            <Cell
              key={name}
              column={index + at + 2 - first}
              term={entry.term}
              text={commandText(catalogue, entry)}
              name={onChange ? words.storeEntry(name) : name}
              isPressed={at < action.stored}
              onClick={onChange && (() => onChange({ stored: at < action.stored ? at : at + 1 }))}
            />
          );
        })}
      </div>
    </div>
  );
}

export function LogRow({ situation, action, correct, onChange }: RowProps): ReactNode {
  const catalogue = useText();
  const words = decisionWords(catalogue.language);
  const { state, input } = situation;
  const [log, expected] = [logAfter(situation, action), logAfter(situation, correct ?? action)];
  const previous = input.type === 'appendEntries' ? input.args.prevLogIndex : 0;
  const cellAt = (index: number): ReactNode => {
    const [own, now] = [state.entries[index - 1], log[index - 1]];
    const entry = now ?? own;
    const isWrong = now?.term !== expected[index - 1]?.term;
    if (entry === undefined) return <EmptyCell key={index} className={styles.cell} data-broken={isWrong} />;
    const look = now === undefined ? 'deleted' : index > previous && index <= previous + action.stored ? 'stored' : undefined;
    const name = words.entry(index, entry.term);
    const change = look === 'stored' ? { stored: index - previous - 1 } : { kept: look === 'deleted' ? state.entries.length : index - 1 };
    return (
      <Cell
        key={index}
        column={index + 1}
        term={entry.term}
        text={commandText(catalogue, entry)}
        name={onChange === undefined ? name : look === 'stored' ? words.unstoreEntry(name) : words.deleteEntry(name)}
        look={look}
        replaces={own?.term === entry.term ? undefined : own?.term}
        isCommitted={now !== undefined && index <= action.commit}
        isWrong={isWrong}
        isPressed={look === 'deleted'}
        onClick={onChange && (() => onChange(change))}
      />
    );
  };
  const length = Math.max(state.entries.length, log.length, expected.length);
  const wrongAt = Array.from({ length }).findIndex((_, at) => log[at]?.term !== expected[at]?.term);
  const [own, now] = [state.entries[wrongAt]?.term, log[wrongAt]?.term];
  const mistake = now === undefined ? (own === expected[wrongAt]?.term ? 'deleted' : 'missing') : now === own ? 'kept' : 'stored';
  return (
    <div className={styles.row} data-row="log">
      <small>{words.rows.log}</small>
      {length === 0 ? <small>{words.rows.empty}</small> : Array.from({ length }, (_, at) => cellAt(at + 1))}
      {wrongAt >= 0 && (
        <b className={styles.mistake} style={{ gridColumn: `1 / ${wrongAt + 3}` }}>
          {words.logMistakes[mistake]}
        </b>
      )}
    </div>
  );
}

/** A leader's knowledge of each follower: its entries up to matchIndex, and a mark at nextIndex. The sender's row follows the answer. */
export function ProgressRows({ situation: { state, input }, action }: RowProps): ReactNode {
  const words = decisionWords(useText().language);
  const indexes = Array.from({ length: state.entries.length + 1 }, (_, at) => at + 1);
  return Object.entries((state.role === 'leader' && state.matchIndex) || {}).map(([id, known]) => {
    const peer = Number(id);
    const isSender = 'from' in input && input.from === peer;
    const match = isSender ? action.match : known;
    const next = isSender ? action.next : (state.nextIndex?.[peer] ?? 0);
    return (
      <div key={peer} className={styles.progress} role="img" aria-label={words.progress(peer, match, next)} data-sender={isSender}>
        <small>{words.node(peer)}</small>
        {indexes.map((index) => {
          const entry = state.entries[index - 1];
          return (
            <span key={index} className={styles.slot} data-next={index === next}>
              {entry !== undefined && index <= match ? (
                <Cell column={1} term={entry.term} text="" name={words.entry(index, entry.term)} />
              ) : index === next ? (
                words.nextCell
              ) : (
                entry && '?'
              )}
            </span>
          );
        })}
      </div>
    );
  });
}

function commandText(text: Catalogue, { term, command }: Situation['state']['entries'][number]): string {
  const data = command === null ? undefined : new TextEncoder().encode(command);
  return cellText(text, { type: 'EntryNormal', term, index: 0, data, typeSet: false });
}
