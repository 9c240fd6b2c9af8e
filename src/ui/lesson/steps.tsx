/** A lesson, step by step: a text over the picture, a question, a guess; then the run plays the answer. */

import { useEffect, useState } from 'react';
import type { NodeId } from '#raft';
import { type Choice, type LessonStep, type Place, placeAt, type Question, wantedAct } from '#scenario';
import { nodeOf } from '#sim';
import { roleOf, timerMillis } from '#view/frame';
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { useFrame, useSession, useSetup, useText } from '../session-context.tsx';
import { useGuess, useOnPage, usePoints } from '../stage/pointing.ts';
import { leaveLesson, openLesson } from '../state/open-lesson.ts';
import { openTab } from '../tabs.ts';
import { Announcer } from '../text/announcer.tsx';
import type { OpenRun } from './course-run.ts';
import { EditCopy } from './edit-copy.tsx';
import { End } from './end.tsx';
import { GoOn, useIsPointing } from './go-on.tsx';
import { HostBar } from './host-bar.tsx';
import styles from './lesson.module.css';
import { useAsking, useHidden, useStepView } from './mark.ts';
import { Next } from './next.tsx';
import { answerKept } from './progress.ts';
import { titleOf } from './titles.ts';
import { useLessonKeys } from './use-lesson-keys.ts';
import { submittedAnswer, useTaking } from './use-taking.ts';
import { verdictOf } from './verdict.ts';

export function Steps({ run }: { readonly run: OpenRun }) {
  const { steps, file, of, next } = run;
  const { course: words, views, screen } = useText();
  const taking = useTaking(run);
  const { place, state, goOn, goTo } = taking;
  const isHere = state === 'here';
  useHidden(file.course.hide ?? []);
  useOnPage('lesson', of.kind);
  // On the way what was said last stays.
  const shown = isHere || place.hasActed ? place.step : Math.max(0, place.step - 1);
  const step = steps[shown];
  const nextCommand = isHere ? wantedAct(run, place)?.command : undefined;
  const nextQuestion = isHere && nextCommand === undefined ? step?.question : undefined;
  useAsking(nextQuestion !== undefined);
  // After a wrong answer the correction is shown alone, and the next question or command waits until the learner continues.
  const [corrected, setCorrected] = useState<Place>();
  const asked = isHere && !place.hasActed && corrected !== place ? steps[place.step - 1]?.question : undefined;
  const isCorrecting = asked !== undefined && place.guess?.isRight === false;
  const question = isCorrecting ? undefined : nextQuestion;
  const wanted = isCorrecting ? undefined : nextCommand;
  useStepView(step, isHere);
  usePoints(wanted !== undefined && 'node' in wanted ? [wanted.node] : step?.points);
  useGuess(place.guess?.node || undefined);
  const isPointing = useIsPointing();
  const [isStaying, setStaying] = useState(false);
  const goesOnAlone = isPointing && !isStaying && !isCorrecting && isHere && wanted === undefined && shown < steps.length - 1;
  // Of an exercise only its answer is said, and the next one can be asked for.
  const following = of.kind === 'practice' && isHere && shown === steps.length - 1 ? next : undefined;
  const proceed = !isHere ? taking.resume : isCorrecting && (nextQuestion ?? nextCommand) !== undefined ? () => setCorrected(place) : goOn;
  const isAsked = question !== undefined || wanted !== undefined || step === undefined;
  useLessonKeys({
    onGoOn: isAsked || following !== undefined ? undefined : () => proceed(),
    onBack: () => goTo(placeAt(Math.max(0, shown - 1))),
  });
  return (
    <section className={styles.lesson} aria-label={words.label} data-stop={isHere ? `${place.step} ${place.hasActed}` : undefined}>
      <HostBar of={of} isAtEnd={step === undefined} />
      <Head run={run} shown={shown} onGo={(number) => goTo(placeAt(number))} />
      {step === undefined ? (
        <End run={run} />
      ) : (
        <>
          <Said
            asked={asked}
            step={step}
            prompt={
              wanted
                ? step.you?.text
                : question &&
                  [question.text, ...question.choices.map(({ node, text }) => (node === 0 ? text : screen.node(node)))].join('\n')
            }
            place={place}
            isHere={isHere}
            onAgain={taking.again}
            onStay={() => setStaying(true)}
          />
          <Next key={`${shown} ${place.hasActed} ${state} ${isStaying} ${isCorrecting}`}>
            {state === 'coming' && <p className={styles.watch}>{words.watch}</p>}
            {wanted !== undefined && <p className={styles.question}>{step.you?.text}</p>}
            {question !== undefined ? (
              <Choices
                question={question}
                isGraded={of.host?.onAnswer !== undefined}
                submitted={submittedAnswer(run, shown)}
                onChoose={goOn}
              />
            ) : following !== undefined ? (
              <Button kind="strong" onClick={() => openLesson(following)}>
                {words.another}
                <Icon name="forward" />
              </Button>
            ) : (
              state !== 'coming' && (
                <GoOn
                  label={wanted !== undefined ? words.doIt : shown === 0 && isHere ? views.start : words.goOn}
                  text={goesOnAlone ? textOf(step) : undefined}
                  onGoOn={() => proceed()}
                  onStay={() => setStaying(true)}
                />
              )
            )}
          </Next>
        </>
      )}
    </section>
  );
}

