/** A student causes an incident in a simulated etcd cluster, and finds its cause in the members' logs. */
import { expectNoViolation } from '../support/axe.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { dialogs, header, unfoldOptions } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';

test('the log of a member stands beside its terminal, and the analysis finds the cause', async ({ page }) => {
  await new ClusterPage(page).open();
  await header(page).scenario.click();
  await dialogs(page).openNewCluster.click();
  await unfoldOptions(page);
  const dialog = dialogs(page).newCluster;
  await dialogs(dialog).voters.fill('1');
  await dialogs(dialog).runEtcd.check();
  await expect(dialog.getByRole('checkbox', { name: 'PreVote' })).toBeChecked();
  await dialogs(dialog).createCluster.click();

  const workbench = page.getByRole('region', { name: 'etcd terminals and store' });
  await workbench.getByRole('button', { name: 'Log', exact: true }).click();
  const log = page.getByRole('region', { name: 'Server log of n1' });
  const prompt = page.getByRole('textbox', { name: 'Command on n1' });
  await prompt.fill('pkill etcd; etcd --listen-peer-urls http://n2:2380');
  await prompt.press('Enter');
  await expect(log).toContainText('fatal discovery failed');
  await expect(log).toContainText(/Member IDs: [0-9a-f]+ = n1/);
  await expectNoViolation(page, ['light', 'dark'], 'a member’s log');

  await log.getByRole('button', { name: 'Analyse these logs' }).click();
  await expect(page.getByText(/n1 could not start at .*its listen address is not one of its host/)).toBeVisible();
  await page.goBack();
  await expect(page.getByRole('region', { name: 'Terminal on n1' })).toContainText('cannot assign requested address');
  await expect(log).toBeVisible();
});
