/** Replays a set of results, and shows what needs a decision, then the scores, and then the questions. It stores nothing. */
import { type ReactNode, useMemo } from 'react';
import { pageAddress } from '#page/address.ts';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { save } from '#ui/kit/files.ts';
import { Box, Row } from '#ui/kit/pages.ts';
import { type Confirmation, fileName, pointsOf, type Received, type Versions, type Worksheet } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { gradesCsv } from '../view/index.ts';
import { ClassListCard } from './class-list.tsx';
import { ConfirmRows } from './confirm-rows.tsx';
import { AnswerChart, isAboutRow, Notes, Rejections, ResultsTable } from './grades.tsx';
import { useMarking } from './grading-host.ts';
import styles from './homework.module.css';
import { type Outcome, outcomeOf } from './outcome.ts';
import type { GradingChoices } from './stored-grading.ts';

interface GradingProps {
  readonly sheet: Worksheet | undefined;
  readonly versions: Versions | undefined;
  readonly received: readonly Received[];
  readonly choices: GradingChoices;
  /** The confirmations of the other gradings in this browser. */
  readonly remembered?: readonly Confirmation[];
  readonly onChoose: (change: GradingChoices) => void;
  /** Stands below the summary. */
  readonly children?: ReactNode;
}

export function Grading({ sheet, versions, received, choices, remembered, onChoose, children }: GradingProps): ReactNode {
  const all = useWords(HOMEWORK_WORDS).homework;
  const { grade: words } = all;
  const { entries, done, isStopped, setStopped } = useMarking(sheet, versions, received);
  const outcome = useMemo(
    () => sheet && entries && outcomeOf(sheet, received, entries, choices, remembered),
    [sheet, received, entries, choices, remembered],
  );
  const book = outcome?.book;
  const carried = book?.results.filter(({ changed }) => changed !== undefined).length ?? 0;
  const isUnfinished = sheet !== undefined && done < received.length;
  return (
    <>
      <Box className={styles.stack} role="region" aria-label={all.views.grade}>
        {sheet !== undefined && (
          <Row>
            <p role="status" className={styles.grow}>
              <strong>
                {isUnfinished && (isStopped ? words.stopped(done, received.length) : words.progress(done + 1, received.length))}
                {book !== undefined && words.summary(book.results.length, book.rejected.length)}
              </strong>{' '}
              {words.against(sheet.assignment.title || all.untitled, book?.maximum ?? pointsOf(sheet.tasks))}{' '}
              {carried > 0 && words.fromVersions(carried)} {book?.assignmentFiles.map(words.assignmentFile).join(' ')}
            </p>
            {isUnfinished && <Button onClick={() => setStopped(!isStopped)}>{isStopped ? words.resume : words.cancel}</Button>}
          </Row>
        )}
        {isUnfinished && <progress aria-label={all.views.grade} value={done} max={received.length} />}
        {children}
      </Box>
      {outcome !== undefined && <Grades outcome={outcome} choices={choices} onChoose={onChoose} />}
    </>
  );
}

function Grades({ outcome, choices, onChoose }: { readonly outcome: Outcome } & Pick<GradingProps, 'choices' | 'onChoose'>): ReactNode {
  const words = useWords(HOMEWORK_WORDS).homework;
  const { book, list, filled, tables } = outcome;
  const differences = filled?.differences ?? [];
  const download = (): void =>
    save(fileName([book.sheet.assignment.title || words.untitled, 'grades'], 'csv'), gradesCsv(book, pageAddress(), words), 'text/csv');
  return (
    <>
      {list !== undefined && <ConfirmRows book={book} list={list} choices={choices} onChoose={onChoose} />}
      <div className={styles.attention}>
        {(differences.length + book.corrections.length > 0 || !book.notes.every(isAboutRow)) && (
          <Notes book={book} differences={differences} decisions={choices} onChoose={onChoose} />
        )}
        {book.rejected.length > 0 && <Rejections rejected={book.rejected} />}
      </div>
      {tables.length > 0 && <ClassListCard outcome={outcome} choices={choices} onChoose={onChoose} />}
      {book.results.length > 0 && (
        <>
          <ResultsTable
            book={book}
            actions={
              <Button kind={filled === undefined ? 'strong' : 'quiet'} onClick={download}>
                {words.grade.csv}
              </Button>
            }
          />
          <AnswerChart book={book} onChoose={onChoose} />
        </>
      )}
    </>
  );
}
