/** A lecture or an assignment notices that its copy of a lesson is outdated, and Grade asks before it uses an outdated key. */
import { deflate } from '#scenario';
import { expect, test } from '../support/test.ts';

const button = (page, name) => page.getByRole('button', { name, exact: true }).first();
const results = (page) => page.getByRole('region', { name: 'Results', exact: true });

const LESSON = `scenario: Votes
steps:
  at 10ms: scene "Five followers wait": Nobody leads.
  ask "Who will lead?": nodes[n].role == "leader"
  when leader: scene "Elected": It has won.
`;
const CORRECTED = LESSON.replace('"leader"', '"follower"');
const NOTICE = 'Your lesson “Votes” in Teach differs from the copy that is used here.';

/** Stores the draft as the lesson editor does. */
async function saveDraft(page, source) {
  await page.evaluate((text) => localStorage.setItem('flotilla/draft/a', JSON.stringify({ version: 1, source: text, savedAt: 1 })), source);
  await page.reload();
}

test('Grade waits for a choice after the key of a pasted lesson is corrected, but not after a note is reworded', async ({ page }) => {
  const assignment = { format: 'flotilla-assignment', version: 1, title: 'Week 3', seed: 3, items: [{ type: 'lesson', source: LESSON }] };
  const payload = await deflate(JSON.stringify(assignment));
  await page.goto(`./#homework?homework=${payload}`);
  await page.getByLabel('Student id').fill('1001');
  await page.getByLabel('Name').fill('Ann Lee');
  await button(page, 'Begin').click();
  await page.getByRole('button', { name: /^Start/ }).click();
  await expect(page.getByRole('heading', { name: 'Five followers wait' })).toBeVisible();
  const key = await page.evaluate(() => Object.keys(localStorage).find((name) => name.startsWith('flotilla/homework/work/')));
  const empty = JSON.parse(await page.evaluate((name) => localStorage.getItem(name), key));
  const files = [1, 2, 3, 4, 5].map((node) => ({
    name: `${node}.json`,
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify({ ...empty, student: `${node}`, answers: { 1.1: `${node}` } })),
  }));
  await page.goto(`./#grade?homework=${payload}`);
  await page.locator('main input[type="file"]').setInputFiles(files);
  const correct = async () =>
    results(page)
      .getByRole('img', { name: /^Correct/ })
      .count();
  await expect.poll(correct).toBe(1);

  await saveDraft(page, LESSON.replace('Nobody leads.', 'There is no leader.'));
  await expect.poll(correct).toBe(1);

  await saveDraft(page, CORRECTED);
  await expect(page.getByText('Which version of the lesson grades?')).toBeVisible();
  await expect(results(page)).toBeHidden();
  await button(page, 'Grade with the copy').click();
  await page.reload();
  await expect.poll(correct).toBe(1);
  await button(page, 'Use the edited lesson').click();
  await expect.poll(correct).toBeGreaterThan(1);
  await page.reload();
  await expect.poll(correct).toBeGreaterThan(1);

  await saveDraft(page, LESSON);
  await button(page, 'Print').click();
  await expect(page.getByText(NOTICE)).toBeVisible();
  await expect(page.getByRole('region', { name: 'Question 1.1' })).toContainText('Five followers wait');
  await button(page, 'Assignment').click();
  await button(page, 'Share').click();
  await expect(page.getByRole('dialog').getByText(NOTICE)).toBeVisible();
});

test('a lecture notices an outdated part whose id names no draft', async ({ page }) => {
  const lecture = { version: 2, title: 'Week 3', parts: [{ type: 'own', id: 'invented', source: LESSON }] };
  await page.goto(`./#lecture?lecture=${await deflate(JSON.stringify(lecture))}`);
  await button(page, 'Edit a copy').click();
  await expect(button(page, 'Add a slide')).toBeVisible();
  await saveDraft(page, CORRECTED);
  await button(page, 'Share').click();
  await expect(page.getByRole('dialog').getByText(NOTICE)).toBeVisible();
  await page.keyboard.press('Escape');
  await button(page, 'Handout and PowerPoint').click();
  await expect(page.getByRole('alert').getByText(NOTICE)).toBeVisible();
  await page.goBack();
  await button(page, 'Use the edited lesson').click();
  await expect(page.getByText(NOTICE)).toBeHidden();
});

test('Edit a file stores a text that compares the same programs as the file', async ({ page }) => {
  const source = 'scenario: Two programs\nversus: raftexample on\nsteps:\n  at 10ms: scene "Start": Nobody leads.\n';
  await page.goto('./#teach');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByText('Edit a file…').click()]);
  await chooser.setFiles({ name: 'two.raft', mimeType: 'text/plain', buffer: Buffer.from(source) });
  await expect.poll(() => page.evaluate(() => Object.values(localStorage).join())).toMatch(/versus: raftexample on.*faithful/);
});
