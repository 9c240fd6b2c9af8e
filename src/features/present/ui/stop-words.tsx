/** The text of a presented lesson: a scene with its note, or a question with its choices. */

import type { ReactNode } from 'react';
import { type AudienceAnswer, type CourseRun, decisionWords, saidIn, situationText } from '#scenario';
import { isPaced } from '#session';
import { SlidePlace, SlideTitle } from '#ui/controls/slide-frame.tsx';
import { useWords } from '#ui/feature-text.ts';
import { nextTitleOf, titleOf, useLessonOnStage, withWholeAssignments } from '#ui/kit/lesson.ts';
import { useIsOnTheWay } from '#ui/kit/stage.tsx';
import { useSessionState, useText } from '#ui/session-context.tsx';
import { COURSE_WORDS } from '#view/text';
import cards from './card.module.css';
import { useSlideNarration } from './playback-words.ts';
import styles from './present.module.css';
import { type PresentedStop, usePresentedStop } from './presented-lesson.ts';
import { outcomeWithLines, SlideNarrationAnnouncer, SlideOutcome } from './slide-outcome.tsx';

export function StopWords() {
  const { screen } = useText();
  const scene = usePresentedStop();
  useLessonOnStage(scene);
  const stop = scene?.step && `${scene.run.steps.indexOf(scene.step)} ${scene.isAsked}`;
  return (
    <section
      className={styles.words}
      aria-label={screen.narration.label}
      data-lesson=""
      data-spoken=""
      data-stop={stop}
      data-narrates={scene?.isAtStop === false}
    >
      {scene?.isAtStop === false && <Narration />}
      {scene?.isAtStop && (scene.isAsked ? <Asked {...scene} /> : <Told {...scene} />)}
    </section>
  );
}

/** Between stops, the caption describes the step that is shown. */
function Narration(): ReactNode {
  const narration = useSlideNarration();
  const isOnTheWay = useIsOnTheWay();
  const { headline, reason, event, skipped } = narration;
  // At a constant speed, as between two stops, the sentences would pass too quickly to be read.
  const isHurrying = useSessionState((state) => state.playing && !isPaced(state));
  const outcome = outcomeWithLines(narration);
  const sentences = isHurrying ? [] : [reason?.text, event?.text ?? skipped];
  return (
    <>
      {outcome === undefined ? (
        <>
          <SlideTitle as="p" text={headline.text} isPassing={isOnTheWay} />
          {!isHurrying && <p className={styles.sentence}>{sentences.filter(Boolean).join(' ')}</p>}
        </>
      ) : (
        <SlideOutcome outcome={outcome} />
      )}
      <SlideNarrationAnnouncer narration={narration} sentences={sentences} />
    </>
  );
}

function Asked({ question, answers }: PresentedStop) {
  const { present, language } = useText();
  return (
    <>
      {question?.decision && <p className="hidden-text">{situationText(decisionWords(language), question.decision)}</p>}
      <SlideTitle as="p" text={withWholeAssignments(question?.text) ?? ''} />
      {question?.choices.some(({ node }) => node !== 0) ? <p className={styles.sentence}>{present.fingers}</p> : <Answers of={answers} />}
    </>
  );
}

/** Four choices with more characters than this stand in two columns. */
const ONE_ROW = 64;

function Answers({ of }: { readonly of: readonly AudienceAnswer[] }) {
  const { present } = useText();
  const isPaired = of.length === 4 && of.map(({ text }) => text).join('').length > ONE_ROW;
  return (
    <ol className={styles.choices} data-paired={isPaired}>
      {of.map(({ name, text }) => (
        <li key={name}>
          {text !== '' && (
            <b className={cards.card} data-card={name}>
              {name}
            </b>
          )}
          {text || present.nodes(name)}
        </li>
      ))}
    </ol>
  );
}

function Told({ run, step, isEnd, answers }: PresentedStop) {
  const text = useText();
  const { present } = text;
  const { steps } = run;
  if (isEnd) return <End run={run} />;
  const title = step?.name || titleOf(text, run);
  const right = answers.filter(({ isRight }) => isRight);
  return (
    <>
      <SlideTitle as="p" text={title} />
      {step !== undefined && <SlidePlace>{present.beat(steps.indexOf(step) + 1, steps.length)}</SlidePlace>}
      {right.length > 0 && (
        <div className={styles.answer}>
          {present.answer} <Answers of={right} />
        </div>
      )}
      <p className={styles.sentence}>
        {step === undefined ? saidIn(run.file.course.goal ?? '', run.file, text.language) : withWholeAssignments(step.note)}
      </p>
    </>
  );
}

/** The last slide of a lesson, which names the next one. */
function End({ run }: { readonly run: CourseRun }) {
  const text = useWords(COURSE_WORDS);
  const { course, present } = text;
  const next = nextTitleOf(text, run);
  const line = next === undefined ? course.done : present.nextLesson(next);
  return (
    <>
      <SlideTitle as="p" text={present.lessonEnd} />
      <p className={styles.sentence}>{line}</p>
    </>
  );
}
