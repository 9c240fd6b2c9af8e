import { ClusterPage } from './support/cluster-page.ts';
import { dialogs } from './support/controls.ts';
import { expect, test } from './support/test.ts';

test('Share gives the step at which a pending command ends', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  // The dialog's code is then loaded, so it opens before the command has run.
  await cluster.share();
  await page.evaluate(() => {
    document.querySelector<HTMLElement>('[data-act="write"]').click();
    [...document.querySelectorAll('button')].find(({ textContent }) => textContent === 'Share').click();
  });
  await expect.poll(() => cluster.frame()).toBeGreaterThan(60);
  await cluster.settled();
  await expect(dialogs(page).link).toHaveValue(new RegExp(`#v1/.*step=${await cluster.frame()}$`));
});
