/** What each picture of the manual shows, and how a user gets there. */
import type { Page } from 'playwright';
import { DEMONSTRATION } from '../../src/ui/playback/narration/scenes/demonstrations.testkit.ts';

interface Picture {
  readonly address: string;
  /** The selector of the element that the picture is cropped to. */
  readonly crop?: string;
  /** A small window makes the subject of a thumbnail larger. */
  readonly window?: readonly [width: number, height: number];
  readonly prepare?: (page: Page) => Promise<void>;
}

export async function settled(page: Page): Promise<void> {
  await page.locator('[data-settled="true"]').waitFor();
  await page.waitForLoadState('networkidle');
}

async function click(page: Page, name: string | RegExp): Promise<void> {
  await page.getByRole('button', { name, exact: true }).first().click();
  await settled(page);
}

/** The parts that docs/screen.md explains, in the order of their numbers, each with the place of its number as fractions of its box. */
const PARTS: readonly (readonly [selector: string, x: number, y: number])[] = [
  ['main > header', 0.61, 0.5],
  ['[data-part="sentence"]', 0.4, 0.25],
  ['[data-part="stage-bar"]', -0.03, 0.55],
  ['[data-part="ring"]', 0.5, 0.5],
  ['[data-part="logs"]', 0.61, 0.5],
  ['#side-pane', 0.8, 0.01],
  ['#transport', 0.4, 0.72],
];

async function numberParts(page: Page): Promise<void> {
  await page.locator('[data-message][data-status="flying"][data-arrived="false"]').first().press('Enter');
  await page.keyboard.press('Alt+2');
  await page.locator('#side-pane dl').first().waitFor();
  await page.evaluate((parts) => {
    (document.activeElement as HTMLElement).blur();
    for (const [i, [selector, x, y]] of parts.entries()) {
      const { left, top, width, height } = document.querySelector(selector)?.getBoundingClientRect() ?? new DOMRect();
      const badge = document.body.appendChild(document.createElement('b'));
      badge.textContent = `${i + 1}`;
      const place = { position: 'fixed', zIndex: 99, left: `${left + width * x - 17}px`, top: `${top + height * y - 17}px`, width: '34px' };
      const look = { borderRadius: '50%', background: '#b84300', color: '#fff', font: '700 20px/34px Inter', textAlign: 'center' };
      Object.assign(badge.style, place, look);
    }
  }, PARTS);
}

const FIGURE = '[data-figure="unit-write"]';

async function playFigure(page: Page): Promise<void> {
  await page.locator(`${FIGURE} [data-next]`).click();
  await page.locator(`${FIGURE} [data-live] [data-part="stage"]`).waitFor();
}

async function answerQuestion(page: Page): Promise<void> {
  await click(page, 'Add an item');
  await page.getByRole('button', { name: /^Who can win/ }).click();
  await page.getByRole('textbox', { name: 'Title' }).fill('Week 3');
  await click(page, 'Share');
  const link = page.getByRole('textbox', { name: 'Link', exact: true }).and(page.locator('[value*="homework="]'));
  await page.goto(await link.inputValue());
  await page.getByRole('textbox', { name: 'Student id' }).fill('s1234');
  await page.getByRole('textbox', { name: 'Name' }).fill('Student 1');
  await click(page, 'Begin');
  await page.getByRole('checkbox', { name: 'Node 2' }).first().check();
  await click(page, 'Submit answer');
}

/** One example for each group of marks in docs/screen.md. */
const MARKS = {
  nodes: ['#calm-election?step=16', 'board'],
  partition: ['#minority-partition?step=103', 'board'],
  messages: ['#log-replication?step=56', 'ring'],
  entries: ['#paper-figure-8?step=37', 'logs'],
  checks: ['#paper-figure-8?step=64', 'logs'],
  progress: ['#flow-control?step=65', 'logs'],
  members: ['#joint-consensus?step=84', 'logs'],
} as const;

const markIn = (part: string): Partial<Picture> => ({ crop: `[data-part="${part}"]`, window: [1366, 680] });

const MARK_PICTURES = Object.entries(MARKS).flatMap(([name, [link, part]]): [string, Picture][] => [
  [`marks-${name}`, { address: link, ...markIn(part) }],
  [`marks-${name}-zh`, { address: `?lang=zh${link}`, ...markIn(part) }],
]);

