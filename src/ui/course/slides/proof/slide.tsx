/** The proof in a lecture. A slide shows one part with all its lines in brief, and a handout has the full text. */

import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { COURSE_WORDS } from '#view/text';
import { Button } from '../../../controls/button.tsx';
import { SlideTitle } from '../../../controls/slide-frame.tsx';
import { useWords } from '../../../feature-text.ts';
import { coveredStop, keepStopWhenCovered } from '../../../state/covered-stop.ts';
import type { PlacedPicture, ProofId } from '../../content/pictures/pictures.ts';
import { proofText } from '../../content/proofs/words.ts';
import { ProofDrawing } from './drawing.tsx';
import { ProofLines } from './lines.tsx';
import { setProofStepper } from './presented.ts';
import styles from './slide.module.css';
import { type ProofStop, positionAfter, proofAt, type Stop, stopsOf } from './stops.ts';

/** The schematic of this line shows who takes part in a proof, but not its conclusion, which a question puts in doubt. */
const SETTING_LINE = 2;
const MOST_LINES_IN_LARGE_TYPE = 5;

interface ProofSlideProps {
  readonly title: string;
  /** Each caption is the claim that its figure proves. */
  readonly proofs: readonly PlacedPicture[];
  /** Set in Present, where the keys replace the buttons. */
  readonly presentedFrom: 'start' | 'end' | undefined;
  /** The slide's other text. */
  readonly children: ReactNode;
}

export function ProofSlide({ title, proofs, presentedFrom, children }: ProofSlideProps): ReactNode {
  const { course: words, language } = useWords(COURSE_WORDS);
  const stops = stopsOf(proofs, language);
  const start = presentedFrom === 'end' ? positionAfter(stops, stops.length, -1) : 0;
  const [at, setAt] = useState(() => Math.min(stops.length - 1, coveredStop() ?? start));
  useLayoutEffect(() => keepStopWhenCovered(() => at), [at]);
  // Several keys can arrive before the next render.
  const latest = useRef(at);
  const goTo = (position: number): boolean => {
    if (position < 0) return false;
    latest.current = position;
    setAt(position);
    return true;
  };
  useLayoutEffect(() => presentedFrom && setProofStepper((move) => goTo(positionAfter(stops, latest.current, move))));
  const stop = stops[at] as Stop;
  // The screen of the claims has shown the slide's own title.
  const proofTitle = stops[0] === 'claims' && stop !== 'claims' ? proofText(stop.proof.name as ProofId, language).title : undefined;
  const shownTitle = proofTitle === undefined ? title : words.proof.title(proofTitle);
  return (
    <>
      {shownTitle !== '' && <SlideTitle text={shownTitle} />}
      {children}
      {stop === 'claims' ? (
        <Claims proofs={proofs} onProve={(proof) => goTo(stops.findIndex((each) => proofAt(each) === proof))} />
      ) : (
        <ProofScreen {...stop} isNamed={proofTitle === undefined} />
      )}
      {presentedFrom === undefined && (
        <p className={styles.buttons}>
          {([-1, 1] as const).map((move) => (
            <Button key={move} disabled={positionAfter(stops, at, move) < 0} onClick={() => goTo(positionAfter(stops, at, move))}>
              {move === 1 ? words.figure.next : words.figure.back}
            </Button>
          ))}
        </p>
      )}
    </>
  );
}

interface ClaimsProps {
  readonly proofs: readonly PlacedPicture[];
  readonly onProve: (proof: PlacedPicture) => void;
}

function Claims({ proofs, onProve }: ClaimsProps): ReactNode {
  const { course: words, language } = useWords(COURSE_WORDS);
  return (
    <div className={styles.claims}>
      <p>{words.proof.known}</p>
      {proofs
        .filter(({ isOptional }) => isOptional)
        .map((proof) => {
          const { title, claim } = proofText(proof.name as ProofId, language);
          return (
            <p key={proof.name}>
              <strong>{title}</strong>
              {proof.caption || claim}{' '}
              <button type="button" aria-label={words.proof.title(title)} onClick={() => onProve(proof)}>
                {words.proof.open}
              </button>
            </p>
          );
        })}
    </div>
  );
}

function ProofScreen({ proof, line, question, isNamed }: ProofStop & { readonly isNamed: boolean }): ReactNode {
  const { course: words, screen, language } = useWords(COURSE_WORDS);
  const id = proof.name as ProofId;
  const { title, claim, lines } = proofText(id, language);
  return (
    <div
      className={styles.proof}
      data-unfolds={!isNamed && question === undefined}
      data-answered={question !== undefined && line !== undefined}
      data-short={lines.length <= MOST_LINES_IN_LARGE_TYPE}
    >
      <header>
        {isNamed && <h3>{words.named(title)}</h3>} {proof.caption || claim}
      </header>
      <ProofLines lines={lines.map(({ brief }) => brief)} selected={line} />
      <div>
        <ProofDrawing id={id} line={question === undefined ? (line ?? 1) : SETTING_LINE} hasNote={question === undefined} />
        {question !== undefined && (
          <p>
            <strong>{screen.sentences([question.text, words.proof.whichLine])}</strong>
          </p>
        )}
        {question !== undefined && line !== undefined && (
          <p>
            <strong className={styles.answer}>{words.named(words.proof.line(line))}</strong> {question.explanation}
          </p>
        )}
      </div>
    </div>
  );
}

export function ProofOnPaper({ name, caption }: PlacedPicture): ReactNode {
  const { course: words, language } = useWords(COURSE_WORDS);
  const id = name as ProofId;
  const { title, claim, method, lines } = proofText(id, language);
  return (
    <div className={styles.paper} data-part="printed-proof">
      <p>
        <strong>{words.named(title)}</strong> {caption || claim}
      </p>
      <p>{method}</p>
      <ProofLines lines={lines.map(({ text }) => text)} />
      <div>
        <ProofDrawing id={id} line={lines.length} />
      </div>
    </div>
  );
}
