/** The presentation's own state and what can be done in it; each act is one function, for keys, buttons and the speaker's window. */
import { type RefObject, useEffect, useMemo, useRef, useState } from 'react';
import type { Session } from '#session';
import type { FrameNumber } from '#sim';
import { freePlayStart } from '#ui/kit/free-play.ts';
import { walkInside } from '#ui/kit/ring.ts';
import { pauseAtHeadline, playOn, stepOnce } from '#ui/kit/run.ts';
import { storyOf } from '#ui/kit/stage.tsx';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import { closeSidePanel } from '#ui/tabs.ts';
import { isTextSlide } from './hall.ts';
import { type KeyAction, KeyQueue } from './key-queue.ts';
import { currentPresentation } from './presentation.ts';
import type { Road } from './show.ts';
import { skipAhead } from './slide-stories.ts';

export interface Show {
  readonly dark: boolean;
  readonly ink: boolean;
  readonly qr: boolean;
  readonly contrast: boolean;
  /** Counts the beats gone to; what is drawn over the picture goes with each. */
  readonly page: number;
  readonly next: () => void;
  /** On a text slide, goes on without showing its stories, or the rest of its proof. */
  readonly skip: () => void;
  readonly previous: () => void;
  readonly first: () => void;
  readonly last: () => void;
  readonly event: () => void;
  readonly back: () => void;
  readonly reset: () => void;
  readonly turn: (what: Overlay) => void;
  readonly play: () => void;
  readonly closeOverlays: () => void;
}

export type Overlay = 'dark' | 'ink' | 'qr' | 'contrast';

const NOTHING = { dark: false, ink: false, qr: false };

export function useShow(road: Road): Show {
  const session = useSession();
  const [over, setOver] = useState({ ...NOTHING, contrast: currentPresentation().hasHighContrast });
  useEffect(() => {
    currentPresentation().hasHighContrast = over.contrast;
  }, [over.contrast]);
  const [page, setPage] = useState(0);
  useEffect(() => {
    // Without the keyboard lock, the browser takes Esc to end full screen and the page gets no key.
    const closeOverlays = () => !document.fullscreenElement && setOver((now) => ({ ...now, ...NOTHING }));
    document.addEventListener('fullscreenchange', closeOverlays);
    return () => document.removeEventListener('fullscreenchange', closeOverlays);
  }, []);
  const beat = useSceneStart(session, page);
  const [keys] = useState(() => new KeyQueue());
  useEffect(() => () => keys.discard(), [keys]);
  const acts = useMemo(() => {
    const toBeat = (move: KeyAction) => () =>
      keys.add(async (isWanted) => {
        setOver((now) => ({ ...now, ...NOTHING }));
        await move(isWanted);
        if (!isWanted()) return;
        if (freePlayStart(session) === undefined) closeSidePanel();
        setPage((old) => old + 1);
      });
    const onRoad = async (move: () => Promise<void>, isWanted: () => boolean): Promise<void> => {
      await road.ready(session);
      if (isWanted()) await move();
    };
    const unlessFree = (scripted: () => Promise<void>, free: KeyAction) =>
      toBeat(async (isWanted) => {
        await session.idle();
        if (isWanted()) await (freePlayStart(session) === undefined ? onRoad(scripted, isWanted) : free(isWanted));
      });
    const onOriginal = (move: () => Promise<void>) =>
      unlessFree(move, (isWanted) => session.backToSlide().then(() => onRoad(move, isWanted)));
    return {
      next: unlessFree(
        () => road.next(session),
        () => stepOnce(session, 1),
      ),
      previous: unlessFree(
        () => road.previous(session),
        () => stepOnce(session, -1),
      ),
      skip: toBeat((isWanted) => onRoad(async () => (isTextSlide() ? skipAhead() : road.next(session)), isWanted)),
      first: onOriginal(() => road.first(session)),
      last: onOriginal(() => road.last(session)),
      reset: unlessFree(
        () => road.reset(session, beat.current),
        () => session.backToSlide(),
      ),
      event: () => stepByEvent(session, 1),
      back: () => stepByEvent(session, -1),
      play: () => {
        if (session.store.getState().playing) pauseAtHeadline(session);
        else playOn(session);
      },
      turn: (what: Overlay) => {
        const change = () => setOver((now) => ({ ...now, [what]: !now[what] }));
        return what === 'dark' || what === 'contrast' ? keys.add(change) : change();
      },
    };
  }, [session, road, beat, keys]);
  return { ...over, page, ...acts, closeOverlays: () => setOver((now) => ({ ...now, ...NOTHING })) };
}

function stepByEvent(session: Session, direction: 1 | -1): void {
  if (walkInside(session, direction)) return;
  // The stops of a rule are its scenes.
  if (storyOf(session) === undefined) void stepOnce(session, direction);
  else if (direction === 1) void session.next();
  else session.previous();
}

/** Returns the step at which the last move between scenes ended, or at which the run opened. */
function useSceneStart(session: Session, page: number): RefObject<FrameNumber> {
  const start = useRef(0);
  const runId = useSessionState((state) => (state.status === 'opening' ? undefined : state.runId));
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs again for each scene and each run.
  useEffect(() => {
    const { original, cursor } = session.store.getState();
    start.current = original?.step ?? cursor;
  }, [session, page, runId]);
  return start;
}
