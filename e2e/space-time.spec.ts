/** The space-time diagram beside the ring: one selection, one playhead, and the answer to "does A happen before B?". */
import { expectNoViolation } from './support/axe.ts';
import { ClusterPage } from './support/cluster-page.ts';
import { expect, type Locator, type Page, test } from './support/test.ts';

class SpaceTimePage extends ClusterPage {
  get diagram(): Locator {
    return this.page.getByRole('region', { name: 'Space-time diagram' });
  }

  async openDiagram(fragment = ''): Promise<void> {
    await this.open(fragment, 'debug');
    await expect(this.diagram).toBeVisible();
  }

  event(name: string | RegExp): Locator {
    return this.diagram.getByRole('button', { name });
  }

  /** Clicks on the sign itself: shapes of neighbours may stand partly over it. */
  async choose(event: Locator, shift = false): Promise<void> {
    await event.dispatchEvent('click', { shiftKey: shift, bubbles: true });
    await this.settled();
  }

  /** How far an item is faded, 0..1. */
  async strength(item: Locator): Promise<number> {
    return item.evaluate((element) => Number(getComputedStyle(element).opacity));
  }
}

async function withDiagram(page: Page, fragment = ''): Promise<SpaceTimePage> {
  const cluster = new SpaceTimePage(page);
  await cluster.openDiagram(fragment);
  return cluster;
}

const WINS = /^Step \d+: Node \d wins the election/;
const STANDS = /^Step \d+: Node \d becomes a candidate/;

