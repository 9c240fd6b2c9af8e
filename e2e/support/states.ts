/** A walk through everything that the page can show, in one page and in either language, for whoever looks at each of its states. */
import { type Catalogue, EN, EXPORT_WORDS, fetchChinese, type Language } from '#view/text';
import { ClusterPage } from './cluster-page.ts';
import { momentOfPreset, oneCrashed, twoLeadersApart, votesFly } from './moments.ts';
import { expect, type Page } from './test.ts';

/** `part`: a selector of what is new in this state, where the rest has been looked at before. */
export type Look = (state: string, page: Page, part?: string) => Promise<void>;

const PANEL = '[role="tabpanel"]';
const DIALOG = '[role="dialog"], dialog';

/** A browser of this language gives the page these words. */
export async function catalogueOf(language: Language): Promise<Catalogue> {
  return language === 'en' ? EN : fetchChinese();
}

/** A sentence of the catalogue, whatever stands in its place for a name. */
function saying(sentence: (name: string) => string): RegExp {
  const around = sentence('\n').split('\n');
  return new RegExp(`^${around.map((words) => RegExp.escape(words)).join('.*')}`);
}

class Walk {
  readonly cluster: ClusterPage;
  readonly page: Page;
  readonly text: Catalogue;
  readonly look: Look;

  constructor(page: Page, text: Catalogue, look: Look) {
    this.cluster = new ClusterPage(page);
    this.page = page;
    this.text = text;
    this.look = look;
  }

  async open(fragment: string, layout: 'learn' | 'lab' | 'debug'): Promise<void> {
    await this.page.goto('about:blank');
    await this.cluster.open(fragment, layout);
  }

  /** Opens a menu of the top bar by its name, looks, and closes it. */
  async menu(name: string | RegExp, state: string): Promise<void> {
    await this.cluster.button(name).click();
    await expect(this.page.getByRole('dialog')).toBeVisible();
    await this.look(state, this.page, DIALOG);
    await this.page.keyboard.press('Escape');
  }

  async dialog(name: string, state: string): Promise<void> {
    await expect(this.page.getByRole('dialog', { name })).toBeVisible();
    await this.look(state, this.page, DIALOG);
  }

  async close(): Promise<void> {
    await this.cluster.closeMenu();
    await expect(this.page.getByRole('dialog')).toHaveCount(0);
  }
}

/** States of the stage: roles, votes, faults, selections, sizes of clusters. */
export async function lookAtTheStage(page: Page, text: Catalogue, look: Look): Promise<void> {
  const walk = new Walk(page, text, look);
  await walk.open('', 'learn');
  await look('a first visit', page);
  await page.keyboard.press('Alt+l');
  await walk.cluster.follow(await momentOfPreset('calm-election', votesFly));
  await look('votes on their way', page);
  await page.keyboard.press('j');
  await look('a message selected', page);
  await page.keyboard.press('x');
  await look('drawing on the stage', page);
  await page.keyboard.press('Escape');
  await walk.cluster.follow(await momentOfPreset('leader-crash', oneCrashed));
  await look('a crashed node', page);
  await walk.cluster
    .button(saying((rest) => text.screen.node(2) + rest))
    .first()
    .click({ button: 'right' });
  await expect(page.getByRole('menu').first()).toBeVisible();
  await look('the menu of a node', page, '[role="menu"]');
  await page.keyboard.press('Escape');
  await walk.cluster.follow(await momentOfPreset('lying-disk', ({ violations }) => violations.length > 0));
  await look('a broken property', page);
  await page.keyboard.press('Alt+4');
  await walk.cluster.follow(await momentOfPreset('minority-partition', twoLeadersApart));
  await look('two leaders apart', page);
}

/** Every panel, with something in it. */
export async function lookAtThePanels(page: Page, text: Catalogue, look: Look): Promise<void> {
  const walk = new Walk(page, text, look);
  await walk.open('#leader-crash?step=60', 'lab');
  // An act in the past, so that there is another future.
  await page.keyboard.press('1');
  await page.keyboard.press('k');
  await page.keyboard.press('w');
  await page.keyboard.press('F2');
  const tools = ['client', 'why', 'rules', 'groups', 'time', 'text'];
  for (const name of ['details', 'disk', 'leader', 'cluster', 'legend', 'events', 'network', ...tools]) {
    await walk.cluster.show(name);
    await expect(page.getByRole('tabpanel').locator('[tabindex="0"]').first()).toHaveText(/\S/, { useInnerText: true });
    await look(`the panel ${name}`, page, PANEL);
    if (name === 'rules') {
      await walk.cluster.button(text.rulebook.search.title).click();
      await look('the search for a counterexample', page, PANEL);
      // On a phone, Rules covers the picture.
      await walk.cluster.show('details');
    }
  }
  await page.keyboard.press('Alt+3');
  await (await walk.cluster.reach(walk.cluster.button(text.views.named(text.layout.tabs['space-time'])))).click();
  await page.locator('[data-mark="lane"]').first().waitFor();
  await look('space-time', page, '[data-part="main-view"]');
  await walk.open('#etcd-put', 'learn');
  await page.getByRole('textbox').first().waitFor();
  await look('the etcd view', page, '[data-part="main-view"]');
  const viewTools = { 'disk-view': '#torn-entry', 'inside-node': '#inside-write', regions: '#two-regions' };
  for (const [name, fragment] of Object.entries(viewTools)) {
    await walk.open(fragment, 'learn');
    await walk.cluster.show(name);
    await expect(page.getByRole('tabpanel').locator('[tabindex="0"]').first()).toHaveText(/\S/, { useInnerText: true });
    await look(`the panel ${name}`, page, PANEL);
  }
}

