/** The editors ask once about the options that a stored text omits, and write them out when the author changes a text. */
import { readFileSync } from 'node:fs';
import { lessonCards, lessonText, startDraft } from '../support/authoring.ts';
import { teach } from '../support/controls.ts';
import { expect, type Page, test } from '../support/test.ts';

const GOLDEN = new URL('../../tests/released/golden/omitted-options-1.10.0.json', import.meta.url);
const STORED: Record<string, string> = JSON.parse(readFileSync(GOLDEN, 'utf8')).localStorage;

const question = (page: Page) => page.getByRole('group', { name: 'Omitted options' });
const storedItem = (page: Page, key: string) => page.evaluate((name) => localStorage.getItem(name), key);

/** Opens the stored draft with this title, and returns its key. */
async function openDraft(page: Page, title: string): Promise<string> {
  const key = Object.keys(STORED).find((each) => each.includes('/draft/') && STORED[each]?.includes(title)) ?? '';
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./manual/');
  await page.evaluate((items) => void Object.assign(localStorage, items), STORED);
  await page.goto(`./#calm-election?screen=create&draft=${key.split('/').at(-1)}`);
  return key;
}

test('a lesson of 1.10.0 stays unchanged until its author answers, and is asked about only once', async ({ page }) => {
  const key = await openDraft(page, 'A stopped leader');
  await expect(question(page)).toContainText('At the moment they are on.');
  await teach(page).showSource.click();
  await lessonText(page).click();
  await teach(page).lessonTitle.click();
  expect(await storedItem(page, key)).toBe(STORED[key]);
  await question(page).getByRole('button', { name: 'As it ran before' }).click();
  await expect(lessonText(page)).toContainText(/faithful: off\s*preVote: off\s*checkQuorum: off/);
  await page.reload();
  await expect(teach(page).preview).toBeEnabled();
  await expect(question(page)).toHaveCount(0);
});

test('a lesson that needs the earlier defaults plays, and keeps them when its author changes it', async ({ page }) => {
  const key = await openDraft(page, 'A disruptive member');
  await expect(lessonCards(page)).toHaveText([/A healthy cluster/, /Term 5/, /The leader steps down/], { timeout: 30_000 });
  await expect(question(page)).toContainText('At the moment they are off.');
  await teach(page).lessonTitle.fill('Renamed');
  await teach(page).lessonTitle.blur();
  await expect.poll(() => storedItem(page, key)).toMatch(/Renamed.*preVote: off/);
  await expect(question(page)).toHaveCount(0);
});

test('a new text gets the options of the real program without a question', async ({ page }) => {
  await startDraft(page, /etcd’s Raft/, 'New');
  await teach(page).showSource.click();
  await lessonText(page).press('ControlOrMeta+a');
  await page.keyboard.insertText('scenario: Typed\ngoal: Learn.\ncluster:\n  etcd: on\nsteps:\n  when leader: scene "A"\n');
  await expect(teach(page).lessonTitle).toHaveValue('Typed');
  await expect(question(page)).toHaveCount(0);
  await teach(page).lessonTitle.click();
  await expect(lessonText(page)).toContainText(/faithful: on\s*preVote: on\s*checkQuorum: on/);
});