test('an election: its votes, its messages, what happened before what, by mouse, by keyboard and as a list', { tag: '@default' }, async ({
  page,
}) => {
  const cluster = await withDiagram(page);
  await cluster.elect();
  await test.step('an election is seen as votes that go out and come back, and a click shows the moment on the ring', async () => {
    const leader = await cluster.leaderId();
    for (const id of [1, 2, 3, 4, 5].filter((each) => each !== leader)) {
      await expect(cluster.event(new RegExp(`^Message: RequestVote from node ${leader} to node ${id}, arrives in step \\d+$`))).toHaveCount(
        1,
      );
    }
    await expect(cluster.event(new RegExp(`^Message: RequestVote reply from node \\d to node ${leader}, arrives`)).first()).toBeVisible();

    const stands = cluster.event(STANDS);
    const name = (await stands.getAttribute('aria-label')) ?? '';
    await cluster.choose(stands);
    expect(await cluster.frame()).toBe(Number(/^Step (\d+)/.exec(name)?.[1]));
    await expect(page.getByRole('button', { name: new RegExp(`^Node ${leader}, candidate, term 1`) })).toBeVisible();
    await expect(page.getByRole('region', { name: 'What just happened' })).toContainText(
      `Node ${leader} becomes a candidate and starts term 1.`,
    );
  });
  await test.step('a message chosen in the diagram flies on the ring, and one chosen on the ring is lit in the diagram', async () => {
    await page.keyboard.press('End');
    await cluster.settled();
    const leader = await cluster.leaderId();
    await cluster.choose(cluster.event(new RegExp(`^Message: RequestVote from node ${leader} to node`)).first());
    await expect(page.getByRole('button', { name: new RegExp(`^RequestVote from node ${leader} to node \\d`), pressed: true })).toHaveCount(
      1,
    );

    await page.keyboard.press('j');
    const chosen = page.getByRole('button', { name: /^[\w ]+ from node \d to node \d/, pressed: true });
    await expect(chosen).toHaveCount(1);
    const [, ends] = /^([\w ]+ from node \d to node \d)/.exec((await chosen.getAttribute('aria-label')) ?? '') ?? [];
    await expect(cluster.diagram.locator('[data-selected="true"]')).toHaveAccessibleName(new RegExp(`^Message: ${ends}`));
  });
  await test.step('does A happen before B? A sentence, and the way from one to the other; or that they are concurrent', async () => {
    await page.keyboard.press('End');
    await cluster.settled();
    const leader = await cluster.leaderId();
    await cluster.choose(cluster.event(STANDS));
    await cluster.diagram.getByRole('button', { name: 'Compare with …' }).click();
    await expect(cluster.diagram.getByText(/^Select an event to compare with step \d+\.$/)).toBeVisible();
    const vote = cluster.event(new RegExp(`^Step \\d+: Node \\d votes for node ${leader}`)).first();
    await cluster.choose(vote);
    await expect(cluster.diagram.getByText(/^Yes: step \d+ happens before step \d+, through 1 message\.$/)).toBeVisible();
    const jumps = cluster.diagram.getByRole('list', { name: 'Path between the two events' }).getByRole('button');
    const target = Number(await jumps.last().textContent());
    await jumps.last().click();
    expect(await cluster.frame()).toBe(target);

    await cluster.diagram.getByRole('button', { name: 'Stop comparing' }).click();
    await cluster.choose(vote);
    await cluster.diagram.getByRole('button', { name: 'Compare with …' }).click();
    await cluster.choose(cluster.event(new RegExp(`^Step \\d+: Node \\d votes for node ${leader}`)).last(), true);
    await expect(cluster.diagram.getByText(/^No: steps \d+ and \d+ are concurrent\./)).toBeVisible();
  });
  await test.step('the events are walked through by keyboard: along a lane and across a message', async () => {
    await cluster.diagram.getByRole('button', { name: 'Stop comparing' }).click();
    await page.keyboard.press('End');
    await cluster.settled();
    const wins = cluster.event(WINS);
    await cluster.choose(wins);
    await wins.focus();
    await page.keyboard.press('ArrowLeft');
    const earlier = cluster.diagram.locator('[data-event]:focus');
    await expect(earlier).toHaveAccessibleName(/^Step \d+: Node \d/);
    await page.keyboard.press('ArrowRight');
    await expect(wins).toBeFocused();
    await page.keyboard.press('ArrowUp');
    await page.keyboard.press('Enter');
    await cluster.settled();
    await expect(cluster.diagram.locator('[data-event]:focus')).toHaveAttribute('aria-current', 'step');
  });
  await test.step('the diagram is told as a list too: each event with what it comes from', async () => {
    await page.keyboard.press('End');
    await cluster.settled();
    await cluster.diagram.getByRole('button', { name: 'List view' }).click();
    const list = cluster.diagram.getByRole('list', { name: 'Events by time and node' });
    const wins = list.getByRole('listitem').filter({ hasText: 'wins the election' });
    await expect(wins.getByRole('button', { name: /^from step \d+, a message$/ })).toBeVisible();
    await wins.getByRole('button', { name: WINS }).click();
    await expect(page.getByRole('region', { name: 'What just happened' })).toContainText('wins the election');
  });
});

