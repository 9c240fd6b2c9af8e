/** The questions that the run can answer at the step shown, and free multiple choice. */

import { useEffect, useRef, useState } from 'react';
import { type CardText, EXPLANATION } from '#scenario';
import type { FrameNumber } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { Note } from '#ui/kit/pages.ts';
import { focusContent } from '#ui/kit/screens.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import { CREATE_WORDS } from '../text/index.ts';
import styles from './create.module.css';
import { type Offer, QUESTION_KINDS, type QuestionKind } from './offer.ts';
import { adviceOn, multipleChoiceCard, type Offers, offersOf } from './questions.ts';

interface QuestionPickerProps {
  readonly onPick: (card: CardText, answerFrame?: FrameNumber) => void;
}

export function QuestionPicker({ onPick }: QuestionPickerProps) {
  const text = useWords(CREATE_WORDS);
  const { questions: words } = text.create;
  const { offers, commandAfter } = useOffers() ?? {};
  const section = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the list grows when its questions arrive.
  useEffect(() => void section.current?.scrollIntoView({ block: 'nearest' }), [offers === undefined]);
  useEffect(() => focusContent(section.current), []);
  const pick = ({ question, answerFrame }: Offer) => onPick({ name: '', note: '', question, explanation: EXPLANATION }, answerFrame);
  const ofKind = (kind: QuestionKind) => offers?.filter((offer) => offer.kind === kind) ?? [];
  const kinds = QUESTION_KINDS.filter((kind) => ofKind(kind).length > 0);
  return (
    <section ref={section} className={styles.picker} aria-label={words.label} aria-busy={offers === undefined}>
      <h2>{words.label}</h2>
      {kinds.map((kind) => (
        <Kind key={`${kind} ${ofKind(kind).length}`} kind={kind} offers={ofKind(kind)} onPick={pick} />
      ))}
      <div className={styles.offer}>
        <button type="button" onClick={() => onPick(multipleChoiceCard(text))}>
          <strong>{words.free.title}</strong>
          <small>{words.free.about}</small>
        </button>
      </div>
      <Note>{offers === undefined ? words.waiting : text.screen.sentences(adviceOn(words, kinds, commandAfter))}</Note>
    </section>
  );
}

/** Undefined while the run plays, and until the questions about the step shown are known. */
function useOffers(): Offers | undefined {
  const session = useSession();
  const text = useWords(CREATE_WORDS);
  const scenario = useSessionState(() => session.scenario());
  const step = useSessionState(({ playing, cursor, region }) => (playing ? undefined : `${cursor} ${region}`));
  const [found, setFound] = useState<{ readonly step: string; readonly scenario: unknown; readonly offers: Offers }>();
  useEffect(() => {
    if (step === undefined) return undefined;
    // The delay skips the steps that the author only passes.
    const timer = setTimeout(() => void offersOf(session, text).then((offers) => setFound({ step, scenario, offers })), 100);
    return () => clearTimeout(timer);
  }, [session, text, scenario, step]);
  return found?.step === step && found?.scenario === scenario ? found.offers : undefined;
}

interface KindProps {
  readonly kind: QuestionKind;
  readonly offers: readonly Offer[];
  readonly onPick: (offer: Offer) => void;
}

function Kind({ kind, offers, onPick }: KindProps) {
  const { questions: words } = useWords(CREATE_WORDS).create;
  const [index, setIndex] = useState(0);
  const offer = offers[index];
  if (offer === undefined) return null;
  return (
    <div className={styles.offer}>
      <button type="button" onClick={() => onPick(offer)}>
        <strong>{offer.asked ?? offer.question.text}</strong>
        <small>{offer.explanation}</small>
      </button>
      {offers.length > 1 && (
        <select
          aria-label={words.another(words.subjects[kind] ?? '')}
          value={index}
          onChange={(event) => setIndex(Number(event.target.value))}
        >
          {offers.map(({ question, subject }, i) => (
            <option key={question.text} value={i}>
              {subject}
            </option>
          ))}
        </select>
      )}
    </div>
  );
}
