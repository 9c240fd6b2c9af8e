import { expect, test } from 'vitest';
import { PRESETS } from '#scenario';
import { headline } from '#view/story';
import { EN } from '#view/text';
import { openDesk, testBreath } from '../session.testkit.ts';

function headlineOf(session) {
  const { telling, cursor } = session.store.getState();
  return telling.moment && headline(EN, telling.moment, (number) => session.frame(number), cursor);
}

const sessionAt = async (fragment) => (await openDesk({ fragment })).session;

/** Returns the headline at each step. Pausing lets the look-ahead copy be built, as it is between two clicks. */
async function stepThrough(session, steps) {
  const headlines = new Map();
  await testBreath.pause();
  for (let step = 0; step < steps; step++) {
    await session.next();
    headlines.set(session.store.getState().cursor, headlineOf(session));
  }
  return headlines;
}

/** Opening a link replays the run, so only these scenarios are compared at every step. Their moments grow over several steps. */
const EVERY_STEP = ['calm-election', 'equal-timeouts', 'old-append'];

test.each(PRESETS.map(({ id }) => id))('%s has the same headlines by stepping as by links', async (id) => {
  const stepped = await stepThrough(await sessionAt(`#${id}?step=7`), 72);
  for (const [step, text] of [...stepped].reverse().filter((_, at) => EVERY_STEP.includes(id) || at % 18 === 0)) {
    expect(text, `step ${step}`).toBe(headlineOf(await sessionAt(`#${id}?step=${step}`)));
  }
});

test('the headline moves on after a command', async () => {
  const session = await sessionAt('#calm-election?step=7');
  await session.act({ type: 'drop', message: session.frame(7).flights[0].id });
  expect(headlineOf(session)).toMatch(/is dropped$/);
  await stepThrough(session, 20);
  expect(headlineOf(session)).not.toMatch(/is dropped$/);
  expect(headlineOf(session)).toBe(headlineOf(await sessionAt(await session.share())));
});
