/** Compares the cost of playback between two builds, or between the views of one build. The two sides alternate, so that load affects both. */
import { cpus, loadavg } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright';
import { encodeLink, presetScenario } from '#scenario';
import { DEFAULT_SETUP, LIMITS, NEW_REGIONS } from '#sim';
import { inBrowser, median, whileServed } from './in-browser.ts';
import { measurePlayback, openAtSpeed, type PlaybackCost } from './playback.ts';

/** A part of a preset's run. Both sides play the same events at the same speed. */
interface Passage {
  readonly preset: string;
  /** The link of a run that is no preset. `preset` is then only its name. */
  readonly link?: string;
  readonly from: number;
  /** Without a last step, the passage is the first seconds after Play, in real time. */
  readonly to?: number | undefined;
  /** Virtual microseconds a second. */
  readonly speed: number;
}

/** A write, the crash of the leader and the start of the silence after it. The scenes change from Cluster to Logs and back. */
const LEADER_CRASH: Passage = { preset: 'leader-crash', from: 30, to: 90, speed: 20_000 };
/** Writes, two crashes and a partition. */
const TWENTY_FIVE: Passage = { preset: 'twenty-five', from: 250, speed: 20_000 };
/** The election and the first writes. */
const FIFTY: Passage = { preset: 'fifty', from: 120, speed: 20_000 };
/** Two puts and a crash. */
const ETCD_PUT: Passage = { preset: 'etcd-put', from: 175, to: 250, speed: 200_000 };
/** The first elections of twelve regions. */
const MACHINE_GONE: Passage = { preset: 'machine-gone', from: 60, to: 300, speed: 200_000 };

/** The first elections and heartbeats of 64 regions on four nodes. */
async function manyRegions(): Promise<Passage> {
  const regions = Array.from({ length: LIMITS.regions }, (_, i) => ({
    from: `k${i + 10}`,
    on: [0, 1, 2].map((next) => ((i + next) % 4) + 1),
  }));
  const cluster = { ...DEFAULT_SETUP, ...NEW_REGIONS, voters: 4, tick: 100_000, electionTick: 10, heartbeatTick: 2, regions };
  const link = await encodeLink(
    { scenario: { version: 1, name: '64 regions', seed: 1, cluster, acts: [] }, step: undefined },
    presetScenario,
  );
  return { preset: '64-regions', link, from: 800, to: 1_100, speed: 20_000 };
}

/** The elections and heartbeats of nine nodes, of which only node 1 reaches the others. */
async function hubOfNine(): Promise<Passage> {
  const spokes = [2, 3, 4, 5, 6, 7, 8, 9];
  const cut = spokes.flatMap((from) => spokes.filter((to) => to !== from).map((to) => [from, to] as const));
  const cluster = { ...DEFAULT_SETUP, voters: 9 };
  const acts = [{ after: 9, command: { type: 'topology', cut } }] as const;
  const link = await encodeLink(
    { scenario: { version: 1, name: 'A hub of nine', seed: 1, cluster, acts }, step: undefined },
    presetScenario,
  );
  return { preset: 'hub-of-nine', link, from: 20, to: 220, speed: 20_000 };
}

/** Builds from before the views ignore `view`, and always show the ring. */
const BUILD_CASES: readonly (readonly [query: string, passage: Passage])[] = [
  ['?view=cluster', { ...LEADER_CRASH, to: undefined }],
  ['?view=cluster&layout=debug', { ...LEADER_CRASH, to: undefined }],
  ['?view=cluster', await hubOfNine()],
  ['?layout=lab', TWENTY_FIVE],
  ['?layout=lab', FIFTY],
  ['?layout=lab', { ...FIFTY, to: 900 }],
  ['?view=regions&layout=learn', await manyRegions()],
];

const VIEW_CASES: readonly (readonly [view: string, passage: Passage])[] = [
  ['logs', LEADER_CRASH],
  ['space-time', LEADER_CRASH],
  ['present', LEADER_CRASH],
  ['comparison', LEADER_CRASH],
  ['etcd', ETCD_PUT],
  ['regions', MACHINE_GONE],
];

/** Two sides whose events a second differ by more than this part did not play at the same speed. */
const SPEED_TOLERANCE = 0.05;

const FIRST_SECONDS = 4;
/** In real time a slow build falls behind, so this build only has to play this part of the other's events. */
const MIN_EVENTS = 0.9;

interface Side {
  readonly label: string;
  /** Without the fragment. */
  readonly url: string;
  readonly isPresented?: boolean;
  /** Shows a second run beside the passage. */
  readonly versus?: string;
}

/** Compares the build in `root` with another. Returns false if the builds did not keep the same speed in some case. */
export async function compareBuilds(
  root: string,
  other: { readonly label: string; readonly dist: string },
  runs: number,
  isSmoke = false,
): Promise<boolean> {
  return whileServed(root, other.dist, (otherAddress) =>
    inBrowser(root, join(root, 'dist'), async (browser, address) => {
      printHeader(browser, runs);
      const results: boolean[] = [];
      for (const [query, passage] of isSmoke ? BUILD_CASES.slice(0, 1) : BUILD_CASES) {
        const sides = [
          { label: other.label, url: otherAddress + query },
          { label: 'this build', url: address + query },
        ] as const;
        results.push(await compare(browser, query, passage, sides, runs));
      }
      return results.every(Boolean);
    }),
  );
}

