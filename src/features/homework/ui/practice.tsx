/** The generated questions about logs, for practice: no student id, no score, and one after another. */

import { type ReactNode, useMemo, useState } from 'react';
import { type Destination, setRouteParameters, useRoute } from '#page/route.ts';
import { json, tabValue } from '#page/storage.ts';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { Alert, Card, Crumbs, Page, Row } from '#ui/kit/pages.ts';
import { COURSE_WORDS } from '#view/text';
import { generateQuestion, QUESTION_KINDS, type QuestionKind } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { LogQuestionForm } from './log-task.tsx';

const practiceOf = (question: QuestionKind, number: number): Destination => ({
  screen: 'practice',
  parameters: { question, number: `${number}` },
});

export function PracticeCards(): ReactNode {
  const { kinds, practice } = useWords(HOMEWORK_WORDS).homework;
  const [number] = useState(() => 1 + Math.floor(Math.random() * 99_999));
  return QUESTION_KINDS.map((kind) => <Card key={kind} to={practiceOf(kind, number)} title={kinds[kind]} text={practice.about} />);
}

export function PracticeScreen(): ReactNode {
  const { homework: words } = useWords(HOMEWORK_WORDS);
  const { course } = useWords(COURSE_WORDS);
  const { question = QUESTION_KINDS[0], number = '1', chapter, after } = useRoute().parameters;
  const kind = QUESTION_KINDS.find((each) => each === question);
  // A question that a chapter has opened returns to its place there.
  const parent =
    chapter && after
      ? { title: course.chapter, to: { screen: 'learn', parameters: { chapter, after } } }
      : { title: course.kinds.practice, to: { screen: 'learn', parameters: { part: 'practice' } } };
  return (
    <Page
      label={course.kinds.practice}
      above={<Crumbs parents={[parent]}>{course.book.questions}</Crumbs>}
      title={kind === undefined ? course.kinds.practice : words.kinds[kind]}
    >
      {kind === undefined || !/^\d{1,10}$/.test(number) ? (
        <Alert>{words.practice.unknown}</Alert>
      ) : (
        <Exercise
          key={`${kind} ${number}`}
          kind={kind}
          number={Number(number)}
          onNext={(next) => setRouteParameters({ number: `${next}` })}
        />
      )}
    </Page>
  );
}

/** Questions of different kinds can share their logs if they share a seed, and one would then give away the other's answer. */
const SEEDS_PER_KIND = 1_000;

interface PracticePlace {
  readonly number: number;
  /** The submitted answer to that question. */
  readonly answer?: string | undefined;
}

type PracticePlaces = Readonly<Partial<Record<QuestionKind, PracticePlace>>>;

function isPlace(found: unknown): boolean {
  const { number, answer = '' } = Object(found);
  return Number.isInteger(number) && number > 0 && typeof answer === 'string';
}

function validPlaces(found: unknown): PracticePlaces {
  return Object.fromEntries(Object.entries(Object(found)).filter(([, place]) => isPlace(place)));
}

const KEY = 'flotilla/practice';
const places = tabValue<PracticePlaces>(KEY, json(validPlaces), {});

/** Keeps its question and its answer for as long as the tab is open. */
export function ChapterQuestion({ kind }: { readonly kind: QuestionKind }): ReactNode {
  const { number, answer } = places.use()[kind] ?? { number: 1 };
  const goTo = (place: PracticePlace): void => places.set({ ...places.get(), [kind]: place });
  return (
    <Exercise
      key={number}
      kind={kind}
      number={number}
      seed={QUESTION_KINDS.indexOf(kind) * SEEDS_PER_KIND + number}
      keptAnswer={answer}
      onAnswer={(given) => goTo({ number, answer: given })}
      onNext={(next) => goTo({ number: next })}
    />
  );
}

interface ExerciseProps {
  readonly kind: QuestionKind;
  readonly number: number;
  readonly seed?: number;
  readonly keptAnswer?: string | undefined;
  readonly onAnswer?: (answer: string) => void;
  readonly onNext: (number: number) => void;
}

function Exercise({ kind, number, seed = number, keptAnswer, onAnswer, onNext }: ExerciseProps): ReactNode {
  const { homework: words } = useWords(HOMEWORK_WORDS);
  const { course } = useWords(COURSE_WORDS);
  const question = useMemo(
    () => generateQuestion({ question: kind, nodes: 5, ...(kind === 'entry' && { generator: 2 }) }, seed),
    [kind, seed],
  );
  const [answer, setAnswer] = useState(keptAnswer);
  const submit = (given: string): void => {
    setAnswer(given);
    onAnswer?.(given);
  };
  return (
    <>
      <LogQuestionForm title={words.question.number(`${number}`)} question={question} answer={answer} onAnswer={submit} />
      <Row>
        <Button kind={answer === undefined ? 'quiet' : 'strong'} onClick={() => onNext(number + 1)}>
          {course.another}
        </Button>
      </Row>
    </>
  );
}
