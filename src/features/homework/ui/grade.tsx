/** The lecturer's grading view: takes results, replays them with progress, and shows the outcome. */

import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { sourcesOfFiles } from '#input';
import { pageAddress } from '#page/address.ts';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { save } from '#ui/picture/save.ts';
import { isResult } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { gradesCsv } from '../view/index.ts';
import { ClassListCard } from './class-list.tsx';
import { ContinueOffer } from './continue-work.tsx';
import { AnswerChart, Notes, Rejections, ResultsTable } from './grades.tsx';
import { cancelReading, useMarking, useReading } from './grading-host.ts';
import styles from './homework.module.css';
import { openSources, reportInputError } from './opening.ts';
import { outcomeOf } from './outcome.ts';
import { useView } from './route.ts';
import { fileName } from './share-document.tsx';
import { type GradingChoices, useHomework } from './state.ts';
import { homework } from './stored-homework.ts';
import { useWorksheet } from './use-worksheet.ts';

export function Grade(): ReactNode {
  const all = useWords(HOMEWORK_WORDS).homework;
  const { grade: words } = all;
  const { assignment } = useView();
  const { received, choices: stored } = useHomework();
  const sheet = useWorksheet(assignment);
  const { entries, done, isStopped, setStopped } = useMarking(sheet, received);
  const choices = stored.fingerprint === sheet?.fingerprint ? stored : undefined;
  const outcome = useMemo(
    () => sheet && entries && outcomeOf(sheet, received, entries, choices ?? {}),
    [sheet, received, entries, choices],
  );
  const choose = (change: GradingChoices): void =>
    useHomework.setState({ choices: { ...choices, ...change, fingerprint: sheet?.fingerprint ?? '' } });
  // A result that is opened later, by itself, then finds its assignment.
  useEffect(() => assignment && homework.keepHandedOut(assignment), [assignment]);
  const book = outcome?.book;
  const isUnfinished = sheet !== undefined && done < received.length;
  const title = assignment?.title || all.untitled;
  const [only, ...others] = received.flatMap((each) => (each.ok && isResult(each.document) ? [{ ...each, result: each.document }] : []));
  return (
    <>
      {only !== undefined && others.length === 0 && <ContinueOffer key={only.source} result={only.result} assignment={assignment} />}
      <section className={styles.card} aria-label={all.views.grade}>
        <p>{words.about}</p>
        <Intake />
        <div className={styles.row}>
          <p role="status" className={styles.grow}>
            {sheet !== undefined && words.against(title, book?.maximum ?? sheet.tasks.length)}{' '}
            <strong>
              {assignment === undefined && received.length > 0 && `${words.waiting(received.length)} ${words.noAssignment}`}
              {isUnfinished && (isStopped ? words.stopped(done, received.length) : words.progress(done + 1, received.length))}
              {book !== undefined && words.summary(book.results.length, book.rejected.length)}
            </strong>{' '}
            {book?.assignmentFiles.map(words.assignmentFile).join(' ')}
          </p>
          {isUnfinished && <Button onClick={() => setStopped(!isStopped)}>{isStopped ? words.resume : words.cancel}</Button>}
          {received.length > 0 && <Button onClick={() => useHomework.setState({ received: [], choices: {} })}>{words.clear}</Button>}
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
      </section>
      {outcome !== undefined && outcome.tables.length > 0 && <ClassListCard outcome={outcome} choices={choices ?? {}} onChoose={choose} />}
      {book !== undefined && book.notes.length > 0 && <Notes book={book} preferred={choices?.preferred ?? []} onChoose={choose} />}
      {book !== undefined && book.rejected.length > 0 && <Rejections book={book} />}
      {book !== undefined && book.results.length > 0 && (
        <>
          <ResultsTable book={book} />
          <AnswerChart book={book} onChoose={choose} />
        </>
      )}
    </>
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
  const picker = useRef<HTMLInputElement>(null);
  const [links, setLinks] = useState('');
  const addLinks = (): void => {
    void openSources(sourcesOfFiles([new File([links], pasted)]));
    setLinks('');
  };
  return (
    <div className={styles.row}>
      <Button onClick={() => picker.current?.click()}>{words.choose}</Button>
      <input
        ref={picker}
        type="file"
        multiple
        hidden
        onChange={({ currentTarget }) => {
          const sources = sourcesOfFiles([...(currentTarget.files ?? [])]);
          // The same files may be picked again.
          currentTarget.value = '';
          openSources(sources).catch(reportInputError);
        }}
      />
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
