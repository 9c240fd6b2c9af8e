/**
 * The core journey and 50 scenarios in the other engines that are found here; one that is not found is reported as skipped. In Chromium
 * phone.spec.ts and accessibility.spec.ts walk that journey, and session/workers/same-everywhere.browser.test.ts compares 200 scenarios.
 */
import { decodeLink, encodeLink, PRESETS, presetScenario, runScenario, type Scenario } from '#scenario';
import type { RunOptions } from '#sim';
import { sampleOf } from '#testkit/sample';
import { loadPrograms } from '../support/programs.ts';
import { expect, test } from '../support/test.ts';
import { ENGINES, type Engine, MISSING, type Place, type Role, type Screen } from './engines.ts';

/** Frames played of each scenario that is compared. */
const FRAMES = 120;
const COMPARED = 50;
const SAMPLE = sampleOf(PRESETS.slice(0, COMPARED), 8);
/** Milliseconds between two looks at the page. */
const LOOKS = { intervals: [150] };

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

const numberOf = (node = '') => Number(/^Node (\d+)/.exec(node)?.[1]);

/** What a person does and sees, in whichever engine. */
class Journey {
  readonly #screen: Screen;

  constructor(screen: Screen) {
    this.#screen = screen;
  }

  async open(fragment = ''): Promise<void> {
    // A page of its own, also when the one before differs in nothing but the fragment.
    await this.#screen.goto('about:blank');
    await this.#screen.goto(new URL(`./?layout=lab${fragment}`, test.info().project.use.baseURL).href);
    await this.settled();
  }

  async settled(): Promise<void> {
    await expect.poll(async () => (await this.#screen.marks()).settled, LOOKS).toBe('true');
  }

  async moment(): Promise<{ readonly frame: string; readonly hash: string }> {
    const { frame, hash } = await this.#screen.marks();
    return { frame, hash };
  }

  /** Waits until there is one; gives its whole name. */
  async sees(role: Role, name: RegExp): Promise<string> {
    let found: string | undefined;
    const look = async () => {
      found = await this.#screen.nameOf(role, name);
      return found;
    };
    await expect.poll(look, { ...LOOKS, message: `${role} ${name}` }).toBeDefined();
    return found as string;
  }

  async click(role: Role, name: RegExp): Promise<void> {
    await this.sees(role, name);
    await this.#screen.click(role, name);
  }

  /** Ten times faster than it opens. */
  async hurry(): Promise<void> {
    for (const key of '+++') await this.#screen.press(key);
  }

  /** Plays until there is a node called so, and pauses; gives its number. */
  async playUntil(node: RegExp): Promise<number> {
    await this.settled();
    await this.click('button', /^Play$/);
    const name = await this.sees('button', node);
    await this.click('button', /^Pause$/);
    await this.sees('button', /^Play$/);
    await this.settled();
    return numberOf(name);
  }

  press(key: string): Promise<void> {
    return this.#screen.press(key);
  }

  /** Steps by this key until there is a node called so; gives its number. */
  async stepUntil(key: string, node: RegExp): Promise<number> {
    let name: string | undefined;
    const step = async () => {
      await this.settled();
      name = await this.#screen.nameOf('button', node);
      if (name === undefined) await this.press(key);
      return name;
    };
    await expect.poll(step, LOOKS).toBeDefined();
    return numberOf(name);
  }

  /** The fragment of the link that Share gives. */
  async share(): Promise<string> {
    await this.click('button', /^Share$/);
    await this.sees('textbox', /^Link$/);
    await expect.poll(() => this.#screen.valueOf(/^Link$/), LOOKS).toContain('#');
    const address = await this.#screen.valueOf(/^Link$/);
    return address.slice(address.indexOf('#'));
  }
}

for (const name of MISSING) {
  test(`${name} runs the same scenarios`, () => {
    // biome-ignore lint/suspicious/noSkippedTests: the browser is optional, except Firefox in CI.
    test.skip(name !== 'Firefox' || !process.env.CI, `${name} is not installed; try npm test -- --install-engines.`);
    throw new Error('Firefox is not installed, and CI must test in it.');
  });
}

for (const engine of ENGINES) test.describe(engine.name, () => journeys(engine));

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
}
