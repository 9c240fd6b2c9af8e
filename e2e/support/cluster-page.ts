/** What a person does and sees on the page, by role and label. */
import type { Locator, Page } from 'playwright/test';
import { dialogs, header, transport } from './controls.ts';
import { expect, OFTEN } from './expect.ts';

export class ClusterPage {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  /** Opens the page, or a link to a moment, and waits until it is drawn and nothing is pending. `remembered`: in this browser's layout. */
  async open(fragment = '', layout: 'learn' | 'lab' | 'debug' | 'remembered' = 'lab'): Promise<void> {
    const isMotionWanted = await this.page.evaluate(() => matchMedia('(prefers-reduced-motion: no-preference)').matches);
    const playsByItself = fragment === '' && (layout === 'learn' || layout === 'remembered') && isMotionWanted;
    if (playsByItself) await this.page.emulateMedia({ reducedMotion: 'reduce' });
    const query = layout === 'remembered' ? '' : `?layout=${layout}`;
    // The browser keeps the document when only the fragment changes: what is settled then is what was there before.
    const isOpen = this.page.url().startsWith('http') && new URL(this.page.url()).search === query;
    if (isOpen && fragment !== '') await this.follow(fragment);
    else await this.page.goto(`./${query}${fragment}`);
    await this.settled();
    if (playsByItself) await this.page.emulateMedia({ reducedMotion: null });
  }

  /** Taps the node's number. A node's box includes its labels, so its centre may lie beside the node. */
  async tapNode(id: number): Promise<void> {
    const number = this.node(id).getByText(`${id}`, { exact: true }).first();
    // Nodes move when a panel opens, and a forced tap does not wait for that.
    await (await number.elementHandle())?.waitForElementState('stable');
    await number.tap({ force: true });
  }

  /** Puts the link into the address of the page that is open, and waits until what it leads to, or why it leads nowhere, is drawn. */
  async follow(fragment: string): Promise<void> {
    await this.root.evaluate(
      (root: HTMLElement, link) =>
        new Promise<void>((drawn) => {
          const seen = new MutationObserver(() => {
            if (root.dataset.settled !== 'true') return;
            seen.disconnect();
            drawn();
          });
          seen.observe(root, { attributeFilter: ['data-settled'] });
          // The address may be a second behind the page and still show this link; setting it again would tell the page nothing.
          if (location.hash === link) history.replaceState(history.state, '', '#');
          location.hash = link;
        }),
      fragment,
    );
    await this.settled();
  }

  /** The element that says which frame is shown and whether work is pending. */
  get root(): Locator {
    return this.page.locator('[data-settled]');
  }

  async settled(): Promise<void> {
    // To count makes no description of the whole page at each look that comes too early.
    await expect.poll(() => this.page.locator('[data-settled="true"]').count(), { ...OFTEN, message: 'the page is settled' }).toBe(1);
  }

  async frame(): Promise<number> {
    return Number(await this.root.getAttribute('data-frame'));
  }

  async head(): Promise<number> {
    return Number(await this.root.getAttribute('data-head'));
  }

  async hash(): Promise<string> {
    return (await this.root.getAttribute('data-hash')) ?? '';
  }

  node(id: number): Locator {
    return this.page.getByRole('button', { name: new RegExp(`^Node ${id}, `) });
  }

  leader(): Locator {
    return this.page.getByRole('button', { name: /^Node \d+, leader, / });
  }

  async leaderId(): Promise<number> {
    const name = (await this.leader().first().getAttribute('aria-label')) ?? '';
    return Number(/^Node (\d+)/.exec(name)?.[1]);
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole('button', { name, exact: typeof name === 'string' });
  }

  isNarrow(): boolean {
    return (this.page.viewportSize()?.width ?? 0) < 900;
  }

  /** Returns a control of the rows under the picture, or beside the headline. On a phone, it opens More if the control is there. */
  async reach(control: Locator): Promise<Locator> {
    const more = this.page.locator('[data-menu="more"][aria-expanded="false"]');
    if (this.isNarrow() && !(await control.first().isVisible()) && (await more.isVisible())) await more.click();
    return control;
  }

  /** Opens a menu of the header, the headline or the rows under the picture, unless it is open. */
  async menu(name: 'tools' | 'settings' | 'time' | 'speed' | 'client' | 'partition' | 'faults' | 'details'): Promise<Locator> {
    const button = await this.reach(this.page.locator(`[data-menu="${name === 'settings' && this.isNarrow() ? 'tools' : name}"]`));
    if ((await button.getAttribute('aria-expanded')) !== 'true') await button.click();
    return this.page.getByRole('dialog').last();
  }

  /** Closes the open menu, and More if that holds it. */
  async closeMenu(): Promise<void> {
    await this.page.keyboard.press('Escape');
    if (await this.page.locator('[data-menu="more"][aria-expanded="true"]').isVisible()) await this.page.keyboard.press('Escape');
  }

  /** Chooses an item of the step number's menu, such as Undo. */
  async inTimeMenu(name: string): Promise<void> {
    await (await this.menu('time')).getByRole('button', { name, exact: true }).click();
  }

