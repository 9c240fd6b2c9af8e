/** The generated questions about logs, for practice: no student id, no score, and one after another. */
import { type ReactNode, useMemo, useState } from 'react';
import { type Destination, hrefOf, navigate, setRouteParameters, useRoute } from '#page/route.ts';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import { CourseCard, ScreenPage } from '#ui/kit/screens.ts';
import { generateQuestion, QUESTION_KINDS, type QuestionKind } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import styles from './homework.module.css';
import { LogQuestionForm } from './log-task.tsx';

const practiceOf = (question: QuestionKind, number: number): Destination => ({
  screen: 'practice',
  parameters: { question, number: `${number}` },
});

export function PracticeCards(): ReactNode {
  const { kinds, practice } = useWords(HOMEWORK_WORDS).homework;
  const [number] = useState(() => 1 + Math.floor(Math.random() * 99_999));
  return QUESTION_KINDS.map((kind) => (
    <CourseCard
      key={kind}
      href={hrefOf(practiceOf(kind, number))}
      onOpen={() => navigate(practiceOf(kind, number))}
      title={kinds[kind]}
      about={practice.about}
    >
      <Icon name="dice" />
    </CourseCard>
  ));
}

export function PracticeScreen(): ReactNode {
  const { homework: words, course } = useWords(HOMEWORK_WORDS);
  const { question = QUESTION_KINDS[0], number = '1' } = useRoute().parameters;
  const kind = QUESTION_KINDS.find((each) => each === question);
  return (
    <ScreenPage label={course.kinds.practice}>
      {kind === undefined || !/^\d{1,10}$/.test(number) ? (
        <p role="alert">{words.practice.unknown}</p>
      ) : (
        <div className={styles.card}>
          <h2>{words.kinds[kind]}</h2>
          <Exercise
            key={`${kind} ${number}`}
            kind={kind}
            number={Number(number)}
            onNext={(next) => setRouteParameters({ number: `${next}` })}
          />
        </div>
      )}
    </ScreenPage>
  );
}

/** Questions of different kinds can share their logs if they share a seed, and one would then give away the other's answer. */
const SEEDS_PER_KIND = 1_000;

export function ChapterQuestion({ kind }: { readonly kind: QuestionKind }): ReactNode {
  const [number, setNumber] = useState(1);
  const seed = QUESTION_KINDS.indexOf(kind) * SEEDS_PER_KIND + number;
  return <Exercise key={number} kind={kind} number={number} seed={seed} onNext={setNumber} />;
}

interface ExerciseProps {
  readonly kind: QuestionKind;
  readonly number: number;
  readonly seed?: number;
  readonly onNext: (number: number) => void;
}

function Exercise({ kind, number, seed = number, onNext }: ExerciseProps): ReactNode {
  const { homework: words, course } = useWords(HOMEWORK_WORDS);
  const question = useMemo(
    () => generateQuestion({ question: kind, nodes: 5, ...(kind === 'entry' && { generator: 2 }) }, seed),
    [kind, seed],
  );
  const [answer, setAnswer] = useState<string>();
  return (
    <>
      <LogQuestionForm title={words.question.number(`${number}`)} question={question} answer={answer} onAnswer={setAnswer} />
      <div className={styles.row}>
        <Button kind={answer === undefined ? 'quiet' : 'strong'} onClick={() => onNext(number + 1)}>
          {course.another}
        </Button>
      </div>
    </>
  );
}
