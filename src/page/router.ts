/**
 * Keeps the route, the open run and the browser's history in step.
 *
 * A run can cover the open screen, as a rule does. The page then has several levels, each with a session of its own. The address describes
 * only the top level, and the history entry's state holds the addresses of the covered ones.
 */
import type { BrowserHistory, HistoryEntry } from './address.ts';
import {
  formatFragment,
  LAB,
  parseFragment,
  parsePageParameters,
  type RouteParameters,
  type RouteTarget,
  type ScreenRoute,
} from './route-address.ts';

/** Which screen is open, and with what. */
export interface Route extends RouteTarget {
  /** What the caller of `navigate` passed to the screen, such as dropped files. Back, Forward and a reload lose it. */
  readonly data?: unknown;
  /** True if the user chose this screen; false if it came with a link or with a newly opened run. */
  readonly isChosen: boolean;
  /** The run's part of the address from which this route was read; empty if it named no run. Undefined after `navigate`. */
  readonly linkedRun?: string;
  /** The screens that this one covers, from the lowest. Undefined if there are none. */
  readonly covered?: readonly RouteTarget[];
}

export interface Destination {
  readonly screen: string;
  readonly parameters?: RouteParameters;
  readonly data?: unknown;
}

export interface NavigateOptions {
  /** Replaces the current history entry, so that Back skips it. */
  readonly replace?: boolean;
}

/** What the router stores with each history entry. */
interface EntryState {
  readonly isChosen: boolean;
  /** The fragments of the covered screens, from the lowest. */
  readonly covered?: readonly string[];
}

interface Level {
  /** The fragment of the level's run, also while a screen without a run or a higher level hides it. */
  run: string;
  /** The screen that was last covered at this level. Unlike its fragment, the route has its data. */
  lastCovered?: { readonly fragment: string; readonly route: Route };
  readonly runListeners: Set<(fragment: string, isRevisit: boolean) => void>;
}

const PRESENT = 'present';

/** The session's side of the address; see `AddressBar` in src/session/keep/address.ts. */
export interface RunAddress {
  read(): string;
  write(fragment: string): void;
  push(fragment: string): void;
  willPush(): void;
  onChange(listener: (fragment: string, isRevisit: boolean) => void): () => void;
  onLeave(listener: () => void): () => void;
}

export class Router {
  readonly #screens: readonly ScreenRoute[];
  readonly #history: BrowserHistory;
  readonly #publish: (route: Route) => void;
  readonly #levels: Level[] = [];
  readonly #leaveListeners = new Set<() => void>();
  #route: Route;
  /** The fragments of the covered screens. Their number is the index of the top level. */
  #covered: readonly string[];
  /** True from `navigate` to the end of the same task. A run that is opened meanwhile belongs to that entry. */
  #isEntryNew = false;
  /** True while the run that is being opened belongs to the current entry. */
  #isEntryReserved = false;

