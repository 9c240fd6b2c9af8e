/** A user's run as a short story: for a student who receives it. */
import { deflate } from '#scenario';
import { NETWORKS } from '../../src/ui/course/lesson/from-run/networks.testkit.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { expect, test } from '../support/test.ts';

const button = (page, name) => page.getByRole('button', { name, exact: true }).first();
const heading = (page) => page.getByRole('region', { name: 'Lesson' }).getByRole('heading');

async function addToLecture(page, link, isFirst) {
  await page.goto(`./${link}`);
  await new ClusterPage(page).settled();
  await button(page, 'Share').click();
  await button(page, 'Add to a lecture').click();
  if (!isFirst) await button(page, /^Untitled lecture/).click();
  await expect(page.getByText(/^Added as part/)).toBeVisible({ timeout: 60_000 });
}

test('a student starts a received lecture, and Next leads through its parts and skips the repetition', async ({ page }) => {
  await addToLecture(page, NETWORKS.chain, true);
  await page.keyboard.press('Escape');
  await addToLecture(page, `${NETWORKS['stale-hub']}&title=A+stale+hub`, false);
  await button(page, 'Open the lecture').click();
  await button(page, 'Share').click();
  const link = page.getByRole('dialog').getByRole('textbox').first();
  await expect(link).toHaveValue(/lecture=/);
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto(await link.inputValue());
  await expect(page.getByRole('region', { name: 'For teachers' }).getByRole('button')).toHaveText([
    'Edit a copy',
    'Handout and PowerPoint',
    'Share',
    'Present',
  ]);
  await expect(page.locator('nav [data-current="true"]')).toHaveCount(0);
  await button(page, 'Start').click();
  await expect(page.getByText(/What happens next\?/).first()).toBeVisible();
  await button(page, 'Next').click();
  await expect(heading(page)).toContainText('Two leaders: node 3 wins');
  await button(page, 'Next').click();
  const notice = await page.getByText(/^Skipped \d+ steps with \d+ more terms\.$/).boundingBox({ timeout: 60_000 });
  expect(notice.y + notice.height, 'the notice covers neither the text nor the picture').toBeLessThan(
    (await heading(page).boundingBox()).y,
  );
  await expect(heading(page)).toContainText('new leaders');
  await button(page, 'Next').click();
  await expect(heading(page)).toHaveText('A stale hub');
});

test('a student sees the scene of a decision before its question', async ({ page }) => {
  const source = [
    'scenario: Votes',
    'cluster:',
    '  algorithm: paper',
    '  firstTimeouts: 155 290 260 280 240',
    'steps:',
    '  when node 1 is candidate: scene "Node 1 campaigns": Its requests are on their way.',
    '  ask "What does node 2 do?": decision of 2',
    '  when leader: scene "Afterwards"',
  ].join('\n');
  await page.goto(`./#lesson/v1/${await deflate(source)}`);
  await expect(heading(page).last()).toHaveText('Node 1 campaigns');
  await button(page, 'Start').click();
  await expect(page.getByRole('heading', { name: 'What does node 2 do?' })).toBeVisible();
});
