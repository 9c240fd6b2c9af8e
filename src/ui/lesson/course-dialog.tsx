/** All lessons, challenges and misconceptions, with what has been done of them on this device. */
import { type ReactNode, Suspense, useEffect, useRef } from 'react';
import { COURSE, COURSE_KINDS, type CourseId, type CourseText, courseFile, saidIn } from '#scenario';
import { Button } from '../controls/button.tsx';
import { Dialog } from '../controls/dialog.tsx';
import { Icon } from '../controls/icon.tsx';
import type { Feature } from '../feature.ts';
import { features } from '../installed-features.ts';
import { lazy } from '../loading/lazy.ts';
import { useText } from '../session-context.tsx';
import { openCreate } from '../state/creating.ts';
import { openLesson } from '../state/open-lesson.ts';
import styles from './course-dialog.module.css';
import { forgetProgress, isDone, nextExercise, type Progress, useProgress } from './progress.ts';
import { lessonLink } from './titles.ts';

const FEATURE_SECTIONS = features()
  .list.filter(({ inCourse }: Feature) => inCourse)
  .map(({ id }) => ({ id, Section: lazy(async () => (await features().fetchScreen(id)).CourseSection ?? (() => null)) }));

interface CourseDialogProps {
  readonly onClose: () => void;
  /** The kind to begin with. */
  readonly part: string | undefined;
}

export function CourseDialog({ onClose, part }: CourseDialogProps) {
  const { course: words } = useText();
  const done = useProgress();
  const wanted = useRef<HTMLElement>(null);
  useEffect(() => void wanted.current?.scrollIntoView(), []);
  const create = () => {
    onClose();
    openCreate();
  };
  return (
    <Dialog title={words.course} onClose={onClose} className={styles.course}>
      <div className={styles.intro}>
        <p>{words.about}</p>
        <Button onClick={create}>
          <Icon name="pencil" size={16} />
          {words.create}
        </Button>
      </div>
      {COURSE_KINDS.map((kind) => (
        <section key={kind} ref={kind === part ? wanted : undefined} aria-label={words.kinds[kind]}>
          <h3>{words.kinds[kind]}</h3>
          <ol className={styles.list}>
            {COURSE.filter((each) => each.kind === kind).map((each) => (
              <Line key={each.id} of={each} done={done} onClose={onClose} />
            ))}
            {kind === 'lessons' && (
              <Card of={nextExercise()} title={words.practice} about={words.practiceAbout} onClose={onClose}>
                <Icon name="dice" />
              </Card>
            )}
          </ol>
        </section>
      ))}
      {FEATURE_SECTIONS.map(({ id, Section }) => (
        <Suspense key={id}>
          <Section onClose={onClose} />
        </Suspense>
      ))}
      {Object.keys(done).length > 0 && <Button onClick={forgetProgress}>{words.forget}</Button>}
    </Dialog>
  );
}

interface LineProps {
  readonly of: CourseText;
  readonly done: Progress;
  readonly onClose: () => void;
}

function Line({ of: { id, kind }, done, onClose }: LineProps) {
  const { course: words, language } = useText();
  const file = courseFile(id);
  if (file === undefined) return null;
  const { lesson, challenge, goal } = file.course;
  const said = (text: string) => saidIn(text, file, language);
  const summary = (language === 'zh' && file.zh.get(file.title)?.[1]) || file.summary;
  const about = goal === undefined ? (summary === '' ? '' : words.peopleSay(summary)) : said(goal);
  return (
    <Card of={{ id, kind }} number={lesson ?? challenge} title={said(file.title)} about={about} onClose={onClose}>
      {isDone(done, id) ? <Icon name="check" /> : id in done && <small>{words.begun}</small>}
    </Card>
  );
}

interface CardProps {
  readonly of: CourseId;
  readonly number?: string | number | undefined;
  readonly title: string;
  readonly about: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

function Card({ of, number, title, about, onClose, children }: CardProps) {
  return (
    <li>
      <a
        className={styles.line}
        href={lessonLink(of)}
        onClick={(event) => {
          // A new tab, or the address to send to somebody, is the link's own.
          if (event.ctrlKey || event.metaKey || event.shiftKey) return;
          event.preventDefault();
          onClose();
          openLesson(of);
        }}
      >
        <span className={styles.number}>{number}</span>
        <span>
          <strong>{title}</strong>
          <small>{about}</small>
        </span>
        {children}
      </a>
    </li>
  );
}
