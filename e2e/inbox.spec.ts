import { ClusterPage } from './support/cluster-page.ts';
import { transport } from './support/controls.ts';
import { momentOfPreset, votesFly } from './support/moments.ts';
import { expect, type Page, test } from './support/test.ts';

/** A moment at which a candidate's requests are on their way, with the inboxes open. */
async function asTheNetwork(page: Page): Promise<ClusterPage> {
  const cluster = new ClusterPage(page);
  await cluster.open(await momentOfPreset('calm-election', votesFly));
  await cluster.show('network');
  await expect(inbox(page, 1)).toBeVisible();
  return cluster;
}

function inbox(page: Page, id: number) {
  return page.getByRole('region', { name: `Messages to node ${id}` });
}

function told(page: Page) {
  return transport(page).narration;
}

/** Opens the first request, and returns the candidate and the node that it asks. */
async function whoAsksWhom(page: Page): Promise<{ from: number; to: number }> {
  await expect(page.getByRole('button', { name: /^Deliver now/ })).toHaveCount(0);
  await page
    .getByRole('tabpanel')
    .getByRole('button', { name: /^RequestVote/, expanded: false })
    .first()
    .click();
  const name =
    (await page
      .getByRole('button', { name: /^Deliver now: RequestVote from/ })
      .first()
      .getAttribute('aria-label')) ?? '';
  const [, from, to] = /from node (\d) to node (\d)/.exec(name) ?? [];
  return { from: Number(from), to: Number(to) };
}

test('each message can be held, released, delayed, duplicated, dropped and delivered where it says what it is', async ({ page }) => {
  const cluster = await asTheNetwork(page);
  const { from, to } = await whoAsksWhom(page);
  const box = inbox(page, to);
  const act = async (word: string) => {
    await box
      .getByRole('button', { name: `${word}: RequestVote from node ${from} to node ${to}` })
      .first()
      .click();
    await cluster.settled();
  };
  await expect(box.getByRole('listitem')).toHaveCount(1);
  await expect(box.getByText(/^Requests a vote in term 1; the candidate’s log ends at entry 0 of term 0\.$/)).toBeVisible();
  await act('Hold');
  await expect(box.getByRole('listitem')).toContainText('held');
  await act('Release');
  await expect(box.getByRole('listitem')).not.toContainText('held');
  const due = async () => Number(/in ([\d.]+) ms/.exec((await box.getByRole('listitem').first().textContent()) ?? '')?.[1]);
  const before = await due();
  await act('Delay 10 ms');
  expect(await due()).toBeCloseTo(before + 10, 0);
  await act('Duplicate');
  await expect(box.getByRole('listitem')).toHaveCount(2);
  await expect(box.getByText('copy')).toHaveCount(1);
  await act('Drop');
  await expect(box.getByRole('listitem')).toHaveCount(1);
  await box.getByRole('listitem').getByRole('button', { expanded: false }).click();
  await act('Deliver now');
  await expect(told(page)).toContainText(`Node ${to} votes for node ${from}`);
});

test('in manual mode nothing arrives but what is delivered by hand', async ({ page }) => {
  const cluster = await asTheNetwork(page);
  const { from } = await whoAsksWhom(page);
  const deliverTo = async (id) => {
    await cluster.button(`Deliver the next message to node ${id}`).click();
    await cluster.settled();
  };
  await cluster.button('Manual').click();
  await expect(told(page)).toContainText('Manual mode');
  for (const id of [1, 2, 3].filter((each) => each !== from).slice(0, 2)) await deliverTo(id);
  const answers = inbox(page, from).getByRole('listitem').filter({ hasText: 'RequestVote reply' });
  await expect(answers).toHaveCount(2);
  await expect(answers.first()).toContainText('held');
  await expect(cluster.node(from)).toHaveAccessibleName(/candidate/);
  await deliverTo(from);
  await deliverTo(from);
  await expect(cluster.node(from)).toHaveAccessibleName(/leader/);
});

test('what would happen if: a copy answers, the run stays as it is, and doing it brings exactly that', async ({ page }) => {
  const cluster = await asTheNetwork(page);
  const { from, to } = await whoAsksWhom(page);
  const at = { frame: await cluster.frame(), head: await cluster.head(), hash: await cluster.hash() };
  await cluster.button(`What if?: RequestVote from node ${from} to node ${to}`).click();
  const answer = page.getByRole('region', { name: 'What would happen if it were delivered now?' });
  await expect(answer).toContainText(`Node ${to} votes for node ${from} in term 1.`);
  await expect(answer).toContainText('0 → 1');
  await expect(answer).toContainText(`none → Node ${from}`);
  await expect(answer).toContainText(`RequestVote reply to node ${from}`);
  await cluster.settled();
  expect({ frame: await cluster.frame(), head: await cluster.head(), hash: await cluster.hash() }).toEqual(at);

  await inbox(page, to)
    .getByRole('button', { name: /^Deliver now: RequestVote from/ })
    .click();
  await cluster.settled();
  await expect(answer).toHaveCount(0);
  await expect(told(page)).toContainText(`Node ${to} votes for node ${from} in term 1.`);
  await expect(cluster.node(to)).toHaveAccessibleName(new RegExp(`term 1, .*voted for ${from}`));
  const answers = inbox(page, from)
    .getByRole('listitem')
    .filter({ hasText: 'RequestVote reply' })
    .filter({ hasText: `from ${to}` });
  for (let i = 0; i < 10 && (await answers.count()) === 0; i++) {
    await transport(page).step.click();
    await cluster.settled();
  }
  await expect(answers).toHaveCount(1);
  await answers.getByRole('button').click();
  await expect(answers).toContainText('Grants the vote in term 1.');
});
