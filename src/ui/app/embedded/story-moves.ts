/** The reader's moves, which stay within the figure's story. The host page moves the session directly, and is not confined. */
import type { Session } from '#session';
import { runShortcut } from '../../actions/run-shortcut.ts';
import { playOrPause } from '../../actions/time/play.ts';
import { type KeyEffect, useScreenKeys } from '../../controls/screen-keys.ts';
import { frameAt } from '../../playback/timeline/compared-places.ts';
import { useSession } from '../../session-context.tsx';
import { comparisonState, cursorOf, storyOf } from '../../state/comparison/comparison.ts';
import { sessionState } from '../../state/run-state.ts';
import { walkInside } from '../../state/steps/inside.ts';
import { goTo, story } from './story.ts';
import { type Place, placeShown, type StoryRange } from './story-range.ts';

const mover = sessionState({ isHost: false });

/** Lets the run leave the story, until the reader moves it again. */
export function yieldToHost(session: Session): void {
  mover.set(session, { isHost: true });
}

/** Returns the first and the last place that the reader can reach. In Manual there is no last one, because Step delivers a message. */
export function limitsOf(session: Session): readonly [Place, Place] {
  const { range, hasFixedStart, isCurrent } = story.get(session);
  if (range === undefined || !isCurrent) return [0, Number.POSITIVE_INFINITY];
  const isManual = session.frame(cursorOf(session)).manual !== undefined;
  return [hasFixedStart ? range.start : 0, isManual ? Number.POSITIVE_INFINITY : range.end];
}

/** Turns back any move of the reader that crosses a limit, whichever key or button has made it. This happens before it is drawn. */
export function confineReader(session: Session): void {
  let before = placeShown(session);
  let wasPlaying = false;
  const check = (): void => {
    const [first, last] = limitsOf(session);
    const [from, place, { playing }] = [before, placeShown(session), session.store.getState()];
    // Playback stops by the first run of a comparison, whose second run may have a few steps left.
    const hasArrived = wasPlaying && !playing && from < last && Number.isFinite(last) && cursorOf(session) >= firstRunsStep(session, last);
    [before, wasPlaying] = [place, playing];
    if (mover.get(session).isHost) return;
    if ((from <= last && place > last) || (hasArrived && place < last)) void goTo(session, last);
    else if (from >= first && place < first) void goTo(session, first);
  };
  session.store.subscribe(() => queueMicrotask(check));
}

export function firstRunsStep(session: Session, place: Place): number {
  const alignment = comparisonState.get(session).open?.alignment;
  return alignment === undefined ? place : alignment.pairAt(...frameAt(alignment, place))[0];
}

export function isAtStoryEnd(session: Session): boolean {
  const { range, isCurrent } = story.get(session);
  return range !== undefined && isCurrent === true && range.start < range.end && placeShown(session) >= range.end;
}

/** Pauses, plays to the end of the story, or replays it from there. A rule's story plays from one scene to the next. */
export async function playStoryOrPause(session: Session): Promise<void> {
  mover.set(session, { isHost: false });
  const { range, isCurrent } = story.get(session);
  const { playing, lookingFor } = session.store.getState();
  if (playing || lookingFor !== null || range === undefined || !isCurrent) playOrPause(session);
  else if (isAtStoryEnd(session)) await replay(session, range);
  else if (storyOf(session) !== undefined) playOrPause(session);
  else session.play(firstRunsStep(session, range.end), { isByUser: true });
}

async function replay(session: Session, { start, end }: StoryRange): Promise<void> {
  await goTo(session, start);
  if (storyOf(session) !== undefined) return;
  // Playback leaves a scene at once if it has a destination, so it gets one only after the first scene has been read.
  session.play();
  const aim = (): void => {
    const { playing, narration } = session.store.getState();
    if (playing && narration.scene !== null) return;
    stop();
    if (playing && !mover.get(session).isHost) queueMicrotask(() => session.play(firstRunsStep(session, end), { isByUser: true }));
  };
  const stop = session.store.subscribe(aim);
  aim();
}

/** Plays a reader's command to its outcome. Manual has shown all of it already. */
export function playToOutcome(session: Session, { end }: StoryRange): void {
  mover.set(session, { isHost: false });
  if (placeShown(session) < end && session.frame(cursorOf(session)).manual === undefined) session.play(firstRunsStep(session, end));
}

/** At a limit, it still walks through the substeps of Inside. */
export function stepStory(session: Session, direction: 1 | -1): void {
  mover.set(session, { isHost: false });
  const [first, last] = limitsOf(session);
  const isAtLimit = direction === 1 ? placeShown(session) >= last : placeShown(session) <= first;
  if (isAtLimit) walkInside(session, direction);
  else void runShortcut(session, direction === 1 ? 'next' : 'previous');
}

export function seekStory(session: Session, place: Place): void {
  mover.set(session, { isHost: false });
  void goTo(session, place);
}

/** Gives the row's moves their keys. */
export function useStoryKeys(): void {
  const session = useSession();
  useScreenKeys(({ key, shiftKey }): KeyEffect => {
    mover.set(session, { isHost: false });
    const { range } = story.get(session);
    if (range === undefined || shiftKey) return undefined;
    const effects: Partial<Record<string, () => void>> = {
      ' ': () => void playStoryOrPause(session),
      ArrowRight: () => stepStory(session, 1),
      ArrowLeft: () => stepStory(session, -1),
      Home: () => seekStory(session, range.start),
      End: () => seekStory(session, range.end),
    };
    return effects[key];
  });
}
