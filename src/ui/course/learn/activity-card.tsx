/** The card of a run, round, challenge or misconception, with the learner's progress. */

import type { ReactNode } from 'react';
import { decisionWords, readRoundId, saidIn } from '#scenario';
import type { Catalogue } from '#view/text';
import { COURSE_WORDS } from '#view/text';
import { Icon } from '../../controls/icon.tsx';
import { Card } from '../../controls/screens/card.tsx';
import { useWords } from '../../feature-text.ts';
import { useText } from '../../session-context.tsx';
import { openLesson } from '../../state/open-lesson.ts';
import { type Activity, activitiesOf, type Chapter } from '../content/chapters/chapters.ts';
import { builtInFile } from '../lesson/course-content.ts';
import {
  type ActivityStatus,
  chapterProgress,
  type FirstAnswers,
  firstAnswers,
  lessonToResume,
  statusOf,
} from '../lesson/progress/chapter-progress.ts';
import { useProgress } from '../lesson/progress/progress.ts';
import { lessonLink } from '../lesson/titles.ts';
import styles from './learn.module.css';

export function ActivityCard({ of: activity, label }: { readonly of: Activity; readonly label?: string }): ReactNode {
  const progress = useProgress();
  const status = statusOf(progress, activity);
  const of = (status === 'begun' && lessonToResume(progress, activity)) || activity;
  const { title, about } = describeActivity(useText(), of);
  return (
    <Card
      href={lessonLink(of)}
      onOpen={() => openLesson({ kind: of.kind, id: of.id })}
      label={label}
      title={title}
      text={about}
      mark={<StatusMark status={status} answers={firstAnswers(progress, [activity])} />}
      data-activity={of.id}
    />
  );
}

export function ChapterMark({ chapter }: { readonly chapter: Chapter }): ReactNode {
  const { course: words } = useWords(COURSE_WORDS);
  const progress = useProgress();
  const { status, done, total } = chapterProgress(progress, chapter);
  if (status === 'begun') return <small>{words.partlyDone(done, total)}</small>;
  return <StatusMark status={status} answers={firstAnswers(progress, activitiesOf(chapter))} />;
}

/** The tick is filled only if no question needed a second try. */
export function StatusMark({ status, answers }: { readonly status: ActivityStatus; readonly answers: FirstAnswers }): ReactNode {
  const { course: words } = useWords(COURSE_WORDS);
  if (status !== 'done') return status === 'begun' && <small>{words.begun}</small>;
  const isFlawless = answers.right === answers.total;
  const label = isFlawless ? words.finished : words.finishedWithMistakes;
  return (
    <span className={styles.tick} role="img" aria-label={label} title={label} data-flawless={isFlawless}>
      <Icon name="check" size={14} />
    </span>
  );
}

export function describeActivity({ language }: Catalogue, { id, kind }: Activity): { readonly title: string; readonly about: string } {
  const { course: words } = COURSE_WORDS[language];
  const file = builtInFile(id);
  if (file === undefined) {
    const { titles, about } = decisionWords(language);
    const topic = readRoundId(id)?.topic ?? 'voter';
    return { title: titles[topic], about: about[topic] };
  }
  const title = saidIn(file.title, file, language);
  const summary = (language === 'zh' && file.zh.get(file.title)?.[1]) || file.summary;
  if (kind === 'misconceptions') return { title, about: words.peopleSay(summary) };
  if (file.course.goal !== undefined) return { title, about: saidIn(file.course.goal, file, language) };
  return { title, about: summary || words.questions(file.steps.filter(({ action }) => action.type === 'ask').length) };
}
