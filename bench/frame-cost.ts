/** What an animation frame of the built page costs, in a real browser, by the number of machines (in workers) and of messages in the air. */
import type { Browser, Page } from 'playwright';
import { type Act, encodeLink, presetScenario, runScenario, type Scenario } from '#scenario';
import { DEFAULT_SETUP, type Frame, leaderOf, NEW_REGIONS } from '#sim';
import { inBrowser } from './in-browser.ts';
import { measurePlayback, openAtSpeed, type PlaybackCost } from './playback.ts';

export interface FrameCost extends PlaybackCost {
  readonly nodes: number;
  readonly flights: number;
}

/** Virtual microseconds a second: the constant speed that the page starts with. */
const SPEED = 20_000;
const SECONDS = 4;
export const NODES = [7, 25, 50] as const;
export const FLIGHTS = [50, 200, 800] as const;

/** Microseconds between two heartbeats, each one message out and one back to every follower. */
const HEARTBEAT = 50_000;
/** When the only candidate stands, and how much later than two ways there and back everything flies, in microseconds. */
const STANDS = 100_000;
const SETTLED = 400_000;

/** `dist`: where the page has been built. */
export async function measureFrames(root: string, dist: string, isSmoke = false): Promise<readonly FrameCost[]> {
  return inBrowser(root, dist, async (browser, address) => {
    if (isSmoke) return [await measureCase(browser, address, NODES[0], FLIGHTS[0])];
    const costs: FrameCost[] = [];
    for (const nodes of NODES) for (const flights of FLIGHTS) costs.push(await measureCase(browser, address, nodes, flights));
    return costs;
  });
}

/** While somebody looks into a node of a busy cluster, by layout. */
export async function measureInside(
  root: string,
  dist: string,
  isSmoke = false,
): Promise<readonly (FrameCost & { readonly layout: string })[]> {
  return inBrowser(root, dist, async (browser, address) => {
    const costs: (FrameCost & { readonly layout: string })[] = [];
    const lookInside = async (page: Page) => {
      await page.keyboard.press('i');
      await page.getByRole('region', { name: /^Inside node/ }).waitFor();
    };
    for (const layout of isSmoke ? ['learn'] : ['learn', 'lab'])
      costs.push({ layout, ...(await measureCase(browser, `${address}?layout=${layout}`, NODES[0], FLIGHTS[0], lookInside)) });
    return costs;
  });
}

/** Sixteen regions on four nodes, each led and written to again and again, while the Regions view shows them all. */
export async function measureRegions(root: string, dist: string): Promise<FrameCost> {
  const regions = [...'abcdefghijklmnop'].map((from, at) => ({ from, on: [0, 1, 2].map((next) => ((at + next) % 4) + 1) }));
  const cluster = { ...DEFAULT_SETUP, ...NEW_REGIONS, voters: 4, tick: 100_000, electionTick: 10, heartbeatTick: 2, regions };
  const empty: Scenario = { version: 1, name: 'sixteen regions', seed: 1, cluster, acts: [] };
  const isLed = ({ regions: all = [] }: Frame) => all.length === regions.length && all.every((own) => leaderOf(own) !== undefined);
  const led = runScenario(empty, 6_000).frames.find(isLed)?.number ?? 0;
  const writes = Array.from({ length: 40 }, () => regions).flat();
  const acts = writes.map(({ from }, at): Act => {
    const op = { type: 'put', key: `${from}${at % 10}`, value: `${at}` } as const;
    return { after: led + at, command: { type: 'request', node: 1 + (at % 4), op } };
  });
  const scenario = { ...empty, acts };
  return inBrowser(root, dist, (browser, address) =>
    measureScenario(browser, `${address}?view=regions&layout=lab`, scenario, 4, { step: led, flights: 0 }),
  );
}

/** Where a run is opened, and how many messages are in flight there. */
interface Moment {
  readonly step: number;
  readonly flights: number;
}

/** `prepare`: before time flows. */
function measureCase(
  browser: Browser,
  address: string,
  nodes: number,
  wanted: number,
  prepare?: (page: Page) => Promise<void>,
): Promise<FrameCost> {
  const scenario = crowded(nodes, wanted);
  return measureScenario(browser, address, scenario, nodes, fullAt(scenario), prepare);
}

async function measureScenario(
  browser: Browser,
  address: string,
  scenario: Scenario,
  nodes: number,
  { step, flights }: Moment,
  prepare?: (page: Page) => Promise<void>,
): Promise<FrameCost> {
  const page = await openAtSpeed(browser, `${address}${await encodeLink({ scenario, step }, presetScenario)}`, SPEED);
  try {
    await prepare?.(page);
    return { nodes, flights, ...(await measurePlayback(page, { seconds: SECONDS })) };
  } finally {
    await page.close();
  }
}

/** Nobody is in a hurry: heartbeats over links so slow that as many messages as wanted are in the air. */
function crowded(nodes: number, flights: number): Scenario {
  const latency = Math.round((flights * HEARTBEAT) / (2 * (nodes - 1)));
  return {
    version: 1,
    name: 'many in the air',
    seed: 1,
    cluster: {
      ...DEFAULT_SETUP,
      voters: nodes,
      electionTick: 60_000,
      latency,
      jitter: 1_000,
      firstTimeouts: [STANDS / DEFAULT_SETUP.tick],
    },
    acts: [],
  };
}

/** The first moment after the election at which the air is full. */
function fullAt(scenario: Scenario): Moment {
  const { frames } = runScenario(scenario, 6_000);
  const from = STANDS + 4 * scenario.cluster.latency + SETTLED;
  const full = frames.find((frame) => frame.time > from) ?? frames.at(-1);
  return { step: full?.number ?? 0, flights: full?.flights.length ?? 0 };
}
