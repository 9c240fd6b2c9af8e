/** The real cluster on the page's own stage, in place of the run that is open: what the logs tell can be looked at, not changed. */
import { useEffect, useRef, useState } from 'react';
import { RecordedSession, type Recording } from '#session';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { useMarks } from '#ui/layout/page-marks.ts';
import { SessionContext, useFrame, useSession, useSessionState } from '#ui/session-context.tsx';
import { RecordedStage } from '#ui/stage/recorded-stage.tsx';
import { Announcer } from '#ui/text/announcer.tsx';
import { Steps } from '#ui/timeline/transport.tsx';
import type { ObservedFrames, Report } from '../core/index.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { clockOf, findingText, fineClockOf, recordingOf, saidText } from '../view/index.ts';
import { Evidence } from './evidence.tsx';
import { leaveStage, showReport, useIncident } from './incident.ts';
import { WithMoments } from './moment.tsx';
import styles from './observed.module.css';
import { useObservedKeys } from './observed-keys.ts';
import { ReportDialog } from './report.tsx';
import { Timeline } from './timeline.tsx';
import { Views } from './views.tsx';

export function Observed() {
  const simulated = useSession();
  const { report, observed, isOpen } = useIncident();
  const session = useRecorded(report, observed);
  useEffect(() => {
    simulated.pause();
    // Back from here it is no first visit any more.
    simulated.store.setState({ isFirst: false });
  }, [simulated]);
  return (
    <>
      {session !== undefined && report !== undefined && observed !== undefined && (
        <SessionContext value={session}>
          <Screen session={session} report={report} observed={observed} />
        </SessionContext>
      )}
      {/* It plays the incident in the simulator, so it is not of this run. */}
      {report !== undefined && isOpen && <ReportDialog report={report} />}
    </>
  );
}

/** Made anew in another language, at the same place. */
function useRecorded(report: Report | undefined, observed: ObservedFrames | undefined): RecordedSession | undefined {
  const text = useWords(LOGS_WORDS);
  const moment = useIncident((state) => state.moment);
  const [session, setSession] = useState<RecordedSession>();
  const cursor = useRef<number>(undefined);
  useEffect(() => {
    if (report === undefined || observed === undefined) return;
    const made = new RecordedSession(recordingOf(text, report, observed) as Recording);
    if (cursor.current !== undefined) made.seek(cursor.current);
    setSession(made);
    return () => {
      cursor.current = made.store.getState().cursor;
      made.dispose();
    };
  }, [text, report, observed]);
  useEffect(() => {
    if (session === undefined || observed === undefined || moment === undefined) return;
    const { file, line } = moment.line ?? {};
    const said = observed.frames.findIndex((frame) => frame.line !== undefined && frame.line.line === line && frame.line.file === file);
    session.seek(said >= 0 ? said : session.frameAt(moment.at - observed.begin));
  }, [session, observed, moment]);
  return session;
}

interface ScreenProps {
  readonly session: RecordedSession;
  readonly report: Report;
  readonly observed: ObservedFrames;
}

function Screen({ session, report, observed }: ScreenProps) {
  const text = useWords(LOGS_WORDS);
  const { serverLogs: words } = text;
  const [main] = report.findings;
  const root = useMarks(session);
  useObservedKeys(session);
  const now = observed.begin + useFrame().time;
  return (
    <main ref={root} className={styles.screen} aria-label={words.stage.name}>
      <header className={styles.head}>
        <h1>
          {main === undefined ? (
            words.stage.name
          ) : (
            <WithMoments text={findingText(text, main, clockOf(report)).says} at={main.from} line={main.proof[0]} report={report} />
          )}
        </h1>
        <div className={styles.ways}>
          <Button onClick={() => showReport(true)}>{words.stage.report}</Button>
          <Button kind="strong" onClick={leaveStage}>
            {words.stage.leave}
          </Button>
        </div>
      </header>
      <RecordedStage refusal={words.stage.recorded} />
      <Said report={report} observed={observed} />
      <div className={styles.time}>
        <Timeline report={report} now={now} onChoose={(at) => session.seek(session.frameAt(at - observed.begin))} />
        <Place />
      </div>
      <Views />
    </main>
  );
}

/** What the line says that the frame shown is made of, and the line. */
function Said({ report, observed }: Pick<ScreenProps, 'report' | 'observed'>) {
  const text = useWords(LOGS_WORDS);
  const { stage } = text.serverLogs;
  const { number } = useFrame();
  const playing = useSessionState((state) => state.playing);
  const frame = observed.frames[number];
  if (frame === undefined) return null;
  const said = saidText(text, frame);
  return (
    <section className={styles.said} aria-label={text.screen.narration.label}>
      <p className={styles.sentence}>
        <time>{fineClockOf(report)(observed.begin + frame.time)}</time> {said}
      </p>
      {!playing && frame.line !== undefined && <Evidence key={number} places={[frame.line]} files={report.files} />}
      <p className={styles.unknown}>{observed.isTrace ? stage.unknownInTrace : stage.unknown}</p>
      <Announcer text={said} step={number} />
    </section>
  );
}

function Place() {
  const { transport } = useWords(LOGS_WORDS).screen;
  const { cursor, head } = useSessionState((state) => state);
  return (
    <div className={styles.steps}>
      <Steps />
      <span className="number">
        {transport.step} {cursor}/{head}
      </span>
    </div>
  );
}
