/**
 * Opens the page's first run. It comes from the state that the tab saved before a reload, from a link in the address bar, or else is the
 * first election.
 *
 * A duplicated tab inherits the saved state, and thus the same run and the same databases. A lease decides which of the two tabs owns them.
 * The other tab can only look at the run, until the owner closes and it takes over.
 */
import { type Decoded, type LinkContent, openingScenario, type Scenario } from '#scenario';
import { LIMITS } from '#sim';
import type { Saved } from '../keep/saved.ts';
import { untilFetched } from '../not-fetched.ts';
import { clampSpeed } from '../playback/playhead.ts';
import { lastBoot, lastCommonFrame } from '../run/acts.ts';
import type { SimulatedRun } from '../run/simulated-run.ts';
import type { OpenScreen } from '../state/screens.ts';
import { type Notice, notify, type OriginalSlide, update } from '../state/store.ts';
import { applyLinkContent } from './link-state.ts';
import type { Opener, OpenerContext } from './opener.ts';

interface StartupContext extends Omit<OpenerContext, 'change'> {
  readonly opener: Opener;
  /** Returns false while another tab owns the run. */
  readonly ownsRun: () => boolean;
}

/**
 * Owns the choice of the first run, and the passing of a run between two tabs. Call its methods from the task queue.
 *
 * Invariants:
 * - A run that it opens is no undo step, because the page had no run of the user's before.
 * - A link that cannot be read never costs the tab its saved run.
 * - A failed download is treated like a slow one. The task waits for the code and begins again, so later tasks find the run open.
 * - Nothing is written over a save that has yet to be restored.
 */
export class Startup {
  readonly #context: StartupContext;
  /** The scenario as it was last restored from the saved state. If the open one differs, the user has changed it in this tab. */
  #restoredScenario: Scenario | undefined;
  #isTakingOver = false;
  readonly #disposed = Promise.withResolvers<void>();

  constructor(context: StartupContext) {
    this.#context = context;
  }

  /** Returns false while the run on the stage must replace neither the save nor the address. */
  allowsSaving(): boolean {
    return !this.#isTakingOver && !this.#context.history.isStandIn();
  }

  async openFirstRun(): Promise<void> {
    const { session, edges, keeper, history, opener, screens, ownRun, ownsRun } = this.#context;
    const screen = screens.current();
    const abandoned = Promise.race([opener.whenRequested(), this.#disposed.promise]);
    await edges.lease?.decided;
    const address = edges.address.read();
    const badLink = await this.#outlastOutage(() => this.#restoreOrOpen(address, screen), abandoned);
    // A request for another run replaces the address. It does not replace the save, because it may fail too, or come from a lesson.
    const saved = history.isStandIn() ? edges.slot.read() : undefined;
    if (saved !== undefined) await this.#outlastOutage(() => this.#restore(saved), this.#disposed.promise);
    if (history.isStandIn()) return;
    await ownRun.follow(screen);
    if (badLink !== undefined) {
      // The link stays in the address bar, where the user can correct it.
      keeper.hold(address);
      notify(session.store, badLink.code, badLink.detail);
    }
    if (ownsRun()) return;
    update(session.store, { access: 'look' });
    notify(session.store, 'other-tab', '');
  }

  /** Continues from the saved state of a tab that has closed, and keeps this tab's playhead. */
  async takeOver(): Promise<void> {
    const { session, edges, keeper, player, screens, ownRun } = this.#context;
    const { notice } = session.store.getState();
    const saved = edges.slot.read();
    if (saved !== undefined && saved.screen === ownRun.screenOfRun()) {
      const restore = (): Promise<boolean> => this.#restore({ ...saved, cursor: Math.min(player.cursor(), saved.head), now: player.now() });
      this.#isTakingOver = true;
      keeper.forgetPlace();
      await this.#outlastOutage(restore, this.#disposed.promise).finally(() => {
        this.#isTakingOver = false;
      });
    }
    update(session.store, { access: 'write' });
    // A notice about the disks takes precedence.
    const hasNewNotice = ![notice, null].includes(session.store.getState().notice);
    await ownRun.follow({ ...screens.current(), takesOverRun: false });
    if (!hasNewNotice) notify(session.store, 'tab-taken-over', '');
  }

