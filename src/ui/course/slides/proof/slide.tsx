/** The proof in a lecture. A slide shows one part with all its lines in brief, and a handout has the full text. */
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import type { Language } from '#view/text';
import { Button } from '../../../controls/button.tsx';
import { useText } from '../../../session-context.tsx';
import { coveredStop, keepStopWhenCovered } from '../../../state/covered-stop.ts';
import type { PlacedPicture, ProofId } from '../../content/pictures/pictures.ts';
import { proofQuestions, proofText, type WordedQuestion } from '../../content/proofs/words.ts';
import { ProofDrawing } from './drawing.tsx';
import { ProofLines } from './lines.tsx';
import { setProofStepper } from './presented.ts';
import styles from './slide.module.css';

const MOST_LINES_IN_LARGE_TYPE = 5;

interface ProofSlideProps {
  /** Each caption is the claim that its figure proves. */
  readonly proofs: readonly PlacedPicture[];
  /** Set in Present, where the keys replace the buttons. */
  readonly presentedFrom: 'start' | 'end' | undefined;
}

interface Stop {
  readonly id: ProofId;
  readonly caption: string;
  /** The selected line. At a question it is the answer, and undefined until that is revealed. */
  readonly line?: number;
  readonly question?: WordedQuestion;
}

function stopsOf({ name, caption }: PlacedPicture, language: Language): readonly Stop[] {
  const id = name as ProofId;
  const lines = proofText(id, language).lines.map((_line, at) => ({ line: at + 1 }));
  const questions = proofQuestions(id, language).flatMap((question) => [{ question }, { question, line: question.failingLine }]);
  return [...lines, ...questions].map((stop) => ({ id, caption, ...stop }));
}

export function ProofSlide({ proofs, presentedFrom }: ProofSlideProps): ReactNode {
  const { course: words, screen, language } = useText();
  const stops = proofs.flatMap((proof) => stopsOf(proof, language));
  const count = stops.length;
  const [at, setAt] = useState(() => Math.min(count - 1, coveredStop() ?? (presentedFrom === 'end' ? count : 0)));
  useLayoutEffect(() => keepStopWhenCovered(() => at), [at]);
  // Several keys can arrive before the next render.
  const latest = useRef(at);
  useLayoutEffect(() => {
    if (presentedFrom === undefined) return undefined;
    return setProofStepper((move) => {
      const nextProof = stops.findIndex(({ line, question }, stop) => stop > latest.current && line === 1 && question === undefined);
      const next = move === 'next-proof' ? nextProof : latest.current + move;
      if (next < 0 || next >= count) return false;
      latest.current = next;
      setAt(next);
      return true;
    });
  }, [presentedFrom, count, stops]);
  const { id, caption, line, question } = stops[at] as Stop;
  const { title, claim, lines } = proofText(id, language);
  return (
    <div className={styles.proof} data-short={lines.length <= MOST_LINES_IN_LARGE_TYPE}>
      <header>
        <h3>{words.named(title)}</h3> {caption || claim}
      </header>
      <ProofLines lines={lines.map(({ brief }) => brief)} selected={line} />
      <div>
        {question === undefined ? (
          <ProofDrawing id={id} line={line ?? 1} />
        ) : (
          <p>
            <strong>{screen.sentences([question.text, words.proof.whichLine])}</strong>
          </p>
        )}
        {question !== undefined && line !== undefined && (
          <p>
            <strong className={styles.answer}>{words.named(words.proof.line(line))}</strong> {question.explanation}
          </p>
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
    </div>
  );
}

export function ProofOnPaper({ name, caption }: PlacedPicture): ReactNode {
  const { course: words, language } = useText();
  const id = name as ProofId;
  const { title, claim, method, lines } = proofText(id, language);
  return (
    <div className={styles.paper}>
      <p>
        <strong>{words.named(title)}</strong> {caption || claim}
      </p>
      <p>{method}</p>
      <ProofLines lines={lines.map(({ text }) => text)} />
      <ProofDrawing id={id} line={lines.length} />
    </div>
  );
}
