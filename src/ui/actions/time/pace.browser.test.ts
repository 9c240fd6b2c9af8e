/** Whatever playback was doing, a command leaves it with the pace of a plain Play. The clock is the test's. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { bookmarksOf } from '#scenario';
import { lastCommonFrame } from '#session';
import { leaderOf } from '#sim';
import '#testkit/page-features';
import { sampleSize } from '#testkit/sample';
import { translatedBeats } from '#testkit/scenario/played-preset';
import { openTestSession } from '#testkit/session/session';
import { isolateCommand } from '#view/network';
import { NARRATOR_PART } from '../../state/language/narrator.ts';
import { followOwnScenes } from '../../state/scenes/own-scenes.ts';
import { notedScenes, setScenes } from '../../state/scenes/scene.ts';
import { playOn } from './play.ts';
import { playToNextScene, replay } from './scenes.ts';

await NARRATOR_PART.fetch();

const scheduler = { millis: () => 0, pause: () => Promise.resolve() };

/** A shared run with one write, at the step before it. */
const ONE_WRITE =
  '#v1/NYpBCoAgFAXv8ta_hUQUXiVaiP1FZGqlUYh377doN8xMgYeGNW5r2LFNS_AgnNBKESx0qQQDPY7dQAXpiSz7wXvmM8nowyyiJYQo799j_trKj_AtdBmXP9-j1mmqLw?step=58';

const WATCHED_MILLIS = 20_000;
/** A user who has just seen similar events is spared a few holds, so the two playbacks can be this far apart. */
const TOLERANCE_MILLIS = 5_000;

/** Opens a run, and keeps its scenes up to date as the page does. */
async function open(fragment, hasAuthoredScenes = fragment !== ONE_WRITE) {
  const testSession = await openTestSession({ fragment, scheduler });
  const { session } = testSession;
  const preset = session.scenario();
  const authored = hasAuthoredScenes ? bookmarksOf(translatedBeats(preset.name, 'en')) : [];
  let known = {};
  const tellScenes = () => {
    if (known === session.scenario()) return;
    known = session.scenario();
    const common = hasAuthoredScenes ? lastCommonFrame(preset, known) : 0;
    const scenes = authored.filter(({ frame }) => frame <= common);
    setScenes(session, { scenes, ownAfter: common });
    session.setPlay({ scenes, notedScenes: notedScenes(scenes, common === Number.MAX_SAFE_INTEGER) });
  };
  session.setPlay({ isAutoSpeed: true });
  tellScenes();
  session.store.subscribe(tellScenes);
  followOwnScenes(session);
  return testSession;
}

const COMMANDS = {
  write: (frame) => ({ type: 'request', node: leaderOf(frame)?.id ?? 1, op: { type: 'put', key: 'own', value: '1' } }),
  crash: () => ({ type: 'crash', node: 1 }),
  isolate: (frame) => isolateCommand(frame, leaderOf(frame)?.id ?? 1),
  heal: () => ({ type: 'heal-all' }),
};

function give(session, name) {
  return session.act(COMMANDS[name](session.frame(session.store.getState().cursor)));
}

const STARTS = { play: playOn, 'next scene': playToNextScene, replay };
const MOVES = {
  ...STARTS,
  ...Object.fromEntries(Object.keys(COMMANDS).map((name) => [name, (session) => give(session, name)])),
  'seek back': (session) => session.seek(session.store.getState().cursor - 25),
  'seek to the end': (session) => session.seek(session.store.getState().head),
  pause: (session) => session.freeze(),
  undo: (session) => session.undo(),
  redo: (session) => session.redo(),
};

/** Lets playback go on, and compares its progress with that of a new session that simply plays the same run from the same step. */
async function expectPlainPace({ session, pass }) {
  const plain = await openTestSession({ scheduler });
  await plain.session.openScenario(session.scenario(), session.store.getState().cursor);
  plain.session.setPlay({ isAutoSpeed: true });
  plain.session.play();
  await pass(WATCHED_MILLIS);
  expect(session.store.getState().playing).toBe(true);
  await plain.pass(WATCHED_MILLIS - TOLERANCE_MILLIS);
  expect(session.now()).toBeGreaterThanOrEqual(plain.session.now());
  await plain.pass(2 * TOLERANCE_MILLIS);
  expect(session.now()).toBeLessThanOrEqual(plain.session.now());
}

test.each([
  ['of a command', ONE_WRITE],
  ['of the scenario', '#leader-crash'],
])('a command on the way to the next scene %s neither hurries playback nor stops it', async (_, fragment) => {
  const testSession = await open(fragment);
  playToNextScene(testSession.session);
  await testSession.pass(500);
  await give(testSession.session, 'crash');
  await expectPlainPace(testSession);
});

test('if Undo removes the scene to which playback is going, it pauses, and Play goes on at the usual pace', async () => {
  const testSession = await open('#calm-election?step=58', false);
  await give(testSession.session, 'write');
  playToNextScene(testSession.session);
  await testSession.pass(500);
  await testSession.session.undo();
  expect(testSession.session.store.getState().playing).toBe(false);
  testSession.session.play();
  await expectPlainPace(testSession);
});

test('if the scenes of the commands are withdrawn during Next scene, playback goes on at its usual pace', async () => {
  const testSession = await open(ONE_WRITE);
  playToNextScene(testSession.session);
  setScenes(testSession.session, { ownAfter: undefined });
  await expectPlainPace(testSession);
});

test('after any moves, a command leaves playback with the pace of a plain Play', async () => {
  const timed = (moves) => fc.tuple(fc.constantFrom(...Object.keys(moves)), fc.constantFrom(0, 300, 2_500));
  const visit = fc.record({
    fragment: fc.constantFrom(ONE_WRITE, '#calm-election?step=58', '#leader-crash', '#log-replication'),
    moves: fc.array(timed(MOVES), { maxLength: 6 }),
    start: timed(STARTS),
    command: fc.constantFrom(...Object.keys(COMMANDS)),
  });
  const check = async ({ fragment, moves, start, command }) => {
    const testSession = await open(fragment);
    for (const [name, millis] of [...moves, start]) {
      await MOVES[name](testSession.session);
      await testSession.pass(millis);
    }
    await give(testSession.session, command);
    fc.pre(testSession.session.store.getState().playing);
    await expectPlainPace(testSession);
  };
  await fc.assert(fc.property(visit, check), { numRuns: sampleSize(200, 12) });
});
