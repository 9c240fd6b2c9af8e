/** A lesson, step by step: a text over the picture, a question, a guess; then the run plays the answer. */

import { type ReactNode, useState } from 'react';
import { decisionWords, type LessonStep, type Place, placeAt, type Question, situationText, wantedAct } from '#scenario';
import type { Catalogue } from '#view/text';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { Announcer } from '../../controls/notices/announcer.tsx';
import { useText } from '../../session-context.tsx';
import { openLesson } from '../../state/open-lesson.ts';
import { useShowScene } from '../../state/stage-scene.ts';
import { openTab } from '../../tabs.ts';
import { DecisionBoard } from '../decision/board.tsx';
import { Choices } from './choices.tsx';
import { chapterRunSource } from './course-content.ts';
import type { OpenRun } from './course-run.ts';
import { BackToQuestion, DecisionStep } from './decision-step.tsx';
import { End } from './end.tsx';
import { FreePlay } from './free-play.tsx';
import { GoOn, useIsPointing } from './go-on.tsx';
import { Head } from './head.tsx';
import { HostBar } from './host-bar.tsx';
import styles from './lesson.module.css';
import { useStepScene } from './lesson-scene.ts';
import { Next } from './next.tsx';
import { useLessonKeys } from './use-lesson-keys.ts';
import { submittedAnswer, type Taking, useTaking } from './use-taking.ts';
import { verdictOf } from './verdict.ts';

export function Steps({ run }: { readonly run: OpenRun }): ReactNode {
  const taking = useTaking(run);
  return taking.isFreePlay ? <FreePlay /> : <Step run={run} taking={taking} />;
}

function Step({ run, taking }: { readonly run: OpenRun; readonly taking: Taking }): ReactNode {
  const { steps, file, of, next } = run;
  const text = useText();
  const { place, state, goOn, goTo } = taking;
  const [firstPlace] = useState(place);
  const isHere = state === 'here';
  // On the way what was said last stays.
  const shown = isHere || place.hasActed ? place.step : Math.max(0, place.step - 1);
  const step = steps[shown];
  const nextCommand = isHere ? wantedAct(run, place)?.command : undefined;
  const nextQuestion = isHere && nextCommand === undefined ? step?.question : undefined;
  // After a wrong answer the correction is shown alone, and the next question or command waits until the learner continues.
  const [corrected, setCorrected] = useState<Place>();
  const asked = isHere && !place.hasActed && corrected !== place ? steps[place.step - 1]?.question : undefined;
  const isCorrecting = asked !== undefined && place.guess?.isRight === false;
  const question = isCorrecting ? undefined : nextQuestion;
  const wanted = isCorrecting ? undefined : nextCommand;

  const isGraded = of.host?.onAnswer !== undefined;
  useShowScene({
    ...useStepScene({ step, scenes: steps, isMoving: !isHere, isAsked: true }),
    hidden: file.course.hide ?? [],
    outlined: wanted !== undefined && 'node' in wanted ? [wanted.node] : (step?.points ?? []),
    guess: place.guess?.node || undefined,
    isAsking: nextQuestion !== undefined,
    isDeciding: question?.decision !== undefined,
  });
  // A rule needs more than its reading time, so rounds and their mistakes always wait.
  const mayGoOn = useIsPointing() && of.kind !== 'decide' && of.kind !== 'harm';
  const [isStaying, setStaying] = useState(false);
  const goesOnAlone = mayGoOn && !isStaying && !isCorrecting && isHere && wanted === undefined && shown < steps.length - 1;
  // Of an exercise only its answer is said, and the next one can be asked for.
  const following = of.kind === 'practice' && isHere && shown === steps.length - 1 ? next : undefined;
  const proceed = !isHere ? taking.resume : isCorrecting && (nextQuestion ?? nextCommand) !== undefined ? () => setCorrected(place) : goOn;
  const isHarmShown = of.returnsTo !== undefined && shown === steps.length - 1;
  const isAsked = isHarmShown || question !== undefined || wanted !== undefined || step === undefined;
  const onBack = (): void => goTo(placeAt(Math.max(0, shown - 1)));
  useLessonKeys({ onGoOn: isAsked || following !== undefined ? undefined : () => proceed(), onBack });
  return (
    <section className={styles.lesson} aria-label={text.course.label} data-stop={isHere ? `${place.step} ${place.hasActed}` : undefined}>
      <HostBar of={of} isAtEnd={step === undefined} />
      <Head run={run} shown={shown} onGo={(number) => goTo(placeAt(number))} />
      {step === undefined ? (
        <End run={run} />
      ) : (
        <>
          <Said
            asked={asked}
            step={step}
            showsName={of.kind === 'misconceptions' || chapterRunSource(of.id) !== undefined}
            prompt={wanted ? step.you?.text : question && promptOf(text, question, isGraded)}
            place={place}
            isHere={isHere}
            onAgain={taking.again}
            onStay={() => setStaying(true)}
          />
          {question?.decision !== undefined && isGraded && <DecisionBoard situation={question.decision} />}
          {question?.decision !== undefined && !isGraded ? (
            <DecisionStep run={run} step={shown} question={question} onGoOn={goOn} />
          ) : (
            <Next key={`${shown} ${place.hasActed} ${state} ${isStaying} ${isCorrecting}`} isOpening={place === firstPlace}>
              {state === 'coming' && <p className={styles.watch}>{text.course.watch}</p>}
              {wanted !== undefined && <p className={styles.question}>{step.you?.text}</p>}
              {question !== undefined ? (
                <Choices question={question} isGraded={isGraded} submitted={submittedAnswer(run, shown)} onChoose={goOn} />
              ) : following !== undefined ? (
                <Button kind="strong" onClick={() => openLesson(following)}>
                  {text.course.another}
                  <Icon name="forward" />
                </Button>
              ) : (
                state !== 'coming' &&
                !isHarmShown && (
                  <GoOn
                    label={wanted !== undefined ? text.course.doIt : shown === 0 && isHere ? text.views.start : text.course.goOn}
                    text={goesOnAlone ? textOf(step) : undefined}
                    onGoOn={() => proceed()}
                    onStay={() => setStaying(true)}
                  />
                )
              )}
              {state !== 'coming' && <BackToQuestion of={of} isMain={isHarmShown} />}
            </Next>
          )}
        </>
      )}
    </section>
  );
}

