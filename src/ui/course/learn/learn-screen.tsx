/** Learn: the chapters with the progress stored on this device, and links to the pages of further material. */

import { type ReactNode, type RefObject, useEffect, useRef } from 'react';
import { currentVisit, useRoute } from '#page/route.ts';
import { COURSE_WORDS } from '#view/text';
import { lazy } from '../../controls/loading/lazy.ts';
import { Card, Cards } from '../../controls/screens/card.tsx';
import { Page } from '../../controls/screens/page.tsx';
import { hasPosition } from '../../controls/screens/scroll-position.ts';
import { Alert, Row, Section } from '../../controls/screens/section.tsx';
import { useWords } from '../../feature-text.ts';
import { StoredWork } from '../../files/stored-work.tsx';
import { features } from '../../installed-features.ts';
import { ALL_CHAPTERS, activitiesOf, type Chapter, CORE_CHAPTERS, COURSE_CHAPTERS, chapterNumber } from '../content/chapters/chapters.ts';
import { ETCD_CHAPTERS } from '../content/etcd/chapters.ts';
import { ContinueChapter } from '../lesson/continue-chapter.tsx';
import { furtherChallenges } from '../lesson/course-content.ts';
import { minutesOf } from '../lesson/progress/chapter-minutes.ts';
import { chapterProgress, firstAnswers, placeToContinue } from '../lesson/progress/chapter-progress.ts';
import { useProgress } from '../lesson/progress/progress.ts';
import { ActivityCard, ChapterMark } from './activity-card.tsx';
import { ChapterPage } from './chapter-page.tsx';
import { listedSections } from './chapter-sections.ts';
import { CourseContents } from './course-contents.tsx';
import { Miniature } from './figures/miniature.tsx';
import styles from './learn.module.css';
import { PracticeCards } from './practice-cards.tsx';
import { lastRead } from './reading-position.ts';
import { ResetProgress } from './reset-progress.tsx';
import { SummaryPage } from './summary-page.tsx';
import { ContinueWithEtcd, FURTHER_PARTS, type FurtherPart, SUMMARY, toChapter, toPart } from './ways-on.tsx';

const FEATURE_SECTIONS = features()
  .all.filter(({ inCourse }) => inCourse)
  .map(({ id, inCourse }) => ({
    id,
    isFirst: inCourse === 'first',
    Body: lazy(async () => (await features().fetchScreen(id)).CourseSection ?? (() => null)),
  }));

export function LearnScreen(): ReactNode {
  const { chapter: id, part } = useRoute().parameters;
  const further = FURTHER_PARTS.find((name) => name === part);
  if (id === undefined && further !== undefined) return <FurtherPage key={further} name={further} />;
  if (id === SUMMARY) return <SummaryPage />;
  const chapter = ALL_CHAPTERS.find((each) => each.id === id);
  return chapter === undefined ? <Overview unknownChapter={id} /> : <ChapterPage key={id} chapter={chapter} />;
}

function Overview({ unknownChapter }: { readonly unknownChapter: string | undefined }): ReactNode {
  const { course: words } = useWords(COURSE_WORDS);
  const progress = useProgress();
  const progressSection = usePartTarget('progress');
  const place = placeToContinue(progress);
  const isStart = COURSE_CHAPTERS.every((chapter) => chapterProgress(progress, chapter).status === 'new');
  const coreMinutes = CORE_CHAPTERS.reduce((sum, chapter) => sum + minutesOf(chapter), 0);
  return (
    <Page
      label={words.course}
      title={words.book.title}
      lead={words.about}
      actions={place === undefined ? <ContinueWithEtcd /> : <ContinueChapter place={place} isStart={isStart} />}
      contents={<CourseContents open="overview" />}
    >
      {unknownChapter !== undefined && <Alert>{words.unknownChapter(unknownChapter.slice(0, 60))}</Alert>}
      <LastRead />
      <FeatureSections first />
      <Part name="lessons" note={words.aboutCore(coreMinutes)}>
        <ChapterCards chapters={CORE_CHAPTERS} />
      </Part>
      <Part name="service">
        <ChapterCards chapters={COURSE_CHAPTERS.slice(CORE_CHAPTERS.length)} />
      </Part>
      <Part name="further">
        <Cards>
          <Card to={toChapter(SUMMARY)} title={words.summary.title} text={words.summary.about} />
          {FURTHER_PARTS.map((part) => (
            <Card key={part} to={toPart(part)} title={words.sections[part]} text={words.aboutFurther[part]} />
          ))}
          <Card to={{ screen: 'teach' }} title={words.create} text={words.aboutCreate} />
        </Cards>
      </Part>
      <Section ref={progressSection} title={words.book.progress} data-paper="no">
        <div className={styles.storage}>
          <StoredWork />
          <Row>
            <ResetProgress />
          </Row>
        </div>
      </Section>
    </Page>
  );
}

