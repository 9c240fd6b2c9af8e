/** The timeline and the space-time diagram of runs that a user has made. */
import { ClusterPage } from '../support/cluster-page.ts';
import { expect, test } from '../support/test.ts';

/** A write, a partition with a write on each side, Heal and a crash, with long pauses between them. */
const WITH_PAUSES =
  '#v1/pY_LCsIwEEX_ZdYjJJOmr18pXYQabDG2sQ-xlPy7E1HqSgR3w53DfWzQQwmNcZeDdbaZu6EHhAlKKREaKLeAYKCsKqkz3GBevWV-tNfFTjOT_XBkQSEMnuH33y_xd7Yr33e-bsYtUc8gBCwEpRnVWFHyYenNOHev-NM4LH6KqQoTBiUS6roOSFILIekp_V0m5zKxxbdh-kevIg5TWaKKXMR2JHbP1hp3MM5BQP6rlGQkUrUTzWimds8MqEmR0ClPfgA?step=1065';
/** A write, a partition, a write to the old leader and a crash of the new leader, in quick succession. */
const QUICK =
  '#v1/nY9LDoIwEEDvMusxAbTR9Cqki6ZMkAi09mMkpHd3wA_GpbvJzOvL6wwjSDC6H3bUk4mdHQEhgCxLBANyzggaZF3vhcAZ4uSIeU_XRCEyOdqGF3sE6xh-311abheaeL7zdNN9WvZHyFlhXW6mxvNDhIFC0O1iKsRKFBvitI_dK6z1Nrmw9qyeCg8olPqR_pt3euZVXz81XofzR8RtKj8A?step=393';

const marksOn = (page) =>
  page
    .locator('#transport [data-label]:not([data-type="leader"])')
    .evaluateAll((all) => all.map((mark) => ({ label: mark.dataset.label, x: mark.getBoundingClientRect().x + 8 })));

test.use({ viewport: { width: 1366, height: 768 } });

test('every command has a label, the pointer follows the scale, and the keys move by single steps', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open(WITH_PAUSES, 'learn');
  const marks = await marksOn(page);
  expect(marks.map(({ label }) => label).join(', ')).toBe('x=7, partition, x=8, x=9, heal, crash 5');
  await page.locator('[data-label="x=7"]').click();
  const write = await cluster.frame();
  const { y } = await page.getByRole('slider', { name: 'Step' }).boundingBox();
  await page.mouse.move(900, y + 10);
  await page.mouse.down();
  await page.mouse.move(marks[0].x, y - 50, { steps: 3 });
  await page.mouse.up();
  await expect.poll(() => cluster.frame()).toBe(write);
  for (const back of [1, 2, 3]) {
    await page.keyboard.press('ArrowLeft');
    await expect.poll(() => cluster.frame()).toBe(write - back);
  }
});

test('a branch has the same timeline as its link, and Undo restores the earlier timeline', async ({ page, context }) => {
  const cluster = new ClusterPage(page);
  await cluster.open(WITH_PAUSES);
  const labels = async () => (await marksOn(page)).map(({ label }) => label).join(', ');
  const before = await labels();
  await page.getByRole('slider', { name: 'Step' }).fill('300');
  await cluster.button('Crash the leader').click();
  await expect.poll(labels).toBe('x=7, crash 3');
  const recipient = await context.newPage();
  await new ClusterPage(recipient).open(await cluster.share());
  await expect.poll(() => marksOn(recipient)).toEqual(await marksOn(page));
  await recipient.close();
  await page.locator('#transport').getByRole('button', { name: /^Undo/ }).click();
  await expect.poll(labels).toBe(before);
});

test('Space-time labels no uncommitted write as committed and cuts no note, and a stale leader’s view is called stale', async ({
  page,
}) => {
  const cluster = new ClusterPage(page);
  await cluster.open(`${QUICK}&view=space-time`, 'learn');
  const centresOf = (word) =>
    page
      .locator('[data-fits] text', { hasText: word })
      .evaluateAll((all) => all.map((text) => text.getBoundingClientRect()).map(({ x, width }) => x + width / 2));
  await expect.poll(() => centresOf(/^committed$/)).toHaveLength(2);
  expect(Math.max(...(await centresOf(/^committed$/)))).toBeLessThan(Math.min(...(await centresOf('x=8'))) - 20);
  await expect(cluster.node(5)).not.toContainText('…');
  await cluster.open(`${QUICK}&view=cluster`, 'learn');
  await expect(page.getByText(/^(stale view|Stale leader 3’s view)$/)).toBeVisible();
});
