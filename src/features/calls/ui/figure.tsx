/**
 * The diagram of calls, with the clients on the left and their calls over time on the right. The browser scrolls it natively, and only the
 * part near the viewport is rendered.
 */

import { type KeyboardEvent, useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { CallRecord } from '#sim';
import { useBox } from '#ui/controls/use-box.ts';
import { useWords } from '#ui/feature-text.ts';
import { useFrame, useSessionState, useShownTime } from '#ui/session-context.tsx';
import { CALLS_WORDS } from '../text/index.ts';
import { type HistoryBar, type HistoryScene, historyScene, type KeyVerdict, xAt } from '../view/index.ts';
import { Bar, Ground } from './bars.tsx';
import styles from './calls.module.css';
import { Foot } from './foot.tsx';
import { useGoTo } from './use-go-to.ts';
import { nextCall } from './walk.ts';

/** The width of the column of client names, in pixels. */
const NAMES_WIDTH = 64;

interface FigureProps {
  readonly calls: readonly CallRecord[];
  readonly verdicts: ReadonlyMap<string, KeyVerdict>;
  /** The number of a call to scroll to, highlight and focus. `onShown` is called when its bar is found. */
  readonly wanted: number | undefined;
  readonly onShown: () => void;
}

export function Figure({ calls, verdicts, wanted, onShown }: FigureProps) {
  const text = useWords(CALLS_WORDS);
  const words = text.history;
  const [box, size] = useBox();
  const viewportWidth = Math.max(0, size.width - NAMES_WIDTH);
  const scene = useMemo(() => historyScene(text, calls, verdicts, viewportWidth), [text, calls, verdicts, viewportWidth]);
  const view = useScrollWindow(scene.axis.width, viewportWidth);
  const [pointed, setPointed] = useState<number>();
  const point = useCallback((call: number | undefined) => setPointed(call), []);
  const bar = scene.bars.find(({ record }) => record.call.call === pointed);
  const focus = (next: HistoryBar) => {
    view.reveal(next.from, next.to);
    setPointed(next.record.call.call);
    view.focusSoon(next.record.call.call);
  };
  useEffect(() => {
    const found = wanted === undefined ? undefined : scene.bars.find(({ record }) => record.call.call === wanted);
    if (found === undefined) return;
    onShown();
    view.reveal(found.from, found.to);
    setPointed(wanted);
    view.focusSoon(found.record.call.call);
  });
  return (
    <div className={styles.figure}>
      <div ref={box} className={styles.box}>
        <div className={styles.names} style={{ width: NAMES_WIDTH, height: scene.height }} aria-hidden="true">
          {scene.rows.map(({ client, top, height }) => (
            <span key={client} style={{ top, height }}>
              {words.client(client)}
            </span>
          ))}
        </div>
        <div ref={view.scroller} className={styles.scroller} onScroll={view.onScroll}>
          {viewportWidth > 0 && <Picture scene={scene} view={view} pointed={pointed} onPoint={point} onFocus={focus} />}
        </div>
      </div>
      <Foot record={bar?.record} place={bar?.point?.place} blocked={bar?.blocked === true} />
    </div>
  );
}

interface PictureProps {
  readonly scene: HistoryScene;
  readonly view: ScrollWindow;
  readonly pointed: number | undefined;
  readonly onPoint: (call: number | undefined) => void;
  readonly onFocus: (bar: HistoryBar) => void;
}

function Picture({ scene, view, pointed, onPoint, onFocus }: PictureProps) {
  const { history: words } = useWords(CALLS_WORDS);
  const cursor = useSessionState((state) => state.cursor);
  const goTo = useGoTo();
  const { width } = scene.axis;
  const shown = scene.bars.filter(({ from, to }) => to >= view.from && from <= view.to);
  // Only one bar is a tab stop: the one that is pointed at, or else the latest call that has been sent.
  const tabStop = shown.find(({ record }) => record.call.call === pointed) ?? shown.findLast(({ record }) => record.call.askedIn <= cursor);
  const press = (event: KeyboardEvent<SVGSVGElement>) => {
    // Keys act on the focused call, which may differ from the call under the pointer.
    const focused = event.target instanceof SVGElement ? Number(event.target.dataset.call) : undefined;
    const at = scene.bars.find(({ record }) => record.call.call === focused);
    if (at === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    const next = nextCall(scene.bars, at, event.key);
    if (next !== undefined) onFocus(next);
    else if (event.key === 'Enter' || event.key === ' ') goTo(at.record);
    else return;
    event.preventDefault();
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot hold a picture.
    <svg
      className={styles.picture}
      style={{ width, height: scene.height }}
      viewBox={`0 0 ${width} ${scene.height}`}
      role="group"
      aria-label={`${words.figure}. ${words.hint}`}
      onKeyDown={press}
      onPointerLeave={() => onPoint(undefined)}
    >
      <Ground scene={scene} from={view.from} to={view.to} />
      {shown.map((bar) => (
        <Bar
          key={bar.record.call.call}
          bar={bar}
          ahead={bar.record.call.askedIn > cursor}
          pointed={bar.record.call.call === pointed}
          stop={bar === (tabStop ?? shown[0])}
          onPoint={onPoint}
          onGo={goTo}
        />
      ))}
      <Playhead scene={scene} view={view} />
    </svg>
  );
}

/** Draws a line at the current time. If the line was visible, the diagram scrolls to keep it visible. */
function Playhead({ scene, view: { follow } }: { readonly scene: HistoryScene; readonly view: ScrollWindow }) {
  const frame = useFrame();
  const now = useShownTime(frame);
  const x = xAt(scene.axis, frame.number, now);
  useLayoutEffect(() => follow(x), [x, follow]);
  return <line className={styles.playhead} x1={x} x2={x} y1={0} y2={scene.height} />;
}

interface ScrollWindow {
  readonly scroller: React.RefObject<HTMLDivElement | null>;
  /** The range of x coordinates that is rendered. */
  readonly from: number;
  readonly to: number;
  readonly onScroll: () => void;
  /** Scrolls a range of x coordinates into view, unless enough of its beginning is already visible. */
  readonly reveal: (from: number, to: number) => void;
  /** Scrolls to the playhead at `x` if it has just left the viewport. */
  readonly follow: (x: number) => void;
  /** Focuses a call's bar after the next render that includes it. */
  readonly focusSoon: (call: number) => void;
}

/**
 * Tracks the scroll position of a diagram that is `width` pixels wide. The rendered range moves in steps of half a viewport, so that most
 * scroll events cause no render.
 */
function useScrollWindow(width: number, viewportWidth: number): ScrollWindow {
  const scroller = useRef<HTMLDivElement>(null);
  const wanted = useRef<number>(undefined);
  const previousX = useRef(0);
  const step = Math.max(100, Math.round(viewportWidth / 2));
  const [slot, setSlot] = useState(0);
  const onScroll = useCallback(() => {
    if (scroller.current !== null) setSlot(Math.floor(scroller.current.scrollLeft / step));
  }, [step]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new width can change the scroll position.
  useLayoutEffect(onScroll, [width, onScroll]);
  const reveal = useCallback(
    (from: number, to: number) => {
      const element = scroller.current;
      if (element === null) return;
      const left = element.scrollLeft;
      if (from < left || Math.min(to, from + viewportWidth / 2) > left + viewportWidth) element.scrollLeft = from - viewportWidth / 4;
      onScroll();
    },
    [viewportWidth, onScroll],
  );
  const follow = useCallback(
    (x: number) => {
      const left = scroller.current?.scrollLeft ?? 0;
      const wasVisible = previousX.current >= left && previousX.current <= left + viewportWidth;
      previousX.current = x;
      if (wasVisible && (x < left || x > left + viewportWidth)) reveal(x, x);
    },
    [viewportWidth, reveal],
  );
  const focusSoon = useCallback((call: number) => {
    wanted.current = call;
  }, []);
  useEffect(() => {
    const element = scroller.current?.querySelector<SVGElement>(`[data-call="${wanted.current}"]`);
    if (element == null) return;
    wanted.current = undefined;
    element.focus();
  });
  return { scroller, from: (slot - 1) * step, to: (slot + 4) * step, onScroll, reveal, follow, focusSoon };
}
