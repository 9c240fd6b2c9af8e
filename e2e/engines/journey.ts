import { expect, test } from '../support/test.ts';
import type { Role, Screen } from './engines.ts';

/** Milliseconds between two looks at the page. */
export const LOOKS = { intervals: [150] };

const numberOf = (node = '') => Number(/^Node (\d+)/.exec(node)?.[1]);

/** The steps that a user takes, in any engine. */
export class Journey {
  readonly #screen: Screen;

  constructor(screen: Screen) {
    this.#screen = screen;
  }

  async open(fragment = '', search = '?layout=lab'): Promise<void> {
    // A page of its own, also when the one before differs in nothing but the fragment.
    await this.#screen.goto('about:blank');
    await this.#screen.goto(new URL(`./${search}${fragment}`, test.info().project.use.baseURL).href);
    await this.settled();
  }

  async settled(): Promise<void> {
    // This includes loading the page and restoring its workers, so it gets as long as an action does.
    await expect.poll(async () => (await this.#screen.marks()).settled, { ...LOOKS, timeout: 60_000 }).toBe('true');
  }

  async moment(): Promise<{ readonly frame: string; readonly hash: string }> {
    const { frame, hash } = await this.#screen.marks();
    return { frame, hash };
  }

  /** Waits until there is one; gives its whole name. */
  async sees(role: Role, name: RegExp): Promise<string> {
    let found: string | undefined;
    const look = async () => {
      found = await this.#screen.nameOf(role, name);
      return found;
    };
    await expect.poll(look, { ...LOOKS, message: `${role} ${name}` }).toBeDefined();
    return found as string;
  }

  async click(role: Role, name: RegExp): Promise<void> {
    await this.sees(role, name);
    await this.#screen.click(role, name);
  }

  /** Ten times faster than it opens. */
  async hurry(): Promise<void> {
    for (const key of '+++') await this.#screen.press(key);
  }

  /** Plays until there is a node called so, and pauses; gives its number. */
  async playUntil(node: RegExp): Promise<number> {
    await this.settled();
    await this.click('button', /^Play$/);
    const name = await this.sees('button', node);
    await this.click('button', /^Pause$/);
    await this.sees('button', /^Play$/);
    await this.settled();
    return numberOf(name);
  }

  press(key: string): Promise<void> {
    return this.#screen.press(key);
  }

  /** Steps by this key until there is a node called so; gives its number. */
  async stepUntil(key: string, node: RegExp): Promise<number> {
    let name: string | undefined;
    const step = async () => {
      await this.settled();
      name = await this.#screen.nameOf('button', node);
      if (name === undefined) await this.press(key);
      return name;
    };
    await expect.poll(step, LOOKS).toBeDefined();
    return numberOf(name);
  }

  /** The fragment of the link that Share gives. */
  async share(): Promise<string> {
    await this.click('button', /^Share$/);
    await this.sees('textbox', /^Link$/);
    await expect.poll(() => this.#screen.valueOf(/^Link$/), LOOKS).toContain('#');
    const address = await this.#screen.valueOf(/^Link$/);
    return address.slice(address.indexOf('#'));
  }
}
