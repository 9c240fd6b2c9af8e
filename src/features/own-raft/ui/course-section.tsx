/** The feature's part of the course: the empty skeleton, and the exercises. */
import { hrefOf, navigate } from '#page/route.ts';
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import styles from '#ui/lesson/learn-screen.module.css';
import { EXERCISE_IDS } from '../exercises.ts';
import { OWN_WORDS } from '../text/index.ts';
import { OWN, PAPER, usePrograms } from './workbench.ts';

export function CourseSection() {
  const { course, exercises, paper } = useWords(OWN_WORDS).own;
  const { solved } = usePrograms();
  const cards = [
    ...EXERCISE_IDS.map((id, position) => ({ id, number: position + 1, ...exercises[id] })),
    { id: OWN, number: undefined, ...course.own },
    { id: PAPER, number: undefined, title: paper.course.title, about: paper.course.own },
  ];
  return (
    <section aria-label={course.title}>
      <h2>{course.title}</h2>
      <ol className={styles.list}>
        {cards.map(({ id, number, title, about }) => (
          <li key={id}>
            <a
              className={styles.line}
              href={hrefOf({ screen: 'code', parameters: { exercise: id } })}
              onClick={(event) => {
                if (event.ctrlKey || event.metaKey || event.shiftKey) return;
                event.preventDefault();
                navigate({ screen: 'code', parameters: { exercise: id } });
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
