/** A run as a class sees it: on slides, in the handout, and as a part of a lecture outside Present. */
import { useMemo } from 'react';
import { useText } from '../../session-context.tsx';
import type { OpenLesson } from '../../state/open-lesson.ts';
import { withPlainQuestions } from '../content/runs/plain-questions.ts';
import { useCourseRun } from './course-run.ts';

/** Like `useCourseRun`, but in a lecture a built-in run asks its plain question over the cluster, instead of showing the decision board. */
export function useLectureRun(open: OpenLesson | null, isInLecture: boolean = true): ReturnType<typeof useCourseRun> {
  const { language } = useText();
  const played = useCourseRun(open);
  const run = useMemo(
    () => (played.run && isInLecture ? withPlainQuestions(played.run, language) : undefined),
    [played.run, isInLecture, language],
  );
  return run === undefined ? played : { run };
}
