/** Learn: all lessons, challenges and misconceptions, with what has been done of them on this device. */

import { type ReactNode, Suspense, useEffect, useRef } from 'react';
import { navigate, useRoute } from '#page/route.ts';
import { COURSE, type CourseId, type CourseText, courseFile, saidIn } from '#scenario';
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { features } from '../installed-features.ts';
import { lazy } from '../loading/lazy.ts';
import { ScreenPage } from '../screens/screen-page.tsx';
import { useText } from '../session-context.tsx';
import { openLesson } from '../state/open-lesson.ts';
import { CourseCard } from './course-list.tsx';
import styles from './learn-screen.module.css';
import { PracticeCards } from './practice-cards.tsx';
import { forgetProgress, isDone, type Progress, useProgress } from './progress.ts';
import { lessonLink } from './titles.ts';

const PARTS = ['lessons', 'practice', 'challenges', 'misconceptions'] as const;

const FEATURE_SECTIONS = features()
  .all.filter(({ inCourse }) => inCourse)
  .map(({ id, inCourse }) => ({
    id,
    isFirst: inCourse === 'first',
    Section: lazy(async () => (await features().fetchScreen(id)).CourseSection ?? (() => null)),
  }));

export function LearnScreen(): ReactNode {
  const { part } = useRoute().parameters;
  const { course: words } = useText();
  const done = useProgress();
  const wanted = useRef<HTMLElement>(null);
  useEffect(() => void wanted.current?.scrollIntoView(), []);
  return (
    <ScreenPage label={words.course} className={styles.course}>
      <div className={styles.intro}>
        <p>{words.about}</p>
        <Button onClick={() => navigate({ screen: 'teach' })}>
          <Icon name="pencil" size={16} />
          {words.create}
        </Button>
      </div>
      <FeatureSections first />
      {PARTS.map((kind) => (
        <section key={kind} ref={kind === part ? wanted : undefined} aria-label={words.kinds[kind]}>
          <h2>{words.kinds[kind]}</h2>
          <ol className={styles.list}>
            {COURSE.filter((each) => each.kind === kind).map((each) => (
              <Line key={each.id} of={each} done={done} />
            ))}
            {kind === 'practice' && <PracticeCards />}
          </ol>
        </section>
      ))}
      <FeatureSections first={false} />
      {Object.keys(done).length > 0 && <Button onClick={forgetProgress}>{words.forget}</Button>}
    </ScreenPage>
  );
}

function FeatureSections({ first }: { readonly first: boolean }): ReactNode {
  return FEATURE_SECTIONS.filter(({ isFirst }) => isFirst === first).map(({ id, Section }) => (
    <Suspense key={id}>
      <Section />
    </Suspense>
  ));
}

interface LineProps {
  readonly of: CourseText;
  readonly done: Progress;
}

function Line({ of: { id, kind }, done }: LineProps) {
  const { course: words, language } = useText();
  const file = courseFile(id);
  if (file === undefined) return null;
  const { lesson, challenge, goal } = file.course;
  const said = (text: string) => saidIn(text, file, language);
  const summary = (language === 'zh' && file.zh.get(file.title)?.[1]) || file.summary;
  const about = goal === undefined ? (summary === '' ? '' : words.peopleSay(summary)) : said(goal);
  return (
    <Card of={{ id, kind }} number={lesson ?? challenge} title={said(file.title)} about={about}>
      {isDone(done, id) ? <Icon name="check" /> : id in done && <small>{words.begun}</small>}
    </Card>
  );
}

interface CardProps {
  readonly of: CourseId;
  readonly number?: string | number | undefined;
  readonly title: string;
  readonly about: string;
  readonly children: ReactNode;
}

function Card({ of, ...card }: CardProps): ReactNode {
  return <CourseCard {...card} href={lessonLink(of)} onOpen={() => openLesson(of)} />;
}
