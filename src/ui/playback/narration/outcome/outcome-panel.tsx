/** The whole outcome of the step shown. At a step that states none, it is the summary so far. */

import type { ReactNode } from 'react';
import { describeOutcome, hasOutcomes, outcomeAt, outcomeStart } from '#view/step';
import { canSkipToOutcome } from '../../../actions/time/skip.ts';
import { useFrame, useSession, useText } from '../../../session-context.tsx';
import { useScenes } from '../../../state/scene.ts';
import { useStageScene } from '../../../state/stage-scene.ts';
import { narratedRun } from '../../../state/step.ts';
import { Sentence } from '../sentence.tsx';
import styles from './outcome.module.css';
import { OutcomeActions } from './outcome-actions.tsx';
import { OutcomeLines } from './outcome-lines.tsx';

export function OutcomePanel(): ReactNode {
  const session = useSession();
  const text = useText();
  const { number } = useFrame();
  useScenes();
  useStageScene();
  if (!hasOutcomes(session.setup())) return <p className={styles.panel}>{text.summary.unsupported}</p>;
  if (!canSkipToOutcome(session)) return <p className={styles.panel}>{text.summary.unavailable}</p>;
  const run = narratedRun(session);
  const stated = outcomeAt(run, number);
  const outcome = describeOutcome(run, stated ?? { from: outcomeStart(run, number), to: number, state: undefined }, text, {
    isWhole: true,
  });
  return (
    <div className={styles.panel}>
      {/* The narration has the headline of a stated outcome. */}
      <h2 data-violation={outcome.hasViolation} className={stated && 'hidden-text'}>
        <Sentence>{outcome.headline}</Sentence>
      </h2>
      <OutcomeLines lines={outcome.lines} />
      <p className={styles.since}>
        {outcome.since} <OutcomeActions outcome={outcome} />
      </p>
    </div>
  );
}
