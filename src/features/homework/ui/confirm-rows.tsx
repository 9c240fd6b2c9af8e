/** The table in which the teacher confirms whose results these are, and the table of the rows that are already confirmed. */
import { type FormEvent, type ReactNode, useRef, useState } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { Note, Row, Section, Table } from '#ui/kit/pages.ts';
import {
  type ClassList,
  type Confirmation,
  type Gradebook,
  type HeldResult,
  type ListedStudent,
  type Placement,
  withConfirmations,
} from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { evidenceText } from '../view/index.ts';
import styles from './grades.module.css';
import shared from './homework.module.css';
import type { GradingChoices } from './stored-grading.ts';

interface ConfirmRowsProps {
  readonly book: Gradebook;
  readonly list: ClassList;
  readonly choices: GradingChoices;
  readonly onChoose: (change: GradingChoices) => void;
}

export function ConfirmRows({ book, list, choices: { confirmed = [] }, onChoose }: ConfirmRowsProps): ReactNode {
  const { confirm: words } = useWords(HOMEWORK_WORDS).homework;
  const section = useRef<HTMLElement>(null);
  const store = (added: readonly Confirmation[]): void => onChoose({ confirmed: withConfirmations(confirmed, added) });
  if (book.held.length + book.decided.length === 0) return null;
  return (
    <Section
      ref={section}
      tabIndex={-1}
      title={words.title}
      note={words.waiting(book.held.length)}
      className={`${shared.section} ${styles.confirm}`}
    >
      {book.held.length > 0 && (
        <HeldTable
          book={book}
          list={list}
          onConfirm={(added) => {
            store(added);
            section.current?.focus();
          }}
        />
      )}
      {book.decided.length > 0 && <DecidedTable book={book} list={list} onConfirm={store} />}
    </Section>
  );
}

interface TableProps extends Pick<ConfirmRowsProps, 'book' | 'list'> {
  readonly onConfirm: (confirmations: readonly Confirmation[]) => void;
}

/** The teacher's changes to a line of the table. */
interface Edit {
  readonly option?: string;
  readonly isTicked: boolean;
}

const NOBODY = 'nobody';

/** An option has the student's position and id, so that an edit lapses if the list is replaced. */
const optionOf = (list: ClassList, row: Placement | undefined): string =>
  row === undefined ? '' : row === null ? NOBODY : `${list.students.indexOf(row)} ${row.id}`;

function rowOf(list: ClassList, option: string): Placement | undefined {
  const row = option === NOBODY ? null : list.students[Number.parseInt(option, 10)];
  return optionOf(list, row) === option ? row : undefined;
}

function HeldTable({ book, list, onConfirm }: TableProps): ReactNode {
  const all = useWords(HOMEWORK_WORDS).homework;
  const { confirm: words, notes } = all;
  const [edits, setEdits] = useState<ReadonlyMap<string, Edit>>(new Map());
  const hasNoProposal = ({ likely }: HeldResult): number => Number(likely === undefined);
  const lines = book.held
    .toSorted((a, b) => hasNoProposal(b) - hasNoProposal(a))
    .map((held) => {
      const key = held.result.source;
      const { option, isTicked = true } = edits.get(key) ?? {};
      const row = option === undefined ? held.likely : rowOf(list, option);
      return { held, key, row, isTicked: isTicked && row !== undefined };
    });
  const edit = (keys: readonly string[], change: Edit): void =>
    setEdits(new Map([...edits, ...keys.map((key) => [key, { ...edits.get(key), ...change }] as const)]));
  const ticked = lines.filter(({ isTicked }) => isTicked);
  const tickable = lines.flatMap(({ key, row }) => (row === undefined ? [] : key));
  const areAllTicked = ticked.length > 0 && ticked.length === tickable.length;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    onConfirm(ticked.flatMap(({ held, row = null }) => book.confirmations(held.result, row)));
  };
  const rows = lines.map(({ held, key, row, isTicked }) => {
    const { student, name, source } = held.result;
    const typed = held.isPairShared ? words.inFile(notes.who(name, student), source) : notes.who(name, student);
    const tick = (
      <label key="tick" className={styles.tick} title={source}>
        <input type="checkbox" checked={isTicked} disabled={row === undefined} onChange={() => edit([key], { isTicked: !isTicked })} />
        {typed}
      </label>
    );
    const choose = (option: string): void => edit([key], { option, isTicked: true });
    const choice = <RowChoice key="row" {...{ book, list, typed, row }} candidates={held.candidates} onChange={choose} />;
    return { key, cells: [tick, choice, evidenceText(all, held)] };
  });
  return (
    <form className={shared.stack} onSubmit={submit}>
      <Note>{words.about}</Note>
      <Row>
        <Button kind="strong" type="submit" disabled={ticked.length === 0}>
          {words.confirm(ticked.length)}
        </Button>
        <Button disabled={tickable.length === 0} onClick={() => edit(tickable, { isTicked: !areAllTicked })}>
          {areAllTicked ? words.untickAll : words.tickAll}
        </Button>
      </Row>
      <Table label={words.title} columns={[{ title: words.typed }, { title: words.row }, { title: words.evidence }]} rows={rows} />
    </form>
  );
}

