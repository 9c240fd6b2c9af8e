/**
 * One open scenario being played by one person: what the panels call.
 *
 * Looking (frame, now, seek in what is known) never waits; everything that takes time goes through one queue (turns.ts), in the
 * order asked. How time is moved through is player.ts; the run and its machines are live-run.ts; here is what changes them:
 * opening, acting, undoing, sharing.
 */

import type { StoreApi } from 'zustand/vanilla';
import { loadOfferedProgram } from '#compat';
import { type DirectoryFile, type DiskPicture, directoryOf } from '#node';
import type { NodeId } from '#raft';
import { openingScenario, type Scenario, type StageView } from '#scenario';
import { type ClusterSetup, type Command, type Frame, type FrameNumber, LIMITS, type Moment, type Upcoming, type VirtualTime } from '#sim';
import { limitReached } from './act-limits.ts';
import { Bookmarks } from './bookmarks.ts';
import type { Branch } from './branches.ts';
import { Breakpoints } from './breakpoints.ts';
import type { SessionEdges } from './edges.ts';
import { Film } from './film.ts';
import { Futures } from './futures.ts';
import { Keeper } from './keep/keeper.ts';
import { Links, NotFetched } from './keep/links.ts';
import type { Saved } from './keep/saved.ts';
import { applyLinkContent, linkContentOf } from './link-state.ts';
import type { DiskFiles } from './machines/machines.ts';
import { type Errand, Player } from './player.ts';
import { clampSpeed } from './playhead.ts';
import { Previewer } from './preview.ts';
import { actsUpTo, lastBoot } from './revisions.ts';
import { Scout } from './scout.ts';
import { SeenRun } from './seen-run.ts';
import { createSessionStore, notify, type Selection, type SessionState, SPEED, stop, update } from './store.ts';
import { Turns } from './turns.ts';

/** Before the first election a person gets this much virtual time to see it come. */
const LEAD_IN: VirtualTime = 20_000;

