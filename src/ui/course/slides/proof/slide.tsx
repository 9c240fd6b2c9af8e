/** The figures of the proof in a lecture: one stop at a time on a slide, and all their sentences on paper. */
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { Button } from '../../../controls/button.tsx';
import { useText } from '../../../session-context.tsx';
import { PROOF_FIGURES } from '../../lesson/proof/figures.ts';
import { proofTitle, questionAt, sentenceAt } from '../../lesson/proof/words.ts';
import type { PlacedPicture, ProofId } from '../../lesson/unit/pictures.ts';
import { usePreparedRuns } from '../pictures/played-run.ts';
import { ProofDrawing } from './drawing.tsx';
import { setProofStepper } from './presented.ts';
import styles from './slide.module.css';

interface ProofSlideProps {
  /** Each caption is the claim that its figure proves. */
  readonly proofs: readonly PlacedPicture[];
  /** Set in Present, where the keys replace the buttons. */
  readonly presentedFrom: 'start' | 'end' | undefined;
}

export function ProofSlide({ proofs, presentedFrom }: ProofSlideProps): ReactNode {
  const text = useText();
  const { course: words, language } = text;
  const stops = proofs.flatMap(({ name, caption }) => {
    const figure = PROOF_FIGURES[name as ProofId];
    return figure.stops.map((stop, position) => ({ figure, caption, stop, position }));
  });
  usePreparedRuns(stops.map(({ stop }) => stop));
  const count = stops.length;
  const [at, setAt] = useState(presentedFrom === 'end' ? count - 1 : 0);
  // Several keys can arrive before the next render.
  const latest = useRef(at);
  useLayoutEffect(() => {
    if (presentedFrom === undefined) return undefined;
    return setProofStepper((direction) => {
      const next = latest.current + direction;
      if (next < 0 || next >= count) return false;
      latest.current = next;
      setAt(next);
      return true;
    });
  }, [presentedFrom, count]);
  const { figure, caption, stop, position } = stops[at] as (typeof stops)[number];
  const question = questionAt(stop, language);
  const answer = questionAt(figure.stops[position - 1], language)?.choices.find(({ isRight }) => isRight);
  return (
    <div className={styles.proof}>
      <div>
        <h3>
          {proofTitle(text, figure)} <small>{words.partlyDone(position + 1, figure.stops.length)}</small>
        </h3>
        <p className={styles.claim}>{caption}</p>
        {answer !== undefined && <p className={styles.answer}>{words.answer(words.choice(answer.text))}</p>}
        <p>{question === undefined ? sentenceAt(stop, language) : <strong>{question.text}</strong>}</p>
        {question?.choices.some((choice) => Number.isNaN(Number(choice.text))) && (
          <ol>
            {question.choices.map((choice) => (
              <li key={choice.text}>{choice.text}</li>
            ))}
          </ol>
        )}
        {presentedFrom === undefined && (
          <p className={styles.buttons}>
            <Button disabled={at === 0} onClick={() => setAt(at - 1)}>
              {words.figure.back}
            </Button>
            <Button disabled={at === count - 1} onClick={() => setAt(at + 1)}>
              {words.figure.next}
            </Button>
          </p>
        )}
      </div>
      <ProofDrawing figure={figure} stop={stop} />
    </div>
  );
}

export function ProofOnPaper({ name, caption }: PlacedPicture): ReactNode {
  const text = useText();
  const figure = PROOF_FIGURES[name as ProofId];
  const sentences = figure.stops.filter((stop) => 'sentence' in stop);
  return (
    <div className={styles.paper}>
      <p>
        <strong>{text.course.named(proofTitle(text, figure))}</strong> {caption}
      </p>
      <ol>
        {sentences.map((stop) => (
          <li key={stop.sentence}>
            <ProofDrawing figure={figure} stop={stop} />
            {sentenceAt(stop, text.language)}
          </li>
        ))}
      </ol>
    </div>
  );
}
