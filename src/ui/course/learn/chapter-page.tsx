/** One chapter of Learn: its explanations and activities in reading order, then its optional ones. */

import { Fragment, type ReactNode } from 'react';
import { COURSE_WORDS } from '#view/text';
import { PartBoundary } from '../../controls/notices/failure.tsx';
import { Cards } from '../../controls/screens/card.tsx';
import { Crumbs, Page } from '../../controls/screens/page.tsx';
import { Section } from '../../controls/screens/section.tsx';
import { useWords } from '../../feature-text.ts';
import { type Activity, type Chapter, chapterNumber, isEtcdChapter } from '../content/chapters/chapters.ts';
import { activityIntroduction } from '../content/chapters/sections.ts';
import { minutesOf } from '../lesson/progress/chapter-minutes.ts';
import { countedActivities, lessonToResume, statusOf } from '../lesson/progress/chapter-progress.ts';
import { useProgress } from '../lesson/progress/progress.ts';
import { ActivityCard } from './activity-card.tsx';
import styles from './chapter.module.css';
import { optionalSections } from './chapter-sections.ts';
import { CourseContents } from './course-contents.tsx';
import { RunFigure } from './figures/run-figure.tsx';
import { useChapterOutline } from './reading-position.ts';
import { ExplanationSection, Prose } from './section.tsx';
import { Neighbours, toPart } from './ways-on.tsx';

const PAPER = 'https://raft.github.io/raft.pdf';

export function ChapterPage({ chapter }: { readonly chapter: Chapter }): ReactNode {
  const text = useWords(COURSE_WORDS);
  const { title, about } = text.course.chapters[chapter.id];
  const outline = useChapterOutline(chapter.id);
  return (
    <Page
      above={<ChapterFacts chapter={chapter} />}
      title={title}
      lead={about}
      contents={<CourseContents open={chapter} />}
      isProse
      outline={outline}
    >
      <article className={styles.chapter}>
        {chapter.parts.map((part) =>
          part.kind === 'explanation' ? (
            <ExplanationSection key={part.id} explanation={part} chapter={chapter} />
          ) : (
            <Fragment key={`${part.kind}/${part.id}`}>
              <Prose text={activityIntroduction(part.id, text.language)} />
              <PartBoundary>
                <ChapterActivity activity={part} chapter={chapter} />
              </PartBoundary>
            </Fragment>
          ),
        )}
        {optionalSections(text, chapter).map((section) => (
          <Section key={section.id} title={section.title} className={styles.optional} data-section={section.id}>
            <Prose text={section.about} />
            <Cards columns={1}>
              {section.activities.map((activity) => (
                <ActivityCard key={activity.id} of={activity} />
              ))}
            </Cards>
          </Section>
        ))}
        <Neighbours chapter={chapter} />
      </article>
    </Page>
  );
}

function ChapterFacts({ chapter }: { readonly chapter: Chapter }): ReactNode {
  const { book, sections, inPaper } = useWords(COURSE_WORDS).course;
  const { paper } = chapter;
  const course = isEtcdChapter(chapter) ? { title: sections.etcd, to: toPart('etcd') } : { title: book.title, to: toPart() };
  return (
    <Crumbs parents={[course]}>
      {book.chapterNumber(chapterNumber(chapter))} · {book.minutes(minutesOf(chapter))}
      {paper !== undefined && (
        <>
          {' · '}
          <a href={`${PAPER}#page=${paper.page}`} target="_blank" rel="noreferrer">
            {inPaper(paper.sections)}
          </a>
        </>
      )}
    </Crumbs>
  );
}

/** A run plays in place, unless the learner left the lesson that it replaces halfway. Other activities have their own screens. */
function ChapterActivity({ activity, chapter }: { readonly activity: Activity; readonly chapter: Chapter }): ReactNode {
  const { course: words } = useWords(COURSE_WORDS);
  const progress = useProgress();
  const kind = activity.kind === 'decide' || activity.kind === 'challenges' ? activity.kind : 'lessons';
  const resumes = statusOf(progress, activity) === 'begun' && lessonToResume(progress, activity) !== undefined;
  if (kind === 'lessons' && !resumes && !activity.isExercise) return <RunFigure activity={activity} />;
  const isCounted = countedActivities(progress, chapter).includes(activity);
  const label = words.activities[activity.isExercise ? 'exercise' : kind];
  return (
    <Cards columns={1} className={styles.activity}>
      <ActivityCard of={activity} label={isCounted ? label : words.extraPractice} />
    </Cards>
  );
}
