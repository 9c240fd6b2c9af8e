import { decodeLink, presetScenario } from '#scenario';
import { EN } from '#view/text';
import { ClusterPage } from './support/cluster-page.ts';
import { dialogs, header, transport } from './support/controls.ts';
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

test('speaker notes enter a link only on request, also those that an earlier release stored', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60&mark=20:The%20vote%7CAn%20old%20note');
  await cluster.show('time');
  await page.getByLabel('Name', { exact: true }).fill('A leader | A new note');
  await cluster.button('Bookmark step 60').click();
  await expect(transport(page).narration).toContainText('A leader');
  await expect(transport(page).narration).not.toContainText('A new note');
  await page.reload();
  await cluster.settled();
  await header(page).share.click();
  await expect(dialogs(page).link).toHaveValue(/step=60&mark=20:The%20vote&mark=60:A%20leader$/);
  await page.getByRole('checkbox', { name: EN.share.notes }).check();
  await expect(dialogs(page).link).toHaveValue(/beats=v2\./);
  const { bookmarks } = decodeLink(new URL(await dialogs(page).link.inputValue()).hash, presetScenario).value;
  expect(bookmarks.map(({ note, speakerNote }) => note ?? speakerNote)).toEqual(['An old note', 'A new note']);
});