/** Compares each main view, Present and two runs side by side with the Cluster view of the same run. Returns false if some view did not keep the speed. */
export async function compareViews(root: string, runs: number, isSmoke = false): Promise<boolean> {
  return inBrowser(root, join(root, 'dist'), async (browser, address) => {
    printHeader(browser, runs);
    const cluster: Side = { label: 'cluster', url: `${address}?view=cluster&layout=learn` };
    const results: boolean[] = [];
    for (const [label, passage] of isSmoke ? VIEW_CASES.slice(0, 1) : VIEW_CASES) {
      const others: Readonly<Record<string, Partial<Side>>> = { present: { isPresented: true }, comparison: { versus: 'preVote+on' } };
      const side = { ...cluster, label, ...(others[label] ?? { url: `${address}?view=${label}&layout=learn` }) };
      results.push(await compare(browser, '?layout=learn', passage, [cluster, side], runs));
    }
    return results.every(Boolean);
  });
}

async function compare(browser: Browser, query: string, passage: Passage, sides: readonly [Side, Side], runs: number): Promise<boolean> {
  const costs: [PlaybackCost[], PlaybackCost[]] = [[], []];
  for (let run = 0; run < runs; run += 1) {
    for (const side of run % 2 === 0 ? ([0, 1] as const) : ([1, 0] as const)) costs[side].push(await play(browser, sides[side], passage));
  }
  const [reference, subject] = [medians(costs[0]), medians(costs[1])];
  const ratios = (['cpu', 'allCpu', 'opening'] as const).map((figure) => (subject[figure] / reference[figure]).toFixed(2));
  const events = subject.eventsPerSecond / reference.eventsPerSecond;
  const isSameSpeed = passage.to === undefined ? events >= MIN_EVENTS : Math.abs(events - 1) <= SPEED_TOLERANCE;
  const missed = ({ framesPerSecond }: PlaybackCost): number => Math.max(0, 60 - framesPerSecond);
  const shortfall = missed(reference) < 1 ? '' : `${(missed(subject) / missed(reference)).toFixed(2)} missed`;
  const extent = passage.to === undefined ? `for ${FIRST_SECONDS} s` : `to step ${passage.to}`;
  console.log(`\n${query}#${passage.preset}?step=${passage.from} ${extent}, 1 s shows ${passage.speed / 1_000} ms`);
  printRow('', ['main thread', 'all processes', 'link opens in']);
  printCost(sides[0].label, reference);
  printCost(sides[1].label, subject);
  printRow('ratio', [...ratios, shortfall, events.toFixed(2), `load ${loadavg()[0]?.toFixed(1)}`]);
  if (!isSameSpeed) console.log('  NOT COMPARABLE: one side fell behind the speed');
  return isSameSpeed;
}

async function play(browser: Browser, { url, isPresented, versus }: Side, passage: Passage): Promise<PlaybackCost> {
  const page = await openAtSpeed(
    browser,
    url + fragmentOf(passage) + (versus === undefined ? '' : `&versus=${versus}`),
    passage.speed,
    passage.to === undefined,
  );
  try {
    if (isPresented) {
      await page.keyboard.press('p');
      await page.locator('[data-mode="hidden"] [data-part="stage"]').waitFor();
    }
    return await measurePlayback(page, passage.to === undefined ? { realSeconds: FIRST_SECONDS } : { step: passage.to });
  } finally {
    await page.close();
  }
}

function fragmentOf({ preset, link = `#${preset}`, from }: Passage): string {
  return `${link}?step=${from}`;
}

function medians(costs: readonly PlaybackCost[]): PlaybackCost {
  const of = (figure: keyof PlaybackCost) => median(costs.map((cost) => cost[figure]));
  return {
    cpu: of('cpu'),
    script: of('script'),
    allCpu: of('allCpu'),
    opening: of('opening'),
    framesPerSecond: of('framesPerSecond'),
    eventsPerSecond: of('eventsPerSecond'),
  };
}

function printHeader(browser: Browser, runs: number): void {
  console.log(`CPU time per animation frame at 1366x768, medians of ${runs} alternating runs`);
  console.log(`Chromium ${browser.version()} without a GPU, ${cpus().length} cores of ${cpus()[0]?.model.trim()}`);
}

function printCost(label: string, { cpu, allCpu, opening, framesPerSecond, eventsPerSecond }: PlaybackCost): void {
  const times = [`${cpu.toFixed(2)} ms`, `${allCpu.toFixed(2)} ms`, `${opening.toFixed(0)} ms`];
  printRow(label, [...times, `${framesPerSecond.toFixed(0)} frames/s`, `${eventsPerSecond.toFixed(1)} events/s`]);
}

function printRow(label: string, cells: readonly string[]): void {
  console.log(`  ${label.padEnd(24)}${cells.map((cell) => cell.padStart(16)).join('')}`);
}
