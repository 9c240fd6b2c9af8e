/** The text under the stage: the open lesson, or the narration of the run. */
import { type ReactNode, Suspense, useEffect } from 'react';
import { useView } from '../current-view.ts';
import { lazy } from '../loading/lazy.ts';
import { useIsEditingLogs } from '../log/editing.ts';
import { useSessionState } from '../session-context.tsx';
import { WithRing } from '../stage/with-ring.tsx';
import { useIsNarrow } from '../state/layout.ts';
import { challengeRule, type OpenLesson, setChallengeRule, useLesson } from '../state/open-lesson.ts';
import { useScenes } from '../state/scene.ts';
import { ReplacedNotice, useHasReplacedCommands } from '../story/replaced-notice.tsx';
import { Strip } from '../story/strip.tsx';
import styles from './caption.module.css';

const Lesson = lazy(async () => (await import('../lesson/lesson.tsx')).Lesson);

/**
 * The layout sets its height (`--sentence`). A lesson or a scene's note may make it higher. The text of other steps scrolls instead, so
 * that the stage keeps its size while the user steps; on a phone the rare text that is too long makes it higher too.
 * `tells`: `events` is the detailed narration.
 */
export function Caption({ tells }: { readonly tells: 'story' | 'events' }): ReactNode {
  const { open: lesson } = useLesson();
  const { scenes } = useScenes();
  const isAtScene = useSessionState(({ playing, cursor }) => !playing && scenes.some(({ frame }) => frame === cursor));
  const isEditingLogs = useIsEditingLogs();
  const view = useView().name;
  const isNarrow = useIsNarrow();
  const isDetailed = tells === 'events';
  // A lesson's free play has its own place for the notice.
  const hasNotice = useHasReplacedCommands() && (lesson === null || lesson.kind === 'challenges');
  return (
    <div
      className={styles.caption}
      data-yields={isEditingLogs && view === 'logs'}
      data-part="sentence"
      data-grows={!isDetailed && (lesson !== null || isAtScene || (isNarrow && !hasNotice))}
      data-notice={hasNotice}
    >
      {hasNotice && <ReplacedNotice />}
      {isDetailed ? (
        <WithRing>
          <Strip isDetailed />
        </WithRing>
      ) : lesson === null ? (
        <WithRing>
          <Strip isDetailed={false} />
        </WithRing>
      ) : (
        <LessonArea lesson={lesson} />
      )}
    </div>
  );
}

function LessonArea({ lesson }: { readonly lesson: OpenLesson }): ReactNode {
  // A challenge allows no command until it has loaded and set its own rule.
  useEffect(() => {
    if (lesson.kind !== 'challenges') return undefined;
    if (challengeRule() === null) setChallengeRule(() => false);
    return () => setChallengeRule(null);
  }, [lesson]);
  return (
    <Suspense>
      <Lesson key={lesson.id} open={lesson} />
    </Suspense>
  );
}
