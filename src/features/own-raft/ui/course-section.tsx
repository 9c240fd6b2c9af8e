/** The feature's part of the course: the empty skeleton, and the exercises. */
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import styles from '#ui/lesson/course-dialog.module.css';
import { leaveLesson } from '#ui/state/open-lesson.ts';
import { openTab } from '#ui/tabs.ts';
import { EXERCISE_IDS } from '../exercises.ts';
import { OWN_WORDS } from '../text/index.ts';
import { OWN, PAPER, select, useWorkbench } from './workbench.ts';

export function CourseSection({ onClose }: { readonly onClose: () => void }) {
  const { course, exercises, paper } = useWords(OWN_WORDS).own;
  const solved = useWorkbench(({ drafts }) => drafts.solved);
  const cards = [
    ...EXERCISE_IDS.map((id, position) => ({ id, number: position + 1, query: `&exercise=${id}`, ...exercises[id] })),
    { id: OWN, number: undefined, query: '', ...course.own },
    { id: PAPER, number: undefined, query: `&exercise=${PAPER}`, title: paper.course.title, about: paper.course.own },
  ];
  return (
    <section aria-label={course.title}>
      <h3>{course.title}</h3>
      <ol className={styles.list}>
        {cards.map(({ id, number, query, title, about }) => (
          <li key={id}>
            <a
              className={styles.line}
              href={`?layout=lab&tab=own-raft${query}`}
              onClick={(event) => {
                if (event.ctrlKey || event.metaKey || event.shiftKey) return;
                event.preventDefault();
                onClose();
                leaveLesson();
                select(id);
                openTab('own-raft');
              }}
            >
              <span className={styles.number}>{number}</span>
              <span>
                <strong>{title}</strong>
                <small>{about}</small>
              </span>
              {solved.includes(id) && <Icon name="check" />}
            </a>
          </li>
        ))}
      </ol>
    </section>
  );
}
