/** Learn: the chapters, practice and "Raft in etcd", with the progress stored on this device. */

import { type ReactNode, useEffect, useRef } from 'react';
import { navigate, useRoute } from '#page/route.ts';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { lazy } from '../../controls/loading/lazy.ts';
import { ScreenPage } from '../../controls/screens/screen-page.tsx';
import { StoredWork } from '../../files/stored-work.tsx';
import { features } from '../../installed-features.ts';
import { useText } from '../../session-context.tsx';
import { minutesOf } from '../lesson/chapter-minutes.ts';
import { chapterProgress, placeToContinue } from '../lesson/chapter-progress.ts';
import { ALL_CHAPTERS, type Chapter, CORE_CHAPTERS, COURSE_CHAPTERS, chapterNumber, DISK_CHAPTER } from '../lesson/chapters.ts';
import { ContinueChapter, openChapter } from '../lesson/continue-chapter.tsx';
import { etcdLessons, furtherChallenges } from '../lesson/course-content.ts';
import { CourseCard } from '../lesson/course-list.tsx';
import styles from '../lesson/learn-screen.module.css';
import { PracticeCards } from '../lesson/practice-cards.tsx';
import { useProgress } from '../lesson/progress.ts';
import { fullChapterTitle } from '../lesson/titles.ts';
import { SlideText } from '../slides/slide-text.tsx';
import { ActivityCard, StatusMark } from './activity-card.tsx';
import { ChapterPage } from './chapter-page.tsx';
import { Miniature } from './figures/miniature.tsx';
import { ResetProgress } from './reset-progress.tsx';
import { SummaryPage } from './summary-page.tsx';
import { ContinueWithEtcd, openSummary, SUMMARY } from './ways-on.tsx';

const FEATURE_SECTIONS = features()
  .all.filter(({ inCourse }) => inCourse)
  .map(({ id, inCourse }) => ({
    id,
    isFirst: inCourse === 'first',
    Section: lazy(async () => (await features().fetchScreen(id)).CourseSection ?? (() => null)),
  }));

export function LearnScreen(): ReactNode {
  const { chapter: id, after, section, picture } = useRoute().parameters;
  if (id === SUMMARY) return <SummaryPage />;
  const chapter = ALL_CHAPTERS.find((each) => each.id === id);
  if (chapter === undefined) return <Contents unknownChapter={id} />;
  return <ChapterPage key={id} chapter={chapter} after={after} section={section} picture={picture} />;
}

function Contents({ unknownChapter }: { readonly unknownChapter: string | undefined }): ReactNode {
  const { course: words } = useText();
  const progress = useProgress();
  const place = placeToContinue(progress);
  const isStart = COURSE_CHAPTERS.every((chapter) => chapterProgress(progress, chapter).status === 'new');
  const coreMinutes = CORE_CHAPTERS.reduce((sum, chapter) => sum + minutesOf(chapter), 0);
  return (
    <ScreenPage label={words.course} className={styles.course}>
      {unknownChapter !== undefined && <p role="alert">{words.unknownChapter(unknownChapter.slice(0, 60))}</p>}
      <div className={styles.intro}>
        {place === undefined ? <ContinueWithEtcd /> : <ContinueChapter place={place} isStart={isStart} />}
        <p>{words.about}</p>
      </div>
      <FeatureSections first />
      <Part name="lessons" introduction={words.aboutCore(coreMinutes)}>
        {CORE_CHAPTERS.map((chapter) => (
          <ChapterCard key={chapter.id} chapter={chapter} />
        ))}
      </Part>
      <Part name="service">
        {COURSE_CHAPTERS.slice(CORE_CHAPTERS.length).map((chapter) => (
          <ChapterCard key={chapter.id} chapter={chapter} />
        ))}
        <CourseCard href={`#learn?chapter=${SUMMARY}`} onOpen={openSummary} title={words.summary.title} about={words.summary.about} />
      </Part>
      <Part name="practice">
        <PracticeCards />
      </Part>
      <Part name="etcd" introduction={words.differences.join('\n')}>
        {etcdLessons().map((of) => (
          <ActivityCard key={of.id} of={of} />
        ))}
        <ChapterCard chapter={DISK_CHAPTER} />
      </Part>
      <Part name="challenges">
        {furtherChallenges().map((of) => (
          <ActivityCard key={of.id} of={of} />
        ))}
      </Part>
      <FeatureSections first={false} />
      <div className={styles.more}>
        <Button onClick={() => navigate({ screen: 'teach' })}>
          <Icon name="pencil" size={16} />
          {words.create}
        </Button>
        <ResetProgress />
      </div>
      <div className={styles.more}>
        <StoredWork />
      </div>
    </ScreenPage>
  );
}

function FeatureSections({ first }: { readonly first: boolean }): ReactNode {
  return FEATURE_SECTIONS.filter(({ isFirst }) => isFirst === first).map(({ id, Section }) => <Section key={id} />);
}

interface PartProps {
  /** The value of the parameter `part` that scrolls here. */
  readonly name: 'lessons' | 'service' | 'practice' | 'etcd' | 'challenges';
  readonly introduction?: string;
  readonly children: ReactNode;
}

function Part({ name, introduction, children }: PartProps): ReactNode {
  const title = useText().course.sections[name];
  const route = useRoute();
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    if (route.parameters.part === name) section.current?.scrollIntoView();
  }, [route, name]);
  return (
    <section ref={section} aria-label={title}>
      <h2>{title}</h2>
      {introduction !== undefined && (
        <div className={styles.differences}>
          <SlideText text={introduction} />
        </div>
      )}
      <ol className={styles.list}>{children}</ol>
    </section>
  );
}

function ChapterCard({ chapter }: { readonly chapter: Chapter }): ReactNode {
  const text = useText();
  const { course: words } = text;
  const { status, done, total } = chapterProgress(useProgress(), chapter);
  return (
    <CourseCard
      href={`#learn?chapter=${chapter.id}`}
      onOpen={() => openChapter({ chapter })}
      number={chapterNumber(chapter)}
      picture={<Miniature picture={chapter.picture} />}
      title={fullChapterTitle(text, chapter)}
      about={text.screen.sentences([words.chapters[chapter.id].about, words.takes(minutesOf(chapter))])}
    >
      {done > 0 && status !== 'done' ? <small>{words.partlyDone(done, total)}</small> : <StatusMark status={status} />}
    </CourseCard>
  );
}
