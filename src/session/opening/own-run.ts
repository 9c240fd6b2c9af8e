/**
 * Keeps the user's own run while another screen has the stage. A page has one session, so a lesson, a draft or the programming lab opens its
 * runs in place of the user's. This file alone decides when the user's run is set aside, and when it returns. A screen need not declare
 * anything for that.
 */
import type { ProgramLoader } from '#node';
import { type Decoded, type LinkContent, openingScenario, type Scenario } from '#scenario';
import type { History, HistorySnapshot } from '../history/history.ts';
import { lostOfLinks, NO_REVISIONS } from '../history/revisions.ts';
import type { Keeper } from '../keep/keeper.ts';
import type { RunStore } from '../keep/kept-runs.ts';
import type { Links } from '../keep/links.ts';
import { readSetAsideBranches, writeSetAsideBranches } from '../keep/set-aside-branches.ts';
import { isEarlierState, lastBoot } from '../run/acts.ts';
import { loadEngine } from '../run/engine.ts';
import type { RegionRun } from '../run/region-run.ts';
import type { OpenScreen, Screens } from '../state/screens.ts';
import { notify, type SessionState, SPEED, update } from '../state/store.ts';
import { applyLinkContent, type LinkTarget, linkContentOf } from './link-state.ts';

/** The id of a run that returns from its stored address. That happens at most once after a reload, and `Opener` assigns only positive ids. */
const RELOADED_RUN_ID = -1;

interface OwnRunContext {
  readonly session: LinkTarget;
  readonly screens: Screens;
  readonly links: Links;
  /** Holds the runs that are too long for an address, and the branches of the run that is set aside. */
  readonly runStore: RunStore | undefined;
  readonly keeper: Keeper;
  readonly run: RegionRun;
  readonly history: History;
  readonly loadProgram: ProgramLoader;
  /** Returns false while another tab owns the run. */
  readonly ownsRun: () => boolean;
}

/** All that the user gets back. */
interface Snapshot extends Pick<SessionState, 'speed' | 'tempo'> {
  readonly history: HistorySnapshot;
  /** The view, the region, the breakpoints and the other choices that a link would hold. */
  readonly choices: LinkContent;
}

/** The stage is lent to a screen. */
interface Loan {
  /** The user's run; undefined if only its stored address has survived a reload, or if the tab has had no such run. */
  readonly snapshot: Snapshot | undefined;
  /** The name of the screen whose run is on the stage; undefined if that is not known after a reload. */
  screen: string | undefined;
  /** The visit during which that run was opened; undefined if none has been opened since the loan or the reload. */
  visit: number | undefined;
}

/**
 * Owns the user's run while it is set aside. Call `follow` and `restore` from the task queue.
 *
 * Invariants:
 * - The stage shows the user's run exactly while there is no loan, and the stored address is null exactly then.
 * - The undo history holds either the user's runs, or the runs of one visit to one screen. Undo therefore never opens another screen's run.
 * - A tab that only watches another tab's run cannot open a screen's run, so it begins no loan. It does return to the user's run.
 */
export class OwnRun {
  readonly #context: OwnRunContext;
  #loan: Loan | undefined;
  #storing: Promise<void> = Promise.resolve();

  /** `hasLinkedRun` says that the address with which the page was loaded names a run, which then belongs to the screen in that address. */
  constructor(context: OwnRunContext, hasLinkedRun: boolean) {
    this.#context = context;
    const { screens } = context;
    const screen = hasLinkedRun ? screens.current().name : undefined;
    if (screens.storedAddress.get() !== null) this.#loan = { snapshot: undefined, screen, visit: undefined };
  }

