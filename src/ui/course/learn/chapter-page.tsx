/** One chapter of Learn: its explanations and activities in reading order, then its optional ones. */
import { Fragment, type ReactNode, useEffect, useRef } from 'react';
import { setRouteParameters } from '#page/route.ts';
import { focusContent, offerFocus } from '../../controls/offer-focus.ts';
import { ScreenPage } from '../../controls/screens/screen-page.tsx';
import { useText } from '../../session-context.tsx';
import { type Activity, type Chapter, chapterAfter, chapterNumber, isEtcdChapter } from '../content/chapters/chapters.ts';
import { activityIntroduction } from '../content/chapters/sections.ts';
import { minutesOf } from '../lesson/chapter-minutes.ts';
import { type ChapterPlace, countedActivities, lessonToResume, statusOf } from '../lesson/chapter-progress.ts';
import { ContinueChapter } from '../lesson/continue-chapter.tsx';
import styles from '../lesson/learn-screen.module.css';
import { useProgress } from '../lesson/progress.ts';
import { ActivityCard } from './activity-card.tsx';
import { RunFigure } from './figures/run-figure.tsx';
import { useReadingPosition } from './reading-position.ts';
import { Prose, Section } from './section.tsx';
import { ContinueWithPart, ContinueWithSummary } from './ways-on.tsx';

const PAPER = 'https://raft.github.io/raft.pdf';

interface ChapterPageProps extends ChapterPlace {
  /** The name of the picture from whose run the reader returns. */
  readonly picture: string | undefined;
}

export function ChapterPage({ chapter, after, section, picture }: ChapterPageProps): ReactNode {
  const text = useText();
  const { course: words } = text;
  const { paper } = chapter;
  const article = useRef<HTMLElement>(null);
  useReadingPosition(article, chapter.id);
  // Each effect removes its parameters: the browser's Back must return to where the reader leaves the page next, not to here.
  useEffect(() => {
    if (after === undefined) return;
    const activities = [...(article.current?.querySelectorAll<HTMLElement>('a, [data-figure]') ?? [])];
    const card = activities.find((each) => each.dataset.figure === after || each.getAttribute('href')?.split(/[/=]/).at(-1) === after);
    offerFocus(card);
    card?.scrollIntoView({ block: 'start' });
    setRouteParameters({ after: undefined });
  }, [after]);
  useEffect(() => {
    const parts = [...(article.current?.querySelectorAll<HTMLElement>('[data-section], [data-picture], [data-figure]') ?? [])];
    const figure = picture && parts.find(({ dataset }) => (dataset.picture ?? dataset.figure) === picture);
    const part = figure || (section && parts.find(({ dataset }) => dataset.section === section));
    if (!part) return;
    focusContent(part);
    part.scrollIntoView({ block: figure ? 'center' : 'start' });
    setRouteParameters({ section: undefined, picture: undefined });
  }, [section, picture]);
  return (
    <ScreenPage label={words.course}>
      <article ref={article} className={styles.chapter}>
        <a href={isEtcdChapter(chapter) ? '#learn?part=etcd' : '#learn'}>{words.allChapters}</a>
        <h2>{words.title(chapterNumber(chapter).toString(), words.chapters[chapter.id].title)}</h2>
        <p>
          {text.screen.sentences([words.chapters[chapter.id].about, words.takes(minutesOf(chapter))])}{' '}
          {paper !== undefined && (
            <a href={`${PAPER}#page=${paper.page}`} target="_blank" rel="noreferrer">
              {words.inPaper(paper.sections)}
            </a>
          )}
        </p>
        {chapter.parts.map((part) =>
          part.kind === 'explanation' ? (
            <Section key={part.id} explanation={part} chapter={chapter} />
          ) : (
            <Fragment key={`${part.kind}/${part.id}`}>
              <div className={styles.introduction}>
                <Prose text={activityIntroduction(part.id, text.language)} />
              </div>
              <ChapterActivity activity={part} chapter={chapter} />
            </Fragment>
          ),
        )}
        <OptionalActivities title={words.extraPractice} about={words.aboutExtraPractice} items={chapter.practice ?? []} />
        <OptionalActivities title={words.kinds.misconceptions} about={words.aboutMisconceptions} items={chapter.misconceptions} />
        <ContinueAfter chapter={chapter} />
      </article>
    </ScreenPage>
  );
}

/** A run plays in place, unless the learner left the lesson that it replaces halfway. Other activities have their own screens. */
function ChapterActivity({ activity, chapter }: { readonly activity: Activity; readonly chapter: Chapter }): ReactNode {
  const { course: words } = useText();
  const progress = useProgress();
  const kind = activity.kind === 'decide' || activity.kind === 'challenges' ? activity.kind : 'lessons';
  const resumes = statusOf(progress, activity) === 'begun' && lessonToResume(progress, activity) !== undefined;
  if (kind === 'lessons' && !resumes && !activity.isExercise) return <RunFigure activity={activity} />;
  const isCounted = countedActivities(progress, chapter).includes(activity);
  const label = words.activities[activity.isExercise ? 'exercise' : kind];
  return (
    <ul className={styles.list} data-activity="">
      <ActivityCard of={activity} label={isCounted ? label : words.extraPractice} />
    </ul>
  );
}

function ContinueAfter({ chapter }: { readonly chapter: Chapter }): ReactNode {
  const next = chapterAfter(chapter);
  if (next !== undefined) return <ContinueChapter place={{ chapter: next }} />;
  return isEtcdChapter(chapter) ? <ContinueWithPart part="challenges" /> : <ContinueWithSummary />;
}

interface OptionalActivitiesProps {
  readonly title: string;
  readonly about: string;
  readonly items: readonly Activity[];
}

function OptionalActivities({ title, about, items }: OptionalActivitiesProps): ReactNode {
  if (items.length === 0) return null;
  return (
    <section>
      <h3>{title}</h3>
      <p>{about}</p>
      <ul className={styles.list}>
        {items.map((item) => (
          <ActivityCard key={item.id} of={item} />
        ))}
      </ul>
    </section>
  );
}
