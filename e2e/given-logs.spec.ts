/** The editor of given logs: typing, pasting, the answers, "Show me", undo and links. */
import { expectNoViolation } from './support/axe.ts';
import { ClusterPage } from './support/cluster-page.ts';
import { shownText } from './support/shown-text.ts';
import { expect, type Locator, type Page, test } from './support/test.ts';

const editor = (page: Page): Locator => page.getByRole('region', { name: 'Given logs' });
const answer = (page: Page, question: string): Locator => page.getByRole('region', { name: question }).getByRole('status');

async function editFromRun(page: Page): Promise<ClusterPage> {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=60&view=logs', 'learn');
  await cluster.button('Edit these logs').click();
  await expect(editor(page)).toBeVisible();
  await expect(page.locator('[data-part="sentence"]')).toBeHidden();
  return cluster;
}

function paste(page: Page, text: string): Promise<void> {
  return page.evaluate((rows) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', rows);
    document.activeElement?.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

test('the logs of a run are edited by keyboard and mouse, an impossible cell is marked, and undo takes an edit back', async ({ page }) => {
  const cluster = await editFromRun(page);
  await expect(cluster.button('Node 3, index 2, term 1, x=1, committed, safe')).toBeVisible();
  await expect(answer(page, 'Can these logs occur?')).toContainText('These logs can occur');
  await paste(page, '1\n1\n1');
  await cluster.button(/^Node 1, index 1,/).click();
  await page.keyboard.type('1 1 14 5');
  await page.keyboard.press('Backspace');
  await page.keyboard.type('\n1 2');
  await cluster.button('Append an entry on node 3').click();
  await cluster.settled();
  await cluster.button('Set term 3').click();
  await expect(answer(page, 'Can these logs occur?')).toContainText('The leader of term 14 cannot have been elected');
  await expect(cluster.button(/^Node 1, index 3, term 14, .*breaks a rule$/)).toBeVisible();
  await expectNoViolation(page, ['light', 'dark'], 'the editor of given logs', '[data-part="logs-editor"]');
  await cluster.settled();
  await page.keyboard.press('Control+z');
  await expect(cluster.button(/^Node 3, index 2, term 1,/)).toBeVisible();
  await paste(page, 'S1 1 one');
  await expect(editor(page).getByRole('alert')).toContainText('Line 1: “one” is not an entry');
});

test('pasted rows get their answers, survive a reload, and "Show me" overwrites an open entry in two elections', async ({ page }) => {
  const cluster = await editFromRun(page);
  await paste(page, 'A\t1\t2\t2\t4\nB\t1\t2\t5\nC\t1\t2\t5\nD\t1\t3\nE\t1');
  await cluster.settled();
  await page.reload();
  await expect(answer(page, 'Who can win?')).toHaveText('(A), (B) and (C) can win the next election.');
  await cluster.button(/^Node 1, index 2,/).click();
  await expect(answer(page, 'What becomes of this entry?')).toContainText('(D) lacks it and can win a later election');
  await cluster.button('Show me: overwritten').click();
  await expect(cluster.button('Back to the given logs')).toBeVisible();
  await page.keyboard.press('End');
  await expect(shownText(page, 'No running node has entry 2 of term 2')).toBeVisible();
  expect(await cluster.leaderId()).toBe(4);
  await cluster.button('Back to the given logs').click();
  await page.getByLabel('Node 4: Down').check();
  await expect(cluster.button('Node 1, index 2, term 2, safe')).toBeVisible();
  await cluster.button('Start cluster').click();
  await expect(editor(page)).toBeHidden();
  await expect(page.locator('[data-part="sentence"]')).toBeVisible();
  await cluster.elect();
  expect([1, 2, 3]).toContain(await cluster.leaderId());
});