function DecidedTable({ book, list, onConfirm }: TableProps): ReactNode {
  const { confirm: words, notes } = useWords(HOMEWORK_WORDS).homework;
  const title = words.confirmed(book.decided.length);
  // The order is that of the files, so that a line stays in its place when its row changes.
  const rows = book.decided
    .toSorted((a, b) => a.file.source.localeCompare(b.file.source))
    .map(({ file, row }) => {
      const typed = notes.who(file.name, file.student);
      const choose = (option: string): void => onConfirm(book.confirmations(file, rowOf(list, option) ?? null));
      const choice = <RowChoice key="row" {...{ book, list, typed, row }} candidates={[]} onChange={choose} />;
      return { key: file.source, cells: [typed, choice, file.source] };
    });
  return (
    <details>
      <summary>{title}</summary>
      <Table label={title} columns={[{ title: words.typed }, { title: words.row }, { title: words.file }]} rows={rows} />
    </details>
  );
}

interface RowChoiceProps extends Pick<ConfirmRowsProps, 'book' | 'list'> {
  readonly typed: string;
  readonly row: Placement | undefined;
  /** They are offered first. */
  readonly candidates: readonly ListedStudent[];
  readonly onChange: (option: string) => void;
}

function RowChoice({ book, list, typed, row, candidates, onChange }: RowChoiceProps): ReactNode {
  const { confirm: words, notes, classList } = useWords(HOMEWORK_WORDS).homework;
  // Only a menu that is used lists the whole class, because a large class has hundreds of menus.
  const [isUsed, setUsed] = useState(false);
  const others = (isUsed ? list.students : row ? [row] : []).filter((student) => !candidates.includes(student));
  // The students whom no other result claims come first, because a mistyped id is most likely theirs.
  const claimed = new Set(isUsed ? [...book.listed.keys(), ...book.held.map(({ likely }) => likely)] : []);
  const option = (student: ListedStudent): ReactNode => (
    <option key={optionOf(list, student)} value={optionOf(list, student)}>
      {notes.who(student.name, student.id)}
      {student !== row && book.listed.has(student) && words.hasResult}
    </option>
  );
  return (
    <select
      aria-label={words.rowOf(typed)}
      value={optionOf(list, row)}
      onPointerDown={() => setUsed(true)}
      onFocus={() => setUsed(true)}
      onChange={({ target }) => onChange(target.value)}
    >
      {row === undefined && <option value="">{classList.chooseColumn}</option>}
      {candidates.map(option)}
      <option value={NOBODY}>{words.nobody}</option>
      {others.toSorted((a, b) => Number(claimed.has(a)) - Number(claimed.has(b))).map(option)}
    </select>
  );
}
