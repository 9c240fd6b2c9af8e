/** A run as a class sees it, on slides and in the handout. */
import { useMemo } from 'react';
import { useText } from '../../session-context.tsx';
import type { OpenLesson } from '../../state/open-lesson.ts';
import { withPlainQuestions } from '../content/runs/plain-questions.ts';
import { useCourseRun } from './course-run.ts';

/** Like `useCourseRun`, but a built-in run asks its plain question over the cluster, instead of showing the decision board. */
export function useLectureRun(open: OpenLesson | null): ReturnType<typeof useCourseRun> {
  const { language } = useText();
  const played = useCourseRun(open);
  const run = useMemo(() => played.run && withPlainQuestions(played.run, language), [played.run, language]);
  return run === undefined ? played : { run };
}
