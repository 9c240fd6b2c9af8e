/** Links are opened from every screen, and Back, Forward and a reload then show what they should. */
import { readFileSync } from 'node:fs';
import { deflate, encodeLink, openingScenario } from '#scenario';
import { sampleOf, sampleSize } from '#testkit/sample';
import { GOLDEN_LESSON } from '#testkit/scenario/link/golden-lesson-links';
import { header, learn, presenter, scenarioNamed, teach } from './support/controls.ts';
import { expect, type Locator, type Page, test } from './support/test.ts';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

const read = (path: string) => readFileSync(new URL(`../src/features/${path}`, import.meta.url));
const pack = (path: string) => deflate(read(path).toString().trim());
const click = (page: Page, name: string | RegExp) =>
  page
    .getByRole('button', { name, exact: typeof name === 'string' })
    .first()
    .click();
const lesson = (page: Page) => learn(page).lesson;

/** The locator that identifies each screen. A test finds the expected one, and none of the others. */
const MARKERS = {
  preset: (page: Page) => page.locator('[data-frame="30"][data-mode="panels"]').getByRole('button', { name: 'Scenario: Leader crash' }),
  run: (page: Page) => scenarioNamed(page, 'My run'),
  lesson: (page: Page) =>
    lesson(page)
      .getByText(/Which node will time out first|How long is its log/)
      .first(),
  ownLesson: (page: Page) => lesson(page).getByText('Who wins?').first(),
  item: (page: Page) => page.locator('[data-lesson="challenges"]'),
  learn: (page: Page) => page.getByRole('heading', { name: /Log replication/ }),
  teach: (page: Page) => teach(page).newLesson,
  create: (page: Page) => teach(page).lessonTitle,
  assignment: (page: Page) => page.getByRole('button', { name: 'Add an item' }),
  homework: (page: Page) => page.getByRole('heading', { name: 'Week 3', level: 1 }),
  result: (page: Page) => page.getByRole('button', { name: 'Continue this work' }),
  code: (page: Page) => page.getByRole('textbox', { name: 'Code of your Raft' }),
  report: (page: Page) => page.getByRole('button', { name: 'Show step by step' }),
  recording: (page: Page) => page.getByRole('main', { name: 'The real cluster, reconstructed from its logs' }),
  wal: (page: Page) => page.getByText('Store after entry 7, at revision 4'),
  experiment: (page: Page) => page.getByText('No violation in 4 runs'),
  present: (page: Page) => presenter(page).slide,
} satisfies Record<string, (page: Page) => Locator>;
type Screen = keyof typeof MARKERS;

const WAL = read('etcd/core/real/recorded/0000000000000000-0000000000000000.wal').toString('latin1');

/** One link of each kind, as the releases have written them. */
const LINKS = {
  preset: '#leader-crash?step=30',
  run: await encodeLink({ scenario: { ...openingScenario(), name: 'My run', seed: 99 }, step: 20 }, () => undefined),
  ownLesson: GOLDEN_LESSON,
  homework: `#calm-election?homework=${await pack('homework/core/golden/assignment-v1.json')}`,
  result: `#calm-election?homework=${await pack('homework/core/golden/result-v1.json')}`,
  report: `#calm-election?server-logs=${await pack('server-logs/core/golden/link-v2.txt')}`,
  wal: `#calm-election?etcd=7.${await deflate(WAL)}`,
} satisfies Partial<Record<Screen, string>>;

type Control = (page: Page) => Locator;

const toTeach: Control = (page) => header(page).teach;

/** How a user reaches each screen: an address, and then clicks. */
const WAYS: Partial<Record<Screen, readonly [address: string, ...clicks: Control[]]>> = {
  preset: [LINKS.preset],
  lesson: ['?lesson=lessons/02-election'],
  ownLesson: [LINKS.ownLesson],
  learn: ['', (page) => header(page).learn],
  teach: ['', toTeach],
  create: ['', toTeach, MARKERS.teach, (page) => teach(page).etcdLesson],
  assignment: ['', toTeach, (page) => teach(page).newAssignment],
  homework: [LINKS.homework],
  code: ['?tab=own-raft'],
  report: [LINKS.report],
  recording: [LINKS.report, MARKERS.report],
  wal: [LINKS.wal],
  present: ['#figure-8', (page) => header(page).present],
  experiment: ['#experiment?id=pre-vote&runs=2'],
};

async function expectOnly(page: Page, screen: Screen, when: string): Promise<void> {
  await expect(MARKERS[screen](page), `${when}: ${screen} is shown`).toBeVisible();
  await expect(page.locator('[data-settled="true"]'), `${when}: one screen, at rest`).toHaveCount(1);
  const counts = await Promise.all(Object.entries(MARKERS).map(async ([name, marker]) => ((await marker(page).count()) > 0 ? name : [])));
  expect(counts.flat(), when).toEqual([screen]);
}

const follow = (page: Page, fragment: string) => page.evaluate((link) => location.assign(link), fragment);

/**
 * Two kinds of link for each screen, or one in a sample. They rotate, so that every kind is opened. E2E_LINKS=all tries every pair.
 */
function linksFrom(screen: Screen) {
  const links = Object.entries(LINKS);
  const first = (2 * Object.keys(WAYS).indexOf(screen)) % links.length;
  const rotated = [...links.slice(first), ...links.slice(0, first)].filter(([kind]) => kind !== screen);
  return process.env.E2E_LINKS === 'all' ? rotated : rotated.slice(0, sampleSize(2, 1));
}

