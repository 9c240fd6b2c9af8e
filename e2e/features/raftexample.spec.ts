import { ClusterPage } from '../support/cluster-page.ts';
import { expect, test } from '../support/test.ts';

test('curl lines reach the simulated nodes, and a link keeps the response', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#raftexample-curl?step=30', 'learn');
  const line = page.getByRole('textbox', { name: 'curl command' });
  const response = page.locator('form output');
  const curl = async (rest) => {
    await line.fill(`curl -L http://127.0.0.1:${rest}`);
    await line.press('Enter');
  };
  await curl('12380/city -d Oslo');
  await expect(response).toHaveText(/^400 Bad Request: Failed on POST.*use -XPUT/);
  await curl('12380/city -XPUT -d Oslo');
  await expect(response).toHaveText('204 No Content');
  await line.blur();
  await page.keyboard.press('u');
  // A GET takes no simulated time, so node 3 must have applied the write first.
  await expect(page.getByRole('gridcell', { name: /Node 3 has applied: .*city=Oslo/ })).toBeVisible();
  await curl('32380/city');
  await expect(response).toHaveText('200 OK: Oslo');
  const link = await cluster.share();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(line).toHaveValue('curl -L http://127.0.0.1:32380/city');
  await expect(response).toHaveText('200 OK: Oslo');
});

test('the released scenario offers the one that replaces it', async ({ page }) => {
  await new ClusterPage(page).open('#raftexample', 'learn');
  const offer = page.getByRole('button', { name: 'Open a faithful run' });
  await offer.click();
  await expect(page).toHaveURL(/#raftexample-curl/);
  await expect(offer).toBeHidden();
});
