/** The beats of the preset that is shown, from its own file: played in the background when somebody presents. They are nobody's bookmarks. */

import { useEffect } from 'react';
import { type Bookmark, bookmarksOf, loadRunOptions, type PlayablePreset, type RunOptions, type Scenario } from '#scenario';
import { loadPreset, Part, type Session, whenIdle } from '#session';
import type { FrameNumber } from '#sim';
import { laboratoryScenes, type SceneSequence, sceneSequenceOf } from '#view/time';
import { features } from '../../installed-features.ts';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { captionsOf, marksOf, sceneOfCaption, withCaptions } from '../captions/captions.ts';
import { freePlayStart } from '../commands/free-play.ts';
import { inPieces } from '../in-pieces.ts';
import { currentCatalogue } from '../language/language.ts';
import { sessionState } from '../run-state.ts';
import { lastFrameOfPreset } from './preset-frames.ts';
import { sceneLoading } from './scene.ts';

/** Its beats one a frame, in the language of the page. */
interface Known {
  readonly scenario: Scenario;
  readonly beats: readonly Bookmark[];
}

interface FetchedPreset {
  readonly preset: PlayablePreset;
  readonly options: RunOptions;
}

/** `run` holds the name and the seed for which `preset` was looked up. */
const store = sessionState<{ readonly preset: Known | undefined; readonly run: string }>({ preset: undefined, run: '' });
/** The preset that is being played, or was played last. */
const loading = sessionState({ key: '', stop: new AbortController(), done: Promise.resolve() });

/** Milliseconds that this waits at most until what is on the screen has been drawn and can be used. */
const BEGINS_AFTER = 100;

/** Plays whatever preset is shown; its beats are there a moment later. Who calls it is drawn anew when they are. */
export function usePresetScenes(): void {
  const session = useSession();
  const { language } = useText();
  const run = useSessionState(({ name, seed }) => `${name} ${seed}`);
  store.useValue();
  // biome-ignore lint/correctness/useExhaustiveDependencies: another run or language has other scenes.
  useEffect(() => void loadPresetScenes(session), [session, run, language]);
}

/** Plays the open preset in the background, once for each seed and language. Resolves when its scenes are known. */
export function loadPresetScenes(session: Session): Promise<void> {
  const { name, seed } = session.store.getState();
  const { language } = currentCatalogue();
  const key = `${name} ${seed} ${language}`;
  if (loading.get(session).key !== key) {
    loading.get(session).stop.abort();
    const stop = new AbortController();
    const done = learn(session, name, seed, language, stop.signal).finally(() => {
      if (!stop.signal.aborted) sceneLoading.set(session, { pending: undefined });
    });
    loading.set(session, { key, stop, done });
    sceneLoading.set(session, { pending: done });
  }
  return loading.get(session).done;
}

/** Downloads a preset, with the code that plays it unless the build has computed its scenes. Undefined if there is no such preset. */
async function fetchPreset(name: string, seed: number): Promise<FetchedPreset | undefined> {
  const preset = await loadPreset(name);
  if (preset === undefined || preset.isBuiltWith(seed)) return preset && { preset, options: {} };
  await new Promise<void>((begin) => whenIdle(begin, BEGINS_AFTER));
  const playable = await loadPreset(name, seed);
  return playable && { preset: playable, options: await loadRunOptions(playable.head(), features().loadProgram) };
}

/** While the preset cannot be downloaded, the run has no scenes. They are added when the download succeeds. */
async function learn(session: Session, name: string, seed: number, language: string, stop: AbortSignal): Promise<void> {
  const download = async (): Promise<FetchedPreset | undefined> => (stop.aborted ? undefined : fetchPreset(name, seed));
  const fetched = await download().catch(() => {
    void new Part(download).fetch().then(() => learn(session, name, seed, language, stop));
    return undefined;
  });
  if (stop.aborted) return;
  const played = fetched && (await inPieces(fetched.preset.playBeats(seed, language, fetched.options), () => {}, stop));
  if (stop.aborted) return;
  store.set(session, { run: `${name} ${seed}`, preset: played && { scenario: played.scenario, beats: bookmarksOf(played.beats) } });
}

/** Resolves when the beats of what is shown are known. */
export function presetScenesKnown(session: Session): Promise<void> {
  return loading.get(session).done;
}

/** Calls back when beats have come. Returns how to stop. */
export function onPresetScenes(session: Session, listener: () => void): () => void {
  return store.subscribe(session, listener);
}

/** Returns the stops of a presentation. */
export function sceneSequenceNow(session: Session): SceneSequence {
  const bookmarks = marksOf(session);
  // A comparison changes a slide from its start, although it replaces no command.
  const changedAt = freePlayStart(session);
  if (changedAt !== undefined && bookmarks.length > 0) return sceneSequenceOf([], bookmarks, changedAt);
  return captioned(session, sequenceWithPreset(session, bookmarks));
}

/** Returns the scenes that the page tells outside a presentation or a lesson. */
export function scenesNow(session: Session): Pick<SceneSequence, 'beats' | 'lastDescribedFrame'> {
  const bookmarks = marksOf(session);
  const nextCommand = session.scenario().acts.find(({ after }) => after >= (bookmarks.at(-1)?.frame ?? 0));
  return captioned(session, laboratoryScenes(bookmarks, sequenceWithPreset(session, []), nextCommand?.after));
}

/** The captions among the scenes become scenes too. A later one must not, because the scenes of commands come only after all others. */
function captioned<Scenes extends Pick<SceneSequence, 'beats' | 'lastDescribedFrame'>>(session: Session, scenes: Scenes): Scenes {
  const among = captionsOf(session).filter(({ frame }) => frame <= scenes.lastDescribedFrame);
  return { ...scenes, beats: withCaptions(scenes.beats, among.map(sceneOfCaption)) };
}

/** Returns the last frame that the run shares with the preset of its name. It is null if there is none, and undefined until that is known. */
export function lastPresetFrame(session: Session): FrameNumber | null | undefined {
  const { preset, run } = store.get(session);
  const scenario = session.scenario();
  if (run !== `${scenario.name} ${scenario.seed}`) return undefined;
  return preset === undefined ? null : lastFrameOfPreset(preset.scenario, scenario);
}

function sequenceWithPreset(session: Session, bookmarks: readonly Bookmark[]): SceneSequence {
  const { preset } = store.get(session);
  const common = preset === undefined ? -1 : lastFrameOfPreset(preset.scenario, session.scenario());
  return sceneSequenceOf(bookmarks, preset?.beats ?? [], common);
}
