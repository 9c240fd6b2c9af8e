/** The manual opens from Help, under a sub-path and without a network. */
import { ClusterPage } from '../support/cluster-page.ts';
import { header } from '../support/controls.ts';
import { StaticSite } from '../support/static-site.ts';
import { expect, type Page, test } from '../support/test.ts';

test.use({ serviceWorkers: 'allow', savesData: false });

async function openManual(page: Page, linkName: string): Promise<Page> {
  const opened = page.context().waitForEvent('page');
  await page.getByRole('dialog').getByRole('link', { name: linkName }).click();
  const manual = await opened;
  await expect(manual.getByRole('heading', { level: 1 })).toHaveText('Flotilla docs');
  return manual;
}

test('Help opens the manual in both languages, on a phone, and offline', { tag: '@long' }, async ({ page, context }) => {
  const site = await StaticSite.open('/course/lab/');
  site.dropsExtensions = true;
  const failedRequests: string[] = [];
  context.on('response', (response) => response.status() >= 400 && failedRequests.push(response.url()));
  await page.goto(`${site.url}?lang=zh#leader-crash`);
  await new ClusterPage(page).settled();
  await new ClusterPage(page).menu('settings');
  await page.getByRole('button', { name: '帮助', exact: true }).click();
  await (await openManual(page, '打开文档')).close();

  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  await site.close();
  await context.setOffline(true);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`${site.url}?lang=en#leader-crash`);
  await new ClusterPage(page).settled();
  await new ClusterPage(page).menu('settings');
  await page.getByRole('button', { name: 'Dark', exact: true }).click();
  await header(page).help.click();
  const manual = await openManual(page, 'Open the docs');
  await manual.setViewportSize({ width: 390, height: 844 });

  // This page was not visited while the site was up.
  const pages = manual.getByRole('navigation', { name: 'Pages' });
  await pages.getByText('Reference', { exact: true }).click();
  await pages.getByRole('link', { name: 'Scenario files' }).click();
  await manual.getByRole('navigation', { name: 'On this page' }).getByRole('link', { name: 'Commands' }).click();
  await expect(manual.getByRole('heading', { name: 'Commands', exact: true })).toBeInViewport();
  await expect(manual.locator('html')).toHaveCSS('color-scheme', 'dark');
  expect(await manual.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
  await manual.getByRole('searchbox').fill('force new clustr');
  await manual
    .getByRole('region', { name: 'Search results' })
    .getByRole('link', { name: /Backup and recovery/ })
    .click();
  await expect(manual.getByRole('heading', { name: 'Backup and recovery' })).toBeInViewport();
  await pages.getByText('Start', { exact: true }).click();
  await pages.getByRole('link', { name: 'A ten-minute tour' }).click();
  await manual.locator('iframe').first().scrollIntoViewIfNeeded();
  await expect(manual.frameLocator('iframe >> nth=0').getByRole('button', { name: /^Node 1, / })).toBeVisible();
  expect({ failedRequests, strays: site.strays }).toEqual({ failedRequests: [], strays: [] });
});

test('the old addresses of the lists of pages lead to the contents', async ({ page }) => {
  for (const name of ['Reference', 'Internals']) {
    await page.goto(`./manual/${name.toLowerCase()}.html`, { waitUntil: 'commit' });
    await expect(page.getByRole('heading', { name, exact: true })).toBeInViewport();
  }
});

test('each screen opens its own page of the manual', { tag: '@windows' }, async ({ page, context }) => {
  const pages = { '#leader-crash': 'The screen', '#grade': 'Set and grade homework', '#log-analysis': 'Analyse an incident' };
  for (const [address, title] of Object.entries(pages)) {
    await page.goto(`./${address}`);
    await new ClusterPage(page).menu('settings');
    const opened = context.waitForEvent('page');
    await page.getByRole('button', { name: 'Docs for this screen' }).click();
    await expect((await opened).getByRole('heading', { level: 1 })).toHaveText(title);
    await (await opened).close();
  }
});
