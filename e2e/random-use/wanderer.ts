/** A user who moves at random between rules, scenarios, screens and history entries, and who checks what becomes of the work. */
import type { Page, Worker } from 'playwright/test';
import { Random } from '#raft';
import { decodeLink, isRuleName, presetScenario, presetWords, ruleById } from '#scenario';
import { ClusterPage } from '../support/cluster-page.ts';
import { header, learn } from '../support/controls.ts';
import { expect } from '../support/test.ts';
import { nodeWorkers } from '../support/workers.ts';

const RULES = ['one-vote', 'election-restriction', 'own-term-commit', 'step-down'];
/** Each is opened once, so that its name identifies a run. */
const SCENARIOS = ['leader-crash', 'split-vote', 'minority-partition', 'figure-8'];
const CHALLENGE = 'challenges/01-two-leaders';

type Move = 'rule' | 'close rule' | 'scenario' | 'crash' | 'Teach' | 'Present' | 'challenge' | 'back' | 'forward' | 'reload';

const WAYS_TO_A_RUN: readonly (readonly Move[])[] = [['rule', 'scenario'], ['rule'], [], ['rule', 'close rule'], ['Teach'], ['Present']];
const WAYS_AWAY: readonly Move[] = [
  'rule',
  'close rule',
  'scenario',
  'Teach',
  'Present',
  'back',
  'back',
  'back',
  'forward',
  'reload',
  'reload',
];

/** With this stream, seed 1, which CI runs, goes back to a closed rule and reloads there. */
const STREAM = 24;

interface Work {
  readonly name: string;
  /** The link without its position. */
  readonly link: string;
  /** The link before the last command; undefined once a reload has cleared the undo history. */
  linkAfterUndo: string | undefined;
  /** False if it is a rule's, or if the user has since asked for another run: by opening one, or by going back to one. */
  isOpenRun: boolean;
}

export class Wanderer {
  readonly moves: string[] = [];
  readonly #page: Page;
  readonly #cluster: ClusterPage;
  readonly #random: Random;
  readonly #scenarios = [...SCENARIOS];
  /** The runs that may be the laboratory's. A changed rule joins them when the user opens it from the list of scenarios. */
  readonly #ownRuns = ['calm-election', ...SCENARIOS];
  /** The run that the user changed last. */
  #work: Work | undefined;
  /** The workers of earlier runs, which prove nothing about the open one. */
  #earlierWorkers: readonly Worker[] = [];

  constructor(page: Page, seed: number) {
    this.#page = page;
    this.#cluster = new ClusterPage(page);
    this.#random = new Random(seed, STREAM);
  }

  /** Changes a run, leaves it in several ways, and finds it again. Consecutive rounds reach the run in different ways. */
  async wander(round: number): Promise<void> {
    for (const move of [...WAYS_TO_A_RUN[round % WAYS_TO_A_RUN.length], 'crash'] as const) await this.#make(move);
    for (let count = 0; count < 4; count += 1) await this.#make(this.#pick(WAYS_AWAY));
    await this.#make('challenge');
    await this.#expectWorkIsReachable();
  }

  #pick<T>(list: readonly T[]): T {
    return list[this.#random.below(list.length)] as T;
  }

  async #make(move: Move): Promise<void> {
    this.moves.push(move);
    if (move === 'reload' && this.#work !== undefined) this.#work.linkAfterUndo = undefined;
    if (move === 'reload') await this.#page.reload();
    else if (move === 'back' || move === 'forward') await this.#travel(move);
    else {
      await this.#showLaboratory();
      if (move === 'rule') await this.#openRule();
      else if (move === 'close rule') await this.#closeRule();
      else if (move === 'scenario') await this.#openScenario();
      else if (move === 'challenge') await this.#visitChallenge();
      else if (move === 'crash') await this.#crash();
      else await this.#openScreen(move);
    }
    await this.#settled();
  }

  async #settled(): Promise<void> {
    if (this.#page.url().includes('#teach')) await header(this.#page).laboratory.waitFor();
    else await this.#cluster.settled();
  }

