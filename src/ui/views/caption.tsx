/** The text under the stage: the open lesson, the story of the run, or the narration of single events. */
import { Suspense } from 'react';
import { useView } from '../current-view.ts';
import { lazy } from '../loading/lazy.ts';
import { MayWait } from '../loading/not-loaded.tsx';
import { useIsEditingLogs } from '../log/editing.ts';
import { Throttled, useSessionState } from '../session-context.tsx';
import { useLesson } from '../state/open-lesson.ts';
import { Strip } from '../story/strip.tsx';
import styles from './caption.module.css';

const Narration = lazy(async () => (await import('../text/narration.tsx')).Narration);
const Lesson = lazy(async () => (await import('../lesson/lesson.tsx')).Lesson);

/** The layout sets its height (`--sentence`). A scene's text may make it higher; narration, which changes with every event, scrolls instead. */
export function Caption({ tells }: { readonly tells: 'story' | 'events' }) {
  const { open: lesson } = useLesson();
  const isAtStart = useSessionState((state) => state.isAtStart && !state.playing);
  const isEditingLogs = useIsEditingLogs();
  const view = useView().name;
  return (
    <div
      className={styles.caption}
      data-yields={isEditingLogs && view === 'logs'}
      data-part="sentence"
      data-grows={tells === 'story' || isAtStart}
    >
      {tells === 'story' && lesson !== null ? (
        <Suspense>
          <Lesson key={lesson.id} open={lesson} />
        </Suspense>
      ) : tells === 'story' || isAtStart ? (
        <Strip />
      ) : (
        <MayWait>
          <Throttled>
            <Narration />
          </Throttled>
        </MayWait>
      )}
    </div>
  );
}
