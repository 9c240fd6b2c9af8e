/** The student's assignments under Learn, with their progress. */
import { type ReactNode, useEffect, useState } from 'react';
import { hrefOf } from '#page/route.ts';
import { deflate } from '#scenario';
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import { Card, Cards, Section } from '#ui/kit/pages.ts';
import { type Assignment, fingerprintOf } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { dueText } from './due-text.ts';
import { useStoredHomework } from './state.ts';
import { useWorksheet } from './use-worksheet.ts';

export function CourseSection(): ReactNode {
  const { solve: words } = useWords(HOMEWORK_WORDS).homework;
  const taken = useStoredHomework().latestTaken();
  if (taken.length === 0) return null;
  return (
    <Section title={words.yours}>
      <Cards>
        {taken
          .toSorted((a, b) => (b.due ?? '').localeCompare(a.due ?? '') || a.title.localeCompare(b.title))
          .map((assignment) => (
            <Line key={fingerprintOf(assignment)} assignment={assignment} />
          ))}
      </Cards>
    </Section>
  );
}

function Line({ assignment }: { readonly assignment: Assignment }): ReactNode {
  const { homework: words, language } = useWords(HOMEWORK_WORDS);
  const result = useStoredHomework().lastResult(fingerprintOf(assignment));
  const total = useWorksheet(assignment)?.tasks.length;
  const done = Object.keys({ ...result?.answers, ...result?.solutions }).length;
  const [href, setHref] = useState<string>();
  useEffect(() => {
    void deflate(JSON.stringify(assignment)).then((homework) => setHref(hrefOf({ screen: 'homework', parameters: { homework } })));
  }, [assignment]);
  const details = [total === undefined ? '' : words.solve.answered(done, total), dueText(language, assignment)];
  return (
    <Card
      href={href}
      title={assignment.title || words.untitled}
      text={details.filter(Boolean).join(' · ')}
      mark={done === total && <Icon name="check" />}
    />
  );
}
