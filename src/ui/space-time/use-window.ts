/**
 * The part of the diagram that is drawn: what is seen, and as much again before and after it. It moves in steps of half a window, so that
 * scrolling itself draws nothing.
 */
import type { RefObject } from 'react';
import { useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { SpaceTimePlan } from '#view/space-time';
import { currentSpan, scrollToShow } from '#view/space-time';
import { useFrame, useSession, useSessionState, useShownTime } from '../session-context.tsx';
import { setOptions, useOptions } from './options.ts';

/** The part of the window at which a step is brought into view. */
const AHEAD = 0.66;
/** During playback the playhead moves between these parts of the window. */
const PAGE_START = 0.4;
const PAGE_END = 0.85;

type Span = readonly [number, number];

export interface DrawnWindow {
  readonly playhead: RefObject<HTMLDivElement | null>;
  /** Positions of the axis between which all is drawn. */
  readonly from: number;
  readonly to: number;
  readonly onScroll: () => void;
  /** Scrolls a span of the axis into view, unless it is visible. */
  readonly reveal: (span: Span) => void;
}

/** `seen`: pixels of the axis that fit. */
export function useWindow(plan: SpaceTimePlan, seen: number, scroller: RefObject<HTMLDivElement | null>): DrawnWindow {
  const playhead = useRef<HTMLDivElement>(null);
  const step = Math.max(100, Math.round(seen / 2));
  const [slot, setSlot] = useState(0);
  const { down } = plan;
  const onScroll = useCallback(() => {
    const element = scroller.current;
    if (element !== null) setSlot(Math.floor((down ? element.scrollTop : element.scrollLeft) / step));
  }, [scroller, down, step]);
  const scrollTo = useCallback(
    (position: number, behavior: ScrollBehavior = 'instant') => {
      scroller.current?.scrollTo({ [down ? 'top' : 'left']: position, behavior });
      onScroll();
    },
    [scroller, down, onScroll],
  );
  const reveal = useCallback(
    (span: Span) => {
      const element = scroller.current;
      if (element !== null) scrollTo(scrollToShow(span, down ? element.scrollTop : element.scrollLeft, seen, AHEAD));
    },
    [scroller, down, seen, scrollTo],
  );
  // Scrolling with every event would repaint the diagram all the time, so the window moves on when the playhead nears its end.
  const pageStart = useRef<number>(undefined);
  const follow = (position: number | undefined): void => {
    const start = pageStart.current;
    if (position === undefined) pageStart.current = undefined;
    else if (start === undefined || position < start || position > start + seen * PAGE_END) {
      pageStart.current = Math.max(0, position - seen * (start === undefined ? AHEAD : PAGE_START));
      scrollTo(pageStart.current, start === undefined || matchMedia('(prefers-reduced-motion: reduce)').matches ? 'instant' : 'smooth');
    }
  };
  usePlayhead(plan, playhead, follow, reveal);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another shape or scale of the picture has other positions.
  useLayoutEffect(onScroll, [seen, down, plan.axis.mode, plan.axis.zoom]);
  return { playhead, from: Math.max(0, (slot - 2) * step), to: (slot + 5) * step, onScroll, reveal };
}

const WHOLE_AXIS: Span = [0, Number.POSITIVE_INFINITY];

/** Returns the visible span of the axis while the run is paused. During playback it returns the whole axis, so that scrolling renders nothing. */
export function useVisibleRange(scroller: RefObject<HTMLDivElement | null>, down: boolean, seen: number): Span {
  const playing = useSessionState((state) => state.playing);
  const [from, setFrom] = useState(0);
  useEffect(() => {
    const element = scroller.current;
    if (element === null || playing) return;
    const measure = () => setFrom(down ? element.scrollTop : element.scrollLeft);
    measure();
    element.addEventListener('scroll', measure);
    return () => element.removeEventListener('scroll', measure);
  }, [scroller, down, playing]);
  return playing ? WHOLE_AXIS : [from, from + seen];
}

/** Moves the playhead's line with each event. `follow` gets its position, or undefined while the window does not follow it. */
function usePlayhead(
  plan: SpaceTimePlan,
  line: RefObject<HTMLDivElement | null>,
  follow: (position: number | undefined) => void,
  reveal: (span: Span) => void,
): void {
  const playing = useSessionState((state) => state.playing);
  const following = useOptions().follow;
  const frame = useFrame();
  const now = useShownTime(frame);
  useLayoutEffect(() => {
    const [, position] = currentSpan(plan, frame, now);
    if (line.current !== null) {
      line.current.dataset.glides = `${playing}`;
      line.current.style.transform = plan.down ? `translateY(${position}px)` : `translateX(${position}px)`;
    }
    follow(playing && following ? position : undefined);
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: a rest at another moment, or another picture of it, is brought into view.
  useEffect(() => {
    if (!playing) reveal(currentSpan(plan, frame, now));
  }, [frame, now, playing, reveal, plan.axis.mode, plan.axis.zoom, plan.heartbeats, plan.hidesFuture]);
}

/** Who scrolls by hand while it plays wants to look elsewhere: the window stops following. */
export function useStopFollowing(): () => void {
  const session = useSession();
  return () => {
    if (session.store.getState().playing) setOptions(session, { follow: false });
  };
}
