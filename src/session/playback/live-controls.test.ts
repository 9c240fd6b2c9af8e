/** Pause, Back, Undo and the notice about replaced commands, after playback has gone on for a while. The clock is the test's. */
import { expect, test } from 'vitest';
import { Stops } from '#sim';
import { openTestSession } from '../session.testkit.ts';
import { isMoving, isNarrating } from '../state/store.ts';

const scheduler = { millis: () => 0, pause: () => Promise.resolve() };
const write = (value) => ({ type: 'request', node: 3, op: { type: 'put', key: 'x', value: `${value}` } });
const CUT_OFF_TWO_FOLLOWERS = {
  type: 'partition',
  groups: [
    [1, 2],
    [3, 4, 5],
  ],
};

async function open(isAutoSpeed = true) {
  const testSession = await openTestSession({ fragment: '#calm-election?step=60', scheduler });
  testSession.session.setPlay({ isAutoSpeed });
  return { ...testSession, state: () => testSession.session.store.getState() };
}

async function playAfter(commands, millis, isAutoSpeed = true) {
  const testSession = await open(isAutoSpeed);
  for (const command of commands) await testSession.session.act(command);
  testSession.session.play();
  await testSession.pass(millis);
  return testSession;
}

const picture = ({ session, state }) => ({ cursor: state().cursor, now: session.now(), narration: state().narration });

test.each([400, 1_900, 2_600, 4_100, 9_000])('Pause after %i ms keeps the step, the time and the headline', async (millis) => {
  const testSession = await playAfter([write(7)], millis);
  // The nodes' replies move the playhead between two animation frames, but the user sees only those frames.
  testSession.draw();
  const before = picture(testSession);
  testSession.session.freeze();
  await testSession.pass(1_000);
  expect(picture(testSession)).toEqual(before);
  expect([isNarrating(testSession.state()), isMoving(testSession.state())]).toEqual([true, false]);
});

test('Play after Pause goes on as if playback had never been paused', async () => {
  const [paused, unpaused] = [await playAfter([write(7)], 800), await playAfter([write(7)], 800)];
  for (let pause = 0; pause < 10; pause += 1) {
    paused.session.freeze();
    paused.session.play();
    await paused.pass(800);
    await unpaused.pass(800);
    expect(picture(paused)).toEqual(picture(unpaused));
  }
});

test.each([
  ['a step', (session) => session.stepToKeyEvent(1)],
  ['a seek to the same step', (session) => session.seek(session.store.getState().cursor)],
  ['a substep', (session) => session.chooseSubstep(session.store.getState().cursor, 0)],
  ['Undo', (session) => session.undo()],
])('after Pause and %s, the page shows the step itself', async (_, move) => {
  const { session, state } = await playAfter([write(7)], 2_600);
  session.freeze();
  await move(session);
  expect(state().isFrozen).toBe(false);
  expect(session.now()).toBe(session.frame(state().cursor).time);
});

test('at a fixed speed, Pause keeps the time but no headline, and any other pause keeps neither', async () => {
  const fixed = await playAfter([write(7)], 200, false);
  const now = fixed.session.now();
  fixed.session.freeze();
  expect([fixed.session.now(), fixed.state().isFrozen, fixed.state().isStepping]).toEqual([now, false, true]);

  const { session, state } = await playAfter([write(7)], 2_600);
  session.pause();
  expect([session.now(), state().isFrozen, state().isStepping]).toEqual([session.frame(state().cursor).time, false, false]);
});

test('a transition has its own speed, which the tempo multiplies, and leaves the setting alone', async () => {
  const { session, pass, state } = await open();
  const start = session.now();
  session.setPlay({ tempo: 2 });
  session.play(500, { speed: 5_000 });
  await pass(1_600);
  expect(session.now() - start).toBeCloseTo(16_000);
  expect(state()).toMatchObject({ isAutoSpeed: true, goalSpeed: 5_000 });
  await session.act(write(7));
  expect(state()).toMatchObject({ playing: true, goalSpeed: null });
});

test('Undo and Redo pause playback', async () => {
  const { session, state } = await playAfter([write(7)], 500);
  await session.undo();
  expect(state()).toMatchObject({ playing: false, acts: 0 });
  session.play();
  await session.redo();
  expect(state()).toMatchObject({ playing: false, acts: 1 });
});

