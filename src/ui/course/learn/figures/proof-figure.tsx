/** A step of the safety proof in its chapter. The learner goes through its sentences, and must answer its questions to go on. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { Choice, CourseId } from '#scenario';
import { useText } from '../../../session-context.tsx';
import { countedActivities } from '../../lesson/chapter-progress.ts';
import type { Chapter } from '../../lesson/chapters.ts';
import { isDone, keepFirstTry, reach, stepReached, useProgress } from '../../lesson/progress.ts';
import { PROOF_FIGURES, type ProofScene, type ProofStop } from '../../lesson/proof/figures.ts';
import { proofTitle, questionAt, sentenceAt } from '../../lesson/proof/words.ts';
import type { ProofId } from '../../lesson/unit/pictures.ts';
import { usePlayedRun, usePreparedRuns } from '../../slides/pictures/played-run.ts';
import { pictureFragment } from '../../slides/pictures/scene.ts';
import { useIsDue } from '../../slides/pictures/visibility.ts';
import { ProofDrawing } from '../../slides/proof/drawing.tsx';
import { StatusMark } from '../activity-card.tsx';
import styles from './figure.module.css';
import { FigureFrame } from './figure-frame.tsx';

/** The figures that were left at their last stop during this visit. Stored progress starts a finished one again. */
const lastStops = new Set<ProofId>();

export function ProofFigure({ id, chapter }: { readonly id: ProofId; readonly chapter: Chapter }): ReactNode {
  const text = useText();
  const { course: words, language } = text;
  const progress = useProgress();
  const element = useRef<HTMLElement>(null);
  const figure = PROOF_FIGURES[id];
  const { stops } = figure;
  const last = stops.length - 1;
  const of: CourseId = { kind: 'lessons', id };
  const [{ at, isCorrect }, setPlace] = useState(() => ({
    at: lastStops.has(id) && isDone(progress, id) ? last : Math.min(stepReached(of), last),
    isCorrect: false,
  }));
  const stop = stops[at] as ProofStop;
  const mayPlay = useIsDue(element);
  usePreparedRuns(at === 0 ? [] : stops);
  const goTo = (next: number, isAnswer = false): void => {
    setPlace({ at: next, isCorrect: isAnswer });
    reach(of, next, next === last);
    lastStops[next === last ? 'add' : 'delete'](id);
  };
  const choose = ({ isRight }: Choice): void => {
    keepFirstTry(of, at, isRight, undefined);
    if (isRight) goTo(at + 1, true);
  };
  const texts = stops.flatMap((each, position) => {
    const question = questionAt(each, language);
    const verdict = questionAt(stops[position - 1], language) === undefined ? '' : words.right;
    return (
      question?.choices.map(({ reply }) => `${question.text} ${words.figure.wrong} ${reply}`) ?? `${verdict} ${sentenceAt(each, language)}`
    );
  });
  const isCounted = countedActivities(progress, chapter).some((each) => each.id === id);
  return (
    <div>
      <FigureFrame
        ref={element}
        id={id}
        kind="proof"
        title={isCounted ? proofTitle(text, figure) : `${proofTitle(text, figure)} · ${words.extraPractice}`}
        status={isDone(progress, id) && <StatusMark status="done" />}
        link={<LaboratoryLink scene={stop} mayPlay={mayPlay} origin={`&chapter=${chapter.id}&picture=${id}`} />}
        place={{ at, count: stops.length }}
        text={
          <>
            {isCorrect && <strong>{words.right} </strong>}
            {sentenceAt(stop, language)}
          </>
        }
        texts={texts}
        question={questionAt(stop, language)}
        onChoose={choose}
        onBack={() => goTo(at - 1)}
        onNext={() => goTo(at === last ? 0 : at + 1)}
      >
        <ProofDrawing figure={figure} stop={stop} mayPlay={mayPlay} />
      </FigureFrame>
      <details className={styles.argument}>
        <summary>{words.figure.wholeArgument}</summary>
        {stops.map((each) => 'sentence' in each && <p key={each.sentence}>{sentenceAt(each, language)}</p>)}
      </details>
    </div>
  );
}

interface LaboratoryLinkProps {
  readonly scene: ProofScene;
  readonly mayPlay: boolean;
  readonly origin: string;
}

function LaboratoryLink({ scene: { run: id, scene }, mayPlay, origin }: LaboratoryLinkProps): ReactNode {
  const { course: words } = useText();
  const run = usePlayedRun(id, mayPlay);
  const [fragment, setFragment] = useState<string>();
  useEffect(() => {
    let isWanted = true;
    if (typeof run === 'object') void pictureFragment(run, { run: id, scene }).then((link) => isWanted && setFragment(link));
    return () => {
      isWanted = false;
    };
  }, [run, id, scene]);
  return <a href={fragment && fragment + origin}>{words.figure.open}</a>;
}
