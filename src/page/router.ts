/** Keeps the route, the open run and the browser's history in step. */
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
}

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
  readonly #runListeners = new Set<(fragment: string, isRevisit: boolean) => void>();
  readonly #leaveListeners = new Set<() => void>();
  #route: Route;
  /** The fragment of the open run, also while a screen without a run hides it. */
  #run: string;
  /** True from `navigate` to the end of the same task. A run that is opened meanwhile belongs to that entry. */
  #isEntryNew = false;
  /** True while the run that is being opened belongs to the current entry. */
  #isEntryReserved = false;

  /** `search` holds the page parameters with which the page was loaded. `publish` is called with the first route and every later one. */
  constructor(screens: readonly ScreenRoute[], history: BrowserHistory, search: URLSearchParams, publish: (route: Route) => void) {
    this.#screens = screens;
    this.#history = history;
    this.#publish = publish;
    const entry = history.current();
    const { run = '', ...target } = parseFragment(screens, entry.fragment);
    this.#run = run;
    this.#route = { ...target, isChosen: wasChosen(entry), linkedRun: run };
    const { used, ...asked } = parsePageParameters(screens, search) ?? { ...target, used: [] };
    history.removeParameters(used);
    if (used.length > 0 && (target.screen === LAB.screen || target.screen === asked.screen)) {
      this.#route = { screen: asked.screen, parameters: { ...asked.parameters, ...target.parameters }, isChosen: false, linkedRun: run };
      history.replace(this.#entry());
    }
    publish(this.#route);
    history.onChange((changed) => this.#follow(changed));
  }

  navigate({ screen, parameters = {}, data }: Destination, { replace = false }: NavigateOptions = {}): void {
    for (const listener of this.#leaveListeners) listener();
    const before = this.#entry().fragment;
    this.#route = { screen, parameters, data, isChosen: true };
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

  readonly runAddress: RunAddress = {
    read: () => this.#run,
    write: (fragment) => {
      this.#run = fragment;
      if (this.#screen()?.showsRun === true) this.#history.replace(this.#entry());
    },
    push: (fragment) => this.#pushRun(fragment),
    willPush: () => {
      const leaves = !this.#isEntryNew && this.#route.screen !== LAB.screen && this.#screen()?.acceptsNewRun !== true;
      if (leaves) this.navigate(LAB);
      this.#isEntryReserved = this.#isEntryNew;
    },
    onChange: (listener) => subscribe(this.#runListeners, listener),
    onLeave: (listener) => subscribe(this.#leaveListeners, listener),
  };

  #pushRun(fragment: string): void {
    this.#run = fragment;
    // The user has left for another screen while the run was opening.
    if (this.#screen()?.showsRun !== true) return;
    const before = this.#route;
    // The link of a user's lesson opens its own screen.
    const { screen } = parseFragment(this.#screens, fragment);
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
    this.#route = { ...target, isChosen: wasChosen(entry), linkedRun: run ?? '' };
    this.#isEntryReserved = false;
    // An address without a run, such as `#?screen=code`, keeps the open one.
    if (run === '' && this.#run !== '') this.#history.replace(this.#entry());
    else if (run !== undefined) {
      this.#run = run;
      for (const listener of this.#runListeners) listener(run, entry.state !== null);
    }
    this.#publish(this.#route);
  }

  #screen(): ScreenRoute | undefined {
    return this.#screens.find(({ name }) => name === this.#route.screen);
  }

  #entry(): HistoryEntry {
    const state: EntryState = { isChosen: this.#route.isChosen };
    return { fragment: formatFragment(this.#screens, this.#route, this.#run), state };
  }
}

function wasChosen({ state }: HistoryEntry): boolean {
  return (state as EntryState | null)?.isChosen === true;
}

function subscribe<Listener>(listeners: Set<Listener>, listener: Listener): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
