/** Follows docs/tour.md from start to end. The addresses and the names of the controls are checked against its text. */
import { readFileSync } from 'node:fs';
import { EN } from '#view/text';
import { ClusterPage } from '../support/cluster-page.ts';
import { dialogs, learn, transport } from '../support/controls.ts';
import { expect, type Locator, type Page, test } from '../support/test.ts';

const SECTIONS = readFileSync(new URL('../../docs/tour.md', import.meta.url), 'utf8').split(/^## /m);
/** Playback at Auto speed takes its time. */
const PLAYED = { timeout: 90_000 };

test.use({ viewport: { width: 1366, height: 768 }, actionTimeout: 15_000 });

/** A reader who can use only what the current section names. */
class Reader extends ClusterPage {
  section = SECTIONS[0];

  get narration(): Locator {
    return transport(this.page).narration;
  }

  get headline(): Locator {
    return this.narration.getByRole('heading');
  }

  async followLink(): Promise<void> {
    await this.page.goto(`./${/8090\/(#[^)]+)\)/.exec(this.section)[1]}`);
    await this.settled();
  }

  /** Clicks the controls of a path such as "Faults → Isolate the leader", by their visible text. */
  async press(path: string): Promise<void> {
    expect(this.section).toContain(`**${path}**`);
    for (const name of path.split(' → ')) {
      // A button may add a count to its name.
      const label = new RegExp(`^${name.replace('?', '\\?')}[ (\\d)]*$`);
      await this.page.getByText(label).filter({ visible: true }).first().click();
    }
    await this.settled();
  }

  async key(key: string): Promise<void> {
    await this.page.keyboard.press(key);
    await this.settled();
  }

  /** The next step is shown only when its message has arrived. */
  async step(): Promise<void> {
    const frame = await this.frame();
    await this.key('ArrowRight');
    await expect(this.root).not.toHaveAttribute('data-frame', `${frame}`);
    await this.settled();
  }

  /** A page that plays never settles. */
  override async settled(): Promise<void> {
    await expect(this.page.locator('[data-settled="true"]').or(transport(this.page).pause).first()).toBeAttached();
  }

  async stepTo(headline: RegExp): Promise<void> {
    for (let count = 0; count < 30 && !headline.test(await this.headline.innerText()); count += 1) await this.step();
    await expect(this.headline).toHaveText(headline);
  }

  async clickEntryFor(node: number): Promise<void> {
    const message = this.page.locator('[data-message]').and(this.page.getByLabel(new RegExp(`^AppendEntries from node 3 to node ${node}`)));
    await message.filter({ hasText: 'x=7' }).last().locator('> g:visible').first().click();
    await this.settled();
  }

  async elects(node: number): Promise<void> {
    await this.node(node).locator('> g[data-role]').first().click();
    await this.press('Time out');
    await this.press('Deliver all');
  }
}

const STEPS: readonly ((reader: Reader, page: Page) => Promise<void>)[] = [
  (reader) => reader.followLink(),
  async function watchElection(reader) {
    await reader.stepTo(/^The first entry is committed/);
  },
  async function askWhy(reader, page) {
    await page.locator('[data-label="elected"]').click();
    await expect(reader.narration).toContainText('Node 3 wins the election');
    await reader.press('Why?');
    await reader.press('Rule and source');
    const rule = page.getByRole('listitem').filter({ hasText: 'Majority quorums' }).first();
    await expect(rule).toHaveText(/^Majority quorums\. A quorum is more than half of the voters.*paper §5\.2/);
  },
  async function writeValue(reader) {
    await reader.key('End');
    await reader.step();
    await reader.press('Write a value');
    await reader.clickEntryFor(5);
    await reader.press('Drop');
    await reader.stepTo(/^x=7 is committed/);
    await reader.stepTo(/^Node 5 appends x=7/);
    await reader.press('Client → Read the value');
    await reader.stepTo(/serves the read: x=7/);
  },
  async function loseWrite(reader, page) {
    await reader.press('Faults → Isolate the leader');
    await reader.press('Write a value');
    await reader.press('Play');
    await expect(reader.headline).toHaveText(/^Two leaders/, PLAYED);
    await reader.press('Heal');
    await expect(reader.headline).toHaveText(/x=8 (is|was) discarded/, PLAYED);
    await expect(page.getByText('No violation', { exact: true })).toBeVisible();
  },
  async function goBackAndShare(reader, page) {
    await reader.press('Details → Scenes');
    await page.getByRole('button', { name: /Write x=7.*x=7 is committed/ }).click();
    await expect(reader.headline).toHaveText('x=7 is committed.');
    await page.getByRole('slider').first().fill('60');
    await reader.press('Crash the leader');
    await reader.press('Details → Breakpoints and branches');
    await expect(page.getByRole('list', { name: 'Branches' }).getByRole('listitem')).toBeInViewport({ ratio: 1 });
    await reader.key('Control+z');
    await expect(reader.node(3)).toHaveAccessibleName(/leader/);
    await reader.press('Share');
    await expect(dialogs(page).link).toHaveValue(/#v1\/.*step=\d+/);
    await reader.key('Escape');
  },
  async function whatIf(reader, page) {
    await reader.followLink();
    await reader.press('Manual');
    const stage = await page.locator('[data-part="stage"]').boundingBox();
    await reader.press('Write');
    await reader.clickEntryFor(1);
    await reader.press('Drop all');
    await reader.press('Crash leader');
    await reader.elects(1);
    await expect(reader.headline).toContainText('x=7 is committed');
    await reader.key('Control+z');
    await reader.key('Control+z');
    await reader.elects(2);
    await expect(reader.headline).toHaveText('Node 2 has taken over, and x=7 cannot be committed.');
    for (const name of ['Why?', 'All scenes']) await expect(reader.narration.getByText(name, { exact: true })).toBeInViewport({ ratio: 1 });
    expect(await page.locator('[data-part="stage"]').boundingBox()).toEqual(stage);
  },
  async function beTheNode(reader, page) {
    await reader.followLink();
    const { lesson } = learn(page);
    await expect(lesson).toContainText('The run stops');
    expect((await lesson.innerText()).match(/You are node 2/g)).toHaveLength(1);
    await reader.press('Start');
    await reader.button('Raise term').click();
    await reader.press('Grant');
    await expect(lesson).toContainText('Correct.');
  },
  async function compareRule(reader, page) {
    await reader.followLink();
    await reader.press('From the start');
    const scenes = page.locator('[data-part="story-steps"]');
    for (let scene = 1; scene < 4; scene += 1) {
      await expect(scenes).toContainText(EN.compare.story.place(scene, 4), PLAYED);
      await reader.key('ArrowRight');
    }
    await expect(scenes).toContainText(EN.compare.story.place(4, 4), PLAYED);
  },
];

test('the tour works as printed', { tag: '@guide-tour' }, async ({ page }) => {
  expect(SECTIONS.filter((section) => /^\d\./.test(section))).toHaveLength(STEPS.length - 1);
  const reader = new Reader(page);
  for (const [number, step] of STEPS.entries()) {
    reader.section = SECTIONS[number];
    await test.step(reader.section.split('\n')[0], () => step(reader, page));
  }
});
