import '#testkit/page-features';
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { BOOKMARKS_KEPT, COURSE, encodeLessonLink, encodeLink, runLesson } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { openTestSession } from '#testkit/session/session';
import { EN } from '#view/text';
import { openCompared } from '../../../compare/comparison.testkit.ts';
import { expectOutcomeOf, LINKS, played } from './lesson-of-link.testkit.ts';
import { lessonOfLink } from './lesson-of-link.ts';

await vi.hoisted(async () => (await import('#testkit/ui/state/without-browser')).withoutBrowser());

const KEPT_SLIDES = JSON.parse(readFileSync('tests/released/golden/kept-slides-1.10.0.json', 'utf8'));

const lessonOf = (link) => lessonOfLink(link, EN);
const runOf = async (link) => played((await lessonOf(link)).source);

test.each(['harm', 'nextCommand', 'allDown'])('the lesson of the comparison %s ends where Skip to the outcome does', async (name) => {
  const { source } = await lessonOf(LINKS[name]);
  await expectOutcomeOf(LINKS[name], source);
});

test.each([
  ['harm', 'harm'],
  ['all-down', 'allDown'],
])('the slide that 1.10.0 kept of %s ends there too', async (stored, name) => {
  const { source } = JSON.parse(Object.values(KEPT_SLIDES[stored])[0]);
  await expectOutcomeOf(LINKS[name], source);
});

test('any other scene beyond the end of a run remains an error', () => {
  const { source } = JSON.parse(Object.values(KEPT_SLIDES.harm)[0]);
  for (const changed of [source.replace('step 12:', 'step 13:'), source.replace(/^versus.*\n/m, '')]) {
    expect(runLesson(changed, 'en', WITH_PROGRAMS).trouble).toMatchObject({ code: 'quiet' });
  }
});

test('outside a lesson, the last step of a first run that has ended does not stand for the outcome of the second', async () => {
  const { frame } = (await runOf(LINKS.allDown)).steps.at(-1);
  const { comparison, second } = await openCompared({ fragment: LINKS.allDown.replace('step=0', `step=${frame}`) });
  const { cursor } = second.store.getState();
  expect(cursor).toBe(comparison.store.getState().runs.alignment.settledPairAt(0, frame)[1]);
  await comparison.showOutcome();
  expect(second.store.getState().cursor).toBeGreaterThan(cursor);
});

test('a lesson has the scenes of the commands, and the title and the view of the link', async () => {
  const title = 'A "long" title with a \\, which has more characters than the name of a scene';
  const { steps, file } = await runOf(
    `https://example.org/flotilla/?lang=en${LINKS.ownRun}&view=space-time&title=${encodeURIComponent(title)}`,
  );
  expect(steps.length).toBe(4);
  expect([file.title, ...new Set(steps.map(({ view }) => view.name))]).toEqual([title, 'space-time']);
});

test('a run without scenes gets one at the step of the link', async () => {
  const { session } = await openTestSession();
  await session.openScenario({ ...session.scenario(), name: 'Mine', seed: 77, acts: [] }, 31);
  expect((await runOf(await session.share())).steps).toMatchObject([{ frame: 31, name: 'Mine' }]);
});

test('a lesson ends at its last possible scene, and says so', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=80' });
  for (let round = 0; round < BOOKMARKS_KEPT; round++) {
    await session.act({ type: round % 2 === 0 ? 'crash' : 'restart', node: 1 });
    await session.runTo(session.store.getState().cursor + 40);
  }
  const { source, isCut } = await lessonOf(await session.share());
  expect([played(source).steps.length, isCut]).toEqual([BOOKMARKS_KEPT, true]);
});

const OWN_LESSON = 'scenario: Mine\n# A comment.\nsteps:\n  when leader: scene "Elected"\n';

test('the link of a lesson gives its text, unless it has a changed run', async () => {
  const link = await encodeLessonLink(OWN_LESSON);
  expect(await lessonOf(link)).toEqual({ source: OWN_LESSON, isCut: false });
  const { session } = await openTestSession();
  const { scenario, steps } = played(OWN_LESSON);
  await session.openScenario(scenario, steps[0].frame);
  const lesson = { source: OWN_LESSON, isChallenge: false };
  const address = () => encodeLink({ scenario: session.scenario(), step: steps[0].frame, lesson }, () => undefined);
  expect((await lessonOf(await address())).source).toBe(OWN_LESSON);
  await session.act({ type: 'crash', node: 1 });
  expect((await runOf(await address())).scenario.acts).toEqual(session.scenario().acts);
});

test('the link of a built-in lesson gives its text', async () => {
  const { id, text } = COURSE.find(({ kind }) => kind === 'lessons');
  expect((await lessonOf(`https://example.org/?lesson=lessons%2F${id}`)).source).toBe(text);
});

test.each([
  ['https://example.org/', 'no-run'],
  ['#learn', 'no-run'],
  ['#no-such-preset', 'no-run'],
  [LINKS.ownRun.slice(0, 60), 'no-run'],
  ['#calm-election?homework=abc', 'no-run'],
  ['#calm-election?versus=without+9', 'no-run'],
  ['#kept/abc', 'too-large'],
  [`?lesson=challenges/${COURSE.find(({ kind }) => kind === 'challenges').id}`, 'challenge'],
])('%s gives no lesson: %s', async (link, problem) => {
  expect(await lessonOf(link)).toEqual({ problem });
});

test('a lesson with an error is not passed on', async () => {
  expect(await lessonOf(await encodeLessonLink('scenario: No scene\n'))).toEqual({ problem: 'lesson-error' });
});