  /** Continues with a copy of the run that another tab owns, on disks of its own. */
  async takeCopy(): Promise<void> {
    const { session, edges, screens, ownRun, ownsRun } = this.#context;
    if (ownsRun()) return;
    await edges.lease?.startAnew();
    update(session.store, { access: 'write' });
    await ownRun.follow({ ...screens.current(), takesOverRun: false });
    notify(session.store, 'own-copy', '');
  }

  /**
   * Returns the databases to a tab that had seemed to be closed, and makes this tab read-only again. If the user has changed the run here,
   * this tab continues with a copy instead, so that neither tab loses work.
   */
  async stepBack(): Promise<void> {
    const { session, edges, run, ownsRun } = this.#context;
    if (ownsRun()) return;
    const isChanged = this.#restoredScenario !== run.scenario();
    if (isChanged) await edges.lease?.startAnew();
    // The nodes of a rebuilt run are on the main thread, so this ends the workers.
    const built = await run.make(run.scenario(), run.head(), 'ignore');
    if (built !== undefined) run.take(built);
    update(session.store, { playing: false, access: isChanged ? 'write' : 'look' });
    notify(session.store, isChanged ? 'tab-diverged' : 'other-tab', '');
  }

  /** Ends any wait for a download. */
  dispose(): void {
    this.#disposed.resolve();
  }

