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
import { clampSpeed } from '../playback/playhead.ts';
import { lastBoot, lastCommonFrame } from '../run/acts.ts';
import type { SimulatedRun } from '../run/simulated-run.ts';
import { notify, type OriginalSlide, stop, update } from '../state/store.ts';
import { applyLinkContent } from './link-state.ts';
import type { Opener, OpenerContext } from './opener.ts';

export interface StartupContext extends Omit<OpenerContext, 'change'> {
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
 */
export class Startup {
  readonly #context: StartupContext;
  /** The scenario as it was last restored from the saved state. If the open one differs, the user has changed it in this tab. */
  #restoredScenario: Scenario | undefined;

  constructor(context: StartupContext) {
    this.#context = context;
  }

  /** Opens the first run. If that fails because code cannot be downloaded, the address is opened again once the code is available. */
  async openFirstRun(): Promise<void> {
    const { edges, links, keeper, opener, screens, ownRun } = this.#context;
    const screen = screens.current();
    try {
      await this.#restoreOrOpenAddress();
      await ownRun.follow(screen);
    } catch (error) {
      const address = edges.address.read();
      const isStillWanted = opener.watchForOtherRequests();
      // Recovery may need a reload, which must find the link.
      if (address !== '') keeper.hold(address);
      void links.whenAvailable(address).then(() => (isStillWanted() ? opener.followAddress(address) : undefined));
      throw error;
    }
  }

  /** Continues from the saved state of a tab that has closed, and keeps this tab's playhead. */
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

  async #restoreOrOpenAddress(): Promise<void> {
    const { edges, links } = this.#context;
    await edges.lease?.decided;
    const saved = edges.slot.read();
    const address = edges.address.read();
    const decodeAddress = (): Promise<Decoded<LinkContent>> => links.decodeAddress(address, edges.slot.runs);
    const newLink = saved === undefined || this.#isAddressOf(saved, address) ? undefined : await decodeAddress();
    if (saved !== undefined && newLink?.ok !== true && (await this.#restore(saved))) {
      if (newLink !== undefined) this.#reportBadLink(address, `kept.link.${newLink.problem.code}`, newLink.problem.detail);
      return this.#reportOtherOwner();
    }
    // This is not the run that another tab may own, so it needs a lease of its own.
    await edges.lease?.startAnew();
    const link = newLink ?? (address === '' ? undefined : await decodeAddress());
    if (link?.ok === true) return this.#openFirstLink(link.value);
    await this.#openDefaultRun();
    this.#context.session.store.setState({ isFirst: link === undefined });
    if (link !== undefined) this.#reportBadLink(address, `link.${link.problem.code}`, link.problem.detail);
  }

  /** Returns true if the address asks for no other run than the saved one. */
  #isAddressOf({ addresses }: Saved, address: string): boolean {
    const { edges } = this.#context;
    if (address === '' || edges.address.isCovered?.() === true) return true;
    // A reload may bring the address before the last. On a new visit, however, the user has asked for that earlier state.
    return (edges.isNewVisit ? addresses.slice(-1) : addresses).includes(address);
  }

  /** The link stays in the address bar, where the user can correct it. */
  #reportBadLink(address: string, code: string, detail: string): void {
    const { session, keeper } = this.#context;
    keeper.hold(address);
    notify(session.store, code, detail);
  }

  #reportOtherOwner(): void {
    const { session, ownsRun } = this.#context;
    if (ownsRun()) return;
    update(session.store, { access: 'look' });
    notify(session.store, 'other-tab', '');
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
  async #openFirstLink(link: LinkContent): Promise<void> {
    const { session, links, run, opener, publish } = this.#context;
    const { scenario } = link;
    links.prefetchPreset(scenario);
    await run.begin(scenario);
    const step = link.step ?? (await opener.defaultStepOf(scenario));
    let isShown = false;
    const show = (built: SimulatedRun): void => {
      isShown = true;
      run.take(built, () => {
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
    else if (built.isFull()) stop(session.store, 'limit-kept');
    opener.keepUnfinishedAsBranch(scenario, step);
  }

  /** Restores the run, the position and the branches from before a reload. Returns false if the saved state cannot be read. */
  async #restore(saved: Saved): Promise<boolean> {
    const { session, edges, links, run, player, history, opener } = this.#context;
    const link = await links.decodeAddress(saved.link, edges.slot.runs);
    if (!link.ok || saved.head > LIMITS.frames) return false;
    const { scenario } = link.value;
    links.prefetchPreset(scenario);
    if (session.store.getState().status === 'opening') await run.begin(scenario);
    const built = await run.make(scenario, saved.head, 'keep-partial');
    // The user has asked for another run meanwhile.
    if (built === undefined) return true;
    const branches = await links.decodeBranches(saved.branches ?? []);
    const [original] = await links.decodeBranches(saved.original === undefined ? [] : [saved.original]);
    const isOtherRun = scenario.name !== run.scenario().name || lastCommonFrame(scenario, run.scenario()) < 0;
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
