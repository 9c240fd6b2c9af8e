/** The lecturer's grading view: takes results, replays them with progress, and shows the outcome. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { openInput, sourcesOfFiles } from '#input';
import { pageAddress } from '#page/address.ts';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { save } from '#ui/picture/save.ts';
import { Gradebook, type Received, receivedInText, type Worksheet } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { gradesCsv } from '../view/index.ts';
import { AnswerChart, Rejections, ResultsTable } from './grades.tsx';
import styles from './homework.module.css';
import { openInputFiles, receive, reportInputError } from './opening.ts';
import { useView } from './route.ts';
import { fileName } from './share-document.tsx';
import { notify, useHomework } from './state.ts';
import { homework } from './stored-homework.ts';
import { useWorksheet } from './use-worksheet.ts';

/** Milliseconds of grading after which the page gets to draw. */
const SLICE = 50;

interface Grading {
  readonly book: Gradebook;
  readonly of: readonly Received[];
  readonly done: number;
}

function useGrading(sheet: Worksheet | undefined, received: readonly Received[]): Grading | undefined {
  const [grading, setGrading] = useState<Grading>();
  useEffect(() => {
    if (sheet === undefined || received.length === 0) return undefined;
    let isCurrent = true;
    const grade = async (): Promise<void> => {
      const book = new Gradebook(sheet);
      let sliceEnd = 0;
      for (const [done, each] of received.entries()) {
        if (performance.now() > sliceEnd) {
          setGrading({ book, of: received, done });
          await new Promise((resolve) => setTimeout(resolve));
          sliceEnd = performance.now() + SLICE;
        }
        if (!isCurrent) return;
        await book.add(each);
      }
      if (isCurrent) setGrading({ book, of: received, done: received.length });
    };
    grade().catch((error: unknown) => notify(() => String(error)));
    return () => {
      isCurrent = false;
    };
  }, [sheet, received]);
  return grading?.book.sheet === sheet && grading?.of === received ? grading : undefined;
}

export function Grade(): ReactNode {
  const all = useWords(HOMEWORK_WORDS).homework;
  const { grade: words } = all;
  const { assignment } = useView();
  const { received } = useHomework();
  const sheet = useWorksheet(assignment);
  const grading = useGrading(sheet, received);
  // A result that is opened later, by itself, then finds its assignment.
  useEffect(() => assignment && homework.keepHandedOut(assignment), [assignment]);
  const book = grading?.done === received.length ? grading.book : undefined;
  const title = assignment?.title || all.untitled;
  return (
    <>
      <section className={styles.card} aria-label={all.views.grade}>
        <p>{words.about}</p>
        <Intake />
        <div className={styles.row}>
          <p role="status" className={styles.grow}>
            {sheet !== undefined && words.against(title, sheet.tasks.length)}{' '}
            <strong>
              {assignment === undefined && received.length > 0 && `${words.waiting(received.length)} ${words.noAssignment}`}
              {grading !== undefined && book === undefined && words.progress(grading.done + 1, received.length)}
              {book !== undefined && words.summary(book.results.length, book.rejected.length)}
            </strong>
          </p>
          {received.length > 0 && <Button onClick={() => useHomework.setState({ received: [] })}>{words.clear}</Button>}
          {book !== undefined && book.results.length > 0 && (
            <Button kind="strong" onClick={() => save(fileName([title, 'grades'], 'csv'), gradesCsv(book, pageAddress()), 'text/csv')}>
              {words.csv}
            </Button>
          )}
        </div>
        {grading !== undefined && book === undefined && (
          <progress aria-label={all.views.grade} value={grading.done} max={received.length} />
        )}
      </section>
      {book !== undefined && book.rejected.length > 0 && <Rejections book={book} />}
      {book !== undefined && book.results.length > 0 && (
        <>
          <ResultsTable book={book} />
          <AnswerChart book={book} />
        </>
      )}
    </>
  );
}

function Intake(): ReactNode {
  const { grade: words, pasted } = useWords(HOMEWORK_WORDS).homework;
  const picker = useRef<HTMLInputElement>(null);
  const [links, setLinks] = useState('');
  const addLinks = (): void => {
    void receive(receivedInText(pasted, links));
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
          openInput(sources).then(openInputFiles).catch(reportInputError);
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
