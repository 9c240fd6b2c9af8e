/** Every address that the manual prints opens, as printed and in a fresh profile, what the manual promises there. */
import { readdirSync, readFileSync } from 'node:fs';
import { sampleOf } from '#testkit/sample';
import { ClusterPage } from '../support/cluster-page.ts';
import { learn, presenter } from '../support/controls.ts';
import { expect, type Page, test } from '../support/test.ts';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

const heading = (name: string) => (page: Page) => page.getByRole('heading', { level: 1, name, exact: true });
const run = (title: string, step?: number, view?: string) => (page: Page) =>
  page
    .locator(step === undefined ? '[data-frame]' : `[data-frame="${step}"]`)
    .filter({ has: page.locator(view === undefined ? '*' : `[data-part="stage"][data-view="${view}"]`) })
    .getByRole('button', { name: new RegExp(`^Scenario: ${title}`) });
const editor = (text: string) => (page: Page) => page.getByRole('textbox', { name: 'Code of your Raft' }).filter({ hasText: text });

const PROMISES = {
  '#leader-crash': run('Leader crash'),
  '#leader-crash?step=116': run('Leader crash', 116),
  '#raftexample-curl': run('raftexample and curl'),
  '#figure-7': run('Figure 7'),
  '#figure-7?step=352&view=cluster': run('Figure 7', 352, 'cluster'),
  '?view=logs#figure-8': run('Figure 8', undefined, 'logs'),
  '?layout=lab&tab=leader#leader-crash?seed=7&step=120': (page: Page) =>
    page
      .locator('[data-frame="120"]')
      .getByRole('tabpanel', { name: 'Inspector' })
      .getByRole('heading', { name: /^Node \d/ }),
  '?embed=1&controls=step,scrub,play,act&views=off#leader-crash?step=30': (page: Page) =>
    page.locator('[data-frame="30"]').getByRole('slider'),
  '#?screen=code': editor('Begin here'),
  '#?screen=code&exercise=two-votes': editor('This program has one bug'),
  '#?lesson=lessons/04-log': (page: Page) => learn(page).lesson.getByText('Log replication').first(),
  '?lesson=lessons/04-log': (page: Page) => learn(page).lesson.getByText('Log replication').first(),
  '#figure-8?screen=present': (page: Page) => presenter(page).slide,
  '#experiment': (page: Page) => page.getByRole('combobox', { name: 'Measure' }),
  '#?lesson=decide/2': (page: Page) =>
    page
      .getByRole('region', { name: 'Lesson', exact: true })
      .getByText(/^You are node \d/)
      .first(),
  '#practice?question=repair&number=7': (page: Page) => page.getByRole('heading', { name: /^Trace the repair/ }),
  '#learn': heading('Raft, step by step'),
  '#learn?chapter=elections': heading('Leader election'),
  '#learn?chapter=elections&section=heartbeats': (page: Page) => page.locator('[data-section="heartbeats"]:focus'),
  '#rule-one-vote': (page: Page) => page.getByRole('button', { name: 'From the start' }),
  '#teach': heading('Teach Raft'),
  '#lecture?unit=elections': (page: Page) => page.getByRole('heading', { name: 'Elections and replication' }),
  '#assignment': heading('Assignment'),
  '#grade': heading('Grade results'),
  '#print': heading('Print'),
  '#log-analysis': (page: Page) => page.getByText('Drop the logs'),
  '#etcd-files': (page: Page) => page.getByRole('button', { name: 'Choose a folder' }),
};

/** Addresses that the manuals of earlier releases printed. */
const EARLIER_PROMISES = {
  '#torn-entry': run('Torn write'),
  '#torn-record': run('Torn commit index'),
  '?tab=own-raft': editor('Begin here'),
  '?tab=own-raft&exercise=two-votes': editor('This program has one bug'),
  '#lecture?unit=lecture-2': (page: Page) => page.getByRole('heading', { name: 'Raft 2: Safety and practice' }),
  '#leader-crash?seed=7&step=120': run('Leader crash', 120),
  '?view=cluster&layout=learn#leader-crash?step=30': run('Leader crash', 30, 'cluster'),
  '?view=cluster&layout=debug#leader-crash?step=30': run('Leader crash', 30, 'cluster'),
  '?layout=lab#twenty-five?step=60': run('', 60),
};

/** These open what the reader has just added to the source, or are the start of a longer address. */
const NOT_ADDRESSES = ['?view=terms', '?lesson=lessons/13-two-crashes', '?embed', '?embed=1', '#v1', '#experiment?'];

test('every address in the manual opens what the manual says', async ({ page, firstVisit }) => {
  const pages = [
    'README.md',
    ...readdirSync('docs', { recursive: true, encoding: 'utf8' }).flatMap((name) => (name.endsWith('.md') ? `docs/${name}` : [])),
  ];
  const printed = pages.flatMap((path) => [
    ...readFileSync(path, 'utf8').matchAll(/`([?#][?a-z][^`\s]*)`|example\.org\/flotilla\/([?#][^"\s]+)/g),
  ]);
  const aliases = Object.keys(JSON.parse(readFileSync('package.json', 'utf8')).imports).map((alias) => alias.replace(/\/\*$/, ''));
  const addresses = printed
    .map(([, code, url]) => (code ?? url).replaceAll('&amp;', '&'))
    .filter((address) => !/[A-Z]{2}|…|\/$/.test(address) && !aliases.includes(address.split('/')[0]) && !NOT_ADDRESSES.includes(address));
  expect([...new Set(addresses)].sort()).toEqual(Object.keys(PROMISES).sort());

  for (const [address, promised] of Object.entries({ ...PROMISES, ...EARLIER_PROMISES })) {
    await firstVisit(address, async () => {
      await page.goto(`./${address}`);
      await new ClusterPage(page).settled();
      await expect(promised(page)).toBeVisible();
    });
  }
});

test('links from the manual into the page open their run or screen without a notice', { tag: '@long' }, async ({ page, firstVisit }) => {
  const sources = readdirSync('docs').flatMap((name) => (name.endsWith('.md') ? readFileSync(`docs/${name}`, 'utf8') : []));
  const links = new Set(sources.flatMap((source) => source.match(/(?<=\]\(http:\/\/127\.0\.0\.1:8090\/)[^)]+/g) ?? []));
  expect(links.size).toBeGreaterThan(10);
  for (const link of sampleOf([...links], 6)) {
    await firstVisit(link, async () => {
      await page.goto(`./${link}`);
      await new ClusterPage(page).settled();
      await expect(page.locator('[data-code]'), link).toHaveCount(0);
      await expect(page.getByText('Unknown link'), link).toHaveCount(0);
    });
  }
});
