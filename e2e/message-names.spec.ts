/** Switching message names between the paper's and etcd's. */
import { ClusterPage } from './support/cluster-page.ts';
import { dialogs } from './support/controls.ts';
import { expect, type Page, test } from './support/test.ts';

const VOTES = '#split-vote?step=10';
const message = (page: Page, name: string) => page.getByRole('button', { name: new RegExp(`^${name} from node 1 to node 2`) });
const stored = (page: Page) => page.evaluate(() => localStorage.getItem('flotilla/message-names'));

test('the View menu and the command palette switch message names, and the choice is remembered', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open(VOTES);
  await expect(message(page, 'RequestVote')).toHaveCount(1);

  await cluster.menu('settings');
  await cluster.button('etcd (MsgVote)').click();
  await expect(message(page, 'MsgVote')).toHaveCount(1);
  await page.reload();
  await expect(message(page, 'MsgVote')).toHaveCount(1);

  await page.keyboard.press('Control+k');
  await dialogs(page).searchField.fill('Message names: Paper');
  await page.keyboard.press('Enter');
  await expect(message(page, 'RequestVote')).toHaveCount(1);
  expect(await stored(page)).toBe('paper');
});

test('?names=etcd applies to one visit, on the page and in an embed', async ({ page }) => {
  await page.goto(`/?names=etcd${VOTES}`);
  await expect(message(page, 'MsgVote')).toHaveCount(1);
  expect(await stored(page)).toBeNull();
  await page.goto(`/?embed=1&names=etcd${VOTES}`);
  await expect(message(page, 'MsgVote')).toHaveCount(1);
});
