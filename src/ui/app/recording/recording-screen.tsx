/** The screen for a run that was recorded elsewhere, such as server logs or an opened WAL. It can be stepped through, but not changed. */
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { RecordedSession, type Recording } from '#session';
import { useKeys } from '../../actions/keys/shortcut-listener.ts';
import { ScreenPage } from '../../controls/screens/screen-page.tsx';
import { Steps } from '../../playback/timeline/steps.tsx';
import { SessionContext, useSessionState, useText } from '../../session-context.tsx';
import { pressInRecording } from './recording-keys.ts';
import styles from './recording-screen.module.css';

/**
 * Returns a session that plays the recording, or undefined until there is one. When the recording changes, as it does with the language,
 * the new session starts at the frame that `firstFrame` returns for the old position.
 */
export function useRecordedSession(
  recording: Recording | undefined,
  firstFrame: (previous: number | undefined) => number,
): RecordedSession | undefined {
  const [session, setSession] = useState<RecordedSession>();
  const cursor = useRef<number>(undefined);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only another recording starts another session.
  useEffect(() => {
    if (recording === undefined) return undefined;
    const made = new RecordedSession(recording);
    made.seek(firstFrame(cursor.current));
    setSession(made);
    return () => {
      cursor.current = made.store.getState().cursor;
      made.dispose();
    };
  }, [recording]);
  return recording && session;
}

interface RecordingScreenProps {
  readonly session: RecordedSession;
  /** The accessible name. */
  readonly label: string;
  /** A `RecordingHead`. */
  readonly head: ReactNode;
  /** A `RecordedStage`, or other content in the grid area `stage`. */
  readonly stage: ReactNode;
  /** What happens in the frame shown. */
  readonly caption: ReactNode;
  readonly timeline: ReactNode;
  /** Stands beside the buttons, in place of the step's number. */
  readonly position?: string;
  /** The column beside the stage. */
  readonly details: ReactNode;
  /** Both columns hold tables. They are equally wide, and on a phone as tall as their content. */
  readonly hasTables?: boolean;
}

/** All parts are rendered with the recorded session as their session. */
export function RecordingScreen({
  session,
  label,
  head,
  stage,
  caption,
  timeline,
  position,
  details,
  hasTables = false,
}: RecordingScreenProps): ReactNode {
  const { narration } = useText().screen;
  return (
    <SessionContext value={session}>
      <ScreenPage label={label} className={styles.screen} data-tables={hasTables}>
        {head}
        <section className={styles.caption} aria-label={narration.label}>
          {caption}
        </section>
        {stage}
        <div className={styles.time}>
          {timeline}
          <Position label={position} />
        </div>
        <div className={styles.details}>{details}</div>
      </ScreenPage>
    </SessionContext>
  );
}

interface RecordingHeadProps {
  /** The way back. */
  readonly above: ReactNode;
  readonly title: ReactNode;
  /** Only screen readers get the title, because the way back already shows it. */
  readonly isTitleHidden?: boolean;
  /** The buttons. */
  readonly children?: ReactNode;
}

export function RecordingHead({ above, title, isTitleHidden, children }: RecordingHeadProps): ReactNode {
  return (
    <div className={styles.head}>
      <div className={styles.titles}>
        {above}
        <h1 className={isTitleHidden ? 'hidden-text' : undefined}>{title}</h1>
      </div>
      {children}
    </div>
  );
}

function Position({ label }: { readonly label: string | undefined }): ReactNode {
  const { transport } = useText().screen;
  const cursor = useSessionState((state) => state.cursor);
  const head = useSessionState((state) => state.head);
  useKeys(pressInRecording);
  return (
    <div className={styles.steps}>
      <Steps withEnds />
      <span className="number">{label ?? `${transport.step} ${cursor}/${head}`}</span>
    </div>
  );
}
