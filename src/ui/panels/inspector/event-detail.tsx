/** One event of the run: what happened, and a jump to it. */

import { Button } from '../../controls/button.tsx';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { describeEvent } from '../../state/steps/step.ts';
import { Fact } from './cluster-panel.tsx';
import styles from './panels.module.css';

export function EventDetail({ frame: number }: { readonly frame: number }) {
  const session = useSession();
  const text = useText();
  const { screen, stage } = text;
  const cursor = useSessionState((state) => state.cursor);
  const frame = session.frame(number);
  const { headline, reason } = describeEvent(session, number, text, true);
  return (
    <>
      <h3 className={styles.title}>{screen.events.row(number)}</h3>
      <p>{headline}</p>
      {reason !== undefined && <p>{reason}</p>}
      <dl className={styles.facts}>
        <Fact name={stage.eventDetail.time}>{screen.millis(frame.time)}</Fact>
      </dl>
      {cursor !== number && (
        <div className={styles.actions}>
          <Button onClick={() => session.seek(number)}>{stage.eventDetail.go}</Button>
        </div>
      )}
    </>
  );
}
