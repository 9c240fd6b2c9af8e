/** The class list or course system export: its columns, its download with the scores, and the students who have none. */
import type { ReactNode } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { NumberInput } from '#ui/controls/number-input.tsx';
import { useWords } from '#ui/feature-text.ts';
import { save } from '#ui/kit/files.ts';
import { Alert, Field, Row, Section } from '#ui/kit/pages.ts';
import { fileName, type MissingStudent, OUT_OF_RANGE, scoreColumns } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { filledLines, listProblemText } from '../view/index.ts';
import { Findings } from './grades.tsx';
import styles from './homework.module.css';
import type { Outcome } from './outcome.ts';
import type { GradingChoices } from './stored-grading.ts';

interface ClassListProps {
  readonly outcome: Outcome;
  readonly choices: GradingChoices;
  readonly onChoose: (change: GradingChoices) => void;
}

export function ClassListCard({
  outcome: { book, tables, table, list, column, filled, problem },
  choices,
  onChoose,
}: ClassListProps): ReactNode {
  const all = useWords(HOMEWORK_WORDS).homework;
  const { classList: words } = all;
  const chooseTarget = (change: GradingChoices): void => onChoose({ ...change, outOf: undefined, replaced: undefined });
  const absent = book.missing.filter(({ reason }) => reason !== 'unassigned');
  const idColumns = problem?.code === 'ambiguous-ids' ? problem.columns : [choices.idColumn ?? []].flat();
  const [, stem = '', extension = 'csv'] = /([^/]*)\.([ct]sv|xls|txt)[^/]*$/i.exec(table ?? '') ?? [];
  return (
    <Section title={words.title} className={styles.section}>
      <Row className={styles.fields} data-number-alerts>
        <Choice
          label={words.file}
          empty={words.none}
          options={tables}
          value={table}
          onChange={(source) => chooseTarget({ list: source ?? '', column: undefined, idColumn: undefined })}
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
          prompt={problem?.code === 'choose-column' ? words.chooseColumn : undefined}
          options={[list === undefined ? [] : scoreColumns(list), column || []].flat()}
          value={column}
          onChange={(chosen) => chooseTarget({ column: chosen ?? '' })}
        />
        {filled !== undefined && (
          <Field key={`${table} ${column}`} label={words.outOf}>
            <NumberInput name={words.outOf} size={6} range={OUT_OF_RANGE} value={filled.outOf} onChange={(outOf) => onChoose({ outOf })} />
          </Field>
        )}
        {filled !== undefined && book.listed.size > 0 && (
          <Button
            kind="strong"
            type="submit"
            onClick={() => save(fileName([stem, 'graded'], extension), new Blob([filled.bytes], { type: 'text/csv' }))}
          >
            {words.download}
          </Button>
        )}
      </Row>
      {problem !== undefined && <Alert>{listProblemText(all, problem)}</Alert>}
      {list !== undefined && filled !== undefined && <p>{filledLines(all, list, filled).join(' ')}</p>}
      {absent.length > 0 && <Missing students={absent} />}
    </Section>
  );
}

function Missing({ students }: { readonly students: readonly MissingStudent[] }): ReactNode {
  const { classList: words, notes } = useWords(HOMEWORK_WORDS).homework;
  return (
    <>
      <h3>{words.missing}</h3>
      <Findings>
        {students.map(({ id, name, reason }, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a list can have an id twice.
          <li key={at}>
            <strong>{notes.who(name, id)}</strong> {words[reason]}
          </li>
        ))}
      </Findings>
    </>
  );
}

interface ChoiceProps {
  /** Shown in place of a value while a choice is required. */
  readonly prompt?: string | undefined;
  readonly label: string;
  /** The label of choosing nothing. */
  readonly empty: string;
  readonly options: readonly string[];
  readonly value: string | undefined;
  readonly onChange: (value: string | undefined) => void;
}

function Choice({ label, prompt, empty, options, value, onChange }: ChoiceProps): ReactNode {
  if (options.length === 0) return null;
  return (
    <Field label={label}>
      <select value={prompt ?? value ?? ''} onChange={({ target }) => onChange(target.value || undefined)}>
        {prompt !== undefined && <option disabled>{prompt}</option>}
        <option value="">{empty}</option>
        {[...new Set(options)].map((option) => (
          <option key={option} value={option}>
            {option}
          </option>
        ))}
      </select>
    </Field>
  );
}
