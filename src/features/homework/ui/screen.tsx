/** The homework screens. They take files that are dropped anywhere on them. */

import { type ComponentProps, type DragEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { type Source, sourcesOfDrop } from '#input';
import { navigate, type Route, useRoute } from '#page/route.ts';
import { Button } from '#ui/controls/button.tsx';
import { Segmented } from '#ui/controls/segmented.tsx';
import { useWords } from '#ui/feature-text.ts';
import { useIsElsewhere, WorkElsewhere } from '#ui/kit/editing.ts';
import { Alert, Crumbs, Page } from '#ui/kit/pages.ts';
import { UpdateOffer } from '#ui/kit/screens.ts';
import { isBackup, restoreWork } from '#ui/kit/stored-work.ts';
import { useText } from '#ui/session-context.tsx';
import { HOMEWORK_LIMITS } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { Compose } from './compose.tsx';
import { OwnResult } from './continue-work.tsx';
import { dueText } from './due-text.ts';
import { ExampleGrading } from './example-grading.tsx';
import { Grade, Reading } from './grade.tsx';
import { HandOut } from './hand-out.tsx';
import styles from './homework.module.css';
import { listedFiles, openRoute, openSources, reportInputError } from './opening.ts';
import { Print } from './print.tsx';
import { draftId, isExample, showView, useView, type View } from './route.ts';
import { Solve } from './solve.tsx';
import { notify, useHomework, useStoredHomework } from './state.ts';

const LECTURER_VIEWS = ['compose', 'grade', 'print'] as const;

/** Returns the handler for dragged files, and the outcome of restoring a dropped backup. */
function useDroppedFiles(): readonly [(event: DragEvent) => void, string] {
  const text = useText();
  const [restored, setRestored] = useState('');
  const open = async (sources: readonly Source[]): Promise<void> => {
    setRestored('');
    const [file, ...others] = (sources.length === 1 && (await listedFiles(sources))?.files) || [];
    if (file === undefined || others.length > 0 || !isBackup(file)) return openSources(sources);
    notify(undefined);
    return restoreWork(file, text, (sentence, isBad) => (isBad ? notify(() => sentence) : setRestored(sentence)));
  };
  const takeFiles = (event: DragEvent): void => {
    if (!event.dataTransfer.types.includes('Files')) return;
    event.preventDefault();
    if (event.type === 'drop') sourcesOfDrop(event.dataTransfer, HOMEWORK_LIMITS.files).then(open).catch(reportInputError);
  };
  return [takeFiles, restored];
}

export function HomeworkScreen(): ReactNode {
  const words = useWords(HOMEWORK_WORDS).homework;
  const route = useRoute();
  const { view, assignment, result } = useView();
  const { notice, isError, offersUpdate } = useHomework();
  const stored = useStoredHomework();
  const isElsewhere = useIsElsewhere(stored.hasDraft(draftId(route)));
  const isUnsaved = stored.hasUnsaved();
  const [takeFiles, restored] = useDroppedFiles();
  const head = useHead();
  const opened = useRef<Route>(undefined);
  useEffect(() => {
    if (opened.current !== route) void openRoute(route, words.theLink);
    opened.current = route;
  }, [route, words]);
  return (
    <Page
      {...head}
      label={words.title}
      className={styles.screen}
      printsHead={view !== 'print'}
      onDragOver={takeFiles}
      onDrop={takeFiles}
      data-number-form
    >
      <Alert data-paper="no" className={styles.notice} data-error={isError || isUnsaved} hidden={notice === undefined && !isUnsaved}>
        {notice?.(words)} {isUnsaved && words.notSaved} {offersUpdate && <UpdateOffer />}
      </Alert>
      {restored !== '' && <p role="status">{restored}</p>}
      <Reading />
      {view === 'compose' &&
        (isElsewhere ? (
          <WorkElsewhere message={words.elsewhere.message} startNew={words.elsewhere.startNew} />
        ) : (
          <Compose key={draftId(route)} />
        ))}
      {view === 'grade' && (isExample(route) ? <ExampleGrading /> : <Grade />)}
      {view === 'print' && <Print />}
      {view === 'solve' && assignment !== undefined && <Solve assignment={assignment} />}
      {view === 'solve' && result !== undefined && <OwnResult key={route.parameters.homework} result={result} />}
    </Page>
  );
}

/** The head of the student's page, or that of the lecturer's three views of one assignment. */
function useHead(): Pick<ComponentProps<typeof Page>, 'title' | 'above' | 'lead' | 'actions'> {
  const { homework: words, language } = useWords(HOMEWORK_WORDS);
  const route = useRoute();
  const { view, assignment, isPreview } = useView();
  const stored = useStoredHomework();
  const show = (next: View): void => {
    const draft = stored.draft(draftId(route));
    if (view === 'compose') void showView(next, next !== view && draft.items.length > 0 ? draft : undefined, { id: draftId(route) });
    else if (next !== 'compose') void showView(next, assignment, { id: route.parameters.id });
    else void showView(next, undefined, { id: route.parameters.id ?? (assignment && stored.startDraft(assignment)) });
  };
  if (view !== 'solve') {
    const segments = LECTURER_VIEWS.map((value) => ({ value, content: words.views[value] }));
    return {
      ...words.heads[isExample(route) ? 'example' : view],
      above: <Crumbs parents={[{ title: words.teach, to: { screen: 'teach' } }]}>{words.title}</Crumbs>,
      actions: isExample(route) ? (
        <Button onClick={() => navigate({ screen: 'grade' })}>{words.example.leave}</Button>
      ) : (
        <>
          {view === 'compose' && <HandOut />}
          <Segmented label={words.title} segments={segments} chosen={view} onChoose={show} />
        </>
      ),
    };
  }
  if (assignment === undefined) return { title: words.title };
  return {
    title: assignment.title || words.untitled,
    above: [isPreview ? words.solve.preview : words.solve.graded, dueText(language, assignment)].filter(Boolean).join(' · '),
    lead: assignment.instructions && <span className={styles.instructions}>{assignment.instructions}</span>,
    actions: isPreview && <Button onClick={() => show('compose')}>{words.solve.edit}</Button>,
  };
}
