/** The homework screens. They take files that are dropped anywhere on them. */
import { type DragEvent, type ReactNode, useEffect, useRef } from 'react';
import { openInput, sourcesOfDrop } from '#input';
import { type Route, useRoute } from '#page/route.ts';
import { Button } from '#ui/controls/button.tsx';
import { ManualLink } from '#ui/controls/manual-link.tsx';
import { ScreenPage } from '#ui/screens/screen-page.tsx';
import { Compose } from './compose.tsx';
import { Grade } from './grade.tsx';
import styles from './homework.module.css';
import { openInputFiles, openRoute, reportInputError } from './opening.ts';
import { Print } from './print.tsx';
import { showView, useView } from './route.ts';
import { Solve } from './solve.tsx';
import { useHomework, useStoredHomework } from './state.ts';
import { useHomeworkWords } from './words.ts';

const LECTURER_VIEWS = ['compose', 'grade', 'print'] as const;

function takeFiles(event: DragEvent): void {
  if (!event.dataTransfer.types.includes('Files')) return;
  event.preventDefault();
  if (event.type === 'drop') sourcesOfDrop(event.dataTransfer).then(openInput).then(openInputFiles).catch(reportInputError);
}

export function HomeworkScreen(): ReactNode {
  const words = useHomeworkWords();
  const route = useRoute();
  const { view, assignment } = useView();
  const { notice } = useHomework();
  const isUnsaved = useStoredHomework().hasUnsaved();
  const opened = useRef<Route>(undefined);
  useEffect(() => {
    if (opened.current !== route) void openRoute(route, words.theLink);
    opened.current = route;
  }, [route, words]);
  return (
    <ScreenPage label={words.title} width="full" className={styles.screen} onDragOver={takeFiles} onDrop={takeFiles}>
      <div className={styles.top}>
        <div className={styles.head}>
          {view === 'solve' ? (
            <h2>{assignment === undefined ? words.title : assignment.title || words.untitled}</h2>
          ) : (
            <nav aria-label={words.title}>
              {LECTURER_VIEWS.map((each) => (
                <Button key={each} kind="plain" aria-pressed={view === each} onClick={() => void showView(each, assignment)}>
                  {words.views[each]}
                </Button>
              ))}
            </nav>
          )}
          <ManualLink page="lessons">{words.manual}</ManualLink>
        </div>
        <p role="alert" className={styles.notice} hidden={notice === undefined && !isUnsaved}>
          {notice?.(words) ?? (isUnsaved && words.notSaved)}
        </p>
      </div>
      <div className={styles.page} data-view={view}>
        {view === 'compose' && <Compose />}
        {view === 'grade' && <Grade />}
        {view === 'print' && <Print />}
        {view === 'solve' && assignment !== undefined && <Solve assignment={assignment} />}
      </div>
    </ScreenPage>
  );
}
