/** A user who acts at random. Each action is recorded before it is performed, so the list ends with the one that failed. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright/test';
import { Random } from '#raft';
import { expect } from '../support/test.ts';
import { type Control, chooseControl, type Shortcut } from './controls.ts';
import { canUndo, expectSamePageAfterRedo } from './undo-redo.ts';

/** The keys that controls, lessons and a presenter's remote use, which Help does not list. */
const BASIC_KEYS = [
  'Tab',
  'Shift+Tab',
  'Enter',
  'Space',
  'Escape',
  'ArrowRight',
  'ArrowLeft',
  'ArrowDown',
  'ArrowUp',
  'PageDown',
  'PageUp',
];
const LETTERS = [...'abcdefghijklmnopqrstuvwxyz'];
const TEXTS = [
  '',
  '0',
  '3',
  '250',
  '-1',
  'x',
  'two words',
  'a\tb',
  '"quoted',
  '任期',
  'می\u200cخواهم',
  '👩\u200d🔬',
  '\u200b',
  'etcdctl put a 1',
];

export const WINDOWS = [
  { width: 1366, height: 768 },
  { width: 1024, height: 768 },
  { width: 1366, height: 768 },
  { width: 390, height: 664 },
  { width: 750, height: 340 },
];

/** Back or a button may replace the document while the next action looks at it. */
function unlessNavigated(error: Error): undefined {
  if (!error.message.includes('Execution context was destroyed')) throw error;
  return undefined;
}

/** Milliseconds to wait for something that the open screen may not have. */
const BRIEFLY = { timeout: 3_000 };

function unlessTimedOut(error: Error): undefined {
  if (error.name !== 'TimeoutError') throw error;
  return undefined;
}

export class RandomUser {
  readonly actions: string[] = [];
  /** How often Undo and Redo were checked in a comparison. */
  comparedRedos = 0;
  readonly #page: Page;
  readonly #seed: number;
  /** Each seed uses its own part of the shortcuts, and its own mix of actions: rare combinations are then common in some seeds. */
  readonly #choices: readonly (() => Promise<void>)[];
  #random: Random;