  /** Chooses an item of a menu of commands, or of Details. */
  async choose(menu: 'client' | 'partition' | 'faults' | 'details', name: string): Promise<void> {
    await (await this.menu(menu)).getByRole('button', { name, exact: true }).click();
  }

  /** Opens the menu of the node in the inspector, and returns the item whose name begins with `name`. */
  async nodeAction(name: string): Promise<Locator> {
    await this.button('Node actions').click();
    return this.page.getByRole('menuitem', { name: new RegExp(`^${name}`) });
  }

  /** Chooses an item in the menu of the node in the inspector. */
  async actOnNode(name: string): Promise<void> {
    await (await this.nodeAction(name)).click();
  }

  /** Chooses an item of the Partition menu. */
  async partition(name: string): Promise<void> {
    await this.choose('partition', name);
  }

  /** Opens the Export dialog, which a phone has in its menu. */
  async openExport(): Promise<void> {
    if (this.isNarrow()) await this.menu('tools');
    await header(this.page).export.click();
  }

  /** Shows a place of the side panel by clicking, in either language. `name` is its value of the page parameter `tab`. */
  async show(name: string): Promise<void> {
    const { page } = this;
    const viewTool = page.locator(`:is([data-part="stage-bar"], [data-part="stage"]) [data-tool="${name}"]`);
    // The views of one node draw their own buttons once they have loaded, and More would cover those.
    if (name === 'inside-node' || name === 'disk-view') return viewTool.click();
    if (name === 'regions') return (await this.reach(viewTool)).click();
    if (!['details', 'legend', 'events', 'network', 'cluster', 'leader', 'disk'].includes(name)) {
      const menu = ({ client: 'client', groups: 'partition' } as const)[name] ?? 'details';
      return (await this.menu(menu)).locator(`[data-tool="${name}"]`).click();
    }
    const hasSelectedNode = (await page.locator('[data-mark="node"][aria-pressed="true"]').count()) > 0;
    if (name === 'leader' || (name === 'disk' && !hasSelectedNode))
      await page.locator('[data-mark="node"][data-role="leader"] > g[data-role]').first().click();
    if (name === 'cluster') await page.keyboard.press('Escape');
    // The key, unlike the button, keeps the selection.
    if ((await page.locator('[data-part="side"]').count()) === 0) await page.keyboard.press('Alt+2');
    if (name === 'legend') return page.locator('[role="tab"][data-pane="legend"]').click();
    const isEvents = name === 'events' || name === 'network';
    const tab = page.locator(`[role="tab"][data-pane="${isEvents ? 'events' : 'inspector'}"]`);
    if (!isEvents && (await tab.getAttribute('aria-selected')) === 'false') await tab.click();
    if ((await tab.count()) > 0) await tab.click();
    if (isEvents) await page.locator('[data-filter="flights"]').setChecked(name === 'network');
    if (name !== 'disk') return;
    const section = page.locator(`[data-section="${name}"]`);
    if ((await section.getAttribute('open')) === null) await section.locator('summary').first().click();
  }

  /** Steps to the first commit, so that there is a leader: the same frame each time, however busy the machine is. */
  async elect(): Promise<void> {
    await this.page.keyboard.press('}');
    await expect(this.leader().first()).toBeVisible();
    await this.settled();
  }

  /** Plays until the page shows a leader, faster than it opens, then pauses. */
  async playToLeader(): Promise<void> {
    for (const key of '++') await this.page.keyboard.press(key);
    await this.page.keyboard.press('Space');
    await expect(this.leader().first()).toBeVisible();
    await this.pause();
  }

  /** For what takes long at the speed a page begins with: ten times as much of the run in a second. */
  async faster(times = 3): Promise<void> {
    await this.menu('speed');
    for (let i = 0; i < times; i += 1) await this.button('Faster').click();
    await this.closeMenu();
  }

  /** Steps one event back and forward again, so that the next commands leave the run paused at this step. */
  async stayPaused(): Promise<void> {
    // In a comparison, the event may be one of the second run.
    const position = () => this.settled().then(() => this.root.evaluate(({ dataset }) => `${dataset.frame} ${dataset.second}`));
    const start = await position();
    await this.page.keyboard.press(',');
    await expect.poll(position).not.toBe(start);
    await this.page.keyboard.press('.');
    await expect.poll(position).toBe(start);
  }

  async pause(): Promise<void> {
    const pause = transport(this.page).pause;
    if (await pause.isVisible()) await this.page.keyboard.press('Space');
    await expect(transport(this.page).play).toBeVisible();
    await this.settled();
  }

  /** Opens Help, waits until it has the text, and closes it. The offline copy, whose state it shows, can take long on a busy machine. */
  async expectInHelp(text: string | RegExp): Promise<void> {
    await this.menu('settings');
    await header(this.page).help.click();
    await expect(this.page.getByRole('dialog')).toContainText(text, { timeout: 60_000 });
    await this.page.keyboard.press('Escape');
    await expect(this.page.getByRole('dialog')).toBeHidden();
  }

  /** The fragment of the link that Share gives. */
  async share(): Promise<string> {
    await header(this.page).share.click();
    const field = dialogs(this.page).link;
    await expect(field).toHaveValue(/#/);
    const address = await field.inputValue();
    await this.page.keyboard.press('Escape');
    return address.slice(address.indexOf('#'));
  }
}
