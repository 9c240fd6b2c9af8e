/** The story of a figure: its range, which is found anew whenever the run changes, and the way back from a reader's changes. */
import type { Act, Scenario } from '#scenario';
import { delay, isSameRun, type Session } from '#session';
import { frameAt } from '../../playback/timeline/compared-places.ts';
import { comparisonState, cursorOf } from '../../state/comparison/comparison.ts';
import { whenLanguageIsLoaded } from '../../state/language/language.ts';
import { NARRATOR_PART } from '../../state/language/narrator.ts';
import { openedLesson } from '../../state/open-lesson.ts';
import { runState, sessionState } from '../../state/run-state.ts';
import { loadPresetScenes } from '../../state/scenes/preset-scenes.ts';
import { publishScenes, stageScenesOf } from '../../state/scenes/publish-scenes.ts';
import { scenesOf } from '../../state/scenes/scene.ts';
import { type ChosenRange, computeAhead, findRange, type Place, placeShown, type StoryRange } from './story-range.ts';

/** In milliseconds. */
const NARRATOR_WAIT = 2_000;

/** The run as its link describes it. */
interface Original {
  readonly scenario: Scenario;
  readonly versus: string | null;
  readonly openedAt: Place;
  readonly chosen: ChosenRange;
  readonly restore: () => Promise<void>;
}

interface Story {
  /** Undefined in a lesson, in an embed with panels, and until the range of a new run is known. */
  readonly range?: StoryRange;
  /** False from a change of the run until its range is known. */
  readonly isCurrent?: boolean;
  /** The reader has given a command, or opened a comparison. The session's `isChanged` would stay true after Undo. */
  readonly isChanged?: boolean;
  /** Back stops at the start, because the author has chosen it. */
  readonly hasFixedStart?: boolean;
  readonly original?: Original;
}

export const story = runState<Story>({});

const search = sessionState({ latest: Promise.resolve() });

/** Resolves when the range of the present run is known, or the run turns out to have none. */
export async function whenStoryIsKnown(session: Session): Promise<void> {
  for (let awaited: Promise<void> | undefined; awaited !== search.get(session).latest;) {
    awaited = search.get(session).latest;
    await awaited;
  }
}

/** Keeps `story` up to date. `chosen` applies to the first run only. `onCommand` is called once a reader's command has its outcome. */
export function followStory(session: Session, chosen: ChosenRange, onCommand: (range: StoryRange) => void): void {
  let followed: readonly unknown[] = [];
  let chosenForNextRun = chosen;
  // Undo and Redo bring back the same objects, whereas a command makes a new one.
  const knownActs = new WeakSet<Act>();
  const update = async (isLatest: () => boolean): Promise<void> => {
    await whenRunIsReady(session);
    if (!isLatest() || openedLesson() !== null) return;
    const { original = originalOf(session, chosenForNextRun), range: earlier } = story.get(session);
    chosenForNextRun = {};
    const { versus, canRedo } = session.store.getState();
    const isChanged = versus !== original.versus || !isSameRun(original.scenario, session.scenario());
    story.set(session, { original, isChanged });
    const { from, to } = original.chosen;
    const range = await findRange(session, isChanged ? placeShown(session) : original.openedAt, isChanged ? { from } : { from, to });
    if (!isLatest()) return;
    if (earlier === undefined) await goTo(session, Math.max(range.start, Math.min(range.end, placeShown(session))));
    const start = isChanged && versus === original.versus ? Math.min(range.start, earlier?.start ?? range.start) : range.start;
    story.set(session, { range: { ...range, start }, isCurrent: true, hasFixedStart: from !== undefined });
    const newActs = session.scenario().acts.filter((act) => !knownActs.has(act));
    for (const act of newActs) knownActs.add(act);
    if (isChanged && !canRedo && newActs.length > 0 && versus === original.versus) onCommand(range);
  };
  const follow = (): void => {
    const { runId, versus } = session.store.getState();
    const now = [runId, versus, session.scenario()];
    if (now.every((part, position) => part === followed[position])) return;
    followed = now;
    story.set(session, { isCurrent: false });
    search.set(session, { latest: update(() => followed === now) });
  };
  // The story must be reset for a new run before `follow` writes to it.
  story.get(session);
  session.store.subscribe(follow);
  follow();
}

/** Without the narrator, an outcome has only the sentence of its last event. That is better than waiting for a network that has gone. */
export async function whenNarratorHasCome(): Promise<void> {
  await Promise.race([NARRATOR_PART.fetch(), delay(NARRATOR_WAIT)]);
}

/** Waits for the run, its scenes and the second run of its comparison. */
async function whenRunIsReady(session: Session): Promise<void> {
  await Promise.all([session.idle(), whenLanguageIsLoaded()]);
  await loadPresetScenes(session);
  publishScenes(session, stageScenesOf(session));
  // An unchanged built-in scenario has no outcomes to tell.
  if (scenesOf(session).ownAfter !== undefined) await whenNarratorHasCome();
  await new Promise<void>((resolve) => {
    const check = (): void => {
      if (session.store.getState().versus !== null && comparisonState.get(session).open === undefined) return;
      for (const stop of stops) stop();
      resolve();
    };
    const stops = [session.store.subscribe(check), comparisonState.subscribe(session, check)];
    check();
  });
}

function originalOf(session: Session, chosen: ChosenRange): Original {
  const { parts, store } = session;
  const restore = parts?.history.checkpoint();
  return {
    scenario: session.scenario(),
    versus: store.getState().versus,
    openedAt: placeShown(session),
    chosen,
    restore: async () => restore && parts?.queue.enqueue(restore),
  };
}

/** Pauses at a place that has been computed. It leaves the place that is shown as it is, with its substep and its notice. */
export async function goTo(session: Session, place: Place): Promise<void> {
  const { open } = comparisonState.get(session);
  if (place === placeShown(session) && !session.store.getState().playing) return;
  if (open === undefined) session.seek(place);
  else await open.comparison.seek(...frameAt(open.alignment, place));
}

/** Takes back all of the reader's changes, and pauses at the step of the first. */
export async function resetStory(session: Session): Promise<void> {
  const { original } = story.get(session);
  if (original === undefined) return;
  session.pause();
  await session.idle();
  const given = session.scenario().acts.find((act, position) => JSON.stringify(act) !== JSON.stringify(original.scenario.acts[position]));
  const step = given?.after ?? cursorOf(session);
  await original.restore();
  await computeAhead(session, ({ number }) => number >= step);
  session.seek(step);
}