/** Reading alone is not progress, so Continue would not lead back to a half-read chapter. */
function LastRead(): ReactNode {
  const text = useWords(COURSE_WORDS);
  const [chapterId, sectionId] = lastRead.use().split('/');
  const chapter = ALL_CHAPTERS.find(({ id }) => id === chapterId);
  const section = chapter && listedSections(text, chapter).find(({ id }) => id === sectionId);
  if (chapter === undefined || section === undefined) return null;
  return (
    <Section title={text.course.book.lastRead} data-paper="no">
      <Cards>
        <Card to={toChapter(chapter.id, section.id)} title={section.title} text={text.course.chapters[chapter.id].title} />
      </Cards>
    </Section>
  );
}

function FurtherPage({ name }: { readonly name: FurtherPart }): ReactNode {
  const { course: words } = useWords(COURSE_WORDS);
  const lead = name === 'etcd' ? words.aboutEtcd : words.aboutFurther[name];
  return (
    <Page title={words.sections[name]} lead={lead} contents={<CourseContents open={name} />}>
      {name === 'practice' && <PracticeCards />}
      {name === 'etcd' && <ChapterCards chapters={ETCD_CHAPTERS} />}
      {name === 'challenges' && (
        <Cards>
          {furtherChallenges().map((of) => (
            <ActivityCard key={of.id} of={of} />
          ))}
        </Cards>
      )}
      {name === 'programming' && <FeatureSections first={false} />}
    </Page>
  );
}

function FeatureSections({ first }: { readonly first: boolean }): ReactNode {
  return FEATURE_SECTIONS.filter(({ isFirst }) => isFirst === first).map(({ id, Body }) => <Body key={id} />);
}

interface PartProps {
  /** The value of the parameter `part` that leads here. */
  readonly name: 'lessons' | 'service' | 'further';
  readonly note?: string;
  readonly children: ReactNode;
}

/** Returns the ref of a section that scrolls into view when the parameter `part` names it. */
function usePartTarget(name: PartProps['name'] | 'progress'): RefObject<HTMLElement | null> {
  const route = useRoute();
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    if (route.parameters.part === name && !hasPosition(currentVisit())) section.current?.scrollIntoView();
  }, [route, name]);
  return section;
}

function Part({ name, note, children }: PartProps): ReactNode {
  const title = useWords(COURSE_WORDS).course.sections[name];
  const section = usePartTarget(name);
  return (
    <Section ref={section} title={title} note={note}>
      {children}
    </Section>
  );
}

function ChapterCards({ chapters }: { readonly chapters: readonly Chapter[] }): ReactNode {
  return (
    <Cards pictures="small">
      {chapters.map((chapter) => (
        <ChapterCard key={chapter.id} chapter={chapter} />
      ))}
    </Cards>
  );
}

function ChapterCard({ chapter }: { readonly chapter: Chapter }): ReactNode {
  const { course: words } = useWords(COURSE_WORDS);
  const { title, about } = words.chapters[chapter.id];
  const answers = firstAnswers(useProgress(), activitiesOf(chapter));
  const score = answers.total === 0 ? [] : [words.firstAnswers(answers.right, answers.total)];
  return (
    <Card
      to={toChapter(chapter.id)}
      picture={<Miniature picture={chapter.picture} />}
      title={words.title(`${chapterNumber(chapter)}`, title)}
      text={about}
      meta={[words.book.minutes(minutesOf(chapter)), ...score].join(' · ')}
      mark={<ChapterMark chapter={chapter} />}
    />
  );
}
