/** A replay in Manual tells what each delivery has caused. After an intended change, run this file with `-u` and read the diff. */
import { expect, test } from 'vitest';
import { sampleSize } from '#testkit/sample';
import { commandScenesOf } from '#view/narrator/range';
import { EN } from '#view/text';
import { markOf } from '#view/timeline';
import { ownCommandsOf } from '../../state/scenes/scene-source.ts';
import { FIGURE_7, figure7ByHand, generatedRun, manualRun, replayOf } from './by-hand.testkit.ts';
import { narratedRun, playHeadlines } from './playback.testkit.ts';
import { playbackNarration } from './playback-narration.ts';

test.each([
  ['figure-7-by-hand', {}],
  ['figure-7-by-hand-paper', { algorithm: 'paper' }],
])('%s has its stored transcript', async (name, options) => {
  const { shown } = await replayOf(figure7ByHand(options));
  const lines = shown.flatMap(({ headline, lines }) => [headline, ...[...lines].map((line) => `    ${line}`)]);
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(`transcripts/${name}.txt`);
});

/** Returns the headlines that the frames call for, for the rejections and the lowerings of nextIndex that were delivered by hand. */
function repairsByHand(frames, isScene) {
  return frames.flatMap(({ event, facts, nodes, number }) => {
    const previous = frames[number - 1];
    if (event.type !== 'deliver' || previous.event.command?.type !== 'deliver' || isScene(number)) return [];
    if (facts.some(({ type }) => type === 'AppendRejected')) return new RegExp(`^Node ${event.node} rejects`);
    const { from, reject } = event.flight.message;
    const [was, is] = [previous.nodes, nodes].map((all) => all[event.node - 1].progress.find(({ id }) => id === from)?.next);
    return reject && is < was ? new RegExp(`^Node ${event.node} lowers node ${from}’s nextIndex to ${is}$`) : [];
  });
}

test('generated replays show every rejection and every lowering in order, and never name a mere delivery', async () => {
  let told = 0;
  for (let seed = 0; seed < sampleSize(60, 6); seed += 1) {
    const run = generatedRun(seed);
    const { shown } = await replayOf(run);
    const headlines = shown.filter(({ seconds }) => seconds >= 0.8).map(({ headline }) => headline);
    expect(
      headlines.filter((headline) => /is delivered|is released/.test(headline)),
      `seed ${seed}`,
    ).toEqual([]);
    // A scene has a headline of its own, and the last step shows its paused sentences.
    const isScene = (step) => step === run.world.head.number || shown.some(({ narration }) => narration.scene?.frame === step);
    let position = 0;
    for (const pattern of repairsByHand(run.world.frames, isScene)) {
      position = headlines.findIndex((headline, at) => at >= position && pattern.test(headline));
      expect(position, `seed ${seed}: ${pattern}`).toBeGreaterThanOrEqual(0);
      told += 1;
    }
  }
  expect(told).toBeGreaterThan(6);
}, 600_000);

test('every delivery of a repair keeps a tick on the timeline', () => {
  const { run, world } = figure7ByHand({ algorithm: 'paper' });
  const ticks = run.moments().flatMap((moment) => markOf(moment, run.frame(moment.frame), EN)?.frame ?? []);
  const commands = world.frames.filter(({ event }) => event.command?.type === 'deliver').map(({ number }) => number);
  const hasTick = (step, position) => ticks.some((tick) => tick > step && tick < (commands[position + 1] ?? world.frames.length));
  expect(commands.length).toBeGreaterThan(14);
  expect(commands.filter((step, position) => !hasTick(step, position))).toEqual([]);
});

test('at the end of a run in Manual, Play says what to do instead, until the user moves on', async () => {
  const { session } = (await replayOf(figure7ByHand({}))).testSession;
  const state = () => session.store.getState();
  expect(state()).toMatchObject({ playing: false, notice: null, cursor: state().head });
  session.play(undefined, { isByUser: true });
  expect(state()).toMatchObject({ playing: false, notice: { code: 'manual-waits' } });
  await session.act({ type: 'deliver-all' });
  expect(state().notice).toBeNull();
});

test('after Deliver all, the headlines name each rejected index and the overwritten entries', async () => {
  const run = manualRun(FIGURE_7, { algorithm: 'paper' }).give({ type: 'timeout', node: 1 }).give({ type: 'deliver-all' });
  const headlines = (await replayOf(run)).shown.map(({ headline }) => headline).filter((headline) => headline.startsWith('Node 7 '));
  expect(headlines).toContain('Node 7 rejects AppendEntries: entry 4 differs');
  expect(headlines).toContain('Node 7 overwrites its entries 4 to 11');
  expect(new Set(headlines).size).toBe(headlines.length);
});

test('Next scene announces a command only while it lies ahead', async () => {
  const { session } = (await replayOf(figure7ByHand({}))).testSession;
  const run = { ...narratedRun(session), scenes: [], ownCommands: ownCommandsOf(session, 0) };
  const scene = commandScenesOf(run).all()[0];
  const narration = { isPrelude: false, comingScene: { frame: scene.end, seconds: 0 } };
  const headlineAt = (step) => playbackNarration(run, narration, session.frame(step), EN).headline.text;
  expect(headlineAt(scene.start - 1)).toMatch(/^Next: /);
  const after = scene.commands.at(-1).frame + 1;
  expect(session.frame(after).manual).toBe('busy');
  expect(headlineAt(after)).toMatch(/^(The leader, n|N)ode \d/);
});

test('within a scene in Manual, Next scene narrates as Play does', async () => {
  const run = figure7ByHand({});
  const headlines = async (options) => {
    const { testSession } = await replayOf(run);
    testSession.session.seek(run.world.frames.find(({ event }) => event.command?.type === 'deliver').number);
    return (await playHeadlines(testSession, { ownAfter: 0, calmSeconds: 300, ...options })).map(({ headline }) => headline);
  };
  const toNextScene = await headlines({ stopsAtScene: true });
  expect(toNextScene.length).toBeGreaterThan(1);
  expect(toNextScene).toEqual((await headlines({ isByUser: true })).slice(0, toNextScene.length));
});

test('a replay never returns to the headline of an earlier scene', async () => {
  const run = manualRun(
    [
      [1, 4, 4],
      [1, 2, 2, 2],
      [1, 4, 4, 7],
    ],
    {},
  );
  for (let round = 0; round < 2; round += 1) run.give({ type: 'timeout', node: 3 }).give({ type: 'deliver-all' });
  const { shown } = await replayOf(run);
  const later = shown.slice(shown.findIndex(({ headline }) => headline.startsWith('Next: ')) + 1);
  expect(later.map(({ headline }) => headline)).toEqual([
    'Node 3’s clock skips to its next timeout.',
    'The leader, node 3, sends 2 heartbeats',
  ]);
});
