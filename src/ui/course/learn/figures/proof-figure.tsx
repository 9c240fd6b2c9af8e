/** A part of the safety proof in its chapter: numbered lines beside a schematic, and questions about where each rule is needed. */

import { type KeyboardEvent, type MouseEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { ruleAddress } from '#scenario';
import { COURSE_WORDS } from '#view/text';
import { Button } from '../../../controls/button.tsx';
import { reveal } from '../../../controls/offer-focus.ts';
import { useWords } from '../../../feature-text.ts';
import type { Chapter } from '../../content/chapters/chapters.ts';
import type { ProofId } from '../../content/pictures/pictures.ts';
import { proofQuestions, proofText, type WordedQuestion } from '../../content/proofs/words.ts';
import { countedActivities, firstAnswers } from '../../lesson/progress/chapter-progress.ts';
import { isDone, useProgress } from '../../lesson/progress/progress.ts';
import { answerProofQuestion, isSolved } from '../../lesson/progress/proof-answers.ts';
import { ProofDrawing } from '../../slides/proof/drawing.tsx';
import { ProofLines } from '../../slides/proof/lines.tsx';
import { StatusMark } from '../activity-card.tsx';
import frame from './figure.module.css';
import styles from './proof-figure.module.css';

export function ProofFigure({ id, chapter }: { readonly id: ProofId; readonly chapter: Chapter }): ReactNode {
  const { course: words, language } = useWords(COURSE_WORDS);
  const progress = useProgress();
  const { title, method, lines } = proofText(id, language);
  const questions = proofQuestions(id, language);
  // Each question repeats all the lines as its choices, so only one is open at a time.
  const openQuestion = questions.find((question) => !isSolved(progress, id, question));
  const isCounted = countedActivities(progress, chapter).some((each) => each.id === id);
  const label = isCounted ? words.proof.title(title) : `${words.proof.title(title)} · ${words.extraPractice}`;
  return (
    <figure className={`${frame.figure} ${styles.proof}`} aria-label={label} tabIndex={-1} data-figure={id} data-kind="proof">
      <div className={frame.head}>
        <b>{label}</b>
        {isDone(progress, id) && <StatusMark status="done" answers={firstAnswers(progress, [{ id }])} />}
      </div>
      <p>{method}</p>
      <p className={styles.help}>{words.proof.select}</p>
      <Argument id={id} lines={lines.map(({ text }) => text)} />
      {questions.map(
        (question) =>
          (question === openQuestion || isSolved(progress, id, question)) && (
            <LineQuestion key={question.rule} id={id} question={question} />
          ),
      )}
    </figure>
  );
}

/** The schematic is pinned from the selection of a line until the reader pages on. */
function Argument({ id, lines }: { readonly id: ProofId; readonly lines: readonly string[] }): ReactNode {
  const [{ line, isPinned }, setSelection] = useState({ line: 1, isPinned: false });
  const root = useRef<HTMLDivElement>(null);
  const select = (chosen: number): void => {
    setSelection({ line: chosen, isPinned: true });
    // The pinned schematic must not cover the chosen line.
    reveal(root.current?.querySelectorAll('li > button')[chosen - 1]);
  };
  const unpinOnPaging = ({ key }: KeyboardEvent): void => {
    if (key === 'PageDown' || key === 'PageUp') setSelection({ line, isPinned: false });
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only observes the keys that its buttons receive.
    <div ref={root} className={styles.argument} onKeyDown={unpinOnPaging}>
      <div className={styles.schematic} data-pinned={isPinned}>
        <ProofDrawing id={id} line={line} />
      </div>
      <ProofLines lines={lines} selected={line} onSelect={select} />
    </div>
  );
}

/** Revealing the feedback can move its link under the second tap of a double tap. */
function ignoreRepeatedClick(event: MouseEvent): void {
  if (event.detail > 1) event.preventDefault();
}

function LineQuestion({ id, question }: { readonly id: ProofId; readonly question: WordedQuestion }): ReactNode {
  const { course: words, screen, language } = useWords(COURSE_WORDS);
  const { rule, story = rule, failingLine, text, explanation } = question;
  const wasSolved = isSolved(useProgress(), id, question);
  const [lastChoice, setLastChoice] = useState<number>();
  const chosen = wasSolved ? failingLine : lastChoice;
  const isWrong = chosen !== undefined && chosen !== failingLine;
  const feedback = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (lastChoice !== undefined) reveal(feedback.current);
  }, [lastChoice]);
  const lines = proofText(id, language).lines.map(({ brief }, at) => ({ line: at + 1, brief }));
  const choices = wasSolved ? lines.filter(({ line }) => line === failingLine) : lines;
  const choose = (event: MouseEvent, line: number): void => {
    // The right answer moves the next question's choices under the second tap of a double tap.
    if (event.detail > 1 && lastChoice === undefined) return;
    setLastChoice(line);
    answerProofQuestion(id, question, line);
  };
  return (
    <fieldset className={styles.question}>
      <legend>{screen.sentences([text, words.proof.whichLine])}</legend>
      <div className={styles.choices} data-wrong={isWrong}>
        {choices.map(({ line, brief }) => (
          <Button key={line} aria-pressed={line === chosen} onClick={(event) => choose(event, line)}>
            <b>{words.proof.line(line)}</b> <span>{brief}</span>
          </Button>
        ))}
      </div>
      <p ref={feedback} aria-live="polite">
        {chosen === failingLine && (
          <>
            <strong>{words.right}</strong> {explanation}{' '}
            <a href={ruleAddress({ id: story })} onClick={ignoreRepeatedClick}>
              {words.proof.seeRule}
            </a>
          </>
        )}
        {isWrong && (
          <span className={frame.mistake}>
            {screen.sentences([
              words.figure.wrong,
              chosen < failingLine ? words.proof.stillHolds(chosen) : words.proof.failsEarlier(chosen),
            ])}
          </span>
        )}
      </p>
    </fieldset>
  );
}
