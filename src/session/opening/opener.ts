/** Replaces the open run by a preset, a link or a scenario. `Startup` opens the page's first run. */
import type { Scenario, Transfer } from '#scenario';
import type { ClusterSetup, FrameNumber } from '#sim';
import type { SessionEdges } from '../edges.ts';
import type { History } from '../history/history.ts';
import type { Keeper } from '../keep/keeper.ts';
import type { Links } from '../keep/links.ts';
import type { Player } from '../playback/player.ts';
import { isRecorded } from '../run/act-limits.ts';
import { isEarlierState, lastBoot, lastCommonFrame } from '../run/acts.ts';
import type { RegionRun } from '../run/region-run.ts';
import type { OpenScreen, Screens } from '../state/screens.ts';
import { enterRun, notify, SPEED, stop } from '../state/store.ts';
import { applyLinkContent, type LinkTarget } from './link-state.ts';
import type { OwnRun } from './own-run.ts';

/** The parts of a session that opening a run uses. */
export interface OpenerContext {
  readonly session: LinkTarget;
  readonly edges: Pick<SessionEdges, 'address' | 'isNewVisit' | 'slot' | 'lease'>;
  /** Decodes links, and loads the presets that they name. */
  readonly links: Links;
  /** Writes the address bar and the saved state. */
  readonly keeper: Keeper;
  readonly run: RegionRun;
  readonly player: Player;
  readonly history: History;
  readonly screens: Screens;
  readonly ownRun: OwnRun;
  /** Queues a task that changes the run. The task is refused while another tab owns the run. */
  readonly change: (task: () => Promise<void> | void) => Promise<void>;
  /** Publishes the position to the store, the address bar and the saved state. */
  readonly publish: () => void;
}

export interface OpenOptions {
  /** The browser's Back button returns to the run that is replaced. */
  readonly addsBrowserEntry?: boolean;
  /** Opens the run in a comparison. */
  readonly versus?: string | null | undefined;
}

interface ReplaceOptions extends OpenOptions {
  /** The screen on which the run was asked for. It is missing if the run derives from the open one, and thus has the same owner. */
  readonly screen?: OpenScreen;
  /** The new run is a change of the open one, so a slide keeps its original. */
  readonly isChange?: boolean;
  readonly keepsTitle?: boolean;
  /** Runs once the new run is in place, but before any listener of the store sees it. */
  readonly onOpen?: () => void;
}

/**
 * Owns the order of the requests to open a run, and gives each opened run its id.
 *
 * Invariants:
 * - Only the latest request counts. A newer one cancels the build of an earlier one, which then changes nothing.
 * - The open run stays until its replacement has been built, and the store then changes in one batch.
 * - Each replacement is one undo step, unless it gives the stage to another screen (`OwnRun`), or no run was open. Back and Forward
 *   to an adjacent run move along the existing undo steps instead.
 */
export class Opener {
  readonly #context: OpenerContext;
  #requestCount = 0;
  /** The callers of `whenRequested` that wait for the next request. */
  readonly #waiting: (() => void)[] = [];
  #lastRunId = 0;
  /** The frame at which the run opened because no step was asked for. It is cleared when the playhead leaves it. */
  #defaultFrame: FrameNumber | undefined;

  constructor(context: OpenerContext) {
    this.#context = context;
  }

