/** The outcome of grading: the table, the chart, and the files that do not count. */

import type { ReactNode } from 'react';
import { pageAddress } from '#page/address.ts';
import { useWords } from '#ui/feature-text.ts';
import { Card, Cards, Field, Note, Row, Section } from '#ui/kit/pages.ts';
import { useText } from '#ui/session-context.tsx';
import type { Decisions, Gradebook, GradeDifference, Note as GradeNote, Mark } from '../core/index.ts';
import { mostMissed } from '../core/missed-questions.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import {
  answerLabel,
  changedQuestionLines,
  isAboutQuestion,
  noteText,
  rejectionText,
  shownName,
  shownNameAndTypedId,
  taskTitle,
} from '../view/index.ts';
import styles from './grades.module.css';
import shared from './homework.module.css';
import type { GradingChoices } from './stored-grading.ts';

interface BookProps {
  readonly book: Gradebook;
}

interface DecisionProps extends BookProps {
  readonly onChoose: (decisions: GradingChoices) => void;
}

const VERDICTS = ['right', 'wrong', 'unanswered'] as const;
const SYMBOLS = { right: '✓', wrong: '✗', unanswered: '–' } as const;

export function ResultsTable({ book, actions }: BookProps & { readonly actions: ReactNode }): ReactNode {
  const { sheet, maximum, dropped } = book;
  const all = useWords(HOMEWORK_WORDS).homework;
  const mean = book.results.reduce((sum, { score }) => sum + score, 0) / book.results.length;
  const results = book.results.map((result) => ({
    ...result,
    student: book.idOf(result),
    name: shownNameAndTypedId(all, book, result),
  }));
  const { grade: words } = all;
  return (
    <Section title={words.results} note={words.mean(mean.toFixed(1), maximum)} actions={actions} className={shared.section}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard. */}
      <div className={styles.scroller} tabIndex={0}>
        <table className={styles.table}>
          <thead>
            <tr>
              <th scope="col">{words.student}</th>
              <th scope="col">{words.name}</th>
              <th scope="col">{words.score}</th>
              {sheet.tasks.map((task) => (
                <th key={task.key} scope="col" title={taskTitle(all, task)}>
                  {dropped.includes(task.key) ? <s>{task.key}</s> : task.key}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {results.map(({ student, name, score, claimed, marks, source, conflict }) => (
              <tr key={source}>
                <th scope="row" title={source}>
                  {student}
                </th>
                <td>{name}</td>
                <td>
                  {score}/{maximum} {claimed !== undefined && <small>{words.claimed(claimed)}</small>}
                  {conflict !== undefined && <small> {all.notes.title}</small>}
                </td>
                {sheet.tasks.map(({ key }, at) => (
                  <MarkCell key={key} mark={marks[at] as Mark} />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <Row className={styles.key}>
        {VERDICTS.map((verdict) => (
          <Note key={verdict}>
            {SYMBOLS[verdict]} {words.verdicts[verdict]}
          </Note>
        ))}
        {results.some(({ marks }) => marks.some(({ fragment }) => fragment !== undefined)) && <Note>{words.linkHint}</Note>}
      </Row>
    </Section>
  );
}

function MarkCell({ mark: { verdict, answer, commands, fragment } }: { readonly mark: Mark }): ReactNode {
  const { grade, solve } = useWords(HOMEWORK_WORDS).homework;
  const detail = commands === undefined ? answer : solve.solved(commands);
  const label = detail === '' ? grade.verdicts[verdict] : `${grade.verdicts[verdict]}: ${detail}`;
  return (
    <td data-verdict={verdict} title={label}>
      {fragment === undefined ? (
        <span role="img" aria-label={label}>
          {SYMBOLS[verdict]}
        </span>
      ) : (
        <a href={pageAddress() + fragment} target="_blank" rel="noopener" aria-label={label}>
          {SYMBOLS[verdict]}
        </a>
      )}
    </td>
  );
}

export function AnswerChart({ book, onChoose }: DecisionProps): ReactNode {
  const all = useWords(HOMEWORK_WORDS).homework;
  const { grade: words } = all;
  const total = book.results.length;
  const { dropped, sheet } = book;
  const toggle = (key: string): void =>
    onChoose({ dropped: dropped.includes(key) ? dropped.filter((each) => each !== key) : [...dropped, key] });
  return (
    <Section title={words.mostMissed} className={shared.section}>
      <Cards>
        {mostMissed(book).map(({ task, missed }) => (
          <Card key={task.key} label={words.missed(task.key, missed, total)} title={taskTitle(all, task)}>
            {book.answersTo(task).map(({ answer, verdict, count }) => (
              <div key={`${verdict} ${answer}`} className={styles.bar} data-verdict={verdict}>
                <span>
                  {SYMBOLS[verdict]} {answerLabel(all, task, answer) || words.verdicts[verdict]}
                </span>
                <i style={{ width: `${(100 * count) / total}%` }} />
                <span className="number">{count}</span>
              </div>
            ))}
            <label className={styles.counts}>
              <input
                type="checkbox"
                checked={!dropped.includes(task.key)}
                disabled={dropped.length === sheet.tasks.length - 1 && !dropped.includes(task.key)}
                onChange={() => toggle(task.key)}
              />
              {words.counts}
            </label>
          </Card>
        ))}
      </Cards>
    </Section>
  );
}

interface NotesProps extends DecisionProps {
  readonly decisions: Decisions;
}

export function Notes({ book, differences, decisions, onChoose }: NotesProps & DifferencesProps): ReactNode {
  const notes = book.notes
    .filter((note) => !isAboutQuestion(note) && !isAboutRow(note))
    .sort((a, b) => Number(needsDecision(b)) - Number(needsDecision(a)));
  const { preferred = [], sameQuestions = [] } = decisions;
  const all = useWords(HOMEWORK_WORDS).homework;
  const { notes: words } = all;
  return (
    <Section title={words.title} className={shared.section}>
      <Findings>
        {book.corrections.map(({ key, text, earlierText, digest, isSame }) => (
          <li key={digest}>
            {words.correction(key, earlierText, text)}
            <label className={styles.counts}>
              <input
                type="checkbox"
                checked={isSame}
                onChange={() =>
                  onChoose({ sameQuestions: isSame ? sameQuestions.filter((each) => each !== digest) : [...sameQuestions, digest] })
                }
              />
              {words.sameQuestion}
            </label>
          </li>
        ))}
        {changedQuestionLines(all, book).map((line) => (
          <li key={line}>{line}</li>
        ))}
        <Differences book={book} differences={differences} onChoose={onChoose} />
        {notes.map((note) => {
          const { source, conflict = [] } = note.result;
          const others = preferred.filter((each) => !conflict.some((version) => version.source === each));
          return (
            <li key={`${conflict[0]?.source ?? source} ${note.kind} ${'key' in note && note.key}`}>
              <strong>{words.who(shownName(all, book, note.result), book.idOf(note.result))}</strong> {noteText(all, note)}
              {note.kind === 'conflict' && (
                <Row className={shared.fields}>
                  <Field label={words.choose}>
                    <select value={source} onChange={({ target }) => onChoose({ preferred: [...others, target.value] })}>
                      {conflict.map((version) => (
                        <option key={version.source} value={version.source}>
                          {words.version(version.source, version.student, version.score)}
                        </option>
                      ))}
                    </select>
                  </Field>
                </Row>
              )}
            </li>
          );
        })}
      </Findings>
    </Section>
  );
}

interface DifferencesProps extends DecisionProps {
  readonly differences: readonly GradeDifference[];
}

/** The cells of the class list that hold another grade, each with the choice to replace it. */
function Differences({ book, differences, onChoose }: DifferencesProps): ReactNode {
  const all = useWords(HOMEWORK_WORDS).homework;
  const { notes: words } = all;
  const checkbox = (label: string, chosen: readonly GradeDifference[]): ReactNode => {
    const isChecked = chosen.every(({ isReplaced }) => isReplaced);
    const toggle = (): void =>
      onChoose({ replaced: differences.filter((each) => (chosen.includes(each) ? !isChecked : each.isReplaced)).map(({ cell }) => cell) });
    return (
      <label className={styles.counts}>
        <input type="checkbox" checked={isChecked} onChange={toggle} />
        {label}
      </label>
    );
  };
  return (
    <>
      {differences.map((note) => (
        <li key={note.result.source}>
          <strong>{words.who(shownName(all, book, note.result), book.idOf(note.result))}</strong> {noteText(all, note)}
          {checkbox(words.replace, [note])}
        </li>
      ))}
      {differences.length > 1 && <li>{checkbox(words.replaceAll(differences.length), differences)}</li>}
    </>
  );
}

/** The tables of confirmations show these notes. */
export const isAboutRow = ({ kind }: GradeNote): boolean => kind === 'held' || kind === 'assigned' || kind === 'not-listed';

const needsDecision = ({ kind }: GradeNote): boolean => kind === 'conflict';

/** A long list scrolls, so that the scores stay close. */
export function Findings({ children }: { readonly children: ReactNode }): ReactNode {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard.
    <ul className={styles.findings} tabIndex={0}>
      {children}
    </ul>
  );
}

export function Rejections({ rejected }: Pick<Gradebook, 'rejected'>): ReactNode {
  const { grade: words } = useWords(HOMEWORK_WORDS).homework;
  const language = useText().language;
  return (
    <Section title={words.rejected} className={shared.section}>
      <Findings>
        {rejected.map((rejection, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the same file can be added twice.
          <li key={at}>
            <strong>{rejection.source}</strong> {rejectionText(language, rejection)}
          </li>
        ))}
      </Findings>
    </Section>
  );
}
