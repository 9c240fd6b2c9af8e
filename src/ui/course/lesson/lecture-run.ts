/** A run as a class sees it: on slides, in the handout, and as a part of a lecture outside Present. */
import { useMemo } from 'react';
import { ownLessonId } from '#scenario';
import { useText } from '../../session-context.tsx';
import type { OpenLesson } from '../../state/open-lesson.ts';
import { type QuestionEdition, withPlainQuestions } from '../content/runs/plain-questions.ts';
import type { LessonPart } from '../slides/deck.ts';
import { useCourseRun } from './course-run.ts';

type Played = ReturnType<typeof useCourseRun>;

function useRunOfEdition(open: OpenLesson | null, edition: QuestionEdition | undefined): Played {
  const { language } = useText();
  const played = useCourseRun(open);
  const run = useMemo(() => played.run && edition && withPlainQuestions(played.run, language, edition), [played.run, edition, language]);
  return run === undefined ? played : { run };
}

/** Like `useCourseRun`, but in a lecture a built-in run asks its plain question over the cluster, instead of showing the decision board. */
export function useLectureRun(open: OpenLesson | null, isPresented: boolean): Played {
  const place = open?.host?.place;
  const part = place?.deck.parts[place.position];
  const outsideLecture = isPresented && open?.source !== undefined ? '1.7' : undefined;
  return useRunOfEdition(open, part?.type === 'lesson' ? part.edition : outsideLecture);
}

/** Plays a part that is not open, for a picture of it. */
export function usePartRun(part: Pick<LessonPart, 'source' | 'edition'> | undefined): Played {
  const source = part?.source;
  const lesson = useMemo(() => (source === undefined ? null : ownLessonId(source, false)), [source]);
  return useRunOfEdition(lesson, part?.edition);
}