  /** Repeats `work` until the code that it needs has been downloaded, and tells the user meanwhile. */
  async #outlastOutage<Result>(work: () => Promise<Result>, abandoned: Promise<void>): Promise<Result | undefined> {
    const { store } = this.#context.session;
    const attempt = (): Promise<Result> => {
      update(store, { awaitsDownload: false });
      return work();
    };
    const onWait = (): void => update(store, { awaitsDownload: true });
    return untilFetched(attempt, { onWait, abandoned }).finally(() => update(store, { awaitsDownload: false }));
  }

  /** Resolves to the notice about a link that cannot be read, if the address holds one. */
  async #restoreOrOpen(address: string, screen: OpenScreen): Promise<Notice | undefined> {
    const { session, edges, links, ownRun } = this.#context;
    const saved = edges.slot.read();
    const decodeAddress = (): Promise<Decoded<LinkContent>> => links.decodeAddress(address, edges.slot.runs);
    const newLink = saved === undefined || this.#isAddressOf(saved, address) ? undefined : await decodeAddress();
    if (saved !== undefined && newLink?.ok !== true && (await this.#restore(saved))) {
      if (newLink !== undefined) return { code: `kept.link.${newLink.problem.code}`, detail: newLink.problem.detail };
      // After a reload the saved run keeps its owner, even if the user went to another screen while it could not be opened.
      if (edges.isNewVisit && address !== '') ownRun.adoptLinkedRun(screen);
      return undefined;
    }
    // This is not the run that another tab may own, so it needs a lease of its own.
    await edges.lease?.startAnew();
    const link = newLink ?? (address === '' ? undefined : await decodeAddress());
    await ownRun.fetchCode();
    if (link?.ok === true) return void (await this.#openFirstLink(link.value, screen));
    await this.#openDefaultRun();
    session.store.setState({ isFirst: link === undefined });
    return link && { code: `link.${link.problem.code}`, detail: link.problem.detail };
  }

  /** Returns true if the address asks for no other run than the saved one. */
  #isAddressOf({ addresses }: Saved, address: string): boolean {
    const { edges } = this.#context;
    if (address === '' || edges.address.isCovered?.() === true) return true;
    // A reload may bring the address before the last. On a new visit, however, the user has asked for that earlier state.
    return (edges.isNewVisit ? addresses.slice(-1) : addresses).includes(address);
  }

  async #openDefaultRun(): Promise<void> {
    const { run, opener, publish } = this.#context;
    const scenario = openingScenario();
    const step = lastBoot(scenario);
    const built = await run.make(scenario, step, 'keep-partial');
    if (built === undefined) return;
    run.take(built, () => {
      opener.assignRunId();
      opener.showFirstFrame(step, true);
      publish();
    });
  }

  /** Shows the linked step as soon as it is computed. The steps up to the link's last command follow while the session is busy. */
  async #openFirstLink(link: LinkContent, screen: OpenScreen): Promise<void> {
    const { session, links, run, opener, ownRun, publish } = this.#context;
    const { scenario } = link;
    links.prefetchPreset(scenario);
    await run.begin(scenario);
    const step = link.step ?? (await opener.defaultStepOf(scenario));
    let isShown = false;
    const show = (built: SimulatedRun): void => {
      isShown = true;
      run.take(built, () => {
        ownRun.adoptLinkedRun(screen);
        opener.assignRunId();
        opener.showFirstFrame(step, link.step === undefined);
        // This comes second, because a substep in a link without a step belongs to the frame shown.
        applyLinkContent(session, link);
        publish();
      });
    };
    const showEarly = (unfinished: SimulatedRun): void => {
      show(unfinished);
      update(session.store, { status: 'busy' });
    };
    // A link's region may come into being only later, and a program's link holds the recording of the whole run.
    const needsWholeRun = (link.region ?? 1) > 1 || scenario.cluster.code !== undefined;
    const built = await run.make(scenario, step, 'keep-partial', needsWholeRun ? undefined : showEarly);
    if (built === undefined) return;
    if (!isShown) show(built);
    else run.stopAtLimit();
    opener.keepUnfinishedAsBranch(scenario, step);
  }

  /** Restores the run, the position and the branches from before a reload. Returns false if the saved state cannot be read. */
  async #restore(saved: Saved): Promise<boolean> {
    const { session, edges, links, run, player, history, opener, ownRun } = this.#context;
    const link = await links.decodeAddress(saved.link, edges.slot.runs);
    if (!link.ok || saved.head > LIMITS.frames) return false;
    const { scenario } = link.value;
    links.prefetchPreset(scenario);
    const [branches, [original]] = await Promise.all([
      links.decodeBranches(saved.branches ?? []),
      links.decodeBranches(saved.original === undefined ? [] : [saved.original]),
      ownRun.fetchCode(),
    ]);
    if (history.isStandIn()) await run.begin(scenario);
    let built: SimulatedRun | undefined;
    // A request for another run cancels the build. That request must wait, so that Undo or Laboratory leads back to this run.
    while (built === undefined) built = await run.make(scenario, saved.head, 'keep-partial');
    const isOtherRun = history.isStandIn() || scenario.name !== run.scenario().name || lastCommonFrame(scenario, run.scenario()) < 0;
    run.take(built, () => {
      if (isOtherRun) opener.assignRunId();
      session.store.setState({ speed: clampSpeed(saved.speed), original: originalSlideOf(original) });
      // This comes first, because the restored undo steps and branches inherit the link's title, bookmarks and comparison.
      applyLinkContent(session, link.value);
      history.restore(branches);
      opener.keepUnfinishedAsBranch(scenario, saved.head);
      player.show(Math.floor(saved.cursor), saved.now);
    });
    this.#restoredScenario = run.scenario();
    if (saved.live) await run.restoreMachines();
    return true;
  }
}

function originalSlideOf(link: Decoded<LinkContent> | undefined): OriginalSlide | null {
  if (link?.ok !== true) return null;
  const { scenario, step = 0, bookmarks = [], versus } = link.value;
  return { scenario, step, bookmarks, versus };
}
