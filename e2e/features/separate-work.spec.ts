/** A scene's text does not answer its question, and neither a title nor an id decides whose work something is. */
import { deflate } from '#scenario';
import { askOffered, createPanel, lessonCards } from '../support/authoring.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { teach } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';

const button = (page, name) => page.getByRole('button', { name, exact: true }).first();

/** Gives a command in the calm election, and adds that run to a new lecture. */
async function addChangedRun(page, command, isFirst) {
  const cluster = new ClusterPage(page);
  await page.goto('./#calm-election?step=80');
  await cluster.settled();
  await button(page, command).click();
  await button(page, 'Skip to the outcome').click();
  await cluster.settled();
  await button(page, 'Share').click();
  await button(page, 'Add to a lecture').click();
  if (!isFirst) await button(page, 'New lecture').click();
  await button(page, 'Open the lecture').click({ timeout: 60_000 });
}

test('a question clears the text of a run’s scene, and editing that run leaves another with its title alone', async ({ page }) => {
  await addChangedRun(page, /^Write/, true);
  await button(page, 'Edit the lesson').click();
  await lessonCards(page)
    .last()
    .getByRole('button', { name: /x=7 is committed/ })
    .click();
  await new ClusterPage(page).settled();
  await askOffered(page, /entry 2/);
  await lessonCards(page).last().getByRole('button').first().click();
  await expect(createPanel(page).getByRole('textbox', { name: /^Text before/ })).toHaveValue('');
  await page.goBack();
  await teach(page).openHandout.click();
  await page.getByLabel('With answers').uncheck();
  await page.reload();
  await expect(page.getByLabel('With answers')).not.toBeChecked();
  await expect(teach(page).handout).toHaveAttribute('aria-busy', 'false', { timeout: 60_000 });
  await expect(teach(page).handout).toContainText('entry 2');
  await expect(teach(page).handout).not.toContainText('x=7 is committed');

  await addChangedRun(page, 'Crash the leader', false);
  await expect(button(page, 'Edit the lesson')).toBeVisible();
  await expect(button(page, 'Use the edited lesson')).toBeHidden();
});

const STORED = `scenario: An election
seed: 1
steps:
  step 2: scene "Five nodes": They have started.
  step 5: scene "Soon there is a leader": The shortest timer wins.
  ask "Which node will be the next leader?": n == leader
  step 80: scene "": {explanation}
`;

test('the editor offers to keep a cleared text, and says where an older one is omitted', async ({ page }) => {
  await page.goto('./#teach');
  await page.evaluate((source) => localStorage.setItem('flotilla/draft/a', JSON.stringify({ version: 1, source, savedAt: 1 })), STORED);
  await page.goto('./#?screen=create&draft=a');
  await page.reload();
  const stored = () => page.evaluate(() => JSON.parse(localStorage.getItem('flotilla/draft/a')).source);
  await lessonCards(page)
    .last()
    .getByRole('button', { name: /Which node/ })
    .click();
  await button(page, 'Show them there too').click();
  await expect.poll(stored).toContain('ask with text "Which node');
  await lessonCards(page)
    .first()
    .getByRole('button', { name: /Five nodes/ })
    .click();
  await new ClusterPage(page).settled();
  await teach(page).addQuestion.click();
  await button(page, /^Your own multiple-choice question/).click();
  await expect.poll(stored).not.toContain('Five nodes');
  await button(page, 'Keep them').click();
  await expect.poll(stored).toContain('scene "Five nodes": They have started.');
});

async function signIn(page, name) {
  await page.getByLabel('Student id').fill('1001');
  await page.getByLabel('Name').fill(name);
  await button(page, 'Begin').click();
}

test('graded work hides an older scene’s text, and another name gets its own answers unless it claims the earlier ones', async ({
  page,
}) => {
  const source = STORED.replace(/.*Five nodes.*\n/, '');
  const assignment = { format: 'flotilla-assignment', version: 1, title: 'Week 3', seed: 3, items: [{ type: 'lesson', source }] };
  await page.goto(`./#homework?homework=${await deflate(JSON.stringify(assignment))}`);
  await signIn(page, 'Ann Le');
  await button(page, /^Start/).click();
  await expect(page.getByText('Which node will be the next leader?').first()).toBeVisible();
  await expect(page.getByText(/Soon there is a leader|shortest timer/)).toHaveCount(0);
  await button(page, /^Node 1, /).click();
  await button(page, 'Submit answer').click();
  await button(page, 'Back to the assignment').click();
  const answered = (count) => expect(page.getByText(`${count} of 1 answered`).first()).toBeVisible();
  await answered(1);

  await button(page, 'Change student').click();
  await signIn(page, 'Bo Chen');
  await answered(0);
  await button(page, 'No').click();
  await button(page, 'Change student').click();
  await signIn(page, 'Ann Lee');
  await button(page, 'Yes, continue them').click();
  await page.reload();
  await expect(page.getByText('Ann Lee, student 1001')).toBeVisible();
  await answered(1);
  await expect(button(page, 'Yes, continue them')).toBeHidden();
});

test('points that are still being typed survive a reload', async ({ page }) => {
  const items = [{ type: 'logs', question: 'electable', nodes: 5, count: 1 }];
  const draft = JSON.stringify({ format: 'flotilla-assignment', version: 1, title: 'Week 3', seed: 3, items });
  await page.goto('./#teach');
  await page.evaluate((text) => localStorage.setItem('flotilla/homework/draft', text), draft);
  await page.goto('./#assignment');
  await page.reload();
  await page.getByRole('spinbutton', { name: 'Points' }).fill('7');
  await page.reload();
  await expect(page.getByRole('spinbutton', { name: 'Points' })).toHaveValue('7');
});
