/** The choices of a lesson's question. */

import { useLayoutEffect, useState } from 'react';
import type { NodeId } from '#raft';
import type { Choice, Question } from '#scenario';
import { nodeOf } from '#sim';
import { roleOf, timerMillis } from '#view/frame';
import { COURSE_WORDS } from '#view/text';
import { Button } from '../../controls/button.tsx';
import { useWords } from '../../feature-text.ts';
import { useFrame, useSession, useSetup, useText } from '../../session-context.tsx';
import styles from './lesson.module.css';

interface ChoicesProps {
  readonly question: Question;
  /** The learner picks a choice and then submits it, so that no single click or key costs a point. */
  readonly isGraded: boolean;
  /** The answer that counts, if the question has been answered before. */
  readonly submitted: { readonly choice: Choice | undefined } | undefined;
  /** Without a choice the answer is only shown. */
  readonly onChoose: (choice?: Choice) => void;
}

export function Choices({ question, isGraded, submitted, onChoose }: ChoicesProps) {
  const { course: words } = useWords(COURSE_WORDS);
  const { text, choices } = question;
  const nodeName = useNodeName();
  const [picked, setPicked] = useState<Choice>();
  const pick = isGraded ? setPicked : onChoose;
  useNodeAsAnswer(submitted === undefined ? question : undefined, pick);
  if (submitted !== undefined) {
    return (
      <>
        <p className={styles.question}>
          {text} <span className={styles.pick}>{words.answeredBefore}</span>
        </p>
        <Button kind="strong" onClick={() => onChoose(submitted.choice)}>
          {words.goOn}
        </Button>
      </>
    );
  }
  return (
    <fieldset className={styles.choices} aria-label={text}>
      <legend className={styles.question}>
        {text} {choices.some(({ node }) => node !== 0) && <span className={styles.pick}>{words.pick}</span>}{' '}
        {!isGraded && (
          <span className={styles.more}>
            <Button kind="plain" data-low="" onClick={() => onChoose()}>
              {words.show}
            </Button>
          </span>
        )}
      </legend>
      {choices.map((choice) => (
        <Button
          key={`${choice.node} ${choice.text}`}
          aria-label={choice.node === 0 ? undefined : nodeName(choice.node)}
          aria-pressed={isGraded ? choice === picked : undefined}
          onClick={() => pick(choice)}
        >
          {choice.node === 0 ? choice.text : choice.node}
        </Button>
      ))}
      {isGraded && (
        <Button kind="strong" disabled={picked === undefined} onClick={() => onChoose(picked)}>
          {words.submit}
        </Button>
      )}
    </fieldset>
  );
}

/** Returns a node's accessible name: its role, and how much of its election timeout is left. */
function useNodeName(): (id: NodeId) => string {
  const { screen, textView } = useText();
  const frame = useFrame();
  const session = useSession();
  const setup = useSetup();
  return (id) => {
    const node = nodeOf(frame.nodes, id);
    if (node === undefined) return screen.node(id);
    const left = timerMillis(node, session.now(), setup);
    return [screen.node(id), screen.role[roleOf(node)], ...(left === undefined ? [] : [textView.timer(left)])].join(', ');
  };
}

/** A node that is selected, by a click or its key, is the answer. That holds from the moment at which the question is shown. */
function useNodeAsAnswer(question: Question | undefined, onChoose: (choice: Choice) => void): void {
  const session = useSession();
  useLayoutEffect(
    () =>
      session.store.subscribe(({ selection }, before) => {
        if (selection === before.selection || selection?.type !== 'node') return;
        const choice = question?.choices.find(({ node }) => node === selection.node);
        if (choice === undefined) return;
        session.select(null);
        onChoose(choice);
      }),
    [session, question, onChoose],
  );
}
