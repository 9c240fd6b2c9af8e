/** Why, and why not: by keys, buttons and jumps, on runs whose answers are known. */

import { presetScenario, runScenario, type Scenario } from '#scenario';
import { DEFAULT_SETUP, type Frame, LocalRun } from '#sim';
import { extendCausality } from '#view/frame';
import { causeChain } from '#view/why';
import { ClusterPage } from './support/cluster-page.ts';
import { transport } from './support/controls.ts';
import { momentOf, momentOfPreset } from './support/moments.ts';
import { expect, type Page, test } from './support/test.ts';

const narration = (page: Page) => transport(page).narration;
const answer = (page: Page) => page.getByRole('region', { name: 'Answer' });
const causes = (page: Page) => page.getByRole('list', { name: 'Causes, most recent first' });

async function openAt(page: Page, fragment: string): Promise<ClusterPage> {
  const cluster = new ClusterPage(page);
  await cluster.open(fragment);
  return cluster;
}

test('a refused vote is explained with both log ends and its rule; the chain jumps back to the timeout', async ({ page }) => {
  const cluster = await openAt(
    page,
    await momentOfPreset('disruptive-returner', ({ facts }) =>
      facts.some((fact) => fact.type === 'VoteRejected' && fact.reason === 'log-behind'),
    ),
  );
  await expect(narration(page)).toContainText(
    /Node 2’s log ends at entry 1 of term 1\. The voter’s log ends at entry 2 of term 1, and is more up-to-date because it is longer\./,
  );
  await expect(narration(page)).toContainText('So node 2 still has 1 of the 3 votes it needs.');

  const before = await cluster.frame();
  await page.keyboard.press('w');
  const why = page.getByRole('region', { name: /^Why\?/ });
  await expect(why.getByRole('heading', { name: /^Why\?/ })).toBeFocused();
  await expect(why).toContainText('isUpToDate');
  await expect(why).toContainText('paper §5.4.1');
  await expect(why).toContainText('thesis §3.6.1');
  await expect(why).toContainText('isUpToDate() in src/raft/log/log.ts');

  const jumps = causes(page).getByRole('button');
  expect(await jumps.count()).toBeLessThanOrEqual(5);
  await expect(causes(page)).toContainText('Root cause: a timer');
  await jumps.last().click();
  await cluster.settled();
  expect(await cluster.frame()).toBeLessThan(before);
  await expect(narration(page)).toContainText('Node 2 becomes a candidate and starts term');
  await expect(why).toContainText('A timer fired; no earlier event caused this.');
});

test('the button at the sentence opens the chain; a long one is folded to five, and opened', async ({ page }) => {
  const { step, causes: count } = longestChain('follower-far-behind');
  const cluster = await openAt(page, `#follower-far-behind?step=${step}`);
  await cluster.button('Why did this happen? (W)').click();
  const rows = causes(page).getByRole('listitem');
  await expect(rows).toHaveCount(5);
  await cluster.button(`${count - 4} intermediate causes`).click();
  await expect(rows).toHaveCount(count);
  await expect(rows.last()).toContainText(/Root cause:/);
});

test('the live region says each step’s sentence, also when two are the same', async ({ page }) => {
  // Without node 3's replies, the rounds of heartbeats have the same sentence, and lie an even number of steps apart.
  const command = { type: 'filter', from: 3, to: 1, both: false, drop: ['MsgHeartbeatResp'], hold: [] } as const;
  const setup = { ...DEFAULT_SETUP, voters: 3, firstTimeouts: [155, 200, 295] };
  const scenario: Scenario = { version: 1, name: 'idle', seed: 3, cluster: setup, acts: [{ after: 3, command }] };
  await new ClusterPage(page).open(await momentOf(scenario, ({ number }) => number === 28), 'learn');
  const spoken = narration(page).getByRole('status');
  await expect(spoken).not.toBeEmpty();
  let repeats = 0;
  for (let i = 0; i < 4; i++) {
    const before = await spoken.textContent();
    await page.keyboard.press('ArrowRight');
    await expect.poll(() => spoken.textContent()).not.toBe(before);
    if ((await spoken.textContent())?.trim() === before?.trim()) repeats += 1;
  }
  expect(repeats).toBeGreaterThan(1);
});

test('etcd vs. paper: a paused step names the difference beside the next event; ordinary steps and playback do not', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openAt(page, '#minority-partition?step=72');
  await expect(narration(page).getByRole('button', { name: 'etcd vs. paper' })).toBeVisible();
  await expect(narration(page).getByText(/^About to happen/)).toBeInViewport({ ratio: 1 });

  const sentence = /In etcd, a new leader appends a no-op entry at once; in the paper,/;
  const wins = ({ facts }: Frame) => facts.some(({ type }) => type === 'BecameLeader');
  const difference = page.getByRole('complementary', { name: 'etcd vs. paper' });
  await test.step('with More detail, as a link in the narration and in the Why panel', async () => {
    await openAt(page, await momentOfPreset('calm-election', wins));
    await expect(narration(page).getByRole('button', { name: 'etcd vs. paper' })).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('w');
    await expect(difference).toContainText(sentence);
    await transport(page).step.click();
    await expect(difference).toHaveCount(0);
    await expect(narration(page)).not.toContainText('etcd vs. paper');
  });
  await test.step('in the default layout, behind a link that is gone during playback', async () => {
    await new ClusterPage(page).open(await momentOf(figureEight(), wins), 'learn');
    const link = page.getByRole('button', { name: 'etcd vs. paper' });
    await link.click();
    await expect(difference.getByRole('heading')).toBeFocused();
    await expect(difference).toContainText(sentence);
    await page.getByRole('button', { name: /^Play/ }).first().click();
    await expect(link).toHaveCount(0);
    await expect(difference).toHaveCount(0);
  });
});

