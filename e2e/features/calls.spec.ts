/** The history of client calls: drawn, judged by a worker, and a way to every call's step. */
import { ClusterPage } from '../support/cluster-page.ts';
import { expect, test } from '../support/test.ts';

test('a history that no order explains is called so, with the call and the reason; every call leads to its step', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#unasked-read?step=80');
  await cluster.show('client');
  const history = page.getByRole('region', { name: 'Client history' });
  const verdict = history.getByRole('status');
  await expect(verdict).toContainText('Not linearizable');
  await expect(verdict).toContainText('get x by client 1 (invoked at step 67) returned: no such key.');
  await expect(verdict).toContainText('put x = 1 by client 3 had completed at step 66, before');

  const calls = history.getByRole('group', { name: /^Calls by client over time/ });
  const read = calls.getByRole('button', { name: /^get x, by client 1: .+ The first call that cannot be linearized\.$/ });
  await read.click();
  await cluster.settled();
  expect(await cluster.frame()).toBe(67);
  await expect(page.getByRole('tabpanel', { name: 'Client' })).toBeVisible();

  await read.focus();
  await page.keyboard.press('ArrowDown');
  await expect(calls.getByRole('button', { name: /^put x = 1, by client 3: .+ Position 1 in the linearization\.$/ })).toBeFocused();
  await page.keyboard.press('Enter');
  await cluster.settled();
  expect(await cluster.frame()).toBe(49);
  await history.getByRole('button', { name: 'Show step 67' }).click();
  await cluster.settled();
  expect(await cluster.frame()).toBe(67);
  await expect(read).toBeFocused();

  await history.getByText('Show as a table').click();
  await expect(history.getByRole('row', { name: /^The first call that cannot be linearized\. client 1 get x step 67/ })).toBeVisible();

  // The same calls under sound rules are answered otherwise, and checked anew.
  await cluster.show('rules');
  await page.getByRole('button', { name: 'Restore all rules' }).click();
  await cluster.settled();
  await cluster.show('client');
  await expect(verdict).toContainText('Linearizable');
  await expect(verdict).not.toContainText('Not linearizable');
  await expect(calls.getByRole('button', { name: /^put x = 1, by client 3: .+ Position 1 in the linearization\.$/ })).toBeVisible();
});
