/**
 * End-to-end tests of the main job, of 50 scenarios and of the pictures in Firefox and WebKit. A missing engine is skipped, except in CI.
 * In Chromium, phone.spec.ts tests the main job, and session/workers/same-everywhere.browser.test.ts compares 200 scenarios.
 */
import { decodeLink, encodeLink, PRESETS, presetScenario, runScenario, type Scenario } from '#scenario';
import type { RunOptions } from '#sim';
import { sampleOf } from '#testkit/sample';
import { loadPrograms } from '../support/programs.ts';
import { expect, test } from '../support/test.ts';
import { ENGINES, type Engine, MISSING, type Place, type Screen } from './engines.ts';
import { testFailedPreloads } from './failed-preloads.ts';
import { testGeometry, WINDOWS } from './geometry.ts';
import { Journey } from './journey.ts';

/** Frames played of each scenario that is compared. */
const FRAMES = 120;
const COMPARED = 50;
const SAMPLE = sampleOf(PRESETS.slice(0, COMPARED), 8);

/** The hash in Node of a frame of this scenario. */
function inNode(scenario: Scenario, upTo: number, options?: RunOptions): Omit<Place, 'link'> {
  const { last } = runScenario(scenario, upTo, options);
  return { frame: String(last.number), hash: last.hash.toString(16) };
}

/** Links to a frame of each, and that frame's hash in Node. */
async function known(): Promise<readonly Place[]> {
  const options = { program: await loadPrograms() };
  const places: Place[] = [];
  for (const { id } of SAMPLE) {
    const scenario = presetScenario(id, undefined, options) as Scenario;
    const there = inNode(scenario, FRAMES, options);
    places.push({
      ...there,
      link: await encodeLink({ scenario, step: Number(there.frame) }, (name, seed) => presetScenario(name, seed, options)),
    });
  }
  return places;
}

for (const name of MISSING) {
  test(`${name} runs the same scenarios`, () => {
    // biome-ignore lint/suspicious/noSkippedTests: the browser is optional, except in CI.
    test.skip(!process.env.CI, `${name} is not installed; try npm test -- --install-engines.`);
    throw new Error(`${name} is not installed, and CI must test in it.`);
  });
}

for (const engine of ENGINES) test.describe(engine.name, () => journeys(engine));
// The tests of one file run in turn, so that two slow browsers never compete for the processor.
for (const window of WINDOWS) testGeometry(window);

function journeys(engine: Engine): void {
  let screen: Screen;
  test.beforeAll(async () => {
    screen = await engine.open();
  });
  test.afterAll(() => screen?.close());

  test('elect, propose, partition, heal, crash and recover, share', async () => {
    const journey = new Journey(screen);
    await journey.open();
    await journey.hurry();
    const first = await journey.playUntil(/^Node \d+, leader, /);
    await journey.click('button', /^Write a value$/);
    await journey.stepUntil('}', new RegExp(`^Node ${first}, .* 2 committed`));

    await journey.click('button', /^Faults$/);
    await journey.click('button', /^Isolate the leader$/);
    const second = await journey.stepUntil('}', new RegExp(`^Node [^${first}], leader, `));
    await journey.click('button', /^Heal$/);
    await journey.playUntil(new RegExp(`^Node ${first}, follower, `));

    await journey.press(String(second));
    await journey.press('k');
    await journey.sees('button', new RegExp(`^Node ${second}, .*(crashed|down|off)`));
    await journey.click('button', /^Restart node/);
    await journey.sees('button', new RegExp(`^Node ${second}, follower, `));
    await journey.settled();

    const moment = await journey.moment();
    const link = await journey.share();
    await journey.open(link);
    expect(await journey.moment()).toEqual(moment);
    const shared = await decodeLink(link, presetScenario);
    expect(shared.ok && inNode(shared.value.scenario, Number(moment.frame))).toEqual(moment);
    expect(await screen.breaches()).toEqual([]);
  });

  test(`${SAMPLE.length} scenarios come to the very frame that they come to in Node`, async () => {
    await new Journey(screen).open();
    const places = await known();
    expect(await screen.places(places)).toEqual(places);
    expect(await screen.breaches()).toEqual([]);
  });

  if (engine.name === 'WebKit') testFailedPreloads(() => screen);
}
