/** Playing a run that was staged in Manual. */
import { ClusterPage } from './support/cluster-page.ts';
import { expect, test } from './support/test.ts';

/** A log repair whose messages were delivered by hand. */
const REPAIR =
  '#v1/tVPLTsMwEPwVtGcjJSWh4HMFn8AhysFqlmDVj2A7gSryv7NJKxVBJZsDt8nOY6XxZgYDHJ7lhOZG2d4DAw-8ZLAHPsNkAzr6vmMQ5P7gX4QMT9btpD8AD25EBv1iBd7MgCY4iX7FZNNkiy07w5qtYcALirZay7DCzn6Q-VUoj5Fdj2BXYPVfwfWfgkkrVG-dDG9kgEEM6CDSkPY0xRJ6HCgAtDCjUFStNafayNlUFz5IjXYMJDC2w1NvzebCd6ioZUe8Ru9FT7MyLdmkJRmLqrSkTkvu05JtWvKQljxmVFdkaDL6LTMKLnOe8mfFDt9H9N_OgQ5nWH7HMz-sp3LAI-FPQpNQ4zLfQlySyl_bboVSENs2fgE?step=4';
/** Two vote requests wait at the end of the run. */
const WAITING =
  '#v1/tZCxCoMwFEX_5c5vqFiXN5f-QgdxCPpqgyaR5Gkpkn8vtYUuLh26HbhwLpwVHow4exASuCC04BVLUIkJXBLUtkO6GKvnEE82DWCNsxDM2Ido9ebAmMwkEYTeLuLB9QrxGq2kjVWiA5e5oQ9WtB2AD4Q2OGd1wy7cPfhqxiSZ9hW0g8d_iaufxE0mGHBdly_BYxIwnPGzGUEI_p0tN1QX312tkzArCD50sjVq8hM?step=6';

test('Play at the end of the run says what to do instead, until the user does it', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const notice = page.locator('[data-code="manual-waits"]');
  await cluster.open(WAITING, 'learn');
  await page.locator('[data-part="play"]').click();
  await expect(notice).toHaveText('In Manual, nothing happens by itself. Deliver a message, or choose Timed.');
  await page.getByRole('button', { name: 'Deliver all', exact: true }).click();
  await expect(notice).toHaveCount(0);
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 664 } });

  test('a replay can be paused and resumed, and a step brings Deliver all back', async ({ page }) => {
    const cluster = new ClusterPage(page);
    const play = page.locator('[data-part="play"]');
    const deliverAll = page.getByRole('button', { name: 'Deliver all', exact: true });
    await cluster.open(REPAIR, 'learn');
    await cluster.button(/^Start/).tap();
    await expect(play).toHaveAccessibleName('Pause');
    await expect(deliverAll).toHaveCount(0);
    await play.tap();
    await expect(play).toHaveAccessibleName('Play');
    await play.tap();
    await expect(play).toHaveAccessibleName('Pause');
    await play.tap();
    await page.locator('[data-part="play"] + button').tap();
    await expect(deliverAll).toBeVisible();
    await expect(play).toBeHidden();
  });
});