  async #travel(direction: 'back' | 'forward'): Promise<void> {
    const canGo = await this.#page.evaluate(`navigation.${direction === 'back' ? 'canGoBack' : 'canGoForward'}`);
    if (!canGo) return;
    await this.#page.evaluate(`navigation.${direction}().finished.then(() => new Promise(requestAnimationFrame))`);
    const { hash } = new URL(this.#page.url());
    if (this.#work === undefined || hash === '#teach') return;
    const name = nameOfRun(hash);
    if (!isRuleName(name) && name !== this.#work.name) this.#work.isOpenRun = false;
  }

  async #openScreen(name: 'Teach' | 'Present'): Promise<void> {
    await this.#cluster.button(name).click();
    await expect(this.#page).toHaveURL(name === 'Teach' ? /#teach/ : /screen=present/);
  }

  /** Lets a challenge take the stage, and returns to the laboratory. */
  async #visitChallenge(): Promise<void> {
    await this.#page.evaluate((link) => location.assign(link), `#?lesson=${CHALLENGE}`);
    await learn(this.#page).hint.waitFor();
    await this.#cluster.settled();
    await header(this.#page).laboratory.click();
    await expect(learn(this.#page).hint).toBeHidden();
  }

  async #showLaboratory(): Promise<void> {
    if (this.#page.url().includes('#teach')) await header(this.#page).laboratory.click();
    // The first press may only clear the selection.
    while (this.#page.url().includes('screen=present')) await this.#page.keyboard.press('Escape');
    await header(this.#page).share.waitFor();
    await this.#cluster.settled();
  }

  async #openRule(): Promise<void> {
    const rule = ruleById(this.#pick(RULES));
    const entry = await this.#page.evaluate('navigation.currentEntry.key');
    await this.#page.keyboard.press('Shift+F');
    await this.#page.getByRole('dialog').getByRole('button', { name: rule.en.title }).click();
    await expect.poll(() => this.#page.evaluate('navigation.currentEntry.key')).not.toBe(entry);
    await header(this.#page).backToRun.waitFor();
  }

  async #closeRule(): Promise<void> {
    const button = header(this.#page).backToRun;
    if (!(await button.isVisible())) return;
    const entry = await this.#page.evaluate('navigation.currentEntry.key');
    await button.click();
    await expect.poll(() => this.#page.evaluate('navigation.currentEntry.key')).not.toBe(entry);
  }

  async #openScenario(): Promise<void> {
    const id = this.#scenarios.shift();
    if (id === undefined) return;
    this.#earlierWorkers = nodeWorkers(this.#page);
    await this.#page.keyboard.press('a');
    await this.#page.getByRole('dialog').getByText(presetWords(id, 'en').title, { exact: true }).click();
    await expect(this.#page).toHaveURL(new RegExp(`#${id}`));
    if (this.#work !== undefined) this.#work.isOpenRun = false;
  }

  /** Crashes or restarts two nodes. One would prove less, because a reload also recognizes the address before the last. */
  async #crash(): Promise<void> {
    let linkAfterUndo = '';
    // A command starts playback, and the Space that pauses it would press a focused Share button instead.
    await this.#page.evaluate(() => (document.activeElement as HTMLElement).blur());
    for (const node of this.#pick(['12', '23', '31'])) {
      const { hash } = new URL(this.#page.url());
      linkAfterUndo = withoutPosition(hash);
      await this.#page.keyboard.press(node);
      await this.#page.keyboard.press('k');
      await expect.poll(() => withoutPosition(new URL(this.#page.url()).hash)).not.toBe(withoutPosition(hash));
      await this.#cluster.pause();
    }
    const link = await this.#shownLink();
    const name = nameOfRun(link);
    this.#work = { name, link, linkAfterUndo, isOpenRun: !isRuleName(name) };
    if (!isRuleName(name)) await this.#expectWorkersAndDatabases();
  }

  async #shownLink(): Promise<string> {
    return withoutPosition(await this.#cluster.share());
  }

  /** Invariant: a run that plays in the laboratory, outside a rule, gets its workers and databases. */
  async #expectWorkersAndDatabases(): Promise<void> {
    const workers = (): number => nodeWorkers(this.#page).filter((worker) => !this.#earlierWorkers.includes(worker)).length;
    await expect.poll(workers, 'the run has workers').toBeGreaterThan(0);
    const names = await this.#page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name));
    expect(names.filter((name) => name?.startsWith('flotilla/')).length, 'the run has databases').toBeGreaterThan(0);
  }

  /** Invariant: Undo takes back the user's last command, if the page still knows it, and never opens the challenge's run. */
  async #expectOwnUndo(expected: string | undefined): Promise<void> {
    const canUndo = (await this.#cluster.root.getAttribute('data-can-undo')) === 'true';
    this.moves.push(`check of Undo (${expected === undefined ? (canUndo ? 'any step' : 'no step') : 'the last command'})`);
    if (expected !== undefined) expect(canUndo, 'Undo is possible').toBe(true);
    if (!canUndo) return;
    const before = await this.#shownLink();
    await this.#page.keyboard.press('Control+z');
    await this.#cluster.settled();
    const undone = await this.#shownLink();
    expect(this.#ownRuns, 'Undo shows a run of the user').toContain(nameOfRun(undone));
    if (expected !== undefined) expect(undone, 'Undo takes back the last command').toBe(expected);
    await this.#page.keyboard.press('Control+y');
    await this.#cluster.settled();
    expect(await this.#shownLink(), 'Redo returns').toBe(before);
  }

  /** Invariant: the run that the user changed last is still the laboratory's. If the user has left it, the history or the list has it. */
  async #expectWorkIsReachable(): Promise<void> {
    const { link, linkAfterUndo, isOpenRun } = this.#work as Work;
    await this.#showLaboratory();
    await this.#closeRule();
    await this.#showLaboratory();
    const shown = await this.#shownLink();
    if (isOpenRun) expect(shown, 'the laboratory still has the changed run').toBe(link);
    await this.#expectOwnUndo(isOpenRun ? linkAfterUndo : undefined);
    if (isOpenRun) return;
    const history = await this.#page.evaluate<string[]>('navigation.entries().map(({ url }) => new URL(url).hash)');
    if ([shown, ...history.map(withoutPosition)].includes(link)) return;
    await this.#page.keyboard.press('a');
    const offer = this.#cluster.button('Open the run that I changed last');
    await expect(offer, 'the list of scenarios offers the changed run').toBeVisible();
    await offer.click();
    await expect.poll(() => withoutPosition(new URL(this.#page.url()).hash), 'the offer opens the changed run').toBe(link);
    this.#ownRuns.push(nameOfRun(link));
    await this.#cluster.settled();
  }
}

function withoutPosition(fragment: string): string {
  return fragment.split('?')[0];
}

function nameOfRun(fragment: string): string {
  if (!fragment.startsWith('#v1/')) return withoutPosition(fragment).slice(1);
  const link = decodeLink(withoutPosition(fragment), presetScenario);
  if (!link.ok) throw new Error(`${fragment} cannot be read.`);
  return link.value.scenario.name;
}
