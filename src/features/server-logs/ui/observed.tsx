/** The real cluster on the recording screen. The route holds the moment: its time in `at`, and the line that reports it in `line`. */
import { type ReactNode, useEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { currentRoute, type Route, setRouteParameters, useRoute } from '#page/route.ts';
import type { RecordedSession, Recording } from '#session';
import { Announcer } from '#ui/controls/notices/announcer.tsx';
import { useWords } from '#ui/feature-text.ts';
import { RecordedStage, RecordingHead, RecordingScreen, RecordingViews, useRecordedSession } from '#ui/kit/recording.ts';
import { useFrame, useSessionState } from '#ui/session-context.tsx';
import type { ObservedFrames, Report } from '../core/index.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { frameText, frameTimeText, recordingOf } from '../view/index.ts';
import { ReportCrumbs } from './crumbs.tsx';
import { Evidence } from './evidence.tsx';
import { lineName, loadFrames, useIncident } from './incident.ts';
import styles from './observed.module.css';
import { Timeline } from './timeline.tsx';

/** Milliseconds of rest after which the address follows the playhead. */
const ADDRESS_DELAY = 400;

export function Observed({ report }: { readonly report: Report }): ReactNode {
  const text = useWords(LOGS_WORDS);
  const observed = useIncident((state) => state.observed);
  const { parameters } = useRoute();
  const at = Number.isFinite(Number(parameters.at)) ? Number(parameters.at) : report.from;
  useEffect(() => loadFrames(at), [at]);
  const recording = useMemo(() => observed && (recordingOf(text, report, observed) as Recording), [text, report, observed]);
  const session = useRecordedSession(recording, (previous = 0) => previous);
  return session && observed && <Screen session={session} report={report} observed={observed} at={at} />;
}

interface ScreenProps {
  readonly session: RecordedSession;
  readonly report: Report;
  readonly observed: ObservedFrames;
  readonly at: number;
}

function Screen({ session, report, observed, at }: ScreenProps): ReactNode {
  const text = useWords(LOGS_WORDS);
  const { serverLogs: words } = text;
  const now = observed.begin + useStore(session.store, ({ cursor }) => session.frame(cursor).time);
  // The ring shows the members, so the timeline needs no row for them.
  const leaderRow = useMemo(() => ({ ...report, members: [], partitions: [] }), [report]);
  useMomentInRoute(session, observed, at);
  return (
    <RecordingScreen
      session={session}
      label={words.stage.name}
      stage={<RecordedStage refusal={words.stage.recorded} />}
      head={<RecordingHead above={<ReportCrumbs title={words.stage.name} />} title={words.stage.name} isTitleHidden />}
      caption={<Caption report={report} observed={observed} />}
      timeline={<Timeline report={leaderRow} now={now} onChoose={(time) => session.seek(session.frameAt(time - observed.begin))} />}
      details={
        <div className={styles.details}>
          <RecordingViews label={words.stage.views} />
          <p className={styles.unknown}>{observed.isTrace ? words.stage.unknownInTrace : words.stage.unknown}</p>
        </div>
      }
    />
  );
}

/** Moves the playhead to the route's moment, and the route to the playhead. */
function useMomentInRoute(session: RecordedSession, observed: ObservedFrames, at: number): void {
  const route = useRoute();
  const written = useRef<Route>(undefined);
  useEffect(() => {
    if (route === written.current) return;
    const { frames, begin } = observed;
    const ofLine = frames.findIndex(({ line }) => line !== undefined && lineName(line) === route.parameters.line);
    session.seek(ofLine >= 0 ? ofLine : session.frameAt(at - begin));
  }, [session, observed, route, at]);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stop = session.store.subscribe(({ cursor }, before) => {
      const frame = observed.frames[cursor];
      if (cursor === before.cursor || frame === undefined) return;
      clearTimeout(timer);
      timer = setTimeout(() => {
        setRouteParameters({ at: `${Math.round(observed.begin + frame.time)}`, line: frame.line && lineName(frame.line) });
        written.current = currentRoute();
      }, ADDRESS_DELAY);
    });
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [session, observed]);
}

/** Shows the log line of the frame and its explanation. */
function Caption({ report, observed }: Pick<ScreenProps, 'report' | 'observed'>): ReactNode {
  const text = useWords(LOGS_WORDS);
  const { number } = useFrame();
  const playing = useSessionState((state) => state.playing);
  const frame = observed.frames[number];
  if (frame === undefined) return null;
  const sentence = frameText(text, frame);
  return (
    <>
      <p>
        <time className={styles.clock}>{frameTimeText(report, observed.begin, frame)}</time> {sentence}
      </p>
      {!playing && frame.line !== undefined && <Evidence key={number} places={[frame.line]} files={report.files} />}
      <Announcer text={sentence} step={number} />
    </>
  );
}