test('after five minutes of heartbeats, Back shows the first round, and then the last key event', async () => {
  const { session, state } = await playAfter([write(7)], 300_000);
  const last = session.keyEvents().last();
  await session.stepToKeyEvent(-1);
  expect(state().cursor).toBe(session.keyEvents().stopAfter(last));
  await session.stepToKeyEvent(-1);
  expect(state().cursor).toBe(last);
});

function campaignsUpTo(session, step) {
  const events = session.keyEvents();
  return events
    .frames()
    .flatMap((frame) => (frame > 60 && frame <= step && events.at(frame)?.kind === 'candidate' ? events.at(frame).node : []));
}

test.each([
  ['two followers are cut off', [CUT_OFF_TWO_FOLLOWERS]],
  ['a majority is down', [1, 2, 3].map((node) => ({ type: 'crash', node }))],
])('while elections keep failing because %s, Back returns to the first of them', async (_, commands) => {
  const { session, state } = await playAfter(commands, 120_000);
  expect(campaignsUpTo(session, state().cursor).length).toBeGreaterThan(8);
  await session.stepToKeyEvent(-1);
  expect(campaignsUpTo(session, state().cursor)).toHaveLength(2);
});

test('Back skips the failed elections beside a write, but none of the steps of that write', async () => {
  const { session, state, pass } = await playAfter([CUT_OFF_TWO_FOLLOWERS], 60_000);
  await session.act(write(7));
  const written = state().cursor;
  await pass(60_000);
  const kinds = [];
  while (state().cursor > written) {
    await session.stepToKeyEvent(-1);
    kinds.push(session.keyEvents().at(state().cursor)?.kind ?? 'round');
  }
  expect(kinds).toEqual(expect.arrayContaining(['round', 'commit', 'acknowledge', 'append', 'write']));
  expect(kinds).not.toContain('candidate');
});

test('Back retraces an election that is won, and the sentence about skipped events still names the stop before', async () => {
  const { session, state } = await playAfter([{ type: 'crash', node: 3 }], 60_000);
  const stops = new Stops(session.keyEvents(), []);
  const forwards = [61];
  while (forwards.at(-1) < session.keyEvents().last()) forwards.push(stops.after(forwards.at(-1)));
  expect(forwards.map((frame) => session.keyEvents().at(frame)?.kind)).toContain('win');
  expect(forwards.slice(1).map((frame) => stops.before(frame))).toEqual(forwards.slice(0, -1));
  expect(state().playing).toBe(true);

  const failing = await playAfter([CUT_OFF_TWO_FOLLOWERS], 120_000);
  const repeated = new Stops(failing.session.keyEvents(), []);
  const skips = failing.session
    .keyEvents()
    .frames()
    .flatMap((frame) => (repeated.skippedBefore(frame) ? [[repeated.skippedBefore(frame), frame]] : []));
  expect(skips.length).toBeGreaterThan(5);
  for (const [{ from, kinds }, frame] of skips) expect([repeated.after(from), kinds]).toEqual([frame, []]);
});

async function replaceCommand(isAutoSpeed) {
  const testSession = await open(isAutoSpeed);
  await testSession.session.act(write(7));
  testSession.session.seek(60);
  await testSession.session.act({ type: 'crash', node: 3 });
  expect(testSession.state().replacedCommands).toBe(1);
  return testSession;
}

test.each([
  ['Auto speed', true],
  ['a fixed speed', false],
])('at %s, the notice about replaced commands leaves once it can have been read', async (_, isAutoSpeed) => {
  const { session, pass, state } = await replaceCommand(isAutoSpeed);
  session.play();
  await pass(3_000);
  session.freeze();
  expect(state().replacedCommands).toBe(1);
  session.play();
  await pass(1_000);
  expect(state()).toMatchObject({ replacedCommands: 0, canUndo: true });
});

test.each([1, -1])('the notice about replaced commands leaves at a step by %i', async (direction) => {
  const { session, state } = await replaceCommand(true);
  await session.stepToKeyEvent(direction);
  expect(state().replacedCommands).toBe(0);
});
