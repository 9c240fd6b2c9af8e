/** One key leads from a slide to the next, whatever is violated on the way. */
import '#testkit/page-features';
import { afterEach, expect, test, vi } from 'vitest';
import { EN } from '#view/text';
import { openCompared } from '../../compare/comparison.testkit.ts';
import { cursorOf } from '../../state/comparison/comparison.ts';
import { stageScene } from '../../state/stage-scene.ts';
import { played } from './from-run/lesson-of-link.testkit.ts';
import { lessonOfLink } from './from-run/lesson-of-link.ts';
import { NETWORKS } from './from-run/networks.testkit.ts';
import { playTo } from './play-to.ts';

await vi.hoisted(async () => (await import('#testkit/ui/state/without-browser')).withoutBrowser());

afterEach(() => vi.unstubAllGlobals());

/** Opens the lesson of a link at its first scene, presses the key for its last, and returns the steps that are still missing. */
async function stepsShort(link, { isOwn = true, isReduced = false, onTheWay = () => {} } = {}) {
  vi.stubGlobal('matchMedia', () => ({ matches: isReduced }));
  const { source } = await lessonOfLink(link, EN);
  const run = { ...played(source), of: isOwn ? { source } : {} };
  const { session, pass } = await openCompared();
  stageScene.set(session, { isLesson: true });
  await session.openScenario(run.scenario, run.steps[0].frame, { addsBrowserEntry: false, versus: run.file.versus });
  await session.idle();
  const last = run.steps.at(-1).frame;
  await playTo(session, run, last);
  for (let tick = 0; tick < 200 && cursorOf(session) < last; tick++) {
    await pass(50);
    await session.idle();
    if (tick === 2) onTheWay(session);
  }
  return last - cursorOf(session);
}

test.each([
  ['changed-rule', false],
  ['changed-rule', true],
  ['with-prevote', false],
  ['with-prevote', true],
])('the lesson of %s arrives at its result (reduced motion: %s)', async (name, isReduced) => {
  expect(await stepsShort(NETWORKS[name], { isReduced })).toBe(0);
});

test('a built-in lesson stops at a violation', async () => {
  expect(await stepsShort(NETWORKS['changed-rule'], { isOwn: false })).toBeGreaterThan(0);
});

test('the user can pause on the way', async () => {
  expect(await stepsShort(NETWORKS['changed-rule'], { onTheWay: (session) => session.freeze() })).toBeGreaterThan(0);
});