  /** Opens the same preset or cluster with another random seed. */
  reseed(seed: number): Promise<void> {
    return this.#requestWithBrowserEntry(async (screen) => {
      const { run, links } = this.#context;
      const scenario = run.scenario();
      const { versus } = this.#context.session.store.getState();
      const reseeded = (await links.presetScenario(scenario.name, seed)) ?? { ...scenario, seed, acts: [] };
      return this.#replace(reseeded, undefined, { screen, versus });
    });
  }

  openPreset(id: string): Promise<void> {
    return this.#requestWithBrowserEntry(async (screen) => {
      const { session, links } = this.#context;
      const scenario = await links.presetScenario(id, undefined);
      return scenario === undefined ? notify(session.store, 'unknown-preset', id) : this.#replace(scenario, undefined, { screen });
    });
  }

  openLink(fragment: string): Promise<void> {
    return this.#requestWithBrowserEntry(async (screen) => void (await this.#openLink(fragment, screen, true)));
  }

  openScenario(scenario: Scenario, step: FrameNumber | undefined, { addsBrowserEntry = true, versus }: OpenOptions): Promise<void> {
    if (addsBrowserEntry) this.#context.edges.address.willPush?.();
    // Within a user's lesson the previous address would reopen the lesson, so an entry for it would trap the Back button.
    const isInLesson = (): boolean => this.#context.session.store.getState().lesson !== null;
    return this.#request((screen) =>
      this.#replace(scenario, step, { screen, addsBrowserEntry: addsBrowserEntry && !isInLesson(), versus }),
    );
  }

  /** Like `openScenario`, except that a slide keeps its original. A string is the id of a preset. */
  openAsChange(run: Scenario | string, step: FrameNumber | undefined, versus: string | null): Promise<void> {
    const addsBrowserEntry = this.#beginChange();
    return this.#request(async () => {
      const scenario = typeof run === 'string' ? await this.#context.links.presetScenario(run, undefined) : run;
      if (scenario !== undefined) await this.#replace(scenario, step, { addsBrowserEntry, isChange: true, versus });
    });
  }

  /** Returns true if the change gets an entry in the browser's history. On a slide it gets none. */
  #beginChange(): boolean {
    const { slidePlace, lesson } = this.#context.session.store.getState();
    const addsBrowserEntry = slidePlace === null && lesson === null;
    if (addsBrowserEntry) this.#context.edges.address.willPush?.();
    return addsBrowserEntry;
  }

  /** Opens a changed slide as it was before the change. */
  openOriginal(): Promise<void> {
    const { session } = this.#context;
    return this.#request(async () => {
      const { original } = session.store.getState();
      if (original === null) return;
      const onOpen = (): void => session.bookmarks.replace(original.bookmarks);
      await this.#replace(original.scenario, original.step, { addsBrowserEntry: false, keepsTitle: true, versus: original.versus, onOpen });
    });
  }

  /** Each change builds on the one before it, so none cancels another. Resolves to undefined if the run has not changed. */
  async changeCluster(change: (cluster: ClusterSetup) => ClusterSetup): Promise<Transfer | undefined> {
    const { session, run, player } = this.#context;
    const addsBrowserEntry = this.#beginChange();
    let result: Transfer | undefined;
    await this.#context.change(async () => {
      if (isRecorded(run.scenario())) return stop(session.store, 'recorded-run');
      const cursor = player.cursor();
      const transfer = await run.transferTo(change(run.scenario().cluster));
      if (transfer === undefined) return;
      const onOpen = (): void => {
        result = transfer;
      };
      const { versus } = session.store.getState();
      await this.#replace(transfer.scenario, transfer.counterpartOf(cursor), { addsBrowserEntry, isChange: true, versus, onOpen });
    });
    return result;
  }

  /**
   * Opens the link that the address bar now shows, after an edit or the browser's Back button. `AddressBar.onChange` explains the flags.
   * A link that cannot be read stays in the address bar, where the user can correct it.
   */
  followAddress(fragment: string, isRevisit = false, isOfOpenRun = false): Promise<void> {
    const { keeper, screens, ownRun, publish } = this.#context;
    return this.#enqueueLatest(async () => {
      // The page learns of the entry's screen only after the session has been told of its run.
      const screen = screens.current();
      const isOwnRun = isRevisit && screen.stage !== 'replaces' && (await this.#describesRunSetAside(fragment));
      await (isOwnRun ? ownRun.restore() : ownRun.follow(screen));
      keeper.release(fragment);
      // Coming back from a screen that hid the run must not reopen it, which would drop its selection and its later frames.
      if (isOwnRun || (isRevisit && (await keeper.describes(fragment)))) return;
      let isOpen = false;
      try {
        isOpen =
          (isOfOpenRun && (await this.#keepNewerWork(fragment))) ||
          (isRevisit && screen.stage === 'laboratory' && (await this.#revisit(fragment))) ||
          (await this.#openLink(fragment, screen, false));
      } finally {
        if (!isOpen && fragment !== '') keeper.hold(fragment);
      }
      publish();
      await keeper.ready();
      keeper.flush();
    });
  }

  /** Returns true if an entry of the browser's history was made for the user's run, which another screen has replaced since. */
  async #describesRunSetAside(fragment: string): Promise<boolean> {
    const { edges, links, ownRun } = this.#context;
    if (!ownRun.isSetAside()) return false;
    const link = await links.decodeAddress(fragment, edges.slot.runs);
    return link.ok && ownRun.continues(link.value.scenario);
  }

  /** Back to the run just left undoes the opening, and Forward redoes it. Returns false if the entry describes another run. */
  async #revisit(fragment: string): Promise<boolean> {
    const { session, edges, links, history } = this.#context;
    const link = await links.decodeAddress(fragment, edges.slot.runs);
    if (!link.ok || link.value.lesson !== undefined) return false;
    return history.revisit(link.value, () => applyLinkContent(session, link.value));
  }

  /**
   * An entry of the browser's history can describe an earlier state of the open run. If the open run has commands that the entry lacks,
   * this returns true and the run stays open. Any commands that only the entry has become a branch.
   */
  async #keepNewerWork(fragment: string): Promise<boolean> {
    const { edges, links, run, history } = this.#context;
    const link = await links.decodeAddress(fragment, edges.slot.runs);
    if (!link.ok) return false;
    const [linked, open] = [link.value.scenario, run.scenario()];
    if (linked.name !== open.name || lastCommonFrame(linked, open) < 0 || isEarlierState(open, linked)) return false;
    if (!isEarlierState(linked, open)) history.keepBranch(linked);
    return true;
  }

  /** Returns true while the playhead rests where the run opened by default. Once it has moved or played, false until the next open. */
  trackStart(): boolean {
    const { session, player } = this.#context;
    if (player.cursor() !== this.#defaultFrame || session.store.getState().playing) this.#defaultFrame = undefined;
    return this.#defaultFrame !== undefined;
  }

  /** Like `#request`, for a run that gets its own entry in the browser's history. */
  #requestWithBrowserEntry(task: (screen: OpenScreen) => Promise<void>): Promise<void> {
    this.#context.edges.address.willPush?.();
    return this.#request(task);
  }

  /** Queues a task that opens a run for the screen that is open now. The user may have left that screen by the time that the task runs. */
  #request(task: (screen: OpenScreen) => Promise<void>): Promise<void> {
    const { screens, ownRun } = this.#context;
    const screen = screens.current();
    return this.#enqueueLatest(async () => {
      await ownRun.follow(screen);
      await task(screen);
    });
  }

  /** Queues a task that opens a run, and cancels any earlier one. */
  #enqueueLatest(task: () => Promise<void>): Promise<void> {
    this.#context.run.cancelBuild('outdated');
    this.#requestCount += 1;
    const request = this.#requestCount;
    for (const resolve of this.#waiting.splice(0)) resolve();
    return this.#context.change(() => (request === this.#requestCount ? task() : undefined));
  }

  /** Resolves at the next request to open a run. */
  whenRequested(): Promise<void> {
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  /** Returns false if the link cannot be read. */
  async #openLink(fragment: string, askedOn: OpenScreen, addsBrowserEntry: boolean): Promise<boolean> {
    const { session, edges, links } = this.#context;
    const link = await links.decodeAddress(fragment, edges.slot.runs);
    if (!link.ok) {
      notify(session.store, `kept.link.${link.problem.code}`, link.problem.detail);
      return false;
    }
    const { scenario, step, lesson } = link.value;
    // A link that holds a lesson opens the lesson's screen as soon as it is in the address bar, so its run is not the user's.
    const screen: OpenScreen = addsBrowserEntry && lesson !== undefined ? { ...askedOn, stage: 'replaces' } : askedOn;
    await this.#replace(scenario, step, { screen, addsBrowserEntry, onOpen: () => applyLinkContent(session, link.value) });
    return true;
  }

  /** Builds a scenario on the main thread, and shows it at `step` in place of the open run. */
  async #replace(scenario: Scenario, step: FrameNumber | undefined, options: ReplaceOptions = {}): Promise<void> {
    const { session, keeper, run, history, ownRun, publish } = this.#context;
    const { screen, addsBrowserEntry = true, isChange = false, onOpen } = options;
    session.store.setState({ playing: false, notice: null });
    const before = history.current();
    const isOtherScenario = scenario.name !== run.scenario().name;
    const firstFrame = step ?? (await this.defaultStepOf(scenario));
    const built = await run.make(scenario, firstFrame, 'keep-partial');
    if (built === undefined) return;
    if (addsBrowserEntry) await keeper.turnPage();
    const isUndoStep = (screen === undefined || ownRun.beforeOpening(screen)) && !history.isStandIn();
    run.take(built, () => {
      this.#resetChoices(isOtherScenario, options);
      run.restLocally();
      if (isChange) history.recordChange(before);
      else if (isUndoStep) history.record(before);
      this.assignRunId();
      // `recordChange` has marked the earlier id.
      if (isChange) history.markChanged();
      this.keepUnfinishedAsBranch(scenario, firstFrame);
      this.showFirstFrame(firstFrame, step === undefined);
      onOpen?.();
      publish();
    });
    // Otherwise a lesson's address would name the previous run for a moment, and Forward or a copy would open that.
    if (!addsBrowserEntry && isOtherScenario) void keeper.ready().then(() => keeper.flush());
  }

  /** Clears what the user had chosen for the previous run. */
  #resetChoices(isOtherScenario: boolean, { isChange, keepsTitle, versus = null }: ReplaceOptions): void {
    const { store } = this.#context.session;
    store.setState({ chosenRegion: null, bookmarks: [], original: null, versus, versusStep: null });
    // The same scenario with another seed keeps the chosen speed and view.
    if (isOtherScenario) store.setState({ speed: SPEED.initial, tempo: 1, view: null });
    if (!isChange && !keepsTitle) store.setState({ title: '' });
  }

  /** Unless a step is asked for, a preset opens at its first scene, and any other run after its nodes have booted. */
  async defaultStepOf(scenario: Scenario): Promise<FrameNumber> {
    return (await this.#context.links.presetStart(scenario)) ?? lastBoot(scenario);
  }

  /** Gives the open run a new id, by which the UI knows that it must reset what it keeps about a run. */
  assignRunId(): void {
    this.#lastRunId += 1;
    enterRun(this.#context.session.store, this.#lastRunId);
  }

  /** Puts the playhead on the frame at which a run opens. `isDefault` says that nobody asked for this step. */
  showFirstFrame(step: FrameNumber, isDefault: boolean): void {
    const { run, player } = this.#context;
    const frame = run.frames().at(step);
    this.#defaultFrame = undefined;
    player.show(frame.number, frame.time);
    if (isDefault) this.#defaultFrame = frame.number;
  }

  /** If the user stopped the build before the scenario's last command, keeps the whole scenario as a branch. */
  keepUnfinishedAsBranch(scenario: Scenario, head: FrameNumber): void {
    const { run, history } = this.#context;
    if (run.isStopped() && run.scenario() !== scenario) history.addBranch({ ...history.current(), scenario, head, cursor: head, now: 0 });
  }
}
