/** A user's run becomes a short story. The transcript holds its words in both languages. */
import '#testkit/page-features';
import { expect, test, vi } from 'vitest';
import { encodeLink, readScenarioFile, runScenarioFile } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { openTestSession } from '#testkit/session/session';
import { EN, fetchChinese } from '#view/text';
import { isPrediction } from '../lesson-scene.ts';
import { lastPlayedStep } from '../play-to.ts';
import { LINKS, played } from './lesson-of-link.testkit.ts';
import { lessonOfLink } from './lesson-of-link.ts';
import { NETWORKS } from './networks.testkit.ts';

await vi.hoisted(async () => (await import('#testkit/ui/state/without-browser')).withoutBrowser());

const ZH = await fetchChinese();

const runOf = async (link, text = EN) => played((await lessonOfLink(link, text)).source);
const withoutTitle = (link) => link.replace(/(?<=[?&])title=[^&]*&?/, '').replace(/&$/, '');

function linkOf(cluster, ...steps) {
  const source = `scenario: Mine\nseed: 31\ncluster:\n  ${cluster}\nsteps:\n${steps.map((step) => `  ${step}\n`).join('')}`;
  const { scenario, frames } = runScenarioFile(readScenarioFile(source).file, WITH_PROGRAMS);
  return encodeLink({ scenario, step: frames.length - 1 }, () => undefined);
}

const EARLY_CUTS = await linkOf('voters: 4\n  algorithm: paper', 'cut 2 <-> 3', 'cut 2 <-> 4', 'cut 3 <-> 4', 'wait 2000ms');

test('the stories of some runs', async () => {
  const links = {
    ...Object.fromEntries(Object.entries(NETWORKS).map(([name, link]) => [name, withoutTitle(link)])),
    'own run': LINKS.ownRun,
    'cuts before the start': EARLY_CUTS,
    'without a command': '#leader-crash?step=0&versus=without+3',
    'the same in both': '#calm-election?step=60&versus=voters+3',
  };
  const lines = [];
  for (const [name, link] of Object.entries(links)) {
    for (const text of [EN, ZH]) {
      const { steps, file } = await runOf(link, text);
      lines.push(`# ${name}: ${file.title}`, ...steps.map((step) => `${step.frame} ${step.name}\n    ${step.note}`), '');
    }
  }
  await expect(lines.join('\n')).toMatchFileSnapshot('stories.txt');
});

test.each(['stale-hub', 'half-connected', 'with-prevote', 'changed-rule'])(
  '%s opens with the title, and asks what follows',
  async (name) => {
    const { steps } = await runOf(`${withoutTitle(NETWORKS[name])}&title=My+title`);
    expect([steps[0].name, isPrediction(steps[0]), isPrediction(steps.at(-1))]).toEqual(['My title', true, false]);
  },
);

test('cuts before the nodes start share one set-up, and no slide counts an empty configuration', async () => {
  const { steps } = await runOf(EARLY_CUTS);
  expect(steps.filter(isPrediction)).toHaveLength(1);
  expect(steps.map(({ name, note }) => name + note).join()).not.toMatch(/majority is 0|No election can succeed/);
});

test('a full set-up leaves out an explanation, rather than cutting the sentence that introduces both runs', async () => {
  const link = await linkOf(
    'voters: 5\n  preVote: on\n  checkQuorum: on',
    ...['when leader: wait', 'wait 100ms', 'cut 1 <-> 4', 'cut 3 <-> 4', 'cut 2 -> 5', 'pause 1', 'crash leader', 'wait 2000ms'],
  );
  const { steps } = await runOf(`${link}&versus=brokenRules+M35&title=Mine`);
  expect(steps[0].note).toMatch(/lost its quorum\. Will the two runs end differently\?$/);
  expect(steps[0].note).toContain('With CheckQuorum');
  expect(steps[0].note).not.toContain('With PreVote');
});

test('ten routine writes get three slides', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=60' });
  await session.openScenario({ ...session.scenario(), name: 'Mine' }, 60);
  for (let value = 0; value < 10; value++) {
    await session.act({ type: 'request', node: 3, op: { type: 'put', key: 'x', value: `${value}` } });
    await session.runTo(session.store.getState().cursor + 60);
  }
  expect((await runOf(await session.share())).steps).toHaveLength(3);
});

test('a lesson plays its first election and skips the repetition, unless it is built in', async () => {
  const run = await runOf(NETWORKS['half-connected']);
  const own = { ...run, of: { source: 'scenario: Mine' } };
  const [setUp, consequence, outcome] = run.steps.map(({ frame }) => frame).slice(-3);
  expect(lastPlayedStep(own, setUp, consequence)).toBe(consequence);
  expect(lastPlayedStep(own, consequence, outcome)).toBe(consequence);
  expect(lastPlayedStep({ ...run, of: {} }, consequence, outcome)).toBe(outcome);
  // A stored lesson may go from its set-up straight to its outcome.
  const end = lastPlayedStep({ ...own, steps: [{ frame: setUp }, { frame: outcome }] }, setUp, outcome);
  expect(end).toBeGreaterThan(setUp);
  expect(end - setUp).toBeLessThan((outcome - setUp) / 3);
});