/** Every menu, dialog and window over the page. */
export async function lookAtTheDialogs(page: Page, text: Catalogue, look: Look): Promise<void> {
  const walk = new Walk(page, text, look);
  const { exports } = EXPORT_WORDS[text.language];
  const { screen, layout, newCluster, time, comparing, palette, keys } = text;
  const library = saying((name) => `${screen.top.scenario}: ${name}`);
  await walk.open('#leader-crash?step=60', 'lab');
  await walk.menu(library, 'the library');
  await walk.menu(layout.menus.tools, 'the tools');
  if (walk.cluster.isNarrow()) await walk.menu(layout.menus.more, 'the menu More');
  else await walk.menu(layout.menus.settings, 'the settings');
  for (const name of ['client', 'partition', 'faults', 'details'] as const) {
    await (await walk.cluster.menu(name)).getByRole('button').first().waitFor();
    await look(`the menu ${name}`, page, DIALOG);
    await walk.close();
  }
  await walk.menu(
    saying((rest) => `${screen.transport.step} ${rest}`),
    'the time menu',
  );
  await walk.menu(screen.top.safe, 'the safety properties');
  await walk.cluster.button(screen.top.share).click();
  await page.getByText(text.share.more).click();
  await look('sharing', page, DIALOG);
  await page.getByText(text.share.embed, { exact: true }).click();
  await page.frameLocator('dialog iframe').locator('[data-settled="true"]').waitFor();
  await look('embedding', page, DIALOG);
  await walk.close();
  if (walk.cluster.isNarrow()) await walk.cluster.menu('tools');
  await walk.cluster.button(screen.top.export).click();
  await walk.dialog(exports.title, 'export');
  await walk.close();
  await walk.cluster.button(library).click();
  await walk.cluster.button(newCluster.title).click();
  await page.getByText(newCluster.more, { exact: true }).click();
  await walk.dialog(newCluster.title, 'a new cluster');
  await walk.close();
  await page.keyboard.press('?');
  await walk.cluster.button(keys.change.start).click();
  await walk.dialog(keys.title, 'the keyboard map, changing keys');
  await walk.close();
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog', { name: palette.title }).getByRole('option').first().waitFor();
  await walk.dialog(palette.title, 'the palette');
  await walk.close();
  await page.keyboard.press('g');
  await walk.dialog(text.goto.title, 'where to go');
  await walk.close();
  await page.keyboard.press('1');
  await page.keyboard.press('k');
  await walk.cluster.settled();
  await walk.cluster.show('time');
  await walk.cluster.button(saying(time.branches.compareOf)).click();
  await expect(page.getByRole('region', { name: text.compare.label, exact: true })).toBeVisible();
  await walk.cluster.settled();
  await look('two branches side by side', page);
  await walk.cluster.button(text.compare.outcome).click();
  await expect(page.locator('[data-part="compared-captions"] [data-result]').first()).toBeVisible();
  await look('the outcomes of two branches', page);
  const summaries = walk.cluster.button(text.compare.summaries);
  // On a small phone, the open panel takes the place of the comparison's words.
  if (!(await summaries.isVisible())) await walk.cluster.button(text.layout.side.close).click();
  await summaries.click();
  await walk.dialog(text.compare.summaries, 'the summaries of two branches');
  await walk.close();
  await page.keyboard.press('Shift+F');
  await walk.dialog(text.compare.why, 'the list of rules');
  await walk.close();
  await walk.open('#twenty-five?step=40', 'lab');
  await page.keyboard.press('1');
  await page.keyboard.press('k');
  await walk.cluster.settled();
  await page.keyboard.press('Shift+F');
  await walk.cluster.button(text.compare.otherBranch).click();
  await walk.dialog(comparing.title, 'two branches in a table');
}

/** Presenting, the speaker's window, and a run inside another page. */
export async function lookElsewhere(page: Page, text: Catalogue, look: Look): Promise<void> {
  const walk = new Walk(page, text, look);
  const { present } = text;
  await walk.open('#calm-election?step=20&mark=20:The%20vote%20%7C%20Ask%20who%20wins&mark=60:A%20leader', 'lab');
  await page.keyboard.press('p');
  await expect(page.getByRole('region', { name: present.label })).toBeVisible();
  await page.mouse.move(300, 300);
  await page.mouse.move(310, 300);
  await expect(page.getByRole('group', { name: present.controls })).toBeVisible();
  await look('presenting', page);
  await page.keyboard.press('q');
  await look('the code of a moment', page);
  const opened = page.context().waitForEvent('page');
  await page.keyboard.press('n');
  const speaker = await opened;
  await expect(speaker.getByText('Ask who wins')).toBeVisible();
  await look('the window of the speaker', speaker);
  await speaker.close();
  await page.goto('./?embed=1#leader-crash?step=60');
  await walk.cluster.settled();
  await look('inside another page', page);
}
