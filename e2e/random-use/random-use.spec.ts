/**
 * Seeded random use of the built page, with real workers. The page must keep answering, throw nothing, and share the run that it shows.
 * Where use begins in a comparison or at a rule, Undo followed by Redo must also restore the same page.
 * FLOTILLA_SEED is the first seed; a fixed number follow, or as many as fit in E2E_RANDOM_MINUTES. With 0 minutes, only that seed runs.
 */
import { readdirSync } from 'node:fs';
import type { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright/test';
import { Random } from '#raft';
import { PRESETS, RULE_CATALOGUE, ruleAddress } from '#scenario';
import { sampleSize } from '#testkit/sample';
import { COURSE_CHAPTERS } from '../../src/ui/course/content/chapters/chapters.ts';
import { teach } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';
import { readShortcuts, type Shortcut } from './controls.ts';
import { compareSharedRun } from './shared-link.ts';
import { RandomUser, WINDOWS } from './user.ts';
import { watchForFreeze } from './watchdog.ts';

const FIRST_SEED = numberFrom('FLOTILLA_SEED', 1);
const MINUTES = numberFrom('E2E_RANDOM_MINUTES', 0);
const MIN_SEEDS = process.env.E2E_RANDOM_MINUTES === undefined ? sampleSize(10, 1) : 1;
const ACTIONS_PER_SEED = 50;

function numberFrom(variable: string, fallback: number): number {
  const value = Number(process.env[variable] ?? fallback);
  if (!(value >= 0)) throw new Error(`${variable} must be a number from 0 up, not "${process.env[variable]}".`);
  return value;
}

const course = (kind: string): readonly string[] =>
  readdirSync(new URL(`../../src/scenario/course/${kind}`, import.meta.url))
    .filter((file) => file.endsWith('.raft'))
    .map((file) => `${kind}/${file.replace('.raft', '')}`);

type Pick = <T>(list: readonly T[]) => T;

const COMPARISONS = [
  'leader-crash?versus=preVote+on',
  'leader-crash?versus=without+1',
  'calm-election?versus=voters+4',
  'minority-partition?versus=checkQuorum+on',
  'figure-8?versus=brokenRules',
  'paper-figure-8?versus=change+commit-any-term',
];

const SITES_AND_CHARTS = ['three-sites', 'two-sites', 'distant-leader', 'rolling-restart', 'slow-leader-disk'];

/** The addresses at which use begins. Consecutive seeds take them in turn. */
const STARTS: readonly ((pick: Pick) => string)[] = [
  (pick) => `?layout=${pick(['learn', 'learn', 'lab', 'debug'])}#${pick(PRESETS).id}`,
  (pick) => `#?lesson=${pick(course('challenges'))}`,
  (pick) => `#?lesson=${pick(course('lessons'))}`,
  (pick) => `#?lesson=decide/${pick([1, 2, 3, 'voter-1'])}`,
  (pick) => `#?screen=present&from=lecture&unit=${pick(['elections', 'safety', 'practice'])}&item=${pick([1, 2, 3, 4, 5, 6, 7])}`,
  (pick) => `?embed=1${pick(['', '&layout=learn', '&layout=lab'])}#${pick(PRESETS).id}`,
  () => '#teach',
  (pick) => `?layout=${pick(['learn', 'learn', 'lab'])}#${pick(COMPARISONS)}`,
  (pick) => ruleAddress(pick(RULE_CATALOGUE)),
  (pick) => `#learn?chapter=${pick(COURSE_CHAPTERS).id}`,
  (pick) => `#${pick(SITES_AND_CHARTS)}`,
  (pick) => `?embed=1&controls=step,scrub,play,act#${pick([...SITES_AND_CHARTS, ...COMPARISONS])}`,
];

/** Opens a page in a new profile, and adds whatever it throws to `errors`. It opens no other window, and no dialog of the browser stays open. */
async function openPage(context: BrowserContext, errors: string[]): Promise<Page> {
  context.setDefaultTimeout(120_000);
  await context.addInitScript(() => {
    window.print = () => {};
    // Enter, or the second click of a double click, can reach a link that the user never chooses.
    const blockOtherOrigins = (event: MouseEvent): void => {
      const link = event.composedPath().find((target) => target instanceof HTMLAnchorElement);
      if (link?.href && link.origin !== location.origin) event.preventDefault();
    };
    addEventListener('click', blockOtherOrigins, true);
    window.open = (address) => {
      Reflect.set(window, 'openedAddress', `${address}`);
      return null;
    };
  });
  const page = await context.newPage();
  page.on('dialog', (dialog) => void dialog.accept().catch(() => undefined));
  page.on('filechooser', () => {});
  page.on('crash', () => errors.push('The tab crashed.'));
  // Any error fails the test. This also stops the seed at it, and prints the actions that led to it.
  page.on('pageerror', (error) => errors.push(error.stack || error.message));
  return page;
}

interface Outcome {
  readonly failure?: string;
  readonly isLinkCompared?: boolean;
  readonly comparedRedos?: number;
}

async function playSeed(browser: Browser, options: BrowserContextOptions, seed: number, shortcuts: readonly Shortcut[]): Promise<Outcome> {
  const random = new Random(seed, 0);
  const pick: Pick = (list) => list[random.below(list.length)];
  const [address, viewport] = [STARTS[seed % STARTS.length](pick), pick(WINDOWS)];
  const contexts: BrowserContext[] = [];
  const errors: string[] = [];
  const freshPage = async (): Promise<Page> => {
    contexts.push(await browser.newContext({ ...options, viewport }));
    return openPage(contexts.at(-1), errors);
  };
  const page = await freshPage();
  const user = new RandomUser(page, seed, shortcuts, /versus=|#rule-/.test(address));
  const play = async (): Promise<boolean> => {
    // Back must not lead to the empty page with which the tab began.
    await page.evaluate((url) => void setTimeout(() => location.replace(url)), `${options.baseURL}${address}`);
    if (address === '#teach') {
      await teach(page).newLesson.click();
      await page.getByRole('button', { name: pick([/^Lesson with etcd/, /^New challenge/]) }).click();
    }
    await page.locator('[data-settled="true"], article [data-section]').first().waitFor({ state: 'attached' });
    while (user.actions.length < ACTIONS_PER_SEED && errors.length === 0) await user.act();
    return errors.length === 0 && compareSharedRun(page, freshPage, user.actions);
  };
  const { frozen } = await watchForFreeze(browser, page);
  const isLinkCompared = await Promise.race([play(), frozen]).catch((error) => void errors.push(error.message));
  const failure = [
    `Seed ${seed} failed. Repeat it with FLOTILLA_SEED=${seed} E2E_RANDOM_MINUTES=0.`,
    ...errors,
    `Opened ${address} at ${viewport.width}x${viewport.height}, and then:`,
    ...user.actions.map((action, at) => `${`${at + 1}`.padStart(4)}. ${action}`),
  ].join('\n');
  const hasFailed = errors.length > 0;
  for (const context of contexts) await context.close();
  return hasFailed ? { failure } : { isLinkCompared: isLinkCompared === true, comparedRedos: user.comparedRedos };
}

// Playwright would take a picture of every page that closes, and wait for one of a frozen page.
test.use({ screenshot: 'off' });

test('random use never freezes the page, throws an error or shares another run', async ({ browser, page, baseURL }) => {
  test.setTimeout((MINUTES + MIN_SEEDS + 10) * 60_000);
  const deadline = performance.now() + MINUTES * 60_000;
  const shortcuts = await readShortcuts(page);
  expect(shortcuts.map(({ label }) => label)).toEqual(
    expect.arrayContaining([/^Undo/, /^Redo/, /^Compare/].map((label) => expect.stringMatching(label))),
  );
  await page.goto('about:blank');
  const options = { baseURL, serviceWorkers: 'block', acceptDownloads: false } as const;
  const outcomes: Outcome[] = [];
  do {
    const outcome = await playSeed(browser, options, FIRST_SEED + outcomes.length, shortcuts);
    if (outcome.failure !== undefined) console.log(`${outcome.failure}\n`);
    outcomes.push(outcome);
  } while (outcomes.length < MIN_SEEDS || performance.now() < deadline);
  const links = outcomes.filter(({ isLinkCompared }) => isLinkCompared).length;
  const redos = outcomes.reduce((sum, { comparedRedos = 0 }) => sum + comparedRedos, 0);
  console.log(
    `Seeds ${FIRST_SEED} to ${FIRST_SEED + outcomes.length - 1}; ${links} shared links compared; ${redos} redos checked in comparisons.`,
  );
  expect(outcomes.flatMap(({ failure }) => failure?.split('\n', 2).join(' ') ?? [])).toEqual([]);
});

test('the random user finds a choice in Compare', async ({ page }) => {
  const user = new RandomUser(page, 1, await readShortcuts(page), true);
  await user.compare('Shift+F');
  expect(user.actions.join()).toContain(' and choose "');
  await expect(page.locator('main[data-compared]')).toBeVisible();
});

test('the watchdog reports an endless loop, but not a page that is only busy', async ({ browser }) => {
  const page = await browser.newPage();
  const { frozen } = await watchForFreeze(browser, page, { processor: 2, clock: 120 });
  const busy = page.evaluate(() => {
    for (const end = performance.now() + 1_000; performance.now() < end;);
    return 'answered';
  });
  expect(await Promise.race([busy, frozen])).toBe('answered');
  page.evaluate('(function spin() { for (;;); })()').catch(() => undefined);
  await expect(frozen).rejects.toThrow(/frozen.\n +at spin/);
  await page.close();
});

test('random use follows no link to another origin', async ({ browser, baseURL }) => {
  const context = await browser.newContext({ baseURL, serviceWorkers: 'block' });
  const page = await openPage(context, []);
  await page.goto('./');
  const isFollowed = (href: string): Promise<boolean> =>
    page.evaluate((address) => {
      const link = document.body.appendChild(Object.assign(document.createElement('a'), { href: address }));
      return link.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
    }, href);
  expect([await isFollowed('about:blank'), await isFollowed('#learn')]).toEqual([false, true]);
  await context.close();
});
