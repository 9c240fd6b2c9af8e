/** Undo, redo, fork and branches. Methods that change the run must be called from a task in the session's queue. */
import type { StoreApi } from 'zustand/vanilla';
import { type Decoded, framesOfActs, type LinkContent, type Scenario } from '#scenario';
import type { RunPosition } from '../playback/partner.ts';
import type { Player } from '../playback/player.ts';
import { actsUpTo, isSameRun, lastCommonFrame } from '../run/acts.ts';
import type { LiveRun, OnCancel } from '../run/live-run.ts';
import { enterRun, type SessionState, stop, update } from '../state/store.ts';
import { type Branch, branchesOf, branchesOfLeftRuns, isOnTheWay } from './branches.ts';
import {
  lostOfLinks,
  moveToAdjacentRun,
  NO_REVISIONS,
  type Revision,
  type Revisions,
  record,
  redo,
  revisionsOfSlide,
  trimLost,
  undo,
} from './revisions.ts';
import { bookmarksAfterMove, sharedBookmarks } from './scene-rule.ts';

/** A run with its undo steps and its branches. */
export interface HistorySnapshot {
  readonly current: Revision;
  readonly revisions: Revisions;
  readonly isChanged: boolean;
}

/** The cached lists of branches, with their inputs. */
interface BranchLists {
  readonly of: Revisions;
  readonly scenario: Scenario;
  readonly open: readonly Branch[];
  readonly all: readonly Pick<Branch, 'revision'>[];
}

/**
 * Invariants:
 * - Undo and redo restore a whole revision: the run, its own bookmarks, its comparison and the positions of both runs.
 * - `#restored` is set only from an undo or redo until the comparison has taken its positions, or the next undo step is recorded.
 */
export class History {
  readonly #run: LiveRun;
  readonly #player: Player;
  readonly #store: StoreApi<SessionState>;
  #revisions: Revisions = NO_REVISIONS;
  #restored: Revision | undefined;
  /** The id of the run that the user changed last. */
  #changedRunId: number | undefined;
  #branches: BranchLists | undefined;

  constructor(run: LiveRun, player: Player, store: StoreApi<SessionState>) {
    this.#run = run;
    this.#player = player;
    this.#store = store;
  }

  /** Returns the current scenario and position. */
  current(): Revision {
    const { runId, title, bookmarks, original, versus, replacedCommands, firstReplaced } = this.#store.getState();
    return {
      runId,
      title,
      scenario: this.#run.scenario(),
      head: this.#run.head(),
      cursor: this.#player.cursor(),
      now: this.#player.now(),
      bookmarks,
      original,
      versus,
      second: this.#player.partner?.position() ?? this.#restored?.second,
      replacedCommands,
      firstReplaced,
    };
  }

  /** Records `before` as the revision that the next undo returns to. */
  record(before: Revision): void {
    this.#revisions = record(this.#revisions, before);
    this.#restored = undefined;
    update(this.#store, { replacedCommands: 0 });
  }

  /** Like `record`, for a change of the run that was open in `before`. Call it after the change. On a slide, it keeps the original. */
  recordChange(before: Revision): void {
    this.record(before);
    this.#keepOriginal(before);
    this.markChanged();
  }

