/**
 * A tab that serves one test after another. Its process keeps compiled code and fonts, which halves what it costs to open
 * the page. All that a page can see is reset between two journeys; where that is not certain, the tab is closed and the next journey gets a new one.
 */
import type { BrowserContext, BrowserContextOptions, CDPSession, Page } from 'playwright/test';

/** Methods of a page or a context whose effect would outlive a journey: listeners, routes, scripts, permissions, settings. */
const LASTING = /^(on$|once$|add|expose|grant|route|newCDPSession|set(?!ViewportSize|Content))/;

/** A document of the page's origin in which nothing runs. */
const INERT = 'favicon.svg';

export class ReusedTab {
  readonly page: Page;
  readonly #devtools: CDPSession;
  readonly #origin: string;
  readonly #options: BrowserContextOptions;
  #isReusable = true;

  private constructor(page: Page, devtools: CDPSession, options: BrowserContextOptions) {
    const { origin } = new URL(options.baseURL ?? '');
    this.page = page;
    this.#devtools = devtools;
    this.#origin = origin;
    this.#options = options;
    const retire = () => {
      this.#isReusable = false;
    };
    const context = page.context();
    context.on('page', retire);
    page.on('close', retire).on('crash', retire);
    page.on('framenavigated', (frame) => frame.url().startsWith('http') && new URL(frame.url()).origin !== origin && retire());
    beforeCalls(page, LASTING, retire);
    beforeCalls(context, LASTING, retire);
    beforeCalls(context.clock, /^(install|set|pause)/, retire);
    beforeCalls(page.keyboard, /^down$/, retire);
  }

  /** The only tab of a new context, which was made with `options`; they must have a `baseURL`. */
  static async open(context: BrowserContext, options: BrowserContextOptions): Promise<ReusedTab> {
    const page = await context.newPage();
    return new ReusedTab(page, await context.newCDPSession(page), options);
  }

  /** True: the next page in this tab is a first visit. False: the tab must not be used again. */
  async reset(): Promise<boolean> {
    return this.#isReusable && (await this.clear());
  }

  /** Clears stored data, history and emulation, but keeps the test's listeners and routes. Returns false if any data is left. */
  async clear(): Promise<boolean> {
    const { viewport, storageState, colorScheme = 'light', forcedColors = 'none' } = this.#options;
    const { contrast = 'no-preference', reducedMotion = 'no-preference' } = this.#options;
    if (!viewport || storageState !== undefined) return false;
    const { page } = this;
    // The page saves its run when it is left, so it goes first.
    await page.goto(`${this.#origin}/${INERT}`);
    await this.#devtools.send('Storage.clearDataForOrigin', { origin: this.#origin, storageTypes: 'all' });
    if (!(await page.evaluate(clearTab))) return false;
    await page.goto('about:blank');
    await this.#devtools.send('Page.resetNavigationHistory');
    await page.emulateMedia({ media: null, colorScheme, contrast, forcedColors, reducedMotion });
    await page.setViewportSize(viewport);
    await page.mouse.up();
    await page.mouse.move(-1, -1);
    return true;
  }
}

/** Runs in the page. False: something is left, as when a worker was still ending. */
async function clearTab(): Promise<boolean> {
  sessionStorage.clear();
  window.name = '';
  const [databases, { held = [] }] = await Promise.all([indexedDB.databases(), navigator.locks.query()]);
  return localStorage.length + databases.length + held.length === 0;
}

/** Has `notice` called before every method of `target` with such a name, inherited ones too. */
function beforeCalls(target: object, names: RegExp, notice: () => void): void {
  const all = new Set<string>();
  for (let owner = target; owner !== null; owner = Object.getPrototypeOf(owner)) {
    for (const name of Object.getOwnPropertyNames(owner)) all.add(name);
  }
  for (const name of [...all].filter((each) => names.test(each))) {
    const method = Reflect.get(target, name);
    Reflect.set(target, name, (...args: unknown[]) => {
      notice();
      return method.apply(target, args);
    });
  }
}
