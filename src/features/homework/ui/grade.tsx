/** The lecturer's grading view: takes results, replays them with progress, and shows the outcome. */

import { type ReactNode, useMemo, useState } from 'react';
import { sourcesOfFiles } from '#input';
import { pageAddress } from '#page/address.ts';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { Picker, save } from '#ui/kit/files.ts';
import { fileName, fingerprintOf, HOMEWORK_LIMITS, isResult, pointsOf } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { gradesCsv } from '../view/index.ts';
import { ClassListCard } from './class-list.tsx';
import { ClearGrading } from './clear-grading.tsx';
import { ContinueOffer } from './continue-work.tsx';
import { AnswerChart, Notes, Rejections, ResultsTable } from './grades.tsx';
import { cancelReading, useMarking, useReading } from './grading-host.ts';
import styles from './homework.module.css';
import { openSources, reportInputError } from './opening.ts';
import { outcomeOf } from './outcome.ts';
import { showView, useView } from './route.ts';
import { useStoredHomework } from './state.ts';
import { type GradingChoices, gradings, WAITING } from './stored-grading.ts';
import { type GradedVersions, useGradedVersions } from './use-versions.ts';
import { useWorksheet } from './use-worksheet.ts';

export function Grade(): ReactNode {
  const all = useWords(HOMEWORK_WORDS).homework;
  const { grade: words } = all;
  const { assignment } = useView();
  useStoredHomework();
  const fingerprint = useMemo(() => (assignment === undefined ? WAITING : fingerprintOf(assignment)), [assignment]);
  const { received, choices } = gradings.read(fingerprint);
  const sheet = useWorksheet(assignment);
  const { versions, takeOver } = useGradedVersions(sheet, received);
  const { entries, done, isStopped, setStopped } = useMarking(sheet, versions, received);
  const outcome = useMemo(() => sheet && entries && outcomeOf(sheet, received, entries, choices), [sheet, received, entries, choices]);
  const choose = (change: GradingChoices): void => gradings.choose(fingerprint, change);
  const book = outcome?.book;
  const differences = outcome?.filled?.differences ?? [];
  const carried = book?.results.filter(({ changed }) => changed !== undefined).length ?? 0;
  const isUnfinished = sheet !== undefined && done < received.length;
  const title = assignment?.title || all.untitled;
  const [only, ...others] = received.flatMap((each) => (each.ok && isResult(each.document) ? [{ ...each, result: each.document }] : []));
  return (
    <>
      {only !== undefined && others.length === 0 && !outcome?.tables.length && (
        <ContinueOffer key={only.source} result={only.result} assignment={assignment} />
      )}
      <section className={styles.card} aria-label={all.views.grade}>
        <p>{words.about}</p>
        <Intake />
        <div className={styles.row}>
          <p role="status" className={styles.grow}>
            {sheet !== undefined && words.against(title, book?.maximum ?? pointsOf(sheet.tasks))}{' '}
            <strong>
              {assignment === undefined && received.length > 0 && `${words.waiting(received.length)} ${words.noAssignment}`}
              {isUnfinished && (isStopped ? words.stopped(done, received.length) : words.progress(done + 1, received.length))}
              {book !== undefined && words.summary(book.results.length, book.rejected.length)}
            </strong>{' '}
            {carried > 0 && words.fromVersions(carried)} {book?.assignmentFiles.map(words.assignmentFile).join(' ')}
          </p>
          {isUnfinished && <Button onClick={() => setStopped(!isStopped)}>{isStopped ? words.resume : words.cancel}</Button>}
          <ClearGrading fingerprint={fingerprint} hasFiles={received.length > 0} />
          {book !== undefined && book.results.length > 0 && (
            <Button
              {...(outcome?.filled === undefined && { kind: 'strong' })}
              onClick={() => save(fileName([title, 'grades'], 'csv'), gradesCsv(book, pageAddress(), all), 'text/csv')}
            >
              {words.csv}
            </Button>
          )}
        </div>
        {isUnfinished && <progress aria-label={all.views.grade} value={done} max={received.length} />}
        {gradings.isSaved(fingerprint) && <p className={styles.hint}>{words.kept(HOMEWORK_LIMITS.keptGrading)}</p>}
        {gradings.isTooLarge(fingerprint) && <p role="alert">{words.notKept(HOMEWORK_LIMITS.keptGrading)}</p>}
      </section>
      {outcome !== undefined && outcome.tables.length > 0 && <ClassListCard outcome={outcome} choices={choices} onChoose={choose} />}
      {book !== undefined && book.notes.length + differences.length > 0 && (
        <Notes book={book} differences={differences} decisions={choices} onChoose={choose} />
      )}
      {book !== undefined && book.rejected.length > 0 && <Rejections book={book} />}
      {book !== undefined && book.results.length > 0 && (
        <>
          <ResultsTable book={book} />
          <AnswerChart book={book} onChoose={choose} />
        </>
      )}
      <OtherGradings except={fingerprint} versions={versions} takeOver={takeOver} />
    </>
  );
}

/** The other assignments whose results this browser keeps. */
function OtherGradings({ except, versions, takeOver }: { readonly except: string } & GradedVersions): ReactNode {
  const { grade: words, untitled, compose } = useWords(HOMEWORK_WORDS).homework;
  const stored = useStoredHomework();
  const others = gradings.fingerprints().filter((fingerprint) => fingerprint !== except);
  if (others.length === 0) return null;
  return (
    <section className={styles.card} aria-label={words.others}>
      <h2>{words.others}</h2>
      <ul className={styles.items}>
        {others.map((fingerprint) => {
          const assignment = stored.authored(fingerprint);
          return (
            <li key={fingerprint}>
              <div className={styles.grow}>
                <strong>{assignment === undefined ? words.unknownAssignment : assignment.title || untitled}</strong>
                <small>
                  {words.files(gradings.read(fingerprint).received.length)}
                  {assignment !== undefined && ` · ${compose.itemCount(assignment.items.length)}`}
                  {assignment !== undefined && !stored.drafts().some(([, draft]) => draft === assignment) && ` · ${words.asHandedOut}`}
                </small>
              </div>
              {versions?.[fingerprint] !== undefined && <Button onClick={() => takeOver(fingerprint)}>{words.gradeHere}</Button>}
              <Button onClick={() => void showView('grade', assignment)}>{words.open}</Button>
            </li>
          );
        })}
      </ul>
    </section>
  );
}

/** The progress of reading files, on any homework screen. */
export function Reading(): ReactNode {
  const { grade: words } = useWords(HOMEWORK_WORDS).homework;
  const found = useReading();
  if (found === undefined) return null;
  return (
    <div className={styles.row}>
      <p className={styles.grow}>{words.reading(found)}</p>
      <Button onClick={cancelReading}>{words.cancel}</Button>
    </div>
  );
}

function Intake(): ReactNode {
  const { grade: words, pasted } = useWords(HOMEWORK_WORDS).homework;
  const [links, setLinks] = useState('');
  const addLinks = (): void => {
    void openSources(sourcesOfFiles([new File([links], pasted)]));
    setLinks('');
  };
  return (
    <div className={styles.row}>
      <Picker takes="files" label={words.choose} onPick={(files) => openSources(sourcesOfFiles(files)).catch(reportInputError)} />
      <textarea
        className={styles.grow}
        rows={1}
        aria-label={words.paste}
        placeholder={words.paste}
        value={links}
        onChange={({ target }) => setLinks(target.value)}
      />
      <Button disabled={links.trim() === ''} onClick={addLinks}>
        {words.addLinks}
      </Button>
    </div>
  );
}
