import { expect, test, vi } from 'vitest';
import { bookmarksOf, encodeLink, readScenarioFile, runScenarioFile } from '#scenario';
import { leaderOf } from '#sim';
import { comparisonState } from '../../state/comparison/comparison.ts';
import { openFigure } from './story.testkit.ts';
import { resetStory } from './story.ts';
import { isAtStoryEnd, playStoryOrPause, stepStory, yieldToHost } from './story-moves.ts';
import { placeShown } from './story-range.ts';

await vi.hoisted(async () => (await import('#testkit/ui/state/without-browser')).withoutBrowser());

function linkOf(steps, step, more = {}) {
  const { scenario, beats } = runScenarioFile(readScenarioFile(`scenario: Mine\nseed: 3\ncluster:\n  voters: 3\nsteps:\n${steps}`).file);
  return encodeLink({ scenario, step, bookmarks: bookmarksOf(beats), ...more }, () => undefined);
}

const WRITE = '  when agreed: put x = 7 at leader\n';
const isCommitted = (session, step) => session.frame(step).nodes.some(({ commit }) => commit === 2);

async function playUntilPaused({ session, pass }) {
  await playStoryOrPause(session);
  for (let frame = 0; frame < 5_000 && session.store.getState().playing; frame += 1) await pass(50);
  await session.idle();
}

test('a run shared at step 0 begins there, and ends with the commit of its command', async () => {
  const { session, known, cursor } = await openFigure(await linkOf(WRITE, 0));
  const { range } = await known();
  expect([cursor(), range.start, range.scenes]).toEqual([0, 0, [range.end]]);
  expect(isCommitted(session, range.end)).toBe(true);
  expect(session.store.getState().head).toBe(range.end);
});

test('a run shared long after its outcome starts before its command, and ends at the step of its link', async () => {
  const { session, known } = await openFigure(await linkOf(WRITE, 200));
  expect((await known()).range).toMatchObject({ start: session.scenario().acts[0].after, end: 200 });
});

test('a run without commands ends with its election', async () => {
  const { session, known } = await openFigure(await linkOf('  expect safe\n', 3));
  const { end } = (await known()).range;
  expect(leaderOf(session.frame(end))).toBeDefined();
  expect(session.frame(end).time).toBeLessThan(500_000);
});

test('a file ends at its last scene, unless a command follows it', async () => {
  const scene = '  when leader: beat "Elected": A note.\n';
  const [alone, followed] = [await openFigure(await linkOf(scene, 3)), await openFigure(await linkOf(scene + WRITE, 3))];
  expect((await alone.known()).range.end).toBe(alone.session.bookmarks.list()[0].frame);
  expect(isCommitted(followed.session, (await followed.known()).range.end)).toBe(true);
});

test('a caption neither cuts the outcome off nor lies outside the story', async () => {
  const bookmarks = [10, 150].map((frame) => ({ frame, name: '', caption: { headline: 'Mine', explanation: '' } }));
  const plain = (await (await openFigure(await linkOf(WRITE, 30))).known()).range;
  const early = (await (await openFigure(await linkOf(WRITE, 30, { bookmarks: bookmarks.slice(0, 1) }))).known()).range;
  const both = (await (await openFigure(await linkOf(WRITE, 30, { bookmarks }))).known()).range;
  expect(early).toEqual({ start: 10, end: plain.end, scenes: [10, plain.end] });
  expect(both).toEqual({ start: 10, end: 150, scenes: [10, plain.end, 150] });
});

test('computing ahead passes a violation and a breakpoint without a notice', async () => {
  const { session, known, cursor } = await openFigure('#lying-disk?step=10&bp=election');
  const { end } = (await known()).range;
  expect(session.frame(end).violations).not.toEqual([]);
  expect([cursor(), session.store.getState().notice]).toEqual([10, null]);
});

test('the reader stops at both chosen steps, whatever the move, but the host does not', async () => {
  const figure = await openFigure('#leader-crash?step=10', { from: 40, to: 70 });
  const { session, cursor, known } = figure;
  expect(cursor()).toBe(40);
  session.previous();
  await known();
  expect(cursor()).toBe(40);
  await playUntilPaused(figure);
  expect([cursor(), isAtStoryEnd(session)]).toEqual([70, true]);
  stepStory(session, 1);
  await session.runTo(90);
  await known();
  expect(cursor()).toBe(70);
  yieldToHost(session);
  await session.runTo(90);
  await known();
  expect(cursor()).toBe(90);
  await session.openLink('#calm-election?step=10');
  expect((await known()).range).toMatchObject({ start: 7 });
  expect((await known()).range.end).toBeGreaterThan(70);
});

test('Reset takes back all commands, and pauses at the step of the first', async () => {
  const { session, known, outcomes, cursor } = await openFigure('#leader-crash?step=60');
  const before = { range: (await known()).range, link: await session.share() };
  for (const node of [1, 2]) {
    await session.act({ type: 'crash', node });
    session.seek((await known()).range.end);
  }
  expect([(await known()).isChanged, outcomes.length]).toEqual([true, 2]);
  await resetStory(session);
  expect(await known()).toMatchObject({ isChanged: false, range: before.range });
  expect([cursor(), await session.share(), outcomes.length]).toEqual([60, before.link, 2]);
  await session.act({ type: 'crash', node: 1 });
  await session.undo();
  expect((await known()).isChanged).toBe(false);
});

test('Redo returns to where the reader was, and only a command that is given again plays again', async () => {
  const { session, known, outcomes } = await openFigure('#calm-election?step=60');
  const crash = () => session.act({ type: 'crash', node: 1 });
  const counts = [];
  for (const move of [crash, () => session.undo(), () => session.redo(), () => session.undo(), crash]) {
    await move();
    await known();
    counts.push(outcomes.length);
  }
  expect(counts).toEqual([1, 1, 1, 1, 2]);
});

test('a comparison plays to the outcomes of both runs, and replays from before their difference', async () => {
  const figure = await openFigure('#leader-crash?versus=preVote+on');
  const { session, known } = figure;
  const { comparison } = comparisonState.get(session).open;
  const sum = ([first, second]) => first + second;
  const { range } = await known();
  expect(placeShown(session)).toBe(sum(comparison.difference().frames));
  await playUntilPaused(figure);
  expect([placeShown(session), range.end]).toEqual([sum(comparison.outcome()), sum(comparison.outcome())]);
  await playStoryOrPause(session);
  expect(placeShown(session)).toBe(range.start);
  expect(range.start).toBeLessThan(sum(comparison.difference().frames));
});
