/** The parts of a challenge's goal, each marked as met or unmet, and for how long a timed goal has held. */

import { type GoalProgress, type ScenarioFile, saidIn } from '#scenario';
import type { VirtualTime } from '#sim';
import { COURSE_WORDS } from '#view/text';
import { TextButton } from '../../../controls/button.tsx';
import { Icon } from '../../../controls/icon.tsx';
import { useWords } from '../../../feature-text.ts';
import { challengeControls } from '../../../state/commands/challenge-controls.ts';
import styles from '../lesson.module.css';
import own from './challenge.module.css';

interface GoalChecklistProps {
  readonly file: ScenarioFile;
  readonly progress: GoalProgress;
}

/** The key of the item that says for how long the goal has held. */
const HELD = -1;

/** Rounds down to a tenth, so that a goal never appears complete before it is. */
function seconds(micros: VirtualTime): string {
  return (Math.floor(micros / 100_000) / 10).toFixed(1);
}

export function GoalChecklist({ file, progress: { met, heldMicros } }: GoalChecklistProps) {
  const { course: words, language } = useWords(COURSE_WORDS);
  const { parts = [], micros = 0 } = file.course.reached ?? {};
  const { skipToVerdict } = challengeControls.useValue();
  const items = [
    ...parts.flatMap(({ name }, i) => (name === '' ? [] : [{ key: i, text: saidIn(name, file, language), isMet: met[i] === true }])),
    ...(micros === 0 ? [] : [{ key: HELD, text: words.held(seconds(heldMicros), `${micros / 1_000_000}`), isMet: heldMicros >= micros }]),
  ];
  if (items.length === 0) return null;
  return (
    <ul className={styles.parts} aria-label={words.parts.label}>
      {items.map(({ key, text, isMet }) => (
        <li key={key} data-met={isMet}>
          <Icon name={isMet ? 'checked' : 'unchecked'} size={16} />
          <span className="hidden-text">{isMet ? words.parts.met : words.parts.unmet} </span>
          {text}
          {key === HELD && skipToVerdict !== undefined && (
            <TextButton data-low="" className={own.skip} onClick={() => void skipToVerdict()}>
              {words.skipWait}
            </TextButton>
          )}
        </li>
      ))}
    </ul>
  );
}
