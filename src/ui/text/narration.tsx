/** What just happened, in a sentence, with its reason and what follows; and what is about to happen. */

import { narrate } from '#view/narrate';
import { Button } from '../controls/button.tsx';
import { useFrame, useSession, useSessionState, useShownTime, useText } from '../session-context.tsx';
import { useShownFrame } from '../state/shown-frame.ts';
import { askWhy } from '../why/asking.ts';
import { useDifference } from '../why/use-difference.ts';
import { Announcer } from './announcer.tsx';
import styles from './narration.module.css';

export function Narration() {
  const text = useText();
  const [frame, previous] = useShownFrame();
  const { what, because, so } = narrate(frame, previous, text);
  const session = useSession();
  const difference = useDifference();
  const words = text.screen.narration;
  return (
    <section className={styles.narration} aria-label={words.label}>
      <div className={styles.line}>
        <p className={styles.what}>{what}</p>
        <Button className={styles.ask} label={text.layout.ask.title} onClick={() => askWhy(session)}>
          {text.layout.ask.button}
        </Button>
      </div>
      {(because !== undefined || so !== undefined) && (
        <p className={styles.why}>{text.screen.sentences([because, so].filter((each) => each !== undefined))}</p>
      )}
      {difference !== undefined && <p className={styles.difference}>{difference}</p>}
      <Upcoming />
      <Announcer text={what} step={frame.number} />
    </section>
  );
}

function Upcoming() {
  const session = useSession();
  const { screen } = useText();
  const now = useShownTime(useFrame());
  const upcoming = useSessionState(() => {
    const next = session.upcoming();
    return next === undefined ? undefined : `${next.type} ${next.node} ${next.time}`;
  });
  const words = screen.narration;
  const next = upcoming === undefined ? undefined : session.upcoming();
  return (
    <p className={styles.next}>
      {next === undefined
        ? words.quiet
        : words.line(words.next, words.inTime(words.upcoming[next.type](next.node), screen.millis(Math.max(0, next.time - now))))}
    </p>
  );
}
