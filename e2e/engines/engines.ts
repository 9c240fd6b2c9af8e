/**
 * The engines that can be driven here beside Chromium: a stock Firefox by Puppeteer, over WebDriver BiDi; WebKitGTK by its own WebDriver.
 * Each gives the same `Screen`, so that a journey is written once.
 */
// biome-ignore lint/correctness/useImportExtensions: the extension is right; its types stand beside it in a .d.mts.
import { findFirefox, findWebKit } from '../../scripts/testing/find-engines.mjs';
import { firefoxScreen, launchFirefox } from './firefox.ts';
import { openWebKit } from './webkit.ts';

export type Role = 'button' | 'tab' | 'textbox';

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** What the page says of itself (`data-…` of its root); all empty while there is no root. */
export interface Marks {
  readonly settled: string;
  readonly frame: string;
  readonly hash: string;
}

/** A link to a frame, and what the page says of itself there. */
export interface Place {
  readonly link: string;
  readonly frame: string;
  readonly hash: string;
}

/** What a journey does with a page, whoever drives it. Nothing here waits for the page: `Journey` asks until it is so. */
export interface Screen {
  goto(address: string): Promise<void>;
  /** Follows the link of each in the page that is open; gives where each led to. */
  places(wanted: readonly Place[]): Promise<readonly Place[]>;
  /** A key by the character that it types. */
  press(key: string): Promise<void>;
  marks(): Promise<Marks>;
  /** Accessible name of the first control in view of the page that can be used and has this role and such a name. */
  nameOf(role: Role, name: RegExp): Promise<string | undefined>;
  /** Clicks that control. */
  click(role: Role, name: RegExp): Promise<void>;
  /** Presses the mouse at the first point of the window, moves it through the others, and releases it. */
  drag(points: readonly Point[]): Promise<void>;
  /** Runs a function in the page. */
  evaluate<Argument, Result>(inPage: (argument: Argument) => Result, argument?: Argument): Promise<Awaited<Result>>;
  /** Sets the size of the page, before any zoom. */
  resize(width: number, height: number): Promise<void>;
  /** Zooms in by one step, as the browser's own key does. Only WebKit needs it, because zoom in the others only changes the pixel ratio. */
  zoomIn?(): Promise<void>;
  valueOf(name: RegExp): Promise<string>;
  /** What pages of this screen did that no page may do, as far as its driver can tell. */
  breaches(): Promise<readonly string[]>;
  close(): Promise<void>;
}

export interface Engine {
  readonly name: string;
  /** A browser of its own with one page, as large as in the other journeys. */
  open(): Promise<Screen>;
}

function stockFirefox(): Engine | undefined {
  const executablePath = findFirefox();
  if (executablePath === undefined) return undefined;
  // The driver's scripts count as a gesture, so Present can enter full screen. By default, that would shrink the page to 1366x768.
  const env = { ...process.env, MOZ_HEADLESS_WIDTH: '1920', MOZ_HEADLESS_HEIGHT: '1080' };
  return { name: 'Firefox', open: async () => firefoxScreen(await launchFirefox(executablePath, { env })) };
}

function webKit(): Engine | undefined {
  const found = findWebKit();
  return found && { name: 'WebKit', open: () => openWebKit(found.driver, found.screen) };
}

const FOUND: Readonly<Record<string, Engine | undefined>> = {
  Firefox: stockFirefox(),
  WebKit: webKit(),
};

export const ENGINES: readonly Engine[] = Object.values(FOUND).filter((engine) => engine !== undefined);
/** Names of those that are not here. */
export const MISSING: readonly string[] = Object.keys(FOUND).filter((name) => FOUND[name] === undefined);