test('a partition: its band, its lost messages, quiet time, and moments that a click or a mark leads to', async ({ page }) => {
  const cluster = await withDiagram(page, '#minority-partition?step=80');
  await test.step('a partition is a band with its groups, and the messages that it stops are told as lost', async () => {
    await expect(cluster.diagram.getByText(/^\d \d \| \d \d \d$|^\d \d \d \| \d \d$/).first()).toBeAttached();
    await expect(cluster.event(/^Message: RequestVote from node \d to node \d, lost$/).first()).toBeAttached();
  });
  await test.step('a click beside the events goes to the moment there', async () => {
    const picture = cluster.diagram.getByRole('group', { name: /^Events by time and node/ });
    const playhead = await cluster.frame();
    const box = await cluster.diagram.boundingBox();
    const edge = await picture.evaluate((element) => element.getBoundingClientRect().y);
    await page.mouse.click((box?.x ?? 0) + 120, edge + 30);
    await cluster.settled();
    expect(await cluster.frame()).toBeLessThan(playhead);
  });
  await test.step('a chosen event keeps its past and future strong, and what is concurrent fades', async () => {
    await cluster.follow('#minority-partition?step=60');
    const act = cluster.event(/^Step \d+: Node \d becomes a candidate/).first();
    await cluster.choose(act);
    await expect(cluster.diagram.getByText(/happened before it; it happened before \d+ events\.$/)).toBeVisible();
    const faded = cluster.diagram.locator('[data-part="concurrent"][aria-label^="Step"]').first();
    const strong = cluster.diagram.locator('[data-part="future"][aria-label^="Step"]').first();
    expect(await cluster.strength(faded)).toBeLessThan(0.3);
    expect(await cluster.strength(strong)).toBeGreaterThan(0.5);
  });
  await test.step('axe finds nothing to complain about in the diagram', async () => {
    await cluster.follow('#minority-partition?step=80');
    await cluster.choose(cluster.event(STANDS).first());
    await expectNoViolation(page, ['light', 'dark'], 'an event chosen', 'section[aria-label="Space-time diagram"]');
  });
  await test.step('the playhead on the lanes stands where the step is, and a mark leads to its step', async () => {
    await cluster.follow('#minority-partition?step=100');
    const mark = page.getByRole('button', { name: /^Partition: .+, Step \d+$/ });
    const step = Number(/\d+$/.exec((await mark.getAttribute('aria-label')) ?? '')?.[0]);
    const middle = await mark.evaluate((element) => element.getBoundingClientRect().x + element.getBoundingClientRect().width / 2);
    await mark.click();
    expect(await cluster.frame()).toBe(step);
    const slider = page.getByRole('slider', { name: 'Step' });
    await expect(slider).toHaveValue(`${step}`);
    const at = await slider.evaluate((element: HTMLInputElement) => {
      const box = element.getBoundingClientRect();
      return box.x + 8 + (Number(element.value) / Number(element.max)) * (box.width - 16);
    });
    expect(Math.abs(at - middle)).toBeLessThan(1.5);
  });
  await test.step('quiet time is cut short and says what it hides; heartbeats are shown when they are asked for', async () => {
    await cluster.follow('#minority-partition?step=120');
    await expect(cluster.diagram.getByText(/^… \d+ ms, \d+ heartbeats?$/).first()).toBeAttached();
    const beat = cluster.event(/^Message: Heartbeat reply/);
    await expect(beat).toHaveCount(0);
    await page.keyboard.press('h');
    await expect(beat.first()).toBeAttached();
  });
});

test('twenty-five nodes have seven lanes and one that eighteen share', async ({ page }) => {
  const cluster = await withDiagram(page, '#twenty-five?step=300');
  await expect(cluster.event(/^Lane of node \d+/)).toHaveCount(7);
  await expect(cluster.event(/^Lane of node \d+, leader, term/)).toHaveCount(1);
  await expect(cluster.diagram.getByText('18 more')).toBeVisible();
  await expect(cluster.event(/^Message: \w+ from node \d+ to node \d+.*, and \d+ more like it$/).first()).toBeAttached();
});

test('what is seen is saved as a picture and as a sequence diagram', async ({ page }) => {
  const cluster = await withDiagram(page, '#leader-crash?step=60');
  const save = async (item: string) => {
    await cluster.diagram.getByRole('button', { name: 'Save' }).click();
    const download = page.waitForEvent('download');
    await cluster.diagram.getByRole('dialog').getByRole('button', { name: item }).click();
    const stream = await (await download).createReadStream();
    const parts: Buffer[] = [];
    for await (const part of stream) parts.push(part as Buffer);
    return Buffer.concat(parts).toString('utf8');
  };
  const picture = await save('SVG image');
  expect(picture).toMatch(/^<svg xmlns/);
  expect(picture).not.toContain('var(');
  expect(picture).toMatch(/fill="#[0-9a-f]{6}"/);
  expect(await save('Mermaid text')).toMatch(/^sequenceDiagram\n {2}participant N1 as Node 1/);
});

