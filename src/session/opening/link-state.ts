/** Converts between a session and what a link holds beside the run: the step, region, view, comparison, breakpoints and bookmarks. */
import type { StoreApi } from 'zustand/vanilla';
import { type LinkContent, type Scenario, withoutSpeakerNote } from '#scenario';
import { type FrameNumber, LIMITS } from '#sim';
import type { Place } from '../keep/keeper.ts';
import type { Breakpoints } from '../playback/breakpoints.ts';
import type { Bookmarks } from '../state/bookmarks.ts';
import { notify, type SessionState, update } from '../state/store.ts';

/** The parts of a session that a link describes. */
export interface LinkTarget {
  readonly store: StoreApi<SessionState>;
  readonly breakpoints: Breakpoints;
  readonly bookmarks: Bookmarks;
  scenario(): Scenario;
  chooseRegion(region: number | null): void;
}

export function linkContentOf(session: LinkTarget, step: number, withNotes: boolean): LinkContent {
  const state = session.store.getState();
  const bookmarks = withNotes ? state.bookmarks : state.bookmarks.map(withoutSpeakerNote);
  // The second run's step belongs to the step that is shown.
  const position = { step, substep: substepAt(state, step), ...(step !== state.cursor && { versusStep: undefined }) };
  return { scenario: session.scenario(), ...choicesOf(state), ...position, breakpoints: state.breakpoints, bookmarks };
}

/** Returns the part of the session's state that the address and the save hold. */
export function placeOf(state: SessionState, cursor: FrameNumber): Omit<Place, 'scenario' | 'head' | 'now' | 'live' | 'branches'> {
  const { speed, breakpoints, bookmarks, original } = state;
  const position = { cursor, substep: substepAt(state, cursor), lesson: state.lesson ?? undefined };
  return { speed, breakpoints, bookmarks, original, ...position, ...choicesOf(state) };
}

function choicesOf({
  chosenRegion,
  view,
  versus,
  versusStep,
  title,
  isTrueTime,
}: SessionState): Pick<Place, 'region' | 'view' | 'isTrueTime' | 'versus' | 'versusStep' | 'title'> {
  return {
    title,
    region: chosenRegion ?? undefined,
    view: view ?? undefined,
    isTrueTime,
    versus: versus ?? undefined,
    versusStep: versusStep ?? undefined,
  };
}

/** Returns the substep, from 1, that the address should name at this frame. Playback and views other than Inside have none. */
function substepAt({ substep, playing, view }: SessionState, frame: FrameNumber): number | undefined {
  if (substep?.frame !== frame || playing || (view !== null && view.name !== 'inside')) return undefined;
  return Math.min(substep.at + 1, LIMITS.frames);
}

/** A link without breakpoints leaves the user's own in place. */
export function applyLinkContent(session: LinkTarget, content: LinkContent): void {
  const {
    region = null,
    view,
    isTrueTime = false,
    breakpoints,
    bookmarks = [],
    lesson = null,
    versus = null,
    versusStep = null,
    title = '',
    leftOut,
    hasBadStep,
  } = content;
  const frame = content.step ?? session.store.getState().cursor;
  const substep = content.substep === undefined ? null : { frame, at: content.substep - 1 };
  update(session.store, { view: view ?? null, isTrueTime, substep, lesson, versus, versusStep, title });
  session.chooseRegion(region);
  if (breakpoints !== undefined) session.breakpoints.replace(breakpoints);
  session.bookmarks.replace(bookmarks);
  if (leftOut === true) notify(session.store, 'link.left-out', '');
  else if (hasBadStep === true) notify(session.store, 'link.bad-step', '');
}