  /** `compares`: the user often chooses a comparison, and checks that Undo and Redo restore the page. */
  constructor(page: Page, seed: number, shortcuts: readonly Shortcut[], compares: boolean) {
    this.#page = page;
    this.#seed = seed;
    this.#random = new Random(seed, 1);
    const favourites = shortcuts.filter(() => this.#random.below(3) === 0);
    const pressOneOf = (list: readonly Shortcut[]) => () => this.#press(this.#pick(this.#pick(list).keys));
    const labelled = (label: RegExp): readonly Shortcut[] => shortcuts.filter((each) => label.test(each.label));
    const keyOf = (label: RegExp): string => labelled(label)[0]?.keys[0] ?? '';
    const weighted: readonly (readonly [number, () => Promise<void>])[] = [
      [this.#pick([6, 20, 40]), () => this.#operateControl()],
      [this.#pick([6, 20]), pressOneOf(favourites)],
      [4, pressOneOf(shortcuts.filter(({ keys }) => keys.length > 1))],
      [5, pressOneOf(labelled(/^Undo/))],
      [2, pressOneOf(labelled(/^Redo/))],
      [8, () => this.#press(this.#pick(BASIC_KEYS))],
      [2, () => this.#press(this.#pick(LETTERS))],
      [1, () => this.#navigate('reload')],
      [2, () => this.#navigate(this.#pick(['back', 'back', 'forward'] as const))],
      [3, () => this.#resize()],
      [compares ? 8 : 0, () => this.compare(keyOf(/^Compare/))],
      [compares ? 16 : 0, () => this.#undoAndRedo(keyOf(/^Undo/), keyOf(/^Redo/))],
    ];
    this.#choices = weighted.flatMap(([weight, action]) => Array.from({ length: weight }, () => action));
  }

  /** Performs one action: at once, a moment later, or when the page has settled. */
  async act(): Promise<void> {
    // Each action has its own stream, so a page that was slower in one run does not shift all later choices.
    this.#random = new Random(this.#seed, 2 + this.actions.length);
    const patience = this.#pick([0, 0, 50, 400, 400]);
    const deadline = performance.now() + patience;
    while (performance.now() < deadline && (await this.#page.locator('[data-settled="false"]').count()) > 0) await sleep(25);
    this.actions.push(patience === 0 ? 'at once: ' : '');
    await this.#pick(this.#choices)();
  }

  #pick<T>(list: readonly T[]): T {
    return list[this.#random.below(list.length)] as T;
  }

  #record(action: string): void {
    this.actions.push(`${this.actions.pop() ?? ''}${action}`);
  }

  async #press(key: string): Promise<void> {
    this.#record(`press ${key}`);
    await this.#page.keyboard.press(key);
  }

  async #resize(): Promise<void> {
    const size = this.#pick(WINDOWS);
    this.#record(`resize the window to ${size.width}x${size.height}`);
    // A window cannot be resized in full screen, which Present may still be entering.
    await expect(async () => {
      await this.#page.evaluate(() => document.fullscreenElement && document.exitFullscreen());
      await this.#page.setViewportSize(size);
    }).toPass({ timeout: 60_000 });
  }

  /** Opens Compare with its key, and picks a rule or a change. */
  async compare(key: string): Promise<void> {
    const page = this.#page;
    await this.#closePopup();
    await this.#press(key);
    const groups = page.locator('dialog[open] section[aria-label]');
    await groups.first().waitFor(BRIEFLY).catch(unlessTimedOut);
    // The group is chosen first, because the rules far outnumber the changes to the open run.
    const choices = groups.nth(this.#random.below(Math.max(1, await groups.count()))).getByRole('button');
    const names = await choices.allTextContents();
    if (names.length === 0) return;
    const position = this.#random.below(names.length);
    this.#record(` and choose "${names[position].slice(0, 50)}"`);
    // An earlier choice that is still opening may replace the list.
    await choices.nth(position).dispatchEvent('click', undefined, BRIEFLY).catch(unlessTimedOut);
  }

  async #closePopup(): Promise<void> {
    if ((await this.#page.locator('dialog[open], :popover-open').count()) === 0) return;
    await this.#press('Escape');
    this.#record(', ');
  }

  async #undoAndRedo(undoKey: string, redoKey: string): Promise<void> {
    const page = this.#page;
    // Keys can wait in Present, and a change of the run can begin with a download.
    await sleep(400);
    await this.#closePopup();
    await page
      .getByRole('button', { name: /^(Pause|暂停)$/ })
      .evaluateAll(([pause]) => (pause as HTMLElement | undefined)?.click())
      .catch(unlessNavigated);
    await page
      .locator('[data-settled="false"]')
      .waitFor({ ...BRIEFLY, state: 'detached' })
      .catch(unlessTimedOut);
    if (!(await canUndo(page))) return this.#record('find nothing to undo');
    const waits = this.#pick([true, false]);
    this.#record(`press ${undoKey} and ${waits ? 'then' : 'at once'} ${redoKey}`);
    if ((await page.locator('main[data-compared]').count()) > 0) this.comparedRedos += 1;
    await expectSamePageAfterRedo(page, undoKey, redoKey, waits);
  }

  async #navigate(how: 'reload' | 'back' | 'forward'): Promise<void> {
    const page = this.#page;
    this.#record(how);
    await (how === 'reload' ? page.reload() : page.evaluate((method) => history[method](), how).catch(unlessNavigated));
    await page.locator('button, [data-settled]').first().waitFor({ state: 'attached' });
  }

  async #operateControl(): Promise<void> {
    const die = (): number => this.#random.below(1_000) / 1_000;
    const dice = { popup: die(), group: die(), member: die(), point: die() };
    const control = await this.#page.evaluate(chooseControl, dice).catch(unlessNavigated);
    if (control === undefined) return this.#record('find no control');
    if (control.kind === 'text') return this.#type(control);
    if (control.kind === 'list') return this.#choose(control);
    const { name, x, y } = control;
    const gestures = control.kind === 'mark' ? ['click', 'click', 'click', 'right-click', 'drag'] : ['click', 'click', 'click'];
    const gesture = this.#pick([...gestures, ...gestures, 'double-click']);
    const { mouse } = this.#page;
    this.#record(`${gesture} ${name}`);
    if (gesture !== 'drag') {
      return mouse.click(x, y, { button: gesture === 'right-click' ? 'right' : 'left', clickCount: gesture === 'double-click' ? 2 : 1 });
    }
    await mouse.move(x, y);
    await mouse.down();
    await mouse.move(x + 400 * (die() - 0.5), y + 400 * (die() - 0.5), { steps: 4 });
    await mouse.up();
  }

  async #type({ name, x, y }: Control): Promise<void> {
    const { mouse, keyboard } = this.#page;
    const [text, key] = [this.#pick(TEXTS), this.#pick(['Enter', 'Enter', 'Tab'])];
    this.#record(`type ${JSON.stringify(text)} and ${key} in ${name}`);
    await mouse.click(x, y, { clickCount: 3 });
    await (text === '' ? keyboard.press('Backspace') : keyboard.insertText(text));
    await keyboard.press(key);
  }

  /** A click would open the browser's own list, which is outside the page. */
  async #choose({ name, x, y }: Control): Promise<void> {
    const key = this.#pick(['ArrowDown', 'ArrowUp', 'Home', 'End']);
    this.#record(`press ${key} in ${name}`);
    await this.#page.evaluate(([left, top]) => (document.elementFromPoint(left, top) as HTMLElement | null)?.focus(), [x, y] as const);
    await this.#page.keyboard.press(key);
  }
}
