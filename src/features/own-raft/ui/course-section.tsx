import type { ReactNode } from 'react';
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import { Card, Cards, Section } from '#ui/kit/pages.ts';
import { EXERCISE_IDS } from '../exercises.ts';
import { OWN_WORDS } from '../text/index.ts';
import { OWN, PAPER, usePrograms } from './workbench.ts';

export function CourseSection() {
  const { course, exercises, paper } = useWords(OWN_WORDS).own;
  const { solved } = usePrograms();
  const card = (exercise: string, title: string, text: string): ReactNode => (
    <Card
      key={exercise}
      to={{ screen: 'code', parameters: { exercise } }}
      title={title}
      text={text}
      mark={solved.includes(exercise) && <Icon name="check" />}
    />
  );
  return (
    <>
      <Cards columns={2}>
        {card(OWN, course.own.title, course.own.about)}
        {card(PAPER, paper.course.title, paper.course.own)}
      </Cards>
      <Section title={course.title}>
        <Cards>{EXERCISE_IDS.map((id) => card(id, exercises[id].title, exercises[id].about))}</Cards>
      </Section>
    </>
  );
}
