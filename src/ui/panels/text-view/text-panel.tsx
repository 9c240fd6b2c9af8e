/** The whole state as text: headings and nested lists, at the step shown; while it plays, anew once a second. */

import { type ComponentType, type ReactNode, useEffect, useMemo, useState } from 'react';
import type { FrameNumber } from '#sim';
import type { SectionName, TextLine } from '#view/text-view';
import { textView } from '#view/text-view';
import { lazy } from '../../controls/loading/lazy.ts';
import { features } from '../../installed-features.ts';
import { SessionContext, useSession, useSessionState, useSetup, useText } from '../../session-context.tsx';
import { useChartLines } from '../../stage/status/status-strip.tsx';
import { useComparison } from '../../state/comparison/comparison.ts';
import { useFocus, useIsQuestionOpen, useStageScene } from '../../state/stage-scene.ts';
import { useMarkFilter, useMarks, useStep } from '../../state/steps/step.ts';
import { useViewLines } from '../../state/steps/view-description.ts';
import styles from './text-panel.module.css';

/** What happens inside a node. */
const NOTHING: ComponentType<{ readonly number: FrameNumber }> = () => null;
const INSIDES = features()
  .list.filter(({ view }) => view?.name === 'inside')
  .map(({ id }) => lazy(async () => (await features().fetchScreen(id)).InsideSummary ?? NOTHING));

/** Milliseconds between two texts while playing: who reads along must come to an end. */
const PACE = 1_000;
/** The conclusions from the state. They are left out while a lesson or a story asks for them. */
const FOLLOWS: readonly SectionName[] = ['next', 'network'];

export function TextPanel(): ReactNode {
  const sessions = useComparison()?.comparison.sessions;
  const showsBothRuns = useStageScene(({ story }) => story?.runName !== undefined);
  return (
    <>
      <RunText />
      {showsBothRuns && sessions !== undefined && (
        <SessionContext value={sessions[1]}>
          <RunText />
        </SessionContext>
      )}
    </>
  );
}

function RunText(): ReactNode {
  const session = useSession();
  const text = useText();
  const setup = useSetup();
  const isAsking = useIsQuestionOpen();
  const focus = useFocus();
  const drawnMarks = useMarks();
  const runName = useStageScene(({ story }) => story?.runName);
  const cursor = useCalmCursor();
  const head = useSessionState((state) => state.head);
  const frame = session.frame(cursor);
  const step = useStep(cursor);
  const allowedOf = useMarkFilter();
  const drawn = useDrawnLines(cursor);
  const words = text.textView;
  const now = Math.max(frame.time, session.now());
  const sections = textView({
    frame: focus?.showsMessage === undefined ? frame : { ...frame, flights: frame.flights.filter(focus.showsMessage) },
    step: { ...step, marks: focus === undefined ? allowedOf(step.marks) : drawnMarks },
    told: focus?.sentences,
    drawn,
    steady: useChartLines(cursor),
    upcoming: session.upcoming(),
    now,
    setup,
    text,
  }).filter(({ name }) => !isAsking || !FOLLOWS.includes(name));
  const labelOf = (title: string): string => (runName === undefined ? title : text.compare.inRun(runName, title));
  return (
    <article className={styles.text} aria-label={labelOf(words.title)}>
      {runName !== undefined && <h2>{runName}</h2>}
      <p className={styles.place}>{words.place(frame.number, head, setup.logs?.clock(now) ?? text.screen.millis(now))}</p>
      {sections.map(({ name, title, lines }) => (
        // The narration above the picture is a landmark with the first section's title.
        <section key={name} aria-label={labelOf(name === 'happened' ? `${words.title}: ${title}` : title)}>
          <h3>{title}</h3>
          <Lines lines={lines} />
        </section>
      ))}
      {setup.logs === undefined && INSIDES.map((InsideSummary) => <InsideSummary key="inside" number={frame.number} />)}
    </article>
  );
}

/** Returns the description of the view. During playback it changes only with the rest of the text. */
function useDrawnLines(cursor: FrameNumber): readonly string[] | undefined {
  const lines = useViewLines();
  const version = useSessionState((state) => state.playing) ? cursor : lines;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the version decides when the lines are taken.
  return useMemo(() => lines, [version]);
}

function Lines({ lines }: { readonly lines: readonly TextLine[] }): ReactNode {
  return (
    <ul>
      {lines.map(({ text, lines: inner = [] }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a line is its place; the same text may stand twice.
        <li key={i}>
          {text}
          {inner.length > 0 && <Lines lines={inner} />}
        </li>
      ))}
    </ul>
  );
}

/** The frame shown; while playing, the one of the last full second. */
function useCalmCursor(): number {
  const session = useSession();
  const playing = useSessionState((state) => state.playing);
  const cursor = useSessionState((state) => (state.playing ? undefined : state.cursor));
  const [calm, setCalm] = useState(() => session.store.getState().cursor);
  useEffect(() => {
    if (!playing) return undefined;
    const take = () => setCalm(session.store.getState().cursor);
    take();
    const timer = setInterval(take, PACE);
    return () => clearInterval(timer);
  }, [session, playing]);
  // Undo may have made the run shorter since.
  return Math.min(cursor ?? calm, session.store.getState().head);
}
