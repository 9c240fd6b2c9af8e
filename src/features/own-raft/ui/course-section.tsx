/** The feature's part of the course: the empty skeleton, and the exercises. */
import { hrefOf, navigate } from '#page/route.ts';
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import { CourseCard, CourseList } from '#ui/kit/screens.ts';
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
    <CourseList title={course.title}>
      {cards.map(({ id, number, title, about }) => (
        <CourseCard
          key={id}
          href={hrefOf({ screen: 'code', parameters: { exercise: id } })}
          onOpen={() => navigate({ screen: 'code', parameters: { exercise: id } })}
          number={number}
          title={title}
          about={about}
        >
          {solved.includes(id) && <Icon name="check" />}
        </CourseCard>
      ))}
    </CourseList>
  );
}
