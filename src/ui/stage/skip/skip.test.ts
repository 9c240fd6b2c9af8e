import '#testkit/page-features';
import { expect, test, vi } from 'vitest';
import { openTestSession } from '#testkit/session/session';
import { NETWORKS } from '#testkit/ui/course/lesson/from-run/networks';
import { replay } from '../../actions/time/scenes.ts';
import { NARRATOR_PART } from '../../state/language/narrator.ts';
import { followOwnScenes } from '../../state/scenes/own-scenes.ts';
import { loadPresetScenes } from '../../state/scenes/preset-scenes.ts';
import { publishScenes, stageScenesOf } from '../../state/scenes/publish-scenes.ts';
import { highestTerm, skipInReplays, skipState } from './skip.ts';

await NARRATOR_PART.fetch();

await vi.hoisted(async () => (await import('#testkit/ui/state/without-browser')).withoutBrowser());

/** Replays 23 terms, for at most 80 seconds. */
async function replayed(prepare = () => {}) {
  const { session, pass } = await openTestSession({ fragment: NETWORKS.chain });
  await loadPresetScenes(session);
  publishScenes(session, stageScenesOf(session));
  followOwnScenes(session);
  skipInReplays(session);
  session.setPlay({ isAutoSpeed: true });
  prepare(session);
  replay(session);
  for (let frame = 0; frame < 1_600 && session.store.getState().playing; frame++) await pass(50);
  return { session, ...session.store.getState(), ...skipState.get(session) };
}

test('a replay plays the first terms, skips the others, and pauses at the outcome', async () => {
  const { session, skip, cursor, playing } = await replayed();
  expect([skip.isDone, highestTerm(session.frame(skip.from)), skip.terms]).toEqual([true, 4, 19]);
  expect([cursor, playing]).toEqual([487, false]);
});

test('a replay skips nothing while a breakpoint is set', async () => {
  const breakpoints = [{ id: 1, hits: 0, on: true, once: false, breakpoint: { type: 'step', step: 400 } }];
  const { session, skip, cursor } = await replayed(({ store }) => store.setState({ breakpoints }));
  expect(highestTerm(session.frame(cursor))).toBeGreaterThan(4);
  expect(skip).toBeUndefined();
});
