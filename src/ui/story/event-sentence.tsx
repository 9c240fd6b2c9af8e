/** What the event of the frame shown was, in one small sentence. While a story is played: the event that the headline is about, so that it can be read. */
import type { Moment } from '#sim';
import { narrate } from '#view/narrate';
import { lineAsked } from '#view/story';
import { useSession, useSessionState, useText } from '../session-context.tsx';
import { useShownFrame } from '../state/shown-frame.ts';
import { askDifference, askWhy } from '../why/asking.ts';
import { useDifference } from '../why/use-difference.ts';
import styles from './story.module.css';

/** Their headline says what happened and to whom, so that the sentence goes on from there. */
const TOLD: ReadonlySet<Moment['type']> = new Set<Moment['type']>([
  ...(['candidate', 'crash', 'fault', 'heal', 'machine', 'partition', 'pause', 'resume', 'step-down', 'typed', 'win', 'write'] as const),
]);

/** `silent`: the headline has gone on to the missing heartbeats, and is about no event. */
export function EventSentence({ silent }: { readonly silent: boolean }) {
  const session = useSession();
  const text = useText();
  const isTold = useSessionState(({ playing, byMeaning }) => playing && byMeaning);
  const { moment, isPrelude } = useSessionState((state) => state.telling);
  const held = isTold ? moment?.frame : undefined;
  const [frame, previous] = useShownFrame(held);
  const difference = useDifference();
  // What comes before the first scene is passed over too quickly to be read.
  if (isTold && (isPrelude || silent)) return <p className={styles.event} />;
  // Under an answer stands what was asked.
  const asked = isTold && moment !== null ? lineAsked(moment, session.moments(), (number) => session.frame(number)) : undefined;
  const { what, because, so } = narrate(frame, previous, text);
  const goesOn = held !== undefined && moment?.parts.length === 1 && TOLD.has(moment.type);
  // The end of a fault has no more to it than its sentence.
  const hasMore = because !== undefined || so !== undefined || moment?.type !== 'fault';
  const told = asked !== undefined ? [asked] : goesOn && hasMore ? [because, so] : [what, because];
  const said = told.filter((each) => each !== undefined);
  if (said.length === 0) return <p className={styles.event} />;
  return (
    <div className={styles.event}>
      <div className={styles.line}>
        <p className={styles.sentence}>{text.screen.sentences(said)}</p>
        {difference !== undefined && (
          <button type="button" className={styles.why} data-needs-page="" title={difference} onClick={() => askDifference(session)}>
            {text.differences.title}
          </button>
        )}
        {frame.number > 0 && (
          <button
            type="button"
            className={styles.why}
            data-needs-page=""
            title={text.layout.ask.title}
            onClick={() => {
              if (held !== undefined) session.seek(frame.number);
              askWhy(session);
            }}
          >
            {text.layout.ask.button}
          </button>
        )}
      </div>
    </div>
  );
}
