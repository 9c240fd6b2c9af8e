/** The text under the stage: the open lesson, the story of the run, or the narration of single events. */
import { Suspense } from 'react';
import { useView } from '../current-view.ts';
import { later } from '../later.ts';
import { useIsEditingLogs } from '../log/editing.ts';
import { MayWait } from '../not-loaded.tsx';
import { useLesson } from '../open-lesson.ts';
import { Throttled, useSessionState } from '../session-context.tsx';
import { Strip } from '../story/strip.tsx';
import styles from './caption.module.css';

const Narration = later(async () => (await import('../text/narration.tsx')).Narration);
const Lesson = later(async () => (await import('../lesson/lesson.tsx')).Lesson);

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
