/** Learn: the chapters with the progress stored on this device, and links to the pages of further material. */

import { type ReactNode, useEffect, useRef } from 'react';
import { navigate, useRoute } from '#page/route.ts';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { lazy } from '../../controls/loading/lazy.ts';
import { ScreenPage } from '../../controls/screens/screen-page.tsx';
import { StoredWork } from '../../files/stored-work.tsx';
import { features } from '../../installed-features.ts';
import { useText } from '../../session-context.tsx';
import { ALL_CHAPTERS, activitiesOf, type Chapter, CORE_CHAPTERS, COURSE_CHAPTERS, chapterNumber } from '../content/chapters/chapters.ts';
import { ETCD_CHAPTERS } from '../content/etcd/chapters.ts';
import { minutesOf } from '../lesson/chapter-minutes.ts';
import { chapterProgress, firstAnswers, placeToContinue } from '../lesson/chapter-progress.ts';
import { ContinueChapter, openChapter } from '../lesson/continue-chapter.tsx';
import { furtherChallenges } from '../lesson/course-content.ts';
import { CourseCard } from '../lesson/course-list.tsx';
import styles from '../lesson/learn-screen.module.css';
import { PracticeCards } from '../lesson/practice-cards.tsx';
import { useProgress } from '../lesson/progress.ts';
import { SlideText } from '../slides/slide-text.tsx';
import { ActivityCard, StatusMark } from './activity-card.tsx';
import { ChapterPage } from './chapter-page.tsx';
import { Miniature } from './figures/miniature.tsx';
import { ResetProgress } from './reset-progress.tsx';
import { SummaryPage } from './summary-page.tsx';
import { ContinueWithPart, openSummary, SUMMARY } from './ways-on.tsx';

const FEATURE_SECTIONS = features()
  .all.filter(({ inCourse }) => inCourse)
  .map(({ id, inCourse }) => ({
    id,
    isFirst: inCourse === 'first',
    Section: lazy(async () => (await features().fetchScreen(id)).CourseSection ?? (() => null)),
  }));

/** The values of the parameter `part` that have a page of their own. */
const FURTHER_PARTS = ['etcd', 'practice', 'challenges', 'programming'] as const;
type FurtherPart = (typeof FURTHER_PARTS)[number];

export function LearnScreen(): ReactNode {
  const { chapter: id, after, section, picture, part } = useRoute().parameters;
  const further = FURTHER_PARTS.find((name) => name === part);
  if (id === undefined && further !== undefined) return <FurtherPage key={further} name={further} />;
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
        {place === undefined ? <ContinueWithPart part="etcd" /> : <ContinueChapter place={place} isStart={isStart} />}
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
      <Part name="further">
        {FURTHER_PARTS.map((part) => (
          <CourseCard
            key={part}
            href={`#learn?part=${part}`}
            onOpen={() => navigate({ screen: 'learn', parameters: { part } })}
            title={words.sections[part]}
            about={words.aboutFurther[part]}
          />
        ))}
      </Part>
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

function FurtherPage({ name }: { readonly name: FurtherPart }): ReactNode {
  const { course: words } = useText();
  return (
    <ScreenPage label={words.course} className={styles.course}>
      <a href="#learn">{words.allChapters}</a>
      {name === 'practice' && (
        <Part name={name}>
          <PracticeCards />
        </Part>
      )}
      {name === 'etcd' && (
        <Part name={name} introduction={words.aboutEtcd}>
          {ETCD_CHAPTERS.map((chapter) => (
            <ChapterCard key={chapter.id} chapter={chapter} />
          ))}
        </Part>
      )}
      {name === 'challenges' && (
        <Part name={name}>
          {furtherChallenges().map((of) => (
            <ActivityCard key={of.id} of={of} />
          ))}
        </Part>
      )}
      {name === 'programming' && <FeatureSections first={false} />}
    </ScreenPage>
  );
}

function FeatureSections({ first }: { readonly first: boolean }): ReactNode {
  return FEATURE_SECTIONS.filter(({ isFirst }) => isFirst === first).map(({ id, Section }) => <Section key={id} />);
}

interface PartProps {
  /** The value of the parameter `part` that leads here. */
  readonly name: 'lessons' | 'service' | 'further' | FurtherPart;
  readonly introduction?: string;
  readonly children: ReactNode;
}

function Part({ name, introduction, children }: PartProps): ReactNode {
  const title = useText().course.sections[name];
  const route = useRoute();
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    const hasOwnPage = FURTHER_PARTS.some((part) => part === name);
    if (route.parameters.part === name && !hasOwnPage) section.current?.scrollIntoView();
  }, [route, name]);
  return (
    <section ref={section} aria-label={title}>
      <h2>{title}</h2>
      {introduction !== undefined && (
        <div className={styles.aboutPart}>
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
  const progress = useProgress();
  const { status, done, total } = chapterProgress(progress, chapter);
  const answers = firstAnswers(progress, activitiesOf(chapter));
  const score = answers.total === 0 ? [] : [words.firstAnswers(answers.right, answers.total)];
  return (
    <CourseCard
      href={`#learn?chapter=${chapter.id}`}
      onOpen={() => openChapter({ chapter })}
      number={chapterNumber(chapter)}
      picture={<Miniature picture={chapter.picture} />}
      title={words.chapters[chapter.id].title}
      about={text.screen.sentences([words.chapters[chapter.id].about, words.takes(minutesOf(chapter)), ...score])}
    >
      {done > 0 && status !== 'done' ? <small>{words.partlyDone(done, total)}</small> : <StatusMark status={status} answers={answers} />}
    </CourseCard>
  );
}