  /**
   * Downloads the code that the run at the stored address needs, so that the user can return to that run during a later outage. Rejects
   * with `NotFetched`.
   */
  async fetchCode(): Promise<void> {
    const snapshot = await this.#storedSnapshot();
    if (snapshot !== undefined) await loadEngine(snapshot.choices.scenario.cluster, this.#context.loadProgram);
  }

  /** Call it when the page's first run opens from a link, and not from the save. The run belongs to the screen that the link names. */
  adoptLinkedRun({ name, stage }: OpenScreen): void {
    if (stage === 'laboratory') this.#endLoan();
    if (stage !== 'replaces' || this.#loan !== undefined) return;
    this.#loan = { snapshot: undefined, screen: name, visit: undefined };
    this.#store('');
  }

  /** Gives the stage the run that a screen should find there. Calling it again for the same screen has no effect. */
  async follow({ name, stage, takesOverRun }: OpenScreen): Promise<void> {
    const ownsRun = this.#context.ownsRun();
    if (stage === 'replaces' && ownsRun) this.#lendTo(name);
    else if (stage === 'laboratory') await (takesOverRun && ownsRun ? this.#takeOverRun() : this.restore());
    else if (stage === 'shares' && this.#loan?.screen !== name) await this.restore();
  }

  /**
   * Call it just before a run that was asked for on `screen` replaces the open one. Returns true if Undo may lead back to the open run. If
   * not, the undo history has been cleared.
   */
  beforeOpening({ name, visit, stage }: OpenScreen): boolean {
    if (stage === 'laboratory') return true;
    const loan = this.#lendTo(name);
    if (loan.visit === visit) return true;
    loan.visit = visit;
    this.#context.history.clear();
    return false;
  }

  /** Resolves when a reload would find the run that is set aside. */
  whenStored(): Promise<void> {
    return this.#storing;
  }

  isSetAside(): boolean {
    return this.#loan !== undefined;
  }

  /** Returns the screen whose run is on the stage, as a save names it. */
  screenOfRun(): string | undefined {
    return this.#loan && (this.#loan.screen ?? '');
  }

  /** Returns true if Undo brings the user's run back once the screen's own steps are used up. A lesson cannot work with that run. */
  isReachedByUndo(): boolean {
    return this.isSetAside() && this.#context.screens.current().stage !== 'replaces';
  }

  /** Returns true if the user's run is set aside, and is this scenario with any number of further commands. */
  continues(scenario: Scenario): boolean {
    const own = this.#loan?.snapshot?.history.current.scenario;
    return own?.name === scenario.name && isEarlierState(scenario, own);
  }

  /** Puts the user's run back on the stage, paused, and discards the screen's runs. */
  async restore(): Promise<void> {
    if (this.#loan === undefined) return;
    const { session, run, history, keeper, ownsRun } = this.#context;
    update(session.store, { playing: false });
    const snapshot =
      this.#loan.snapshot ?? (await this.#storedSnapshot()) ?? this.#snapshotOf({ scenario: openingScenario(), step: undefined });
    run.restLocally();
    await history.returnTo(snapshot.history, () => {
      this.#endLoan();
      update(session.store, { speed: snapshot.speed, tempo: snapshot.tempo });
      applyLinkContent(session, snapshot.choices);
    });
    // The return has cleared the notice that offers a copy.
    if (!ownsRun()) notify(session.store, 'other-tab', '');
    // Until the address is written, a reload or a copy of it would open the screen's run in the laboratory.
    void keeper.ready().then(() => keeper.flush());
  }

  /** Makes the screen's run the user's own, as if they had opened it in the laboratory. Undo leads back to their earlier run. */
  async #takeOverRun(): Promise<void> {
    if (this.#loan === undefined) return;
    const snapshot = this.#loan.snapshot ?? (await this.#storedSnapshot());
    this.#context.history.continueAfter(snapshot?.history);
    this.#endLoan();
  }

  /** Sets the user's run aside, unless that has been done. */
  #lendTo(screen: string): Loan {
    const loan = this.#loan ?? this.#beginLoan();
    loan.screen = screen;
    return loan;
  }

  #beginLoan(): Loan {
    const { session, keeper, history } = this.#context;
    const { speed, tempo } = session.store.getState();
    const kept = history.snapshot();
    const snapshot = { history: kept, choices: linkContentOf(session, kept.current.cursor, true), speed, tempo };
    const loan: Loan = { snapshot: history.isStandIn() ? undefined : snapshot, screen: undefined, visit: undefined };
    // A duplicated tab learns the latest state of the user's run only from this save.
    keeper.save();
    this.#loan = loan;
    this.#store('');
    // Nobody should wait for the end of an outage.
    this.#storing = new Promise((stopWaiting) => {
      void keeper.linksOfRun(stopWaiting).then((links) => {
        if (this.#loan === loan && links !== undefined) this.#store(links.address, links.branches);
        stopWaiting();
      });
    });
    return loan;
  }

  #endLoan(): void {
    if (this.#loan !== undefined) this.#store(null);
    this.#loan = undefined;
  }

  #store(address: string | null, branches: readonly string[] = []): void {
    this.#context.screens.storedAddress.set(address);
    writeSetAsideBranches(this.#context.runStore, branches);
  }

  /** Returns undefined if the tab has had no run of the user's, or its address cannot be read. */
  async #storedSnapshot(): Promise<Snapshot | undefined> {
    const { screens, links, runStore } = this.#context;
    const address = screens.storedAddress.get();
    const link = address ? await links.decodeAddress(address, runStore) : undefined;
    return link?.ok ? this.#snapshotOf(link.value, await links.decodeBranches(readSetAsideBranches(runStore))) : undefined;
  }

  /** A run from a link has no undo steps. */
  #snapshotOf(link: LinkContent, branches: readonly Decoded<LinkContent>[] = []): Snapshot {
    const { scenario, step = lastBoot(scenario), bookmarks = [], title = '', versus = null } = link;
    const position = { head: step, cursor: step, now: 0, second: undefined };
    const changes = { original: null, replacedCommands: 0, firstReplaced: undefined };
    const current = { runId: RELOADED_RUN_ID, scenario, bookmarks, title, versus, ...position, ...changes };
    const revisions = { ...NO_REVISIONS, lost: lostOfLinks(branches, current) };
    return { history: { current, revisions, isChanged: false }, choices: link, speed: SPEED.initial, tempo: 1 };
  }
}