  /** `search` holds the page parameters with which the page was loaded. `publish` is called with the first route and every later one. */
  constructor(screens: readonly ScreenRoute[], history: BrowserHistory, search: URLSearchParams, publish: (route: Route) => void) {
    this.#screens = screens;
    this.#history = history;
    this.#publish = (route) => {
      const covered = this.#covered.map((fragment) => parseFragment(screens, fragment));
      publish(covered.length === 0 ? route : { ...route, covered });
    };
    const entry = history.current();
    const { run = '', ...target } = parseFragment(screens, entry.fragment);
    this.#covered = coveredBy(entry);
    for (const [level, fragment] of this.#covered.entries()) this.#level(level).run = parseFragment(screens, fragment).run ?? '';
    this.#level().run = run;
    this.#route = { ...target, isChosen: wasChosen(entry), linkedRun: run };
    const { used, ...asked } = parsePageParameters(screens, search) ?? { ...target, used: [] };
    history.removeParameters(used);
    if (used.length > 0 && (target.screen === LAB.screen || target.screen === asked.screen)) {
      this.#route = { screen: asked.screen, parameters: { ...asked.parameters, ...target.parameters }, isChosen: false, linkedRun: run };
      history.replace(this.#entry());
    }
    this.#publish(this.#route);
    history.onChange((changed) => this.#follow(changed));
  }

  navigate({ screen, parameters = {}, data }: Destination, { replace = false }: NavigateOptions = {}): void {
    for (const listener of this.#leaveListeners) listener();
    const before = this.#entry().fragment;
    this.#route = { screen, parameters, data, isChosen: true };
    if (!canCover(this.#route)) this.#covered = [];
    const entry = this.#entry();
    const isNew = !replace && entry.fragment !== before;
    if (isNew) this.#history.push(entry);
    else this.#history.replace(entry);
    this.#isEntryReserved = false;
    this.#isEntryNew = isNew;
    queueMicrotask(() => {
      this.#isEntryNew = false;
    });
    this.#publish(this.#route);
  }

  /** Changes parameters of the open screen without a new history entry. Undefined removes one. */
  setParameters(changes: Readonly<Record<string, string | undefined>>): void {
    if (Object.entries(changes).every(([name, value]) => this.#route.parameters[name] === value)) return;
    const pairs = Object.entries({ ...this.#route.parameters, ...changes });
    this.#route = {
      ...this.#route,
      parameters: Object.fromEntries(pairs.flatMap(([name, value]) => (value === undefined ? [] : [[name, value]]))),
    };
    this.#history.replace(this.#entry());
    this.#publish(this.#route);
  }

  /** The fragment that opens a destination, for the `href` of a link. */
  fragmentOf({ screen, parameters = {} }: Destination): string {
    return formatFragment(this.#screens, { screen, parameters }, '');
  }

  /** Shows the run of the next level over the open screen. A presentation continues with it. */
  cover(): void {
    for (const listener of this.#leaveListeners) listener();
    const { fragment } = this.#entry();
    this.#level().lastCovered = { fragment, route: this.#route };
    this.#covered = [...this.#covered, fragment];
    this.#enter({ screen: this.#route.screen === PRESENT ? PRESENT : LAB.screen, parameters: {}, isChosen: true });
  }

  /** Returns to the covered screen. The run that covered it stays in the browser's history. */
  uncover(): void {
    const fragment = this.#covered.at(-1);
    if (fragment === undefined) return;
    for (const listener of this.#leaveListeners) listener();
    this.#covered = this.#covered.slice(0, -1);
    const { run = '', ...target } = parseFragment(this.#screens, fragment);
    this.#enter(this.#coveredRoute(fragment) ?? { ...target, isChosen: true, linkedRun: run });
  }

  #enter(route: Route): void {
    this.#route = route;
    this.#isEntryReserved = false;
    this.#history.push(this.#entry());
    this.#publish(route);
  }

  #coveredRoute(fragment: string): Route | undefined {
    const { lastCovered } = this.#level();
    return lastCovered?.fragment === fragment ? lastCovered.route : undefined;
  }

  #level(index: number = this.#covered.length): Level {
    this.#levels[index] ??= { run: '', runListeners: new Set() };
    return this.#levels[index];
  }

  readonly runAddress: RunAddress = this.runAddressAt(0);

  /** Returns the address for the session of a level. Only that of the top level changes the browser's history. */
  runAddressAt(index: number): RunAddress {
    const level = this.#level(index);
    const isTop = (): boolean => index === this.#covered.length;
    return {
      read: () => level.run,
      write: (fragment) => {
        level.run = fragment;
        if (isTop() && this.#screen()?.showsRun === true) this.#history.replace(this.#entry());
      },
      push: (fragment) => {
        level.run = fragment;
        if (isTop()) this.#pushRun(fragment);
      },
      willPush: () => {
        if (!isTop()) return;
        const leaves = !this.#isEntryNew && this.#route.screen !== LAB.screen && this.#screen()?.acceptsNewRun !== true;
        if (leaves) this.navigate(LAB);
        this.#isEntryReserved = this.#isEntryNew;
      },
      onChange: (listener) => subscribe(level.runListeners, listener),
      onLeave: (listener) => subscribe(this.#leaveListeners, listener),
    };
  }

  #pushRun(fragment: string): void {
    // The user has left for another screen while the run was opening.
    if (this.#screen()?.showsRun !== true) return;
    const before = this.#route;
    // The link of a user's lesson opens its own screen.
    const { screen } = parseFragment(this.#screens, fragment);
    if (this.#covered.length > 0 && screen !== LAB.screen) {
      // Lessons run on the lowest level.
      this.#history.push({ fragment, state: null });
      return this.#follow({ fragment, state: null });
    }
    if (before.screen === LAB.screen || (screen !== LAB.screen && screen !== before.screen))
      this.#route = { screen, parameters: {}, isChosen: false };
    if (this.#isEntryReserved) this.#history.replace(this.#entry());
    else this.#history.push(this.#entry());
    this.#isEntryReserved = false;
    if (this.#route !== before) this.#publish(this.#route);
  }

  /** Follows Back, Forward or an edited fragment. */
  #follow(entry: HistoryEntry): void {
    const { run, ...target } = parseFragment(this.#screens, entry.fragment);
    const isReturn = entry.state !== null && coveredBy(entry).length < this.#covered.length;
    this.#covered = coveredBy(entry);
    const level = this.#level();
    const resumed = isReturn ? this.#coveredRoute(entry.fragment) : undefined;
    this.#route = resumed ?? { ...target, isChosen: wasChosen(entry), linkedRun: run ?? '' };
    this.#isEntryReserved = false;
    // An address without a run, such as `#?screen=code`, keeps the open one.
    if (run === '' && level.run !== '') this.#history.replace(this.#entry());
    else if (run !== undefined) {
      level.run = run;
      for (const listener of level.runListeners) listener(run, entry.state !== null);
    }
    this.#publish(this.#route);
  }

  #screen(): ScreenRoute | undefined {
    return this.#screens.find(({ name }) => name === this.#route.screen);
  }

  #entry(): HistoryEntry {
    const state: EntryState = { isChosen: this.#route.isChosen, ...(this.#covered.length > 0 && { covered: this.#covered }) };
    return { fragment: formatFragment(this.#screens, this.#route, this.#level().run), state };
  }
}

/** Only the laboratory and its presentation show the run of a higher level. Any other screen returns to the lowest. */
function canCover({ screen, parameters }: RouteTarget): boolean {
  return screen === LAB.screen || (screen === PRESENT && parameters.from === undefined);
}

function coveredBy({ state }: HistoryEntry): readonly string[] {
  return (state as EntryState | null)?.covered ?? [];
}

function wasChosen({ state }: HistoryEntry): boolean {
  return (state as EntryState | null)?.isChosen === true;
}

function subscribe<Listener>(listeners: Set<Listener>, listener: Listener): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
