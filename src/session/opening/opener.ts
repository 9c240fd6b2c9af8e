/** Opens runs: at page load from the address or the saved state, and later from presets, links and scenarios. */
import { type Decoded, type LinkContent, openingScenario, type Scenario, type Transfer } from '#scenario';
import { type ClusterSetup, type FrameNumber, LIMITS } from '#sim';
import type { SessionEdges } from '../edges.ts';
import type { History } from '../history/history.ts';
import type { Keeper } from '../keep/keeper.ts';
import type { Links } from '../keep/links.ts';
import type { Saved } from '../keep/saved.ts';
import type { Player } from '../playback/player.ts';
import { clampSpeed } from '../playback/playhead.ts';
import { isRecorded } from '../run/act-limits.ts';
import { isEarlierState, lastBoot, lastCommonFrame } from '../run/acts.ts';
import type { RegionRun } from '../run/region-run.ts';
import type { SimulatedRun } from '../run/simulated-run.ts';
import { enterRun, notify, type OriginalSlide, SPEED, stop, update } from '../state/store.ts';
import { applyLinkContent, type LinkTarget } from './link-state.ts';

/** The parts of a session that opening a run uses. */
export interface OpenerContext {
  readonly session: LinkTarget;
  readonly edges: Pick<SessionEdges, 'address' | 'isNewVisit' | 'slot' | 'lease'>;
  readonly links: Links;
  readonly keeper: Keeper;
  readonly run: RegionRun;
  readonly player: Player;
  readonly history: History;
  /** Returns false while another tab owns the run. */
  readonly ownsRun: () => boolean;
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
  /** The new run is a change of the open one, so a slide keeps its original. */
  readonly isChange?: boolean;
  readonly keepsTitle?: boolean;
  /** Runs before the new run is published. */
  readonly onOpen?: () => void;
}

/** In the order of their calls. The last two run in the batch that publishes the new run, before and after the playhead is set. */
interface OpenHooks {
  readonly beforeSwitch?: () => Promise<void>;
  readonly onSwitch?: () => void;
  readonly onOpen?: (() => void) | undefined;
}

export class Opener {
  readonly #context: OpenerContext;
  /** Incremented by every request to open a run. Only the latest request is carried out. */
  #requestCount = 0;
  #lastRunId = 0;
  /** The frame at which the run opened by default, until the playhead leaves it. */
  #startFrame: FrameNumber | undefined;
  /** The scenario as it was last restored from the saved state, which may have come from another tab. */
  #restoredScenario: Scenario | undefined;

  constructor(context: OpenerContext) {
    this.#context = context;
  }