export class Session {
  readonly store: StoreApi<SessionState> = createSessionStore();
  readonly breakpoints: Breakpoints = new Breakpoints(this.store, () => this.#publish());
  readonly bookmarks: Bookmarks = new Bookmarks(this.store, () => this.#publish());
  readonly #edges: SessionEdges;
  readonly #links: Links;
  readonly #keeper: Keeper;
  readonly #stops: readonly (() => void)[];
  readonly #turns: Turns;
  readonly #run: SeenRun;
  readonly #player: Player;
  readonly #futures: Futures;
  readonly #previewer: Previewer;
  /** Counts what was asked to be opened. */
  #opened = 0;
  /** The frame at which the run opened by itself, until the playhead leaves it. */
  #start: FrameNumber | undefined;

  constructor(edges: SessionEdges) {
    this.#edges = edges;
    const { loadProgram = loadOfferedProgram } = edges;
    this.#links = new Links(loadProgram);
    this.#keeper = new Keeper(edges.address, edges.slot, this.#links, () => notify(this.store, 'run-not-kept', ''));
    this.#turns = new Turns((outcome) => (outcome.ok ? this.#finish() : this.#fail(outcome.error)));
    this.#run = new SeenRun(openingScenario(), edges.room, edges.breath, this.store, loadProgram, () => this.#isMine());
    this.#player = new Player(this.#run, new Film(new Scout(this.#run, edges.breath)), this.store, this.#turns, this.breakpoints, () =>
      this.#publish(),
    );
    this.#futures = new Futures(this.#run, this.#player, this.store, this.#links);
    this.#previewer = new Previewer(this.#run);
    this.#stops = [
      this.#player.animateBy(edges.animate),
      edges.onHide(() => this.#keeper.save()),
      edges.address.onChange((fragment) => void this.#arrive(fragment)),
    ];
    edges.lease?.onTaken(() => void this.#turns.take(() => this.#takeOver()));
    void this.#turns.take(() => this.#openFirst().catch((error: unknown) => this.#openLater(error)));
  }

  /** The frame with that number; the nearest one that exists when there is none. */
  frame(number: FrameNumber): Frame {
    return this.#run.frames().at(number);
  }

  /** Virtual time of the playhead, microseconds, between frames; not whole. For the stage's one rAF loop. */
  now(): VirtualTime {
    return this.#player.now();
  }

  /** `until`: the frame at which it stops by itself. */
  play(until?: FrameNumber): void {
    this.#player.play(until);
  }

  /** Stops play, a search, or what takes long to open: there the steps made so far are the run. */
  pause(): void {
    const { playing, lookingFor, opening } = this.store.getState();
    if (opening !== null) this.#run.leave('stopped');
    if (!playing && lookingFor === null) return;
    this.#player.pause();
    this.#keeper.flush();
  }

  /** To the next moment worth telling; where none is to come by itself, a notice says so and nothing has changed. */
  async nextMoment(): Promise<void> {
    this.pause();
    const found = await this.#player.nextMoment();
    if (found !== undefined) await this.runTo(found.frame);
  }

  previousMoment(): void {
    this.#player.previousMoment();
  }

  /** By meaning, or at constant speed. `from`: the first scene of the scenario that is open; 0: it has none. */
  setPlay({ from, ...play }: { readonly byMeaning?: boolean; readonly tempo?: number; readonly from?: FrameNumber }): void {
    if (from !== undefined) this.#player.tellFrom(from);
    this.store.setState(play);
  }

  /** Virtual microseconds in one real second; clamped to SPEED. */
  setSpeed(microsPerSecond: number): void {
    this.#player.setSpeed(microsPerSecond);
  }

  /** One event forward (at the head: makes it) and stop there. */
  next(): Promise<void> {
    this.pause();
    return this.#player.next();
  }

  /** One event back and stop there. */
  previous(): void {
    this.#player.previous();
  }

  /** Shows that frame (clamped to 0..head) and stops there. No simulation, no worker. */
  seek(number: FrameNumber): void {
    this.#player.seek(number);
  }

  /** Run to here: that frame; the events that are missing are made. */
  async runTo(number: FrameNumber): Promise<void> {
    if (number <= this.#run.head()) return this.seek(number);
    const happens: Errand['happens'] = (_previous, frame) => frame.number === number;
    return this.#player.runUntil({ name: 'frame', happens, within: Number.POSITIVE_INFINITY });
  }

  /** Forward to the first frame at which it happens, made if need be; see Player.runUntil. */
  runUntil(errand: Errand): Promise<void> {
    return this.#player.runUntil(errand);
  }

  /** Back to the last frame at which it happened. */
  runBack(errand: Errand): void {
    this.#player.runBack(errand);
  }

  /** Does the command right after the frame shown, then `others`: undo takes back all of them. In the past this cuts the future, which undo brings back. Keeps playing. */
  act(wanted: Command, ...others: readonly Command[]): Promise<void> {
    return this.#change(async () => {
      const command = this.#run.inRegion(wanted);
      const scenario = this.#run.scenario();
      const cursor = this.#player.cursor();
      const limit = limitReached(scenario, cursor, command);
      if (limit !== undefined) return stop(this.store, limit);
      const before = this.#futures.here();
      const at = Math.floor(this.now());
      if (!this.#player.isAtHead() || this.#run.world().isLocal()) this.#run.setBusy();
      const isThere = this.#player.isAtHead() || (await this.#run.rebuild({ ...scenario, acts: actsUpTo(scenario, cursor) }, cursor));
      if (!isThere) return;
      // Local machines answer at once; workers take over from them when the answer is on the screen.
      await this.#run.act(command, at);
      for (const other of others) await this.#run.act(this.#run.inRegion(other), at);
      if (command.type === 'request') this.chooseRegion(command.region ?? 1);
      this.#futures.leave(before);
      this.#player.show(this.#run.head(), this.#run.frames().last().time);
      await this.#run.goLive();
    });
  }

  /** From the frame shown on without what was done after it: that future stays as a branch. A notice says so, or that there is nothing to do. */
  fork(): Promise<void> {
    return this.#change(() => this.#futures.fork());
  }

  undo(): Promise<void> {
    return this.#change(() => this.#futures.undo());
  }

  redo(): Promise<void> {
    return this.#change(() => this.#futures.redo());
  }

  /** The other futures of this run, latest first; the same array until one comes or goes. */
  branches(): readonly Branch[] {
    return this.#futures.branches();
  }

  /** Shows another future as it was left; this one becomes a branch, and undo comes back to it. */
  switchTo(branch: Branch): Promise<void> {
    return this.#change(() => this.#futures.switchTo(branch));
  }

  /** All frames of another future, as far as it was seen; what both have in common are the same objects. Undefined when it took long and was left. */
  async framesOf({ revision }: Branch): Promise<readonly Frame[] | undefined> {
    let frames: readonly Frame[] | undefined;
    await this.#turns.take(async () => {
      frames = (await this.#run.make(revision.scenario, revision.head, 'not-at-all'))?.frames.upTo(revision.head);
    });
    return frames;
  }

  /** The same cluster and preset with another seed (32-bit unsigned), from its start. Undo goes back. */
  reseed(seed: number): Promise<void> {
    return this.#openNext(async () => {
      const scenario = this.#run.scenario();
      return this.#replace(
        (await this.#links.presetScenario(scenario.name, seed >>> 0)) ?? { ...scenario, seed: seed >>> 0, acts: [] },
        undefined,
      );
    });
  }

