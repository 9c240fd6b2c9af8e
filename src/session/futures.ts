/** The other futures of the run that is open: undo, redo, fork and branches. All of it changes the run, so it is called in a turn of the session's. */
import type { StoreApi } from 'zustand/vanilla';
import type { Scenario } from '#scenario';
import { type Branch, branchesOf } from './branches.ts';
import type { Links } from './keep/links.ts';
import type { LiveRun } from './live-run.ts';
import type { Player } from './player.ts';
import { actsUpTo, lastCommonFrame, NO_REVISIONS, type Revision, type Revisions, record, redo, undo } from './revisions.ts';
import { type SessionState, stop } from './store.ts';

export class Futures {
  readonly #run: LiveRun;
  readonly #player: Player;
  readonly #links: Links;
  readonly #store: StoreApi<SessionState>;
  #revisions: Revisions = NO_REVISIONS;
  /** What `branches()` last gave out, and of what. */
  #branches: { readonly of: Revisions; readonly scenario: Scenario; readonly list: readonly Branch[] } | undefined;

  constructor(run: LiveRun, player: Player, store: StoreApi<SessionState>, links: Links) {
    this.#links = links;
    this.#run = run;
    this.#player = player;
    this.#store = store;
  }

  /** Where the person is now. */
  here(): Revision {
    const { bookmarks } = this.#store.getState();
    return { scenario: this.#run.scenario(), head: this.#run.head(), cursor: this.#player.cursor(), now: this.#player.now(), bookmarks };
  }

  /** Something new was done at `before`: undo goes back there. */
  leave(before: Revision): void {
    this.#revisions = record(this.#revisions, before);
  }

  /** A future that was never shown to its end. */
  keep(branch: Revision): void {
    this.#revisions = { ...this.#revisions, lost: [...this.#revisions.lost, branch] };
  }

  canUndo(): boolean {
    return this.#revisions.past.length > 0;
  }

  canRedo(): boolean {
    return this.#revisions.future.length > 0;
  }

  undo(): Promise<void> {
    return this.#travel(undo(this.#revisions, this.here()));
  }

  redo(): Promise<void> {
    return this.#travel(redo(this.#revisions, this.here()));
  }

  /** Shows another future as it was left; this one becomes a branch, and undo comes back to it. */
  switchTo({ revision }: Branch): Promise<void> {
    return this.#travel({ target: revision, revisions: record(this.#revisions, this.here()) });
  }

  /** From the frame shown on without what was done after it: that future stays as a branch. A notice says so, or that there is nothing to do. */
  async fork(): Promise<void> {
    const [scenario, before] = [this.#run.scenario(), this.here()];
    const acts = actsUpTo(scenario, before.cursor);
    if (acts.length === scenario.acts.length) return stop(this.#store, 'nothing-to-fork', `${before.cursor}`);
    if (!(await this.#rebuild({ ...scenario, acts }, before.cursor))) return;
    this.leave(before);
    this.#player.show(before.cursor, before.now);
    stop(this.#store, 'forked', `${before.cursor}`);
  }

  /** Latest first; the same array until one comes or goes. */
  branches(): readonly Branch[] {
    const [of, scenario] = [this.#revisions, this.#run.scenario()];
    if (this.#branches?.of !== of || this.#branches.scenario !== scenario) {
      this.#branches = { of, scenario, list: branchesOf(of, this.here()) };
    }
    return this.#branches.list;
  }

  /** After a reload: the branches of before, latest first, as links; what cannot be read is left out. */
  async comeBack(links: readonly string[]): Promise<void> {
    const read = await this.#links.decodeBranches(links);
    const lost = read.toReversed().flatMap((link): readonly Revision[] => {
      if (!link.ok) return [];
      const head = link.value.step ?? 0;
      return [{ scenario: link.value.scenario, head, cursor: head, now: 0, bookmarks: [] }];
    });
    this.#revisions = { ...NO_REVISIONS, lost };
  }

  async #travel(step: ReturnType<typeof undo>): Promise<void> {
    if (step === undefined) return;
    const { scenario, head, cursor, now, bookmarks } = step.target;
    const isOtherRun = lastCommonFrame(scenario, this.#run.scenario()) < 0;
    if (!(await this.#rebuild(scenario, head))) return;
    this.#revisions = step.revisions;
    if (isOtherRun) this.#store.setState({ bookmarks });
    this.#player.show(cursor, now);
  }

  /** False: it took long and was left; everything is as it was. */
  async #rebuild(scenario: Scenario, head: number): Promise<boolean> {
    if (!(await this.#run.rebuild(scenario, head))) return false;
    if (this.#run.isLive()) await this.#run.goLive();
    return true;
  }
}