/** Returns the faults of the diagram's layout: text that overlaps other text, and text or controls that its box cuts. */
function layoutFaults(diagram: Locator): Promise<readonly string[]> {
  return diagram.evaluate((section) => {
    const items = [...section.querySelectorAll('text, button, [aria-current="step"] > circle:first-of-type')]
      .filter((element) => element.checkVisibility() && element.textContent !== '!')
      .map((element) => ({ element, name: element.textContent || element.localName, box: element.getBoundingClientRect() }));
    const outer = section.getBoundingClientRect();
    const cut = items.filter(
      ({ box }) => box.left < outer.left - 1 || box.right > outer.right + 1 || box.top < outer.top - 1 || box.bottom > outer.bottom + 1,
    );
    const texts = items.filter(({ element }) => element.localName !== 'circle');
    const overlap = (a: DOMRect, b: DOMRect) =>
      a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 2 && b.top < a.bottom - 2;
    const pairs = texts.flatMap((a, i) => texts.slice(0, i).flatMap((b) => (overlap(a.box, b.box) ? `${a.name} overlaps ${b.name}` : [])));
    return [...cut.map(({ name }) => `${name} is cut`), ...pairs];
  });
}

const FIGURE_8 = '#figure-8?step=150&view=space-time';
const PLACES = [
  { name: 'the Debug panel', size: { width: 1366, height: 768 }, address: '?layout=debug#figure-8?step=150', hasToolbar: true },
  { name: 'the stage', size: { width: 1366, height: 768 }, address: FIGURE_8, hasToolbar: true },
  { name: 'a phone', size: { width: 390, height: 844 }, address: FIGURE_8, hasToolbar: true },
  { name: 'an embed', size: { width: 800, height: 500 }, address: `?embed${FIGURE_8}`, hasToolbar: false },
] as const;

test('in every place, all lanes and the current event are visible, and no text is covered or clipped', async ({ page, firstVisit }) => {
  for (const { name, size, address, hasToolbar } of PLACES) {
    await firstVisit(name, async () => {
      await page.setViewportSize(size);
      await page.goto(`./${address}`);
      const cluster = new SpaceTimePage(page);
      await expect(cluster.event(/^Step 150: /)).toHaveAttribute('aria-current', 'step');
      await expect(cluster.event(/^Lane of node \d/)).toHaveCount(5);
      await expect(
        cluster.diagram.getByText('AppendEntries', { exact: true }).and(page.locator('[class*="_word_"]')).last(),
      ).toBeInViewport({
        ratio: 1,
      });
      await expect.poll(() => layoutFaults(cluster.diagram)).toEqual([]);
      await expect(cluster.diagram.getByRole('button', { name: 'Zoom in' })).toHaveCount(hasToolbar ? 1 : 0);
      expect(await page.evaluate(() => document.scrollingElement?.scrollHeight)).toBeLessThanOrEqual(size.height);
    });
  }
});

test('while a lesson asks a question, the diagram ends at the current frame', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const cluster = new SpaceTimePage(page);
  await page.goto('./?lesson=lessons/02-election&view=space-time');
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  await expect(lesson).toContainText('Which node will time out first?');
  await expect(cluster.event(/^Lane of node \d/)).toHaveCount(5);
  await expect(cluster.event(STANDS)).toHaveCount(0);
  await expect(cluster.diagram.locator('[data-ahead="true"]')).toHaveCount(0);
  await page.keyboard.press('3');
  await expect(cluster.event(/^Step \d+: Node 3 becomes a candidate/)).toBeVisible();
});

test('in Present, the diagram has no toolbar, and a click beside an event goes to that event', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const cluster = new SpaceTimePage(page);
  await cluster.open(FIGURE_8);
  await expect(cluster.diagram.getByRole('button', { name: 'Zoom in' })).toBeVisible();
  await page.keyboard.press('p');
  await expect(cluster.diagram.getByRole('button', { name: 'Zoom in' })).toHaveCount(0);
  await expect(cluster.event(/^Step 150: /)).toBeInViewport();
  await expect.poll(() => layoutFaults(cluster.diagram)).toEqual([]);
  const target = cluster.event(/^Step 149: /);
  const event = await target.locator('circle').first().boundingBox();
  const idleLane = await cluster.event(/^Lane of node 1/).boundingBox();
  if (event === null || idleLane === null) throw new Error('The diagram is not drawn.');
  await page.mouse.click(event.x + event.width / 2 + 3, idleLane.y + idleLane.height / 2);
  await expect(target).toHaveAttribute('aria-current', 'step');
});