  /** Like `recordChange`, where only commands have changed. The bookmarks after the change stay with `before`. */
  recordCommands(before: Revision): void {
    const { bookmarks } = this.#store.getState();
    this.recordChange({ ...before, bookmarks });
    update(this.#store, { bookmarks: sharedBookmarks({ ...before, bookmarks }, this.#run.scenario()) });
  }

  /** Marks the open run as the one that the user changed last. */
  markChanged(): void {
    this.#changedRunId = this.#store.getState().runId;
  }

  isChanged(): boolean {
    return this.#changedRunId === this.#store.getState().runId;
  }

  /** Returns true until the first run is open. The session has an empty run meanwhile, which is the user's only if they change it. */
  isStandIn(): boolean {
    return this.#store.getState().runId === 0 && this.#changedRunId === undefined;
  }

  /** Starts, changes or ends a comparison, as one undo step. */
  compare(versus: string | null): void {
    const before = this.current();
    if (versus === before.versus) return;
    this.record(before);
    this.amendVersus(versus);
  }

  /** Changes the comparison within the current undo step. On a slide, it keeps the original. */
  amendVersus(versus: string | null): void {
    const before = this.current();
    this.#restored = undefined;
    update(this.#store, { versus, versusStep: null });
    this.#keepOriginal(before);
  }

  takeRestoredPositions(): readonly [RunPosition, RunPosition] | undefined {
    const restored = this.#restored;
    this.#restored = undefined;
    return restored?.second && [restored, restored.second];
  }

  /** `before` is the state that has just been changed. */
  #keepOriginal({ scenario, cursor, bookmarks, original: earlier, versus }: Revision): void {
    const { slidePlace, versus: current } = this.#store.getState();
    const step = slidePlace === 'playhead' ? cursor : slidePlace;
    const original = earlier ?? (step === null ? null : { scenario, step, bookmarks, versus: versus ?? undefined });
    const isUnchanged = original !== null && isSameRun(original.scenario, this.#run.scenario()) && (original.versus ?? null) === current;
    update(this.#store, { original: isUnchanged ? null : original });
  }

  /** Keeps a revision as a branch without making it an undo step. */
  addBranch(branch: Revision): void {
    this.#revisions = { ...this.#revisions, lost: [...this.#revisions.lost, branch] };
  }

  /** Keeps a compared branch, which a link can bring, so that it outlasts its comparison. It replaces its own shorter versions. */
  keepBranch(scenario: Scenario): void {
    const current = this.current();
    if (isSameRun(scenario, current.scenario)) return;
    const head = Math.max(framesOfActs(scenario), lastCommonFrame(scenario, current.scenario) + 1);
    const branch = { ...current, scenario, head, cursor: head, now: 0, bookmarks: sharedBookmarks(current, scenario) };
    const { past, future, lost } = this.#revisions;
    if ([...past, ...future, ...lost].some((known) => isOnTheWay(branch, known))) return;
    const others = lost.filter((known) => !isOnTheWay(known, branch));
    this.#revisions = { past, future, lost: trimLost([...others, branch], current) };
  }

  canUndo(): boolean {
    return this.#revisions.past.length > 0;
  }

  /** Returns true if the next undo brings back a changed version of the slide that is shown. */
  canUndoToChangedSlide(): boolean {
    const original = this.#revisions.past.at(-1)?.original;
    return original?.step === this.#player.cursor() && isSameRun(original.scenario, this.#run.scenario());
  }

  canRedo(): boolean {
    return this.#revisions.future.length > 0;
  }

  undo(): Promise<void> {
    return this.#travel(undo(this.#revisions, this.current()), () => this.#pause());
  }

  redo(): Promise<void> {
    return this.#travel(redo(this.#revisions, this.current()), () => this.#pause());
  }

  /**
   * If a link describes the run that was open before this one, or the one that Undo has left, goes there by undoing or redoing, so that the
   * run keeps its undo steps and branches. Returns false for any other link. `onArrival` runs before the store's listeners do.
   */
  async revisit({ scenario, step, versus }: LinkContent, onArrival: () => void): Promise<boolean> {
    const isLinked = (revision: Revision): boolean =>
      revision.scenario.name === scenario.name && revision.versus === (versus ?? null) && isSameRun(revision.scenario, scenario);
    const current = this.current();
    const found =
      moveToAdjacentRun(undo, this.#revisions, current, isLinked) ?? moveToAdjacentRun(redo, this.#revisions, current, isLinked);
    if (found === undefined || (step !== undefined && step !== found.target.cursor)) return false;
    this.#pause();
    await this.#travel(found, onArrival);
    return true;
  }

  /** Pauses on arrival, because a command just before Undo may start playback while the earlier run is being rebuilt. */
  #pause(): void {
    update(this.#store, { playing: false });
  }

  /** Shows another future as it was left; this one becomes a branch, and undo comes back to it. An open comparison stays. */
  switchTo({ revision }: Branch): Promise<void> {
    const current = this.current();
    const target = { ...revision, runId: current.runId, versus: current.versus, second: undefined, replacedCommands: 0 };
    const step = { target, revisions: record(this.#revisions, current) };
    return this.#travel(step, () => this.#keepOriginal(current));
  }

  /** From the frame shown on without what was done after it: that future stays as a branch. A notice says so, or that there is nothing to do. */
  async fork(): Promise<void> {
    const [scenario, before] = [this.#run.scenario(), this.current()];
    const acts = actsUpTo(scenario, before.cursor);
    if (acts.length === scenario.acts.length) return stop(this.#store, 'nothing-to-fork', `${before.cursor}`);
    await this.#rebuild({ ...scenario, acts }, before.cursor, 'discard', () => {
      this.recordCommands(before);
      this.#player.show(before.cursor, before.now);
      stop(this.#store, 'forked', `${before.cursor}`);
    });
  }

  /** Returns the branches, latest first. The array keeps its identity until they change. */
  branches(): readonly Branch[] {
    return this.#branchLists().open;
  }

  /** Returns what a reload should keep: the open run's branches, and then those of the runs that Back leads to. */
  branchesToSave(): readonly Pick<Branch, 'revision'>[] {
    return this.#branchLists().all;
  }

  #branchLists(): BranchLists {
    const [of, scenario] = [this.#revisions, this.#run.scenario()];
    if (this.#branches?.of !== of || this.#branches.scenario !== scenario) {
      const open = branchesOf(of, this.current());
      this.#branches = { of, scenario, open, all: [...open, ...branchesOfLeftRuns(of, this.current())] };
    }
    return this.#branches;
  }

  /** Replaces the history with what a reload keeps: the commands of a changed slide as undo steps, and the branches, latest first. */
  restore(branches: readonly Decoded<LinkContent>[]): void {
    this.#restored = undefined;
    update(this.#store, { replacedCommands: 0 });
    const current = this.current();
    const lost = lostOfLinks(branches, current);
    const past = current.original === null ? [] : revisionsOfSlide(current.original, current);
    this.#revisions = { past, future: [], lost };
  }

  snapshot(): HistorySnapshot {
    return { current: this.current(), revisions: this.#revisions, isChanged: this.isChanged() };
  }

  checkpoint(): () => Promise<void> {
    const snapshot = this.snapshot();
    return () => this.returnTo(snapshot, () => {});
  }

  /** Forgets all undo steps and branches. */
  clear(): void {
    this.#revisions = NO_REVISIONS;
    this.#restored = undefined;
    update(this.#store, { replacedCommands: 0 });
  }

  /** Replaces the run and its history by a snapshot. The user cannot cancel this. `onArrival` runs before the store's listeners do. */
  returnTo({ current: target, revisions, isChanged }: HistorySnapshot, onArrival: () => void): Promise<void> {
    const arrive = (): void => {
      if (isChanged) this.markChanged();
      onArrival();
    };
    return this.#travel({ target, revisions }, arrive, 'ignore');
  }

  /**
   * Rewrites the history as if the open run had been opened from the snapshot's run, or first of all if there is none. The open run keeps
   * its own undo steps and branches, and any other runs are forgotten.
   */
  continueAfter(earlier: HistorySnapshot | undefined): void {
    const { runId } = this.#store.getState();
    if (earlier?.current.runId === runId) return;
    const before = earlier === undefined ? NO_REVISIONS : record(earlier.revisions, earlier.current);
    const ofOpenRun = (list: readonly Revision[]): readonly Revision[] => list.filter((revision) => revision.runId === runId);
    const { past, future, lost } = this.#revisions;
    this.#revisions = { past: [...before.past, ...ofOpenRun(past)], future: ofOpenRun(future), lost: [...before.lost, ...ofOpenRun(lost)] };
  }

  async #travel(step: ReturnType<typeof undo>, onArrival?: () => void, onCancel: OnCancel = 'discard'): Promise<void> {
    if (step === undefined) return;
    const { runId, scenario, head, cursor, now, original, versus, replacedCommands, firstReplaced } = step.target;
    const current = this.current();
    const bookmarks = runId === current.runId ? bookmarksAfterMove(current, step.target) : step.target.bookmarks;
    // A notice describes the revision that is being left.
    update(this.#store, { notice: null });
    await this.#rebuild(scenario, head, onCancel, () => {
      this.#revisions = step.revisions;
      this.#restored = step.target;
      update(this.#store, { original, versus, versusStep: null, replacedCommands, firstReplaced, bookmarks });
      if (runId !== this.#store.getState().runId) {
        update(this.#store, { title: step.target.title });
        enterRun(this.#store, runId);
      }
      onArrival?.();
      this.#player.dropDestination();
      this.#player.show(cursor, now);
    });
  }

  /** Builds the scenario and publishes it with `publish`. Nothing changes if the build is cancelled. */
  async #rebuild(scenario: Scenario, head: number, onCancel: OnCancel, publish: () => void): Promise<void> {
    const rebuilt = await this.#run.make(scenario, head, onCancel);
    if (rebuilt === undefined) return;
    this.#run.take(rebuilt, publish);
    if (this.#run.isLive()) this.#run.goLive();
  }
}
