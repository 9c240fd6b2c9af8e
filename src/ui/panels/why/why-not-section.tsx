/** Why something does not happen: questions to choose from, and the answer with all its conditions as each side sees them. */

import type { RefObject } from 'react';
import { useEffect } from 'react';
import { WHY_WORDS } from '#view/text';
import type { Check, CheckGroup, Question, WhyNot } from '#view/why';
import { groundOfRule, questionsFor, questionText, whyNot } from '#view/why';
import { useWords } from '../../feature-text.ts';
import { useFrame, useSession, useSessionState, useSetup } from '../../session-context.tsx';
import { chooseQuestion, useAsking } from '../../state/steps/asking.ts';
import { jumpTo } from './cause-chain.tsx';
import { SourceText } from './grounds.tsx';
import styles from './why.module.css';

export function WhyNotSection({ heading }: { readonly heading: RefObject<HTMLHeadingElement | null> }) {
  const session = useSession();
  const text = useWords(WHY_WORDS);
  const frame = useFrame();
  const setup = useSetup();
  const selection = useSessionState((state) => state.selection);
  const question = useAsking((state) => state.question);
  const words = text.why.not;
  const answer = question === null ? undefined : whyNot(question, { frame, frameAt: (number) => session.frame(number), setup, text });
  const offers = questionsFor(frame, selection);
  useEffect(() => {
    if (question !== null) heading.current?.scrollIntoView({ block: 'start' });
  }, [question, heading]);
  return (
    <section className={styles.section} aria-labelledby="why-not-heading">
      <h2 id="why-not-heading" ref={heading} tabIndex={-1} className={styles.heading}>
        {text.why.notButton}
      </h2>
      {answer !== undefined && <Answer answer={answer} />}
      <fieldset className={styles.offers}>
        <legend className={styles.subheading}>{words.ask}</legend>
        {offers.length === 0 && <p>{words.none}</p>}
        {offers.map((offer) => (
          <button
            key={JSON.stringify(offer)}
            type="button"
            className={styles.offer}
            aria-pressed={isSame(offer, question)}
            onClick={() => chooseQuestion(session, isSame(offer, question) ? null : offer)}
          >
            {questionText(text, frame, offer)}
          </button>
        ))}
      </fieldset>
    </section>
  );
}

function isSame(a: Question, b: Question | null): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

function Answer({ answer }: { readonly answer: WhyNot }) {
  const { not: words } = useWords(WHY_WORDS).why;
  // Spoken when it is asked for and at each step, not with every event that plays by.
  const playing = useSessionState((state) => state.playing);
  return (
    <section className={styles.answer} aria-label={words.answer}>
      <h3>{answer.title}</h3>
      <p className={styles.lead} aria-live={playing ? 'off' : 'polite'}>
        {answer.answer}
      </p>
      {answer.checkGroups.map((group) => (
        <CheckList key={group.title} group={group} />
      ))}
    </section>
  );
}

function CheckList({ group }: { readonly group: CheckGroup }) {
  return (
    <>
      <h4 className={styles.subheading}>{group.title}</h4>
      <ul className={styles.checks} aria-label={group.title}>
        {group.checks.map((check) => (
          <CheckRow key={check.claim} check={check} />
        ))}
      </ul>
    </>
  );
}

function CheckRow({ check }: { readonly check: Check }) {
  const session = useSession();
  const { why } = useWords(WHY_WORDS);
  const { claim, detail, holds, rule, frame } = check;
  return (
    <li className={styles.check} data-holds={holds}>
      <span className={styles.mark} role="img" aria-label={holds ? why.not.holds : why.not.fails}>
        {holds ? '✓' : '✗'}
      </span>
      <div>
        <p className={styles.claim}>{claim}</p>
        <p className={styles.detail}>
          {detail}{' '}
          {frame > 0 && (
            <button type="button" className={styles.step} onClick={() => jumpTo(session, frame)}>
              {why.step(frame)}
            </button>
          )}
        </p>
        {rule !== undefined && (
          <p className={styles.detail}>
            <SourceText ground={groundOfRule(rule, check.reason === 'votes')} />
          </p>
        )}
      </div>
    </li>
  );
}
