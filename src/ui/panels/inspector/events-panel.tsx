/** Lists the key events of the run and the current step, or all events. A click shows a row's step. Only the visible rows are rendered. */

import { memo, useEffect, useLayoutEffect, useReducer, useRef } from 'react';
import { isMoving } from '#session';
import type { Frame, FrameNumber } from '#sim';
import { concerns } from '#view/frame';
import { stepAt } from '#view/step';
import { placeAtMost } from '#view/timeline';
import { useSession, useSessionState, useSetup, useText } from '../../session-context.tsx';
import { useCauses } from '../../stage/ring/flight/causes.ts';
import type { Cause } from '../../stage/ring/flight/flight-mark.tsx';
import { useMoreDetail } from '../../state/layout.ts';
import { useScenes } from '../../state/scenes/scene.ts';
import { useIsQuestionOpen } from '../../state/stage-scene.ts';
import { useHeartbeats } from '../../state/steps/heartbeats.ts';
import { describeEvent, narratedRun } from '../../state/steps/step.ts';
import { NotYet } from '../why/not-yet.tsx';
import styles from './events-panel.module.css';

/** Pixels of a row: two lines. */
const ROW = matchMedia('(pointer: coarse), (max-width: 899px)').matches ? 46 : 42;
const SPARE = 4;

export function EventsPanel() {
  const { screen } = useText();
  const [heartbeats, setHeartbeats] = useHeartbeats();
  const { logs } = useSetup();
  return (
    <section className={styles.panel} aria-label={screen.events.title}>
      <header className={styles.head}>
        <h2 className="hidden-text">{screen.events.title}</h2>
        {(logs === undefined || logs.hasIndexes) && (
          <label className={styles.toggle}>
            <input type="checkbox" checked={heartbeats} onChange={(event) => setHeartbeats(event.target.checked)} />
            {screen.events.all}
          </label>
        )}
      </header>
      {useIsQuestionOpen() ? <NotYet /> : <EventList all={heartbeats} />}
    </section>
  );
}

interface Listing {
  readonly count: number;
  /** The place of the highlighted row, or -1. */
  readonly current: number;
  readonly frameAt: (place: number) => FrameNumber;
  /** The current step, if it has a row although it is not a key event. */
  readonly extraStep: FrameNumber | undefined;
}

function useListing(all: boolean): Listing {
  const session = useSession();
  const keyFrames = useSessionState(() => session.keyEvents().frames());
  const count = useSessionState(({ head }) => (all ? head + 1 : keyFrames.length));
  const latest = useSessionState(({ cursor }) => (all ? cursor : placeAtMost(keyFrames, cursor)));
  // Playback passes many steps between two key events, and a row for each of them would make the list flicker.
  const extraStep = useSessionState((state) =>
    all || isMoving(state) || keyFrames[placeAtMost(keyFrames, state.cursor)] === state.cursor ? undefined : state.cursor,
  );
  if (extraStep === undefined) return { count, current: latest, frameAt: (place) => (all ? place : (keyFrames[place] ?? 0)), extraStep };
  const current = latest + 1;
  const frameAt = (place: number): FrameNumber => (place === current ? extraStep : (keyFrames[place > current ? place - 1 : place] ?? 0));
  return { count: count + 1, current, frameAt, extraStep };
}

function EventList({ all }: { readonly all: boolean }) {
  const session = useSession();
  const { count, current, frameAt, extraStep } = useListing(all);
  const selection = useSessionState((state) => state.selection);
  const cause = useCauses(selection?.type === 'event' ? selection.frame : undefined);
  const { box, list, first, last, onScroll } = useRows(count, current);
  const rows = [];
  for (let place = first; place <= last; place++) {
    const number = frameAt(place);
    const frame = session.frame(number);
    rows.push(
      <EventRow
        key={number}
        frame={frame}
        isKeyEvent={!all}
        place={place}
        extraStep={place > current ? extraStep : undefined}
        current={place === current}
        ahead={place > current}
        lit={concerns(selection, frame)}
        cause={cause(number)}
      />,
    );
  }
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard.
    <div ref={box} className={styles.scroll} onScroll={onScroll} tabIndex={0}>
      <ol ref={list} className={styles.rows} style={{ height: count * ROW }}>
        {rows}
      </ol>
    </div>
  );
}

