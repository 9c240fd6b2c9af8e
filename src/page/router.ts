/**
 * Keeps the route, the open run and the browser's history in step.
 *
 * One run can cover the open screen, as a rule does. The address then describes that run, and the entry's state names the covered screen.
 */
import type { BrowserHistory, HistoryEntry } from './address.ts';
import { type EntryState, newRunId, readEntryState } from './entry-state.ts';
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
  /** The screen that a rule covers, if one does. */
  readonly covered?: Route;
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

/** `isOfOpenRun`: the entry was made for the run that is open, and may describe an earlier state of it. */
type RunListener = (fragment: string, isRevisit: boolean, isOfOpenRun: boolean) => void;

/** The part of the address that belongs to one session. */
interface RunPart {
  /** Changes whenever the user opens another run. */
  id: number;
  /** Kept while a screen without a run, or a rule, hides the run. */
  fragment: string;
  readonly listeners: Set<RunListener>;
}

interface Covered {
  readonly route: Route;
  /** The runs that release 1.5.0 stacked between the covered screen and the rule. Closing the rule shows the last of them. */
  readonly stackedRuns: readonly string[];
}

const PRESENT = 'present';

/** The session's side of the address; see `AddressBar` in src/session/keep/address.ts. */
export interface RunAddress {
  read(): string;
  write(fragment: string): void;
  push(fragment: string): void;
  willPush(): void;
  isCovered(): boolean;
  onChange(listener: RunListener): () => void;
  onLeave(listener: () => void): () => void;
}

export interface PreparedCover {
  readonly address: RunAddress;
  readonly show: () => void;
}

/**
 * Invariants:
 * - At most one run covers the page, and only the laboratory and Present show it.
 * - Only the run that is shown changes the browser's history.
 * - An entry with a covering run never changes the page's own run.
 */
export class Router {
  readonly #screens: readonly ScreenRoute[];
  readonly #history: BrowserHistory;
  readonly #publish: (route: Route) => void;
  readonly #own: RunPart;
  /** The latest covering run. It outlasts its closing, so that Back finds the same session. */
  #cover: RunPart | undefined;
  readonly #addresses = new WeakMap<RunPart, RunAddress>();
  readonly #leaveListeners = new Set<() => void>();
  #route: Route;
  #visitId: number;
  /** Defined while `#cover` is shown. */
  #covered: Covered | undefined;
  /** The route that was covered last. Unlike a fragment, it has its data. */
  #lastCovered: Route | undefined;
  /** True from `navigate` to the end of the same task. A run that is opened meanwhile belongs to that entry. */
  #isEntryNew = false;
  /** True while the run that is being opened belongs to the current entry. */
  #isEntryReserved = false;

  /** The address of the page's own session. */
  readonly runAddress: RunAddress;

