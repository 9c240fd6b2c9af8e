/** The homework screen. It stands in place of the laboratory, and takes files that are dropped anywhere on it. */
import { type DragEvent, type ReactNode, useEffect } from 'react';
import { openInput, sourcesOfDrop } from '#input';
import { repairFragment } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { ManualLink } from '#ui/controls/manual-link.tsx';
import { looksLikeHomework } from '#ui/homework-entry.tsx';
import { useSession } from '#ui/session-context.tsx';
import { showInstead } from '#ui/state/instead.ts';
import { Compose } from './compose.tsx';
import { Grade } from './grade.tsx';
import styles from './homework.module.css';
import { openInputFiles, reportInputError } from './opening.ts';
import { Print } from './print.tsx';
import { Solve } from './solve.tsx';
import { showView, useHomework } from './state.ts';
import { storeView } from './storage.ts';
import { useHomeworkWords } from './words.ts';

const LECTURER_VIEWS = ['compose', 'grade', 'print'] as const;

function close(): void {
  storeView(undefined);
  showInstead(undefined);
}

function takeFiles(event: DragEvent): void {
  if (!event.dataTransfer.types.includes('Files')) return;
  event.preventDefault();
  if (event.type === 'drop') sourcesOfDrop(event.dataTransfer).then(openInput).then(openInputFiles).catch(reportInputError);
}

export function HomeworkScreen(): ReactNode {
  const words = useHomeworkWords();
  const session = useSession();
  const { view, assignment, notice, isUnsaved } = useHomework();
  useEffect(() => {
    document.getElementById('first-picture')?.remove();
    session.pause();
    session.store.setState({ isFirst: false });
    const followAddress = ({ newURL }: HashChangeEvent): void => {
      if (!looksLikeHomework(repairFragment(new URL(newURL).hash))) close();
    };
    addEventListener('hashchange', followAddress);
    return () => removeEventListener('hashchange', followAddress);
  }, [session]);
  return (
    <main className={styles.screen} aria-label={words.title} onDragOver={takeFiles} onDrop={takeFiles}>
      <div className={styles.top}>
        <header className={styles.head}>
          <h1>{view === 'solve' ? assignment?.title || words.title : words.title}</h1>
          {view !== 'solve' && (
            <nav aria-label={words.title}>
              {LECTURER_VIEWS.map((each) => (
                <Button key={each} kind="plain" aria-pressed={view === each} onClick={() => showView(each, assignment)}>
                  {words.views[each]}
                </Button>
              ))}
            </nav>
          )}
          <ManualLink page="lessons">{words.manual}</ManualLink>
          <Button onClick={close}>{words.close}</Button>
        </header>
        <p role="alert" className={styles.notice} hidden={notice === undefined && !isUnsaved}>
          {notice?.(words) ?? (isUnsaved && words.notSaved)}
        </p>
      </div>
      <div className={styles.page} data-view={view}>
        {view === 'compose' && <Compose />}
        {view === 'grade' && <Grade />}
        {view === 'print' && <Print />}
        {view === 'solve' && assignment !== undefined && <Solve assignment={assignment} onReturn={() => showInstead(HomeworkScreen)} />}
      </div>
    </main>
  );
}
