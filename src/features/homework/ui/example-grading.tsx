/** Grades the generated class. Its files and decisions exist only in this component, so they never meet stored results. */
import { type ReactNode, useMemo, useState } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { Note } from '#ui/kit/pages.ts';
import { exampleAssignment, exampleFiles } from '../core/example-class.ts';
import type { Versions } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { Grading } from './grading.tsx';
import type { GradingChoices } from './stored-grading.ts';
import { useWorksheet } from './use-worksheet.ts';

const NO_VERSIONS: Versions = {};

export function ExampleGrading(): ReactNode {
  const { example: words, loading } = useWords(HOMEWORK_WORDS).homework;
  const sheet = useWorksheet(useMemo(() => exampleAssignment(words.assignment), [words]));
  const received = useMemo(() => sheet && exampleFiles(sheet, words.student), [sheet, words]);
  const [choices, setChoices] = useState<GradingChoices>({});
  if (received === undefined) return <Note>{loading}</Note>;
  return (
    <Grading
      sheet={sheet}
      versions={NO_VERSIONS}
      received={received}
      choices={choices}
      onChoose={(change) => setChoices({ ...choices, ...change })}
    />
  );
}