interface Viewport {
  readonly top: number;
  readonly height: number;
}

/**
 * Returns the rows to render, and scrolls the current one into view when it changes. The new scroll position is computed while
 * rendering, so that an event costs one render and one layout.
 */
function useRows(count: number, current: number) {
  const box = useRef<HTMLDivElement>(null);
  const list = useRef<HTMLOListElement>(null);
  const [, renderAgain] = useReducer((renders: number) => renders + 1, 0);
  const committed = useRef({ count, current, view: { top: 0, height: 400 } });
  const before = committed.current;
  const view = current === before.current && count === before.count ? before.view : reveal(before.view, current, count);
  useLayoutEffect(() => {
    // Scrolling forces a layout, so a list whose height has changed waits for the observer.
    if (box.current !== null && view !== before.view && count === before.count) box.current.scrollTop = view.top;
    committed.current = { count, current, view };
  });
  const onScroll = () => {
    if (box.current === null) return;
    const { scrollTop: top, clientHeight: height } = box.current;
    const known = committed.current.view;
    if (known.top === top && known.height === height) return;
    committed.current = { ...committed.current, view: { top, height } };
    renderAgain();
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: the elements stay the same.
  useEffect(() => {
    const element = box.current;
    if (element === null || list.current === null) return;
    const observer = new ResizeObserver(() => {
      const { current, count } = committed.current;
      element.scrollTop = reveal({ top: element.scrollTop, height: element.clientHeight }, current, count).top;
      onScroll();
    });
    observer.observe(element);
    observer.observe(list.current);
    return () => observer.disconnect();
  }, []);
  const first = Math.max(0, Math.floor(view.top / ROW) - SPARE);
  const last = Math.min(count - 1, Math.ceil((view.top + view.height) / ROW) + SPARE);
  return { box, list, first, last, onScroll };
}

/** Returns a viewport that shows a row and the row after it: the same object if they are visible already. */
function reveal(view: Viewport, place: number, count: number): Viewport {
  const { top, height } = view;
  if (place * ROW >= top && (place + 2) * ROW <= top + height) return view;
  return { top: Math.max(0, Math.min(place + 3, count) * ROW - height), height };
}

interface EventRowProps {
  readonly frame: Frame;
  /** The row stands for a key event, which can include an earlier frame. */
  readonly isKeyEvent: boolean;
  readonly place: number;
  /** An earlier step that is listed only because it is the current one. */
  readonly extraStep: FrameNumber | undefined;
  readonly current: boolean;
  /** Known, but after the frame shown: we are looking back. */
  readonly ahead: boolean;
  /** What is selected is about this event. */
  readonly lit: boolean;
  /** Before or after the event that is selected. */
  readonly cause: Cause;
}

const EventRow = memo(function EventRow({ frame, isKeyEvent, place, extraStep, current, ahead, lit, cause }: EventRowProps) {
  const session = useSession();
  const text = useText();
  const { number } = frame;
  const { event } = frame;
  useScenes();
  const isDetailed = useMoreDetail();
  const told = (step: FrameNumber): string => {
    const { headline, event } = stepAt({ ...narratedRun(session), narrator: undefined }, step, isDetailed).sentences(text);
    return [headline.text, event?.text ?? []].flat().join(' · ');
  };
  // A key event can tell the current step together with its later effect, but the current step must not seem to lie ahead.
  const story = isKeyEvent ? told(number) : undefined;
  const isToldAlready = extraStep !== undefined && story === told(extraStep);
  const what = story === undefined || isToldAlready ? describeEvent(session, number, text).headline : story;
  return (
    <li className={styles.row} style={{ top: place * ROW, height: ROW }}>
      <button
        type="button"
        className={styles.event}
        aria-current={current ? 'step' : undefined}
        data-ahead={ahead}
        data-event={event.type}
        data-lit={lit}
        data-cause={cause}
        title={what}
        tabIndex={current ? 0 : -1}
        onClick={() => session.seek(number)}
      >
        <span className={styles.number}>{number}</span>
        <span className={styles.what}>{what}</span>
      </button>
    </li>
  );
});