/** A question as it is spoken. A decision has choices only where it is graded. */
function promptOf({ screen, language }: Catalogue, { text, choices, decision }: Question, isGraded: boolean): string {
  const offered =
    decision !== undefined && !isGraded ? [] : choices.map((choice) => (choice.node === 0 ? choice.text : screen.node(choice.node)));
  return [...(decision === undefined ? [] : [situationText(decisionWords(language), decision)]), text, ...offered].join('\n');
}

/** A scene without a note shows its name instead. */
function textOf({ name, note, question, inside }: LessonStep): string {
  return note === '' && question === undefined && inside === undefined ? name : note;
}

interface SaidProps {
  /** The question that this step answers, while its verdict is shown. */
  readonly asked: Question | undefined;
  readonly step: LessonStep;
  /** The note relies on the scene's name, as on a slide of a lecture or in a misconception. */
  readonly showsName: boolean;
  /** The learner's task, or the question with its choices. */
  readonly prompt: string | undefined;
  readonly place: Place;
  readonly isHere: boolean;
  readonly onAgain: () => void;
  readonly onStay: () => void;
}

/** The verdict on the previous question, and the text of the step. */
function Said({ asked, step, showsName, prompt, place: { guess, step: number, hasActed }, isHere, onAgain, onStay }: SaidProps) {
  const text = useText();
  const { course: words } = text;
  // In the picture of a node many things could be meant.
  const named = step.inside !== undefined || (showsName && step.note !== '') ? words.named(step.name) : '';
  const { mistake, answer = '' } = asked === undefined ? {} : verdictOf(text, asked, guess);
  return (
    <div className={styles.said}>
      {asked !== undefined && asked.decision === undefined && !guess?.isRight && <p className={styles.asked}>{asked.text}</p>}
      {mistake !== undefined && (
        <p className={styles.mistake}>
          <strong>{mistake.chosen}</strong> {mistake.reply}
        </p>
      )}
      <p>
        {answer !== '' && <strong>{answer} </strong>}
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
        text={
          isHere
            ? [...(hasActed ? [] : [mistake?.chosen, mistake?.reply, answer, named, textOf(step)]), prompt].filter(Boolean).join(' ')
            : ''
        }
        step={2 * number}
      />
    </div>
  );
}