/** The screens whose links are also reloaded. In a sample, each kind of link still is. */
const RELOADS_LINK = sampleOf(Object.keys(WAYS), 2);

for (const [screen, [address, ...clicks]] of Object.entries(WAYS) as [Screen, readonly [string, ...Control[]]][]) {
  test(`links open from ${screen}, and Back, Forward and a reload work`, async ({ page }) => {
    await page.goto(`./${address}`);
    for (const control of clicks) await control(page).click();
    await expectOnly(page, screen, 'at first');
    for (const [kind, link] of linksFrom(screen) as [Screen, string][]) {
      await page.evaluate(() => Reflect.set(window, 'isSameDocument', true));
      await follow(page, link);
      await expectOnly(page, kind, `the ${kind} link`);
      await page.goBack();
      await expectOnly(page, screen, `Back from ${kind}`);
      await page.goForward();
      await expectOnly(page, kind, `Forward to ${kind}`);
      expect(await page.evaluate(() => Reflect.get(window, 'isSameDocument')), 'the page has not reloaded').toBe(true);
      if (RELOADS_LINK.includes(screen)) {
        await page.reload();
        await expectOnly(page, kind, `a reload of ${kind}`);
      }
      await page.goBack();
      await expectOnly(page, screen, `Back again from ${kind}`);
    }
    await page.reload();
    await expectOnly(page, screen, 'a reload');
    // A new assignment is stored at its first edit. Until then, a bookmark says that this browser does not have it.
    if (screen === 'assignment') await page.getByRole('textbox', { name: 'Title' }).fill('Week 4');
    // A bookmark has only the address: the tab's storage is empty. The page saves its run when it is left, so it is left first.
    const bookmark = page.url();
    await page.goto('./favicon.svg');
    await page.evaluate(() => sessionStorage.clear());
    await page.goto(bookmark);
    await expectOnly(page, screen, 'a bookmark');
  });
}

test('an item of an assignment survives a reload, and Back returns to the assignment', async ({ page }) => {
  await page.goto(`./${LINKS.homework}`);
  await page.getByRole('textbox', { name: 'Student id' }).fill('s1');
  await page.getByRole('textbox', { name: 'Name' }).fill('Ada');
  await click(page, 'Begin');
  await learn(page).start.nth(1).click();
  await expectOnly(page, 'item', 'the item');
  await page.reload();
  await expectOnly(page, 'item', 'a reload');
  await page.goBack();
  await expectOnly(page, 'homework', 'Back');
  await page.goForward();
  await expectOnly(page, 'item', 'Forward');
});

test('a lesson takes one history entry, and the run from before it comes back', async ({ page }) => {
  await page.goto(`./${LINKS.preset}`);
  await header(page).learn.click();
  await expect(page).toHaveTitle('Learn · Flotilla');
  await page
    .getByRole('main')
    .getByRole('link', { name: /^Inside etcd/ })
    .click();
  await page
    .getByRole('main')
    .getByRole('link', { name: /A library that does no I\/O/ })
    .click();
  await page.getByRole('link', { name: /The paper and etcd/ }).click();
  await expectOnly(page, 'lesson', 'the lesson');
  await page.goBack();
  await expect(page.getByRole('link', { name: /The paper and etcd/ })).toBeVisible();
  await page.goBack();
  await expect(page.getByRole('heading', { name: 'Inside etcd' })).toBeVisible();
  await page.goBack();
  await expectOnly(page, 'learn', 'Back');
  await page.goBack();
  await expectOnly(page, 'preset', 'Back again');
  await header(page).learn.click();
  await expectOnly(page, 'learn', 'Learn after a lesson was left');
});

test('Back in Code returns to the previous program', async ({ page }) => {
  await page.goto('./#?screen=code&exercise=own');
  const program = page.getByRole('combobox', { name: 'Program' });
  await program.selectOption('paper');
  await expect(page).toHaveURL(/exercise=paper/);
  await page.goBack();
  await expect(program).toHaveValue('own');
});

test('a command survives a visit to another screen, by the header and by Back', async ({ page }) => {
  await page.goto(`./${LINKS.preset}`);
  await click(page, 'Crash the leader');
  const crashed = page.getByRole('button', { name: /^Node \d, crashed/ });
  await expect(crashed).toBeVisible();
  await header(page).teach.click();
  await page.goBack();
  await expect(crashed).toBeVisible();
  await header(page).learn.click();
  await page.reload();
  await header(page).laboratory.click();
  await expect(crashed).toBeVisible();
});

test('an address from a later version is explained, and survives a reload', async ({ page, firstVisit }) => {
  for (const [address, message] of [
    ['#calm-election?screen=quiz&quiz=abc', 'no screen “quiz”'],
    ['#quiz/v1/abc?level=2', 'link'],
    ['#?lesson=lessons/99-later', 'no lesson “lessons/99-later”'],
    ['#?exercise=later', 'no exercise “later”'],
  ] as const) {
    await firstVisit(address, async () => {
      await page.goto(`./${address}`);
      const parts = address.split(/[#?&]/).filter(Boolean);
      for (const _load of [1, 2]) {
        await expect(page.getByRole('alert').filter({ hasText: message })).toBeVisible();
        await expect(page.locator('[data-settled="true"]')).toHaveCount(1);
        await page.reload();
        expect(page.url().split(/[#?&]/)).toEqual(expect.arrayContaining(parts));
      }
    });
  }
});
