/** Plays the text of a scenario file as a user's own run, and returns what the page would say about it. */
import { completed, readScenarioFile, readVersus, replayInSteps, runScenarioFile } from '#scenario';
import { LocalRun } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { compareOutcomes } from '#view/compare';
import { rowStory, sceneRows } from '#view/narrator';
import { commandScenesOf } from '#view/narrator/range';
import { playComparison } from '../../src/cli/compared-runs.ts';
import { storyScenes } from '../../src/ui/course/lesson/from-run/story-scenes.ts';
import { narratedRun } from '../../src/view/step/stories.testkit.ts';

/** Longer than two deadlines, after which even a run that never settles has had an outcome. */
const PATIENCE = 13_000_000;

export function play(source) {
  const read = readScenarioFile(source);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const played = runScenarioFile(read.file, WITH_PROGRAMS);
  const { cluster, seed, acts } = played.scenario;
  const world = new LocalRun(cluster, seed, WITH_PROGRAMS);
  completed(replayInSteps(world, played.scenario, played.frames.length - 1));
  const run = { ...narratedRun(world.setup, world.frames), ownCommands: { after: 0, acts: () => acts, head: () => world.head.number } };
  const hasResult = () =>
    commandScenesOf(run)
      .all()
      .every((scene) => commandScenesOf(run).stepOf(scene) !== undefined);
  const limit = world.head.time + PATIENCE;
  while (!hasResult() && world.head.time < limit && world.step() !== undefined);
  return { run, played, versus: read.file.versus, frames: world.frames };
}

/** Maps `Scene N`, its `Commands N`, `Slide at step N`, `Contrast` and the labels of a comparison's `Rows` to their words. */
export async function captionsOf({ run, played, versus }, text) {
  const head = run.ownCommands.head();
  const scenes = commandScenesOf(run).all();
  const captions = new Map();
  for (const scene of scenes) {
    const [{ commands, result }] = sceneRows(run, [scene], head, text);
    captions.set(`Commands ${scene.position + 1}`, commands);
    captions.set(
      `Scene ${scene.position + 1}`,
      text.screen.sentences([result?.headline, result?.reason, result?.furtherNews].filter(Boolean)),
    );
  }
  const stories = sceneRows(run, scenes, head, text).map((row) => rowStory(run, row, head));
  for (const { frame, name, note } of storyScenes(run, stories, '', text)) captions.set(`Slide at step ${frame}`, `${name} | ${note}`);
  if (versus !== undefined) {
    const compared = await playComparison(played, readVersus(versus.text ?? versus, played.scenario).versus);
    const { remark, contrast, lines } = compareOutcomes(compared, compared.frames, text);
    captions.set('Rows', lines.map(({ label }) => label).join(' | '));
    captions.set('Contrast', remark?.text ?? contrast.sentences.map((sentence) => sentence.text).join(' | '));
  }
  return captions;
}
