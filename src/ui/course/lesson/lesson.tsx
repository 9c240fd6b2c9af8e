/** The area above the picture while a lesson or a challenge is open. */

import { courseFile } from '#scenario';
import { COURSE_WORDS } from '#view/text';
import { Button } from '../../controls/button.tsx';
import { UpdateOffer } from '../../controls/notices/update-offer.tsx';
import { useWords } from '../../feature-text.ts';
import { namesLogsView } from '../../stage/board/proportion.ts';
import { leaveLesson, type OpenLesson } from '../../state/open-lesson.ts';
import { useScreenIsReady } from '../../state/room/pending-stage.ts';
import { useShowScene } from '../../state/stage-scene.ts';
import { Challenge } from './challenge/challenge.tsx';
import { EditCopy } from './edit-copy.tsx';
import { HostBar } from './host-bar.tsx';
import { useLectureRun } from './lecture-run.ts';
import styles from './lesson.module.css';
import { Next } from './next.tsx';
import { Steps } from './steps.tsx';

export function Lesson({ open }: { readonly open: OpenLesson }) {
  const { run, failure } = useLectureRun(open, false);
  useShowScene({ hasLargeLogs: namesLogsView(run?.steps ?? []) });
  useScreenIsReady(failure !== undefined);
  if (failure !== undefined) return <Failure open={open} cause={failure} />;
  if (run === undefined) return null;
  return run.start === undefined ? <Steps run={run} /> : <Challenge run={run} />;
}

function Failure({ open, cause }: { readonly open: OpenLesson; readonly cause: string }) {
  const { course: words } = useWords(COURSE_WORDS);
  const { next, closing } = open.host ?? {};
  useShowScene({ isHidden: true, isBroken: true });
  return (
    <section className={styles.lesson} aria-label={words.label}>
      <HostBar of={open} isAtEnd />
      <p className={styles.said} role="alert">
        <strong>{words.broken}</strong> {cause} <UpdateOffer />
      </p>
      <Next>
        {next !== undefined && (
          <Button kind="strong" title={next.title} onClick={next.open}>
            {words.figure.next}
          </Button>
        )}
        <Button onClick={closing?.onClick ?? leaveLesson}>{closing?.label ?? words.leave}</Button>
        {(open.source !== undefined || courseFile(open.id) !== undefined) && <EditCopy of={open} />}
      </Next>
    </section>
  );
}
