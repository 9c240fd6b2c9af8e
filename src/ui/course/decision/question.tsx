/** A decision in the lesson player. A mistake gets its rule, and the student can try again. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { type ActionPart, actionOf, correctionsOf, type Decision, decisionWords, harmOf, type NodeAction, wrongParts } from '#scenario';
import { COURSE_WORDS } from '#view/text';
import { Button } from '../../controls/button.tsx';
import { useKeptState } from '../../controls/kept-state.ts';
import { lazy } from '../../controls/loading/lazy.ts';
import { Announcer } from '../../controls/notices/announcer.tsx';
import { offerFocus, reveal } from '../../controls/offer-focus.ts';
import { Row } from '../../controls/screens/section.tsx';
import { useWords } from '../../feature-text.ts';
import { features } from '../../installed-features.ts';
import { useStageScene } from '../../state/stage-scene.ts';
import { Explanation } from './exercise.tsx';
import styles from './form.module.css';
import { DecisionForm } from './form.tsx';

const RuleList = lazy(async () => (await features().fetchScreen('own-raft')).RuleList ?? (() => null));

interface DecisionQuestionProps {
  readonly decision: Decision;
  readonly question: string;
  /** The label with the position of this decision; empty outside a round. */
  readonly place: string;
  /** `wrong` is empty if the answer is correct. */
  readonly onTry: (wrong: readonly ActionPart[]) => void;
  /** Goes on without a correct answer. */
  readonly onContinue: () => void;
  readonly onHarm: (id: string) => void;
}

export function DecisionQuestion({ decision, question, place, onTry, onContinue, onHarm }: DecisionQuestionProps): ReactNode {
  const { language, course } = useWords(COURSE_WORDS);
  const words = decisionWords(language);
  const [unfinished, setUnfinished] = useKeptState<NodeAction>(JSON.stringify(['lesson', decision]));
  const [submitted, setSubmitted] = useState<NodeAction>();
  const action = unfinished ?? submitted ?? actionOf(decision);
  const [isWrong, setWrong] = useState(false);
  const [showsRules, setShowsRules] = useState(false);
  const root = useRef<HTMLElement>(null);
  const feedback = useRef<HTMLDivElement>(null);
  const { isDeciding } = useStageScene();
  useEffect(() => {
    // The page removes the stage one render later, which moves the decision.
    if (!isDeciding) return;
    offerFocus(isWrong ? feedback.current?.querySelector('button') : root.current);
    reveal(isWrong ? feedback.current : root.current?.querySelector('fieldset'));
    // A decision that is taller than the screen opens at its top.
    if (!isWrong) reveal(root.current?.firstElementChild);
    scrollPastCutHeader(root.current?.closest('main'));
  }, [isWrong, isDeciding]);
  const submit = (answer: NodeAction): void => {
    const wrong = wrongParts(decision, answer);
    setSubmitted(answer);
    setUnfinished(undefined);
    setWrong(wrong.length > 0);
    onTry(wrong);
  };
  const corrections = isWrong ? correctionsOf(words, decision, action) : [];
  const harm = harmOf(decision, action);
  return (
    <section ref={root} className={styles.question} tabIndex={-1} aria-label={place || question}>
      <p className={styles.place}>{place}</p>
      <DecisionForm decision={decision} question={question} action={action} isJudged={isWrong} onChange={setUnfinished} onSubmit={submit} />
      {isWrong && (
        <Explanation ref={feedback} isRight={false}>
          {corrections.map((sentence, at) => (
            <p key={sentence}>
              {at === 0 && <strong>{words.wrong} </strong>}
              {sentence}
            </p>
          ))}
          <Row data-density="roomy">
            <Button kind="strong" onClick={() => setWrong(false)}>
              {words.tryAgain}
            </Button>
            <Button onClick={onContinue}>{course.goOn}</Button>
            {harm !== undefined && <Button onClick={() => onHarm(harm)}>{words.showHarm}</Button>}
          </Row>
        </Explanation>
      )}
      <details className={styles.rules} onToggle={({ currentTarget }) => setShowsRules(currentTarget.open)}>
        <summary>{words.showRules}</summary>
        {showsRules && <RuleList />}
      </details>
      <Announcer text={isWrong ? words.sentences([words.wrong, ...corrections]) : ''} step={0} />
    </section>
  );
}

/** Scrolls on until the page's upper edge no longer cuts through a row of controls. */
function scrollPastCutHeader(page: HTMLElement | null | undefined): void {
  if (!page) return;
  const edge = page.getBoundingClientRect().top;
  const headers = [...page.querySelectorAll('header')].map((header) => header.getBoundingClientRect());
  const cut = headers.find(({ top, bottom }) => top < edge && bottom > edge);
  if (cut !== undefined) page.scrollBy(0, Math.ceil(cut.bottom - edge));
}