/** The step of a preset with the most causes behind it. */
function longestChain(id: string): { readonly step: number; readonly causes: number } {
  const { frames } = runScenario(presetScenario(id, undefined) as Scenario);
  const frameAt = (number: number) => frames[Math.min(number, frames.length - 1)] as Frame;
  const causality = extendCausality(undefined, frameAt, frames.length - 1);
  const lengths = frames.map(({ number }) => causeChain(causality, frameAt, number).links.length);
  const longest = Math.max(...lengths);
  return { step: lengths.indexOf(longest), causes: longest };
}

test('why not: an entry is not committed, a node does not lead, a read has no answer', async ({ page }) => {
  await test.step('why is this entry not committed: behind a partition it is stored on 2 of the 3 needed', async () => {
    const twoApart = ({ nodes }: Frame) => nodes[1]?.commit === 1 && nodes[1].progress.filter((peer) => peer.match === 2).length === 2;
    const cluster = await openAt(page, await momentOfPreset('minority-partition', twoApart));
    await page.keyboard.press('Shift+W');
    await cluster.button('Why is entry 2 of term 1 not committed?').click();
    await expect(answer(page)).toContainText('It is acknowledged by nodes 2 and 3 (2 of 3 needed).');
    await expect(answer(page).getByRole('list', { name: 'What node 2, the leader, knows' }).getByRole('img', { name: 'no' })).toHaveCount(
      1,
    );
    await expect(answer(page)).toContainText('The link from node 2 to node 1 is cut.');
  });
  await test.step('why not leader: asked at the node itself; it follows one, and others would or would not vote for it', async () => {
    const cluster = await openAt(page, await momentOfPreset('leader-crash', ({ nodes }) => nodes.every((node) => node.commit > 1)));
    const follower = ((await cluster.leaderId()) % 5) + 1;
    await cluster.node(follower).press('Enter');
    await cluster.button(`Why not leader? Why is node ${follower} not the leader?`).click();
    await expect(page.getByRole('heading', { name: 'Why not?' })).toBeFocused();
    await expect(answer(page)).toContainText(/It follows node \d, whose heartbeats reset its election timer/);
    await expect(answer(page).getByRole('list', { name: 'The other voters' }).getByRole('listitem')).toHaveCount(5);
  });
  await test.step('read not served: a leader that is cut off has one confirmation of the three needed', async () => {
    const cluster = await openAt(page, await momentOfPreset('calm-election', ({ nodes }) => nodes.every((node) => node.commit === 1)));
    const leader = await cluster.leaderId();
    await cluster.node(leader).press('Enter');
    await cluster.actOnNode('Isolate');
    await cluster.settled();
    await new ClusterPage(page).show('client');
    await page.getByText('get', { exact: true }).click();
    await cluster.button('Send').click();
    await cluster.settled();
    await cluster.button(/^Why no response\? Why is there no response to get/).click();
    await expect(answer(page)).toContainText(`A heartbeat sent after the read arrived was acknowledged by node ${leader} (1 of 3 needed).`);
    await expect(answer(page)).toContainText('thesis §6.4');
  });
});

/** Figure 8 (c): two nodes with an old entry are cut off; their leader crashes, the other one wins and spreads the entry. */
function figureEight(): Scenario {
  // One entry a message, so that the old entry is acknowledged before the new one is sent.
  const cluster = { ...DEFAULT_SETUP, maxSizePerMsg: 0, firstTimeouts: [150, 290, 290, 290, 290] };
  const world = new LocalRun(cluster, 1);
  const acts: Scenario['acts'][number][] = [];
  const act = (command: Scenario['acts'][number]['command']) => {
    acts.push({ after: world.head.number, command });
    world.act(command);
  };
  const until = (is: (frame: Frame) => boolean) => {
    while (!is(world.head) && world.head.number < 2_000) world.step();
  };
  until(({ nodes }) => nodes.every((node) => node.commit === 1));
  const groups = [
    [1, 2],
    [3, 4, 5],
  ];
  act({ type: 'partition', groups });
  act({ type: 'request', node: 1, op: { type: 'put', key: 'x', value: '1' } });
  until(({ nodes }) => nodes[1]?.durable.last.index === 2);
  act({ type: 'crash', node: 1 });
  act({ type: 'heal-all' });
  act({ type: 'campaign', node: 2 });
  return { version: 1, name: 'figure 8', seed: 1, cluster, acts };
}
