/** Chooses the title and the scenes of the lesson that is made from a run. It moves the session's playhead. */
import { BOOKMARKS_KEPT, type Bookmark } from '#scenario';
import { lastBoot, type Session } from '#session';
import { rowStory, sceneRows } from '#view/narrator';
import { type Catalogue, EN } from '#view/text';
import { runToLastScene } from '../../../actions/time/scenes.ts';
import { withinLimits } from '../../../playback/narration/scenes/lesson-source.ts';
import { LOGS_EDITOR_WORDS } from '../../../stage/given/text/index.ts';
import { scenarioWords } from '../../../state/library.ts';
import { ownScenesOf, replayStart } from '../../../state/scenes/own-scenes.ts';
import { loadPresetScenes } from '../../../state/scenes/preset-scenes.ts';
import { publishScenes, stageScenesOf } from '../../../state/scenes/publish-scenes.ts';
import { scenesOf } from '../../../state/scenes/scene.ts';
import { narratedRun } from '../../../state/steps/step.ts';
import { isPrediction } from '../lesson-scene.ts';
import { comparedScenes, comparedTitle } from './compared-scenes.ts';
import { storyScenes } from './story-scenes.ts';

interface RunScenes {
  readonly title: string;
  /** At least one. There may be more than a lesson can hold. */
  readonly scenes: readonly Bookmark[];
}

export async function scenesOfRun(session: Session, text: Catalogue): Promise<RunScenes> {
  await loadPresetScenes(session);
  publishScenes(session, stageScenesOf(session));
  const { title: given, name, view, versus, cursor } = session.store.getState();
  const runTitle = scenarioWords(text, name).title + (scenesOf(session).isChangedPreset ? text.scenes.changedSuffix : '');
  const listed = versus === null ? await listedScenes(session, text) : await comparedScenes(session, text);
  const title = given || comparedTitle(session, text) || setUpTitle(session, listed[0], text) || runTitle;
  // A lesson needs a scene, and its picture needs the nodes to have started.
  const onlyScene = { frame: Math.max(cursor, lastBoot(session.scenario())), ...withinLimits({ name: title, note: '' }) };
  const scenes = listed.length > 0 ? listed : [onlyScene];
  // The user's choice of a view overrides those of the scenes, as it does on the stage.
  return { title, scenes: view === null ? scenes : scenes.map((scene) => ({ ...scene, view })) };
}

/** A name that the page has made up, such as "5 voters", would not tell a lecture's parts apart. The set-up's heading replaces it. */
function setUpTitle(session: Session, first: Bookmark | undefined, text: Catalogue): string | undefined {
  const { name, cluster } = session.scenario();
  const madeUp = [EN, text].flatMap(({ newCluster, language }) => [
    newCluster.name(cluster.voters, cluster.learners),
    LOGS_EDITOR_WORDS[language].logsEditor.name,
  ]);
  return madeUp.includes(name) && isPrediction(first) && first?.name !== text.situation.start ? first?.name : undefined;
}

/** Tells the scenes of All scenes as a story. */
async function listedScenes(session: Session, text: Catalogue): Promise<readonly Bookmark[]> {
  if (replayStart(session) !== undefined) await runToLastScene(session);
  const { head, title } = session.store.getState();
  const run = narratedRun(session);
  // One row too many shows that the lesson must end early, and the first row may be mere preparation.
  const rows = sceneRows(run, ownScenesOf(session)?.all() ?? [], head, text, BOOKMARKS_KEPT + 2);
  const { scenes: authored } = scenesOf(session);
  const stories = rows.map((row) => rowStory(run, row, head));
  // A picture needs the nodes to have started.
  const start = lastBoot(session.scenario());
  const told = storyScenes(run, stories, authored.length > 0 ? undefined : title, text)
    .map((scene) => ({ ...scene, frame: Math.max(scene.frame, start) }))
    .filter((scene, at, all) => [...authored, ...all.slice(at + 1)].every(({ frame }) => frame !== scene.frame));
  return [...authored, ...told].sort((a, b) => a.frame - b.frame);
}