const MAIN_VIEW = '[data-part="main-view"]';

const COMPARISON = '#rule-election-restriction';

const waitForHarm: Picture['prepare'] = (page) => page.locator('[data-harm="true"]').waitFor();

export const PICTURES: Readonly<Record<string, Picture>> = {
  ...Object.fromEntries(MARK_PICTURES),
  course: { address: '#learn?chapter=replication', crop: FIGURE, window: [980, 768], prepare: playFigure },
  sites: { address: '?embed=1&views=off#three-sites?step=78' },
  latency: { address: '?embed=1&views=off#rolling-restart?step=354' },
  'be-the-node': { address: '#?lesson=decide/2', prepare: (page) => click(page, 'Step 9 of 10') },
  screen: { address: '#leader-crash?step=116', prepare: numberParts },
  'screen-zh': { address: '?lang=zh#leader-crash?step=116', prepare: numberParts },
  experiment: {
    address: '#experiment?id=figure-16-bottom',
    prepare: async (page) => {
      await page.getByText('No violation in 5,000 runs').waitFor({ timeout: 120_000 });
      await page
        .getByRole('row', { name: /^150–300/ })
        .getByRole('button')
        .first()
        .click();
    },
  },
  'calm-election': { address: '?embed=1#calm-election?step=7' },
  'calm-election-zh': { address: '?embed=1&lang=zh#calm-election?step=7' },
  'minority-partition': { address: '?embed=1#minority-partition?step=103&view=cluster' },
  'minority-partition-zh': { address: '?embed=1&lang=zh#minority-partition?step=103&view=cluster' },
  'etcd-restore': { address: '?embed=1#etcd-restore', prepare: (page) => page.getByRole('slider').press('PageUp') },
  'figure-8': { address: '?embed=1#paper-figure-8?step=37' },
  'figure-8-zh': { address: '?embed=1&lang=zh#paper-figure-8?step=37' },
  scenes: { address: `${DEMONSTRATION}&title=Lecture%205:%20faults`, prepare: (page) => click(page, 'All scenes') },
  why: { address: '#calm-election?step=17', prepare: (page) => click(page, /^Why did/) },
  compare: { address: COMPARISON, crop: '[data-part="stage"]', window: [1280, 800], prepare: waitForHarm },
  'compare-zh': { address: `?lang=zh${COMPARISON}`, crop: '[data-part="stage"]', window: [1280, 800], prepare: waitForHarm },
  'space-time': {
    address: '#paper-figure-8?step=98&view=space-time',
    crop: MAIN_VIEW,
    window: [1280, 680],
    prepare: (page) =>
      page.getByRole('button', { name: 'True time' }).evaluate((button) => button.style.setProperty('visibility', 'hidden')),
  },
  present: { address: '#lecture?unit=safety&item=3', prepare: (page) => click(page, 'Present') },
  create: {
    address: '#teach',
    prepare: async (page) => {
      await click(page, /^New lesson/);
      await click(page, /^Lesson with the paper/);
      await click(page, 'Scene at this step');
    },
  },
  assignment: {
    address: '#teach',
    prepare: async (page) => {
      await page.getByRole('button', { name: 'Edit a copy' }).nth(3).click();
      await page
        .getByText(/^Lesson · \d/)
        .first()
        .waitFor();
    },
  },
  answering: { address: '#assignment', window: [1366, 960], prepare: answerQuestion },
  grading: { address: '#grade?show=example', window: [1366, 900], prepare: (page) => page.getByText('Student 12').first().waitFor() },
  code: {
    address: '#?screen=code&exercise=two-votes',
    prepare: async (page) => {
      await click(page, 'Check');
      await page.getByRole('button', { name: 'Step to the mistake' }).waitFor({ timeout: 120_000 });
    },
  },
  recovery: {
    address: '#?lesson=challenges/17-quorum-lost-for-good',
    prepare: (page) => page.getByText('The order is still paid').first().waitFor(),
  },
  'member-log': { address: '#etcd-put?step=300', prepare: (page) => click(page, 'Log') },
  report: {
    address: '#etcd-put?step=300',
    prepare: async (page) => {
      await click(page, 'Log');
      await click(page, 'Analyse these logs');
      await page.getByRole('button', { name: 'Copy as Markdown' }).waitFor();
    },
  },
};