/** A scene without a note shows its name instead. */
function textOf({ name, note, question, inside }: LessonStep): string {
  return note === '' && question === undefined && inside === undefined ? name : note;
}

interface HeadProps {
  readonly run: OpenRun;
  readonly shown: number;
  readonly onGo: (step: number) => void;
}

function Head({ run, shown, onGo }: HeadProps) {
  const text = useText();
  const { course: words } = text;
  const { steps, of } = run;
  // What is seen inside a node belongs to the scene before it.
  const scenes = steps.flatMap(({ inside }, i) => (inside === undefined ? [i] : []));
  // The scene after a question reveals its answer.
  const unanswered = of.host?.onAnswer === undefined ? -1 : steps.findIndex(({ question }, i) => question && !answerKept(of, i));
  return (
    <header className={styles.head}>
      <h2>{titleOf(text, run)}</h2>
      <ol className={styles.dots}>
        {scenes.map((i, place) => {
          const end = scenes[place + 1] ?? steps.length;
          const answer = steps.slice(i, end).flatMap((_step, more) => answerKept(of, i + more) ?? [])[0];
          const label = [words.step(place + 1, scenes.length), ...(answer === undefined ? [] : [words.answers[answer]])].join(', ');
          return (
            <li key={i}>
              <button
                type="button"
                aria-label={label}
                title={label}
                aria-current={i <= shown && shown < end ? 'step' : undefined}
                disabled={unanswered >= 0 && i > unanswered}
                data-low=""
                data-past={i < shown}
                data-answer={answer}
                onClick={() => onGo(i)}
              />
            </li>
          );
        })}
      </ol>
      {of.source === undefined && <EditCopy of={of} inHead />}
      <Button kind="icon" label={words.back} disabled={shown === 0} onClick={() => onGo(shown - 1)}>
        <Icon name="back" />
      </Button>
      <Button kind="icon" label={words.leave} onClick={leaveLesson}>
        <Icon name="close" />
      </Button>
    </header>
  );
}

interface SaidProps {
  /** The question that this step answers, while its verdict is shown. */
  readonly asked: Question | undefined;
  readonly step: LessonStep;
  /** The learner's task, or the question with its choices. */
  readonly prompt: string | undefined;
  readonly place: Place;
  readonly isHere: boolean;
  readonly onAgain: () => void;
  readonly onStay: () => void;
}

/** The verdict on the previous question, and the text of the step. */
function Said({ asked, step, prompt, place: { guess, step: number, hasActed }, isHere, onAgain, onStay }: SaidProps) {
  const text = useText();
  const { course: words } = text;
  // In the picture of a node many things could be meant.
  const named = step.inside === undefined ? '' : words.named(step.name);
  const verdict = asked === undefined ? '' : verdictOf(text, asked, guess);
  const reply = asked === undefined || guess === undefined || guess.isRight ? '' : guess.reply;
  return (
    <div className={styles.said}>
      {asked !== undefined && !guess?.isRight && <p className={styles.asked}>{asked.text}</p>}
      <p>
        {verdict !== '' && <strong>{verdict} </strong>}
        {reply !== '' && `${reply} `}
        {named !== '' && <strong>{named} </strong>}
        {textOf(step)}{' '}
        {asked !== undefined && (
          <span className={styles.more}>
            <Button kind="plain" onClick={onAgain}>
              {words.again}
            </Button>
            <Button
              kind="plain"
              data-needs-page=""
              onClick={() => {
                onStay();
                openTab('why');
              }}
            >
              {words.why}
            </Button>
          </span>
        )}
      </p>
      <Announcer
        text={isHere ? [...(hasActed ? [] : [verdict, reply, named, textOf(step)]), prompt].filter(Boolean).join(' ') : ''}
        step={2 * number}
      />
    </div>
  );
}

interface ChoicesProps {
  readonly question: Question;
  /** The learner picks a choice and then submits it, so that no single click or key costs a point. */
  readonly isGraded: boolean;
  /** The answer that counts, if the question has been answered before. */
  readonly submitted: { readonly choice: Choice | undefined } | undefined;
  /** Without a choice the answer is only shown. */
  readonly onChoose: (choice?: Choice) => void;
}

function Choices({ question, isGraded, submitted, onChoose }: ChoicesProps) {
  const { course: words } = useText();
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

/** What the eye sees of a node: its role, and how much of its election timeout is left. */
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

/** A node that is selected, by a click or its key, is the answer. */
function useNodeAsAnswer(question: Question | undefined, onChoose: (choice: Choice) => void): void {
  const session = useSession();
  useEffect(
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
