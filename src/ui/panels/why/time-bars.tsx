/** Shows where the time went, as one stacked bar for the request that a step is about, and one for its outage. */
import type { ReactNode } from 'react';
import { WHY_WORDS } from '#view/text';
import { type TimeSpent, timeSpentAt } from '#view/why';
import { useWords } from '../../feature-text.ts';
import { useSession } from '../../session-context.tsx';
import { useReachedStep } from '../../state/steps/asking.ts';
import { useStep } from '../../state/steps/step.ts';
import styles from './time-bars.module.css';
import why from './why.module.css';

export function TimeBars(): ReactNode {
  const text = useWords(WHY_WORDS);
  const { frame, newsFrom } = useStep();
  const steps = { since: newsFrom(), step: frame.number, reached: useReachedStep(frame.number) };
  return timeSpentAt(useSession(), steps, text).map((spent) => <TimeBar key={spent.title} {...spent} />);
}

function TimeBar({ title, parts }: TimeSpent): ReactNode {
  return (
    <div className={styles.time} data-part="time-bar">
      <h3 className={why.subheading}>{title}</h3>
      <div className={styles.bar} aria-hidden="true">
        {parts.map(({ kind, start, length }) => (
          <span key={start} data-kind={kind} style={{ flexGrow: length }} />
        ))}
      </div>
      <ol>
        {parts.map(({ kind, start, time, text }) => (
          <li key={start}>
            <span data-kind={kind} />
            <b>{time}</b> {text}
          </li>
        ))}
      </ol>
    </div>
  );
}