  /** Opens the first run of the page. Call it from the task queue. If it fails, the address is opened again once its code is available. */
  async openFirst(): Promise<void> {
    try {
      await this.#restoreOrOpenAddress();
    } catch (error) {
      const { edges, links, keeper } = this.#context;
      const [address, request] = [edges.address.read(), this.#requestCount];
      // Recovery may need a reload, which must find the link.
      if (address !== '') keeper.hold(address);
      void links.whenAvailable(address).then(() => (request === this.#requestCount ? this.followAddress(address) : undefined));
      throw error;
    }
  }

  /** Continues from the saved state of a tab that has closed, and keeps this tab's playhead. Call it from the task queue. */
  async takeOver(): Promise<void> {
    const { session, edges, player } = this.#context;
    const { notice } = session.store.getState();
    const saved = edges.slot.read();
    if (saved !== undefined) await this.#restore({ ...saved, cursor: Math.min(player.cursor(), saved.head), now: player.now() });
    update(session.store, { access: 'write' });
    // A notice about the disks takes precedence.
    if (session.store.getState().notice === notice) notify(session.store, 'tab-taken-over', '');
  }

  /**
   * Leaves the disks to a tab that was taken for closed. This tab becomes read-only again; if the user has changed the run here, it
   * continues with a copy instead, so that neither tab loses work. Call it from the task queue.
   */
  async stepBack(): Promise<void> {
    const { session, edges, run, ownsRun } = this.#context;
    if (ownsRun()) return;
    const isChanged = this.#restoredScenario !== run.scenario();
    if (isChanged) await edges.lease?.startAnew();
    // A rebuilt run has in-process nodes, so this ends the workers.
    const built = await run.make(run.scenario(), run.head(), 'ignore');
    if (built !== undefined) run.take(built);
    update(session.store, { playing: false, access: isChanged ? 'write' : 'look' });
    notify(session.store, isChanged ? 'tab-diverged' : 'other-tab', '');
  }

  reseed(seed: number): Promise<void> {
    return this.#requestWithEntry(async () => {
      const { run, links } = this.#context;
      const scenario = run.scenario();
      const { versus } = this.#context.session.store.getState();
      return this.#replace((await links.presetScenario(scenario.name, seed)) ?? { ...scenario, seed, acts: [] }, undefined, { versus });
    });
  }

  openPreset(id: string): Promise<void> {
    return this.#requestWithEntry(async () => {
      const { session, links } = this.#context;
      const scenario = await links.presetScenario(id, undefined);
      return scenario === undefined ? notify(session.store, 'unknown-preset', id) : this.#replace(scenario, undefined);
    });
  }

  openLink(fragment: string): Promise<void> {
    return this.#requestWithEntry(async () => void (await this.#openLink(fragment, true)));
  }

  openScenario(scenario: Scenario, step: FrameNumber | undefined, { addsBrowserEntry = true, versus }: OpenOptions): Promise<void> {
    if (addsBrowserEntry) this.#context.edges.address.willPush?.();
    // Within a user's lesson the previous address would reopen the lesson, so an entry for it would trap the Back button.
    const isInLesson = (): boolean => this.#context.session.store.getState().lesson !== null;
    return this.#request(() => this.#replace(scenario, step, { addsBrowserEntry: addsBrowserEntry && !isInLesson(), versus }));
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

  /** Opens the link that the address bar now shows, after an edit or the browser's Back button. */
  followAddress(fragment: string, isRevisit = false, isOfOpenRun = false): Promise<void> {
    return this.#request(async () => {
      const { keeper, publish } = this.#context;
      keeper.release(fragment);
      // Coming back from a screen that hid the run must not reopen it, which would drop its selection and its later frames.
      if (isRevisit && (await keeper.describes(fragment))) return;
      let isOpen = false;
      try {
        isOpen = (isOfOpenRun && (await this.#keepNewerWork(fragment))) || (await this.#openLink(fragment, false));
      } finally {
        if (!isOpen && fragment !== '') keeper.hold(fragment);
      }
      publish();
      await keeper.ready();
      keeper.flush();
    });
  }

  /** Returns true if the open run has commands that `fragment` lacks. It then stays open, and any other commands become a branch. */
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
    if (player.cursor() !== this.#startFrame || session.store.getState().playing) this.#startFrame = undefined;
    return this.#startFrame !== undefined;
  }

  /** Like `#request`, for a run that gets its own entry in the browser's history. */
  #requestWithEntry(task: () => Promise<void>): Promise<void> {
    this.#context.edges.address.willPush?.();
    return this.#request(task);
  }

  /** Queues a task that opens a run, and cancels any pending open. */
  #request(task: () => Promise<void>): Promise<void> {
    this.#context.run.cancelBuild('outdated');
    this.#requestCount += 1;
    const request = this.#requestCount;
    return this.#context.change(() => (request === this.#requestCount ? task() : undefined));
  }

  async #restoreOrOpenAddress(): Promise<void> {
    const { session, edges, links, keeper, player, ownsRun } = this.#context;
    await edges.lease?.decided;
    const saved = edges.slot.read();
    const address = edges.address.read();
    // A reload may bring the address before the last. On a new visit, the user has asked for that earlier run.
    const savedAddresses = edges.isNewVisit ? saved?.addresses.slice(-1) : saved?.addresses;
    const isSavedAddress = address === '' || edges.address.isCovered?.() === true || savedAddresses?.includes(address) === true;
    const other = saved === undefined || isSavedAddress ? undefined : await links.decodeAddress(address, edges.slot.runs);
    // A link that cannot be read does not cost the tab its run.
    if (saved !== undefined && other?.ok !== true && (await this.#restore(saved))) {
      if (other !== undefined) {
        keeper.hold(address);
        notify(session.store, `kept.link.${other.problem.code}`, other.problem.detail);
      }
      if (ownsRun()) return;
      update(session.store, { access: 'look' });
      return notify(session.store, 'other-tab', '');
    }
    // This is not the run that another tab may own, so it needs a lease of its own.
    await edges.lease?.startAnew();
    const link = other ?? (address === '' ? undefined : await links.decodeAddress(address, edges.slot.runs));
    if (link?.ok === true) return this.#openFirstLink(link.value);
    await this.#open(openingScenario(), lastBoot(openingScenario()), {});
    this.#startFrame = player.cursor();
    session.store.setState({ isFirst: link === undefined });
    if (link?.ok !== false) return;
    keeper.hold(address);
    notify(session.store, `link.${link.problem.code}`, link.problem.detail);
  }

  /** Shows the linked step as soon as it is computed. The steps up to the link's last command follow while the session is busy. */
  async #openFirstLink(link: LinkContent): Promise<void> {
    const { session, links, run, player, publish } = this.#context;
    const { scenario } = link;
    await run.begin(scenario);
    const step = link.step ?? (await links.presetStart(scenario)) ?? lastBoot(scenario);
    let isShown = false;
    const show = (world: SimulatedRun): void => {
      isShown = true;
      run.take(world, () => {
        this.#enterNewRun();
        const frame = run.frames().at(step);
        player.show(frame.number, frame.time);
        if (link.step === undefined) this.#startFrame = frame.number;
        applyLinkContent(session, link);
        publish();
      });
    };
    const showEarly = (world: SimulatedRun): void => {
      show(world);
      update(session.store, { status: 'busy' });
    };
    // A link's region may come into being only later, and a program's link holds the recording of the whole run.
    const needsWholeRun = (link.region ?? 1) > 1 || scenario.cluster.code !== undefined;
    const built = await run.make(scenario, step, 'keep-partial', needsWholeRun ? undefined : showEarly);
    if (built === undefined) return;
    if (!isShown) show(built);
    else if (built.isFull()) stop(session.store, 'limit-kept');
    this.#keepUnfinishedAsBranch(scenario, step);
  }

  /** Restores the run, the position and the branches from before a reload. Returns false if the saved state cannot be read. */
  async #restore(saved: Saved): Promise<boolean> {
    const { session, edges, links, run, player, history } = this.#context;
    const link = await links.decodeAddress(saved.link, edges.slot.runs);
    if (!link.ok || saved.head > LIMITS.frames) return false;
    const { scenario } = link.value;
    if (session.store.getState().status === 'opening') await run.begin(scenario);
    const built = await run.make(scenario, saved.head, 'keep-partial');
    if (built === undefined) return true;
    const branches = await links.decodeBranches(saved.branches ?? []);
    const [original] = await links.decodeBranches(saved.original === undefined ? [] : [saved.original]);
    const isOtherRun = scenario.name !== run.scenario().name || lastCommonFrame(scenario, run.scenario()) < 0;
    run.take(built, () => {
      if (isOtherRun) this.#enterNewRun();
      session.store.setState({ speed: clampSpeed(saved.speed), original: originalOf(original) });
      applyLinkContent(session, link.value);
      history.restore(branches);
      this.#keepUnfinishedAsBranch(scenario, saved.head);
      player.show(Math.floor(saved.cursor), saved.now);
    });
    this.#restoredScenario = run.scenario();
    if (saved.live) await run.restoreMachines();
    return true;
  }

  /** Returns false if the link cannot be read. */
  async #openLink(fragment: string, addsBrowserEntry: boolean): Promise<boolean> {
    const { session, edges, links } = this.#context;
    const link = await links.decodeAddress(fragment, edges.slot.runs);
    if (!link.ok) {
      notify(session.store, `kept.link.${link.problem.code}`, link.problem.detail);
      return false;
    }
    await this.#replace(link.value.scenario, link.value.step, { addsBrowserEntry, onOpen: () => applyLinkContent(session, link.value) });
    return true;
  }

  /** Replaces the open run as one undo step. */
  async #replace(scenario: Scenario, step: FrameNumber | undefined, options: ReplaceOptions = {}): Promise<void> {
    const { session, keeper, run, history } = this.#context;
    const { addsBrowserEntry = true, isChange = false, keepsTitle = false, versus = null, onOpen } = options;
    session.store.setState({ playing: false, notice: null });
    const before = history.current();
    const isOtherScenario = scenario.name !== run.scenario().name;
    await this.#open(scenario, step, {
      beforeSwitch: async () => {
        if (addsBrowserEntry) await keeper.turnPage();
      },
      onSwitch: () => {
        // The same scenario with another seed keeps the chosen speed and view.
        const defaults = isOtherScenario && { speed: SPEED.initial, tempo: 1, view: null };
        session.store.setState({ chosenRegion: null, bookmarks: [], original: null, versus, versusStep: null, ...defaults });
        if (!isChange && !keepsTitle) session.store.setState({ title: '' });
        run.restLocally();
        if (isChange) history.recordChange(before);
        else history.record(before);
      },
      onOpen: () => {
        // The changed run has a new id by now.
        if (isChange) history.markChanged();
        onOpen?.();
      },
    });
    // Otherwise a lesson's address would name the previous run for a moment, and Forward or a copy would open that.
    if (!addsBrowserEntry && isOtherScenario) void keeper.ready().then(() => keeper.flush());
  }

  /**
   * Builds a scenario on in-process nodes and shows it at `wanted`. By default a preset opens at its first scene, and any other run after its
   * nodes have booted. Nothing changes if a newer request cancels the build.
   */
  async #open(scenario: Scenario, wanted: FrameNumber | undefined, { beforeSwitch, onSwitch, onOpen }: OpenHooks): Promise<void> {
    const { links, run, player, publish } = this.#context;
    const step = wanted ?? (await links.presetStart(scenario)) ?? lastBoot(scenario);
    const built = await run.make(scenario, step, 'keep-partial');
    if (built === undefined) return;
    await beforeSwitch?.();
    run.take(built, () => {
      onSwitch?.();
      this.#enterNewRun();
      this.#keepUnfinishedAsBranch(scenario, step);
      const frame = run.frames().at(step);
      this.#startFrame = undefined;
      player.show(frame.number, frame.time);
      if (wanted === undefined) this.#startFrame = frame.number;
      onOpen?.();
      publish();
    });
  }

  #enterNewRun(): void {
    this.#lastRunId += 1;
    enterRun(this.#context.session.store, this.#lastRunId);
  }

  /** If the user stopped the build before its last command, keeps the whole scenario as a branch. */
  #keepUnfinishedAsBranch(scenario: Scenario, head: FrameNumber): void {
    const { run, history } = this.#context;
    if (run.isStopped() && run.scenario() !== scenario) history.addBranch({ ...history.current(), scenario, head, cursor: head, now: 0 });
  }
}

function originalOf(link: Decoded<LinkContent> | undefined): OriginalSlide | null {
  if (link?.ok !== true) return null;
  const { scenario, step = 0, bookmarks = [], versus } = link.value;
  return { scenario, step, bookmarks, versus };
}
