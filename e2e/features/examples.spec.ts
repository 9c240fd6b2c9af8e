/** The tools' examples open with one click, and are not stored as the user's files. */
import { expect, test } from '../support/test.ts';

for (const [screen, example, result] of [
  ['log-analysis', 'The leader is killed', 'The process of the leader m1 ended'],
  ['etcd-files', 'A restored member', 'Keys at revision 7'],
]) {
  test(`the example of ${screen} survives a reload, and Back returns to the drop zone`, async ({ page }) => {
    await page.goto(`./#${screen}`);
    const link = page.getByRole('link', { name: example });
    await link.click();
    await expect(page.getByText(result)).toBeVisible();
    await expect(page.getByText('not started')).toHaveCount(0);
    await page.reload();
    await expect(page.getByText(`Example: ${example}`)).toBeVisible();
    await page.goBack();
    await expect(link).toBeVisible();
    await page.goto(`./#${screen}?files=example-unknown`);
    await expect(page.getByRole('alert')).toContainText('This example could not be loaded.');
    await expect(page.getByRole('button', { name: 'Delete the copies' })).toHaveCount(0);
  });
}

test('an incident’s picture calls each member by its name alone', async ({ page }) => {
  await page.goto('./#?screen=log-analysis');
  await page.getByRole('link', { name: 'A network partition' }).click();
  await page.getByText('Show step by step').first().click();
  const member = page.locator('[data-mark="node"][data-node="1"]');
  await expect(member.getByText(/^m?1$/)).toHaveText(['m1']);
  // The opening step is about m1, and a step shortly before it is about the candidate m5.
  const tally = page.getByText(/^m\d has 1 vote in term/);
  await expect(tally).toHaveCount(0);
  await page.getByText('m5 requests a vote from m3 for term 4.').click();
  await expect(tally).toHaveText(/^m5 has 1 vote in term 4/);
  // The list renders only the events near the current one, so walk to the vote of m3 in term 6.
  for (const event of ['m1 is a follower in term 3.', 'm4 starts an election.', 'm4 votes for itself.', 'm3 is a follower in term 6.']) {
    await page.getByText(event).last().click();
  }
  await page.getByText('m5 is a follower in term 6.').click();
  await expect(page.getByText(/^voted for /)).toHaveText(['voted for m4']);
});

test('a member’s files count entries, as their list and headline do', async ({ page }) => {
  await page.goto('./#etcd-files');
  await page.getByRole('link', { name: 'A restored member' }).click();
  await expect(page.getByText('Entry 6/6')).toBeVisible();
  await page.keyboard.press('Home');
  await expect(page.getByText('Entry 1/6')).toBeVisible();
});
