/** A reload keeps the branches of the runs that the user has left. */
import { expect, test } from 'vitest';
import { presetScenario } from '#scenario';
import { beginTab, opened, tabWithBranches } from './tab.testkit.ts';

async function leave(tab, id) {
  await tab.session.openScenario(presetScenario(id, undefined), 30);
  return opened(tab);
}

function savedBranches(tab) {
  tab.hide();
  return JSON.parse(tab.save()).branches.length;
}

async function reloaded(tab) {
  await expect.poll(() => savedBranches(tab)).toBeGreaterThan(0);
  return opened(tab.reload());
}

test.each([1, 2])('a run that was left has its branches again after %i reloads', async (reloads) => {
  let tab = await tabWithBranches();
  const [{ branches }, link] = [tab.work(), await tab.session.share()];
  expect(branches).toHaveLength(2);
  await leave(tab, 'split-vote');
  await leave(tab, 'leader-crash');
  for (let count = 0; count < reloads; count++) tab = await reloaded(tab);
  expect(tab.work().branches).toEqual([]);
  await tab.session.openLink(link);
  expect((await opened(tab)).work().branches).toEqual(branches);
});

test('the open run’s branches are saved first, and a run without branches adds nothing', async () => {
  const tab = await leave(await leave(await tabWithBranches(), 'split-vote'), 'calm-election');
  await tab.session.act({ type: 'crash', node: 3 });
  await tab.session.undo();
  await expect.poll(() => savedBranches(tab)).toBe(3);
  const before = JSON.parse(tab.save());
  tab.session.dispose();
  tab.storage.setItem('flotilla/session', JSON.stringify({ ...before, branches: before.branches.slice(0, 1) }));
  expect((await opened(beginTab({ fragment: before.addresses.at(-1), storage: tab.storage }))).work().branches).toHaveLength(1);
});
