/** The class list or course system export: its columns, its download with the scores, and the students who have none. */
import type { ReactNode } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { save } from '#ui/kit/files.ts';
import { scoreColumns } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { listProblemText } from '../view/index.ts';
import grades from './grades.module.css';
import styles from './homework.module.css';
import type { Outcome } from './outcome.ts';
import { fileName } from './share-document.tsx';
import type { GradingChoices } from './stored-grading.ts';

interface ClassListProps {
  readonly outcome: Outcome;
  readonly choices: GradingChoices;
  readonly onChoose: (change: GradingChoices) => void;
}

export function ClassListCard({ outcome: { book, tables, table, list, filled, problem }, choices, onChoose }: ClassListProps): ReactNode {
  const all = useWords(HOMEWORK_WORDS).homework;
  const { classList: words } = all;
  const idColumns = problem?.code === 'ambiguous-ids' ? problem.columns : [choices.idColumn ?? []].flat();
  const [, stem = '', extension = 'csv'] = /([^/]*)\.([ct]sv)[^/]*$/i.exec(table ?? '') ?? [];
  return (
    <section className={styles.card} aria-label={words.title}>
      <h2>{words.title}</h2>
      <div className={styles.row}>
        <Choice
          label={words.file}
          empty={words.none}
          options={tables}
          value={table}
          onChange={(source) => onChoose({ list: source ?? '', column: undefined, idColumn: undefined })}
        />
        <Choice
          label={words.idColumn}
          empty={words.chooseColumn}
          options={idColumns}
          value={choices.idColumn}
          onChange={(idColumn) => onChoose({ idColumn })}
        />
        <Choice
          label={words.column}
          empty={words.newColumn}
          options={list === undefined ? [choices.column ?? []].flat() : [...scoreColumns(list), choices.column ?? []].flat()}
          value={choices.column}
          onChange={(column) => onChoose({ column })}
        />
        {filled !== undefined && filled.filled > 0 && (
          <Button kind="strong" onClick={() => save(fileName([stem, 'graded'], extension), new Blob([filled.bytes], { type: 'text/csv' }))}>
            {words.download}
          </Button>
        )}
      </div>
      {problem !== undefined && <p role="alert">{listProblemText(all, problem)}</p>}
      {list !== undefined && filled !== undefined && (
        <p>{words.filled(words.systems[list.system], filled.filled, list.students.length, filled.column, filled.outOf)}</p>
      )}
      {book.missing.length > 0 && (
        <>
          <h3>{words.missing}</h3>
          <ul className={grades.rejected}>
            {book.missing.map(({ id, name, reason }, at) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a list can have an id twice.
              <li key={at}>
                <strong>{all.notes.who(name, id)}</strong> {words[reason]}
              </li>
            ))}
          </ul>
        </>
      )}
    </section>
  );
}

interface ChoiceProps {
  readonly label: string;
  /** The label of choosing nothing. */
  readonly empty: string;
  readonly options: readonly string[];
  readonly value: string | undefined;
  readonly onChange: (value: string | undefined) => void;
}

function Choice({ label, empty, options, value, onChange }: ChoiceProps): ReactNode {
  if (options.length === 0) return null;
  return (
    <label className={styles.field}>
      {label}
      <select value={value ?? ''} onChange={({ target }) => onChange(target.value || undefined)}>
        <option value="">{empty}</option>
        {[...new Set(options)].map((option) => (
          <option key={option} value={option}>
            {option}
          </option>
        ))}
      </select>
    </label>
  );
}