  /** `search` holds the page parameters with which the page was loaded. `publish` is called with the first route and every later one. */
  constructor(screens: readonly ScreenRoute[], history: BrowserHistory, search: URLSearchParams, publish: (route: Route) => void) {
    this.#screens = screens;
    this.#history = history;
    this.#publish = (route) => publish(this.#covered === undefined ? route : { ...route, covered: this.#covered.route });
    const entry = history.current();
    const state = readEntryState(entry);
    const { run = '', ...target } = parseFragment(screens, entry.fragment);
    this.#visitId = state.visitId;
    const [below] = state.covered;
    this.#own = runPart(below === undefined ? run : (parseFragment(screens, below).run ?? ''), state.runId);
    this.runAddress = this.#addressOf(this.#own);
    this.#covered = this.#coveredIn(state);
    if (below !== undefined) this.#cover = runPart(run, state.coverId);
    this.#route = { ...target, isChosen: state.isChosen, linkedRun: run };
    const { used, ...asked } = parsePageParameters(screens, search) ?? { ...target, used: [] };
    history.removeParameters(used);
    if (used.length > 0 && (target.screen === LAB.screen || target.screen === asked.screen)) {
      this.#route = { screen: asked.screen, parameters: { ...asked.parameters, ...target.parameters }, isChosen: false, linkedRun: run };
      history.replace(this.#entry());
    }
    if (this.#screen()?.showsRun === false) this.#storeState();
    this.#publish(this.#route);
    history.onChange((changed) => this.#follow(changed));
  }

  navigate(destination: Destination, { replace = false }: NavigateOptions = {}): void {
    this.#navigate(destination, replace, canCover({ parameters: {}, ...destination }));
  }

  #navigate({ screen, parameters = {}, data }: Destination, replace: boolean, keepsCover: boolean): void {
    this.#announceLeaving();
    const before = this.#entry().fragment;
    const closesCover = !keepsCover && this.#covered !== undefined;
    this.#route = { screen, parameters, data, isChosen: true };
    if (closesCover) this.#covered = undefined;
    if (this.#covered === undefined) this.#visitId = newRunId();
    const entry = this.#entry();
    const isNew = !replace && (closesCover || entry.fragment !== before);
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

  visitId(): number {
    return this.#visitId;
  }

  /** The fragment that opens a destination, for the `href` of a link. */
  fragmentOf({ screen, parameters = {} }: Destination): string {
    return formatFragment(this.#screens, { screen, parameters }, '');
  }

  /** Returns the address of the covering run; undefined if there is none. A different address needs a different session. */
  coverAddress(): RunAddress | undefined {
    return this.#covered && this.#cover && this.#addressOf(this.#cover);
  }

  /** Returns the address for a run that is to cover the page. `show` puts it over the open screen, or in place of the covering run. */
  prepareCover(fragment: string): PreparedCover {
    const part = runPart(fragment);
    const show = (): void => {
      this.#announceLeaving();
      if (this.#covered === undefined) this.#lastCovered = this.#route;
      this.#covered ??= { route: this.#route, stackedRuns: [] };
      this.#cover = part;
      this.#enter({ ...this.#stageScreen(), isChosen: true });
    };
    return { address: this.#addressOf(part), show };
  }

  /** Returns to the covered screen. The run that covered it stays in the browser's history. */
  uncover(): void {
    if (this.#covered === undefined) return;
    this.#announceLeaving();
    const { route, stackedRuns } = this.#covered;
    const stacked = stackedRuns.at(-1);
    if (stacked === undefined) {
      this.#covered = undefined;
      return this.#enter(route);
    }
    const { run = '', ...target } = parseFragment(this.#screens, stacked);
    this.#covered = { route, stackedRuns: stackedRuns.slice(0, -1) };
    this.#cover = runPart(run);
    this.#enter({ ...target, isChosen: true });
  }

  #announceLeaving(): void {
    for (const listener of this.#leaveListeners) listener();
  }

  #enter(route: Route): void {
    this.#route = route;
    this.#isEntryNew = false;
    this.#isEntryReserved = false;
    this.#history.push(this.#entry());
    this.#publish(route);
  }

  /** The screen that shows a rule, or the run that closes one. A presentation continues. */
  #stageScreen(): RouteTarget {
    return this.#route.screen === PRESENT ? { screen: PRESENT, parameters: {} } : LAB;
  }

  #shownPart(): RunPart {
    return (this.#covered && this.#cover) ?? this.#own;
  }

  #addressOf(part: RunPart): RunAddress {
    const isShown = (): boolean => part === this.#shownPart();
    const address = this.#addresses.get(part) ?? {
      read: () => part.fragment,
      write: (fragment) => {
        part.fragment = fragment;
        if (isShown() && this.#screen()?.showsRun === true) this.#history.replace(this.#entry());
      },
      push: (fragment) => {
        part.fragment = fragment;
        part.id = newRunId();
        if (isShown()) this.#pushRun(fragment);
      },
      willPush: () => {
        if (isShown()) this.#reserveEntry();
        else if (part === this.#own) this.#closeCoverForRun();
      },
      isCovered: () => part === this.#own && !isShown(),
      onChange: (listener) => subscribe(part.listeners, listener),
      onLeave: (listener) => subscribe(this.#leaveListeners, listener),
    };
    this.#addresses.set(part, address);
    return address;
  }

  #reserveEntry(): void {
    const leaves = !this.#isEntryNew && this.#route.screen !== LAB.screen && this.#screen()?.acceptsNewRun !== true;
    if (leaves) this.navigate(LAB);
    this.#isEntryReserved = this.#isEntryNew;
  }

  #closeCoverForRun(): void {
    this.#navigate(this.#stageScreen(), this.#isEntryNew, false);
    this.#isEntryReserved = true;
  }

  #pushRun(fragment: string): void {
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
    const state = readEntryState(entry);
    const isRevisit = entry.state !== null;
    const { run, ...target } = parseFragment(this.#screens, entry.fragment);
    this.#visitId = state.visitId;
    const wasCovered = this.#covered !== undefined;
    this.#covered = this.#coveredIn(state);
    const isReturn = isRevisit && wasCovered && this.#covered === undefined && state.runId === this.#own.id;
    this.#route = (isReturn ? this.#lastCoveredAt(target) : undefined) ?? { ...target, isChosen: state.isChosen, linkedRun: run ?? '' };
    this.#isEntryReserved = false;
    if (this.#covered !== undefined && this.#cover?.id !== state.coverId) this.#cover = runPart(run ?? '', state.coverId);
    const part = this.#shownPart();
    // An address without a run, such as `#?screen=code`, keeps the open one.
    if (run === '' && part.fragment !== '') this.#history.replace(this.#entry());
    else if (run !== undefined) {
      const id = part === this.#own ? state.runId : state.coverId;
      // On other screens, such as a lesson, the entry's run is part of what the screen shows.
      const isOfOpenRun = id === part.id && canCover(target);
      part.id = id;
      part.fragment = run;
      for (const listener of part.listeners) listener(run, isRevisit, isOfOpenRun);
    }
    // A reload of this entry must find the run that the page has now, and the same visit.
    if (isRevisit || this.#screen()?.showsRun === false) this.#storeState();
    this.#publish(this.#route);
  }

  #storeState(): void {
    this.#history.replace({ ...this.#history.current(), state: this.#entry().state });
  }

  #coveredIn({ covered: [below, ...stackedRuns], runId }: Required<EntryState>): Covered | undefined {
    if (below === undefined) return undefined;
    const { run, ...target } = parseFragment(this.#screens, below);
    // A lesson or a slide would replace the run that the user has opened since.
    if (run !== undefined && runId !== this.#own.id) return { route: { ...LAB, isChosen: true }, stackedRuns };
    return { route: this.#lastCoveredAt(target) ?? { ...target, isChosen: true, linkedRun: run ?? '' }, stackedRuns };
  }

  #lastCoveredAt(target: RouteTarget): Route | undefined {
    const route = this.#lastCovered;
    return route !== undefined && this.fragmentOf(route) === this.fragmentOf(target) ? route : undefined;
  }

  #screen(): ScreenRoute | undefined {
    return this.#screens.find(({ name }) => name === this.#route.screen);
  }

  #entry(): HistoryEntry {
    const shown = this.#shownPart();
    const covered = this.#covered && [formatFragment(this.#screens, this.#covered.route, this.#own.fragment), ...this.#covered.stackedRuns];
    const state: EntryState = {
      isChosen: this.#route.isChosen,
      runId: this.#own.id,
      visitId: this.#visitId,
      ...(covered && { coverId: shown.id, covered }),
    };
    return { fragment: formatFragment(this.#screens, this.#route, shown.fragment), state };
  }
}

function runPart(fragment: string, id: number = newRunId()): RunPart {
  return { id, fragment, listeners: new Set() };
}

/** Only the laboratory and its presentation show a covering run. Any other screen closes it. */
function canCover({ screen, parameters }: RouteTarget): boolean {
  return screen === LAB.screen || (screen === PRESENT && parameters.from === undefined);
}

function subscribe<Listener>(listeners: Set<Listener>, listener: Listener): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