  /** Opens a scenario of the library. Undo goes back. Unknown id: notice `unknown-preset`. */
  openPreset(id: string): Promise<void> {
    return this.#openNext(async () => {
      const scenario = await this.#links.presetScenario(id, undefined);
      if (scenario === undefined) return notify(this.store, 'unknown-preset', id);
      return this.#replace(scenario, undefined);
    });
  }

  /** Opens a link's fragment. Undo goes back. A bad one leaves everything as it is and gives a notice `kept.link.<problem code>`. */
  openLink(fragment: string): Promise<void> {
    return this.#openNext(() => this.#openLink(fragment, true));
  }

  /** Opens a scenario that somebody has made, at a step. Undo goes back. */
  openScenario(scenario: Scenario, step: FrameNumber): Promise<void> {
    return this.#openNext(() => this.#replace(scenario, step));
  }

  /** While another tab has this run: goes on here with a copy of it, on disks of its own. */
  takeCopy(): Promise<void> {
    return this.#turns.take(async () => {
      if (this.#isMine()) return;
      await this.#edges.lease?.startAnew();
      update(this.store, { access: 'write' });
      notify(this.store, 'own-copy', '');
    });
  }

  /** The fragment (with `#`) that opens this scenario at the frame shown, with its breakpoints and bookmarks; those with their notes, or without. */
  share(notes = true): Promise<string> {
    return this.#links.encodeLink(linkContentOf(this, this.#player.cursor(), notes));
  }

  select(selection: Selection | null): void {
    this.store.setState({ selection });
  }

  /** Of many Raft groups on the same machines: from now on everything shows this one, from 1. */
  chooseRegion(region: number): void {
    if (!this.#run.look(region)) return;
    this.store.setState({ region: this.#run.region, selection: null });
    // It has moments of its own.
    this.#player.show(this.#player.cursor(), this.now());
  }

  /** Sets the main view of the stage, which the link keeps. Null leaves the choice to the scenario. */
  chooseView(view: StageView | null): void {
    this.store.setState({ view });
    this.#publish();
  }

  dismissNotice(): void {
    this.store.setState({ notice: null });
  }

  /**
   * What stands on that node's disk at the frame shown. The run is made again for it: ask when something changed, not every moment.
   * Undefined before the node's first start, and as soon as `isWanted` says no.
   */
  async disk(node: NodeId, isWanted: () => boolean = () => true): Promise<DiskPicture | undefined> {
    return (await this.#run.past(this.#player.cursor(), isWanted))?.pictureOf(node);
  }

  /**
   * The node's directory as files that etcd could read: what is durable at the frame shown. At the head of a live run it comes from the
   * machine itself. Undefined before the node's first start, or when its machine cannot say.
   */
  async exportDisk(node: NodeId): Promise<readonly DirectoryFile[] | undefined> {
    let files: DiskFiles | undefined;
    await this.#turns.take(async () => {
      if (this.#player.isAtHead()) files = await this.#run.world().filesOf(node);
      else files = (await this.#run.past(this.#player.cursor(), () => true))?.durableFiles().get(node);
    });
    return files && directoryOf(files);
  }

  /**
   * The frames that would follow at once if the command were done after the frame shown; a copy of the run makes them. Undefined when
   * another frame is shown before they are known, or something else is asked.
   */
  preview(command: Command): Promise<readonly Frame[] | undefined> {
    const cursor = this.#player.cursor();
    return this.#previewer.of(this.#run.inRegion(command), cursor, Math.floor(this.now()), () => this.#player.cursor() === cursor);
  }

  upcoming(): Upcoming | undefined {
    return this.#run.upcoming(this.#player.cursor());
  }

  /** What is open, with all that was done so far; the same object until something is done. */
  scenario(): Scenario {
    return this.#run.scenario();
  }

  /** The cluster of the scenario that is open; the same object until another one is opened. */
  setup(): ClusterSetup {
    return this.#run.setup();
  }

  /** What there is to tell of the run so far, ascending by frame; the same list until something is added. */
  moments(): readonly Moment[] {
    return this.#run.frames().moments();
  }

  /** Resolves when no work is pending: every act, step and opening asked for so far has been done. */
  async settled(): Promise<void> {
    await this.#turns.idle();
    await this.#keeper.ready();
  }

  dispose(): void {
    this.store.setState({ playing: false });
    for (const stopIt of this.#stops) stopIt();
    this.#keeper.dispose();
    this.#run.dispose();
    this.#edges.lease?.release();
  }

  #isMine(): boolean {
    return this.#edges.lease?.isMine() ?? true;
  }

  /** What changes the run, or what is open; only looking is free while another tab has it. */
  #change(work: () => Promise<void> | void): Promise<void> {
    return this.#turns.take(() => (this.#isMine() ? work() : stop(this.store, 'other-tab')));
  }

  /** As `#change`, to open another run. A newer wish ends the older one, whether it waits or is being made. */
  #openNext(work: () => Promise<void>): Promise<void> {
    this.#run.leave('outdated');
    this.#opened += 1;
    const mine = this.#opened;
    return this.#change(() => (mine === this.#opened ? work() : undefined));
  }

  /** The other tab is gone: this one goes on where that one was, and still looks where it looked. */
  async #takeOver(): Promise<void> {
    const { notice } = this.store.getState();
    const saved = this.#edges.slot.read();
    const cursor = this.#player.cursor();
    const now = this.now();
    if (saved !== undefined) await this.#restore({ ...saved, cursor: Math.min(cursor, saved.head), now });
    update(this.store, { access: 'write' });
    // What became of the disks matters more.
    if (this.store.getState().notice === notice) notify(this.store, 'tab-taken-over', '');
  }

  async #openFirst(): Promise<void> {
    await this.#edges.lease?.decided;
    const saved = this.#edges.slot.read();
    const address = this.#edges.address.read();
    if (saved !== undefined && (address === '' || saved.addresses.includes(address)) && (await this.#restore(saved))) {
      if (this.#isMine()) return;
      update(this.store, { access: 'look' });
      return notify(this.store, 'other-tab', '');
    }
    // Another run than the one that the other tab has.
    await this.#edges.lease?.startAnew();
    const link = address === '' ? undefined : await this.#links.decodeAddress(address, this.#edges.slot.runs);
    if (link?.ok === true) {
      await this.#run.begin(link.value.scenario);
      await this.#open(link.value.scenario, link.value.step);
      return applyLinkContent(this, link.value);
    }
    await this.#open(openingScenario(), lastBoot(openingScenario()));
    this.#start = this.#player.cursor();
    this.store.setState({ isFirst: link === undefined });
    if (link?.ok === false) notify(this.store, `link.${link.problem.code}`, link.problem.detail);
  }

  /** The part that reads links is not here: the address is opened when it is, unless something else is open by then. */
  #openLater(error: unknown): never {
    const [address, opened] = [this.#edges.address.read(), this.#opened];
    void this.#links.whenAvailable(address).then(() => (opened === this.#opened ? this.#arrive(address) : undefined));
    throw error;
  }

  /** Comes back to where the person was before a reload; false when the save cannot be read. */
  async #restore(saved: Saved): Promise<boolean> {
    const link = await this.#links.decodeAddress(saved.link, this.#edges.slot.runs);
    if (!link.ok || saved.head > LIMITS.frames) return false;
    const { scenario } = link.value;
    if (this.store.getState().status === 'opening') await this.#run.begin(scenario);
    const run = await this.#run.make(scenario, saved.head, 'partly');
    if (run === undefined) return true;
    this.#run.take(run);
    this.store.setState({ speed: clampSpeed(saved.speed) });
    applyLinkContent(this, link.value);
    await this.#futures.comeBack(saved.branches ?? []);
    this.#keepRest(scenario, saved.head);
    if (saved.live) await this.#run.comeBack();
    this.#player.show(Math.floor(saved.cursor), saved.now);
    return true;
  }

  /** The address bar shows another link: somebody has put it there, or gone back to it. */
  #arrive(fragment: string): Promise<void> {
    return this.#openNext(async () => {
      await this.#openLink(fragment, false);
      this.#publish();
      await this.#keeper.ready();
      this.#keeper.flush();
    });
  }

  /** `turns`: the present run stays behind in the browser's history. */
  async #openLink(fragment: string, turns: boolean): Promise<void> {
    const link = await this.#links.decodeAddress(fragment, this.#edges.slot.runs);
    if (!link.ok) return notify(this.store, `kept.link.${link.problem.code}`, link.problem.detail);
    await this.#replace(link.value.scenario, link.value.step, turns);
    applyLinkContent(this, link.value);
  }

  /** Another scenario takes the place of this one; undo brings this one back. */
  async #replace(scenario: Scenario, step: FrameNumber | undefined, turns = true): Promise<void> {
    this.store.setState({ playing: false, notice: null });
    const before = this.#futures.here();
    const isOther = scenario.name !== this.#run.scenario().name;
    const leave = async () => {
      if (turns) await this.#keeper.turnPage();
      // Each opens at its own pace; the same with another seed keeps the one chosen.
      this.chooseRegion(1);
      this.store.setState({ selection: null, bookmarks: [], ...(isOther && { speed: SPEED.initial, tempo: 1, view: null }) });
      this.#run.restLocally();
      this.#futures.leave(before);
    };
    if (await this.#open(scenario, step, leave)) this.#publish();
  }

  /**
   * Shows a scenario at a step. Without one, a preset opens at its first scene and any other run when its machines have booted; then nothing happens until the first election, so the playhead stands
   * just before it. Machines stay local until somebody plays or acts. `leave`: what must be done before the run that is open goes. False: the
   * new one took long, and something else is wanted now.
   */
  async #open(scenario: Scenario, wanted: FrameNumber | undefined, leave?: () => Promise<void>): Promise<boolean> {
    const step = wanted ?? (await this.#links.presetStart(scenario)) ?? lastBoot(scenario);
    const run = await this.#run.make(scenario, step, 'partly');
    if (run === undefined) return false;
    await leave?.();
    this.#run.take(run);
    this.#keepRest(scenario, step);
    const frame = this.frame(step);
    this.#start = undefined;
    this.#player.show(frame.number, frame.time);
    if (wanted === undefined) this.#start = frame.number;
    const next = this.upcoming();
    if (frame.event.type === 'boot' && next !== undefined) this.#player.show(frame.number, next.time - LEAD_IN);
    return true;
  }

  /** A run that was left before all its acts were done: the whole stays as a branch. */
  #keepRest(scenario: Scenario, head: FrameNumber): void {
    if (!this.#run.isStopped() || this.#run.scenario() === scenario) return;
    this.#futures.keep({ ...this.#futures.here(), scenario, head, cursor: head, now: 0 });
  }

  /** Tells panels, address and save where we are. */
  #publish(): void {
    const scenario = this.#run.scenario();
    // Undo may have come back to a cluster with fewer.
    this.chooseRegion(this.#run.region);
    const head = this.#run.head();
    const cursor = this.#player.cursor();
    if (cursor !== this.#start || this.store.getState().playing) this.#start = undefined;
    update(this.store, {
      isAtStart: this.#start !== undefined,
      cursor,
      head,
      canUndo: this.#futures.canUndo(),
      canRedo: this.#futures.canRedo(),
      name: scenario.name,
      seed: scenario.seed,
      acts: scenario.acts.length,
    });
    const { speed, region, view, breakpoints, bookmarks } = this.store.getState();
    const link = { scenario, region, view: view ?? undefined, breakpoints, bookmarks };
    this.#keeper.note({ ...link, cursor, head, now: this.now(), speed, live: this.#run.isLive(), branches: this.branches() });
  }

  #finish(): void {
    this.#publish();
    update(this.store, { status: 'ready' });
  }

  /** A broken invariant of our own code ends the session's work with a notice, not in silence. */
  #fail(error: unknown): void {
    this.#publish();
    if (error instanceof NotFetched) {
      update(this.store, { status: 'ready' });
      return notify(this.store, 'not-fetched', '');
    }
    update(this.store, { status: 'failed' });
    stop(this.store, 'internal', String(error));
  }
}
