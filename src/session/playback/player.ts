/**
 * Moves the playhead: play, pause, step and seek.
 *
 * The playhead is a virtual time; the frame shown is the last one at or before it. It lies between two events only during playback, so that
 * a paused step has one picture however it was reached. Looking at known frames never waits; new ones are made in the session's queue.
 */

import type { StoreApi } from 'zustand/vanilla';
import { writeBreakpoint } from '#scenario';
import type { FrameNumber, RegionScene, VirtualTime } from '#sim';
import type { Run } from '../run/run.ts';
import type { Animate } from '../state/scheduler.ts';
import { type SessionState, stop, stopAtQuietEnd, update } from '../state/store.ts';
import type { TaskQueue } from '../state/task-queue.ts';
import type { Breakpoints } from './breakpoints.ts';
import type { Pacer } from './pacer.ts';
import type { Partner } from './partner.ts';
import { advance, clampSpeed, pictureOf } from './playhead.ts';
import { publishNarration } from './publish-narration.ts';
import { type SceneSource, UNSETTLED } from './replay-pacer.ts';
import type { NotedScene } from './scene-pacer.ts';
import { violationNotice } from './stop-condition.ts';

/** Events made in one go before whoever else waits in the queue gets a turn. */
const EVENTS_PER_TURN = 100;

/** While play waits for the machines, panels are drawn at one of so many animation frames: every answer waits for the drawing. */
const PICTURES_BEHIND = 4;

/** After a node's boot, the playhead rests this long before the next event, so that playback does not begin with a long wait. */
const LEAD_IN: VirtualTime = 20_000;

export interface PlayOptions {
  readonly byMeaning?: boolean;
  readonly tempo?: number;
  readonly headlineLetters?: number;
  readonly sentenceLetters?: number;
  /** The frame of the first scene. */
  readonly from?: FrameNumber;
  /** All scenes, at which the step buttons stop too. */
  readonly scenes?: readonly RegionScene[];
  /** The scenes at which Auto speed holds until their notes have been read. */
  readonly notedScenes?: readonly NotedScene[];
  /** The scenes of the user's commands. */
  readonly sceneSource?: SceneSource;
}

export interface StartOptions {
  /** The user's own Play leaves the scene shown at once, and stops at the last scene. */
  readonly isByUser?: boolean;
  /** Playback stops at the next scene of the user's commands, whose frame may not be known yet. */
  readonly stopsAtScene?: boolean;
}

export interface PlayerContext {
  readonly run: Run;
  readonly pacer: Pacer;
  readonly store: StoreApi<SessionState>;
  readonly queue: TaskQueue;
  readonly breakpoints: Breakpoints;
  /** Publishes the position to the store, the address bar and the saved state. */
  readonly publish: () => void;
}

export class Player {
  readonly #run: Run;
  readonly #store: StoreApi<SessionState>;
  readonly #queue: TaskQueue;
  readonly #breakpoints: Breakpoints;
  /** Publishes the position to the store, the address bar and the saved state. */
  readonly #onMove: () => void;
  #now: VirtualTime = 0;
  /** What `store.cursor` will be told at the next publishing; ahead of it within one tick. */
  #cursor: FrameNumber = 0;
  #extending = false;
  /** Consecutive animation frames in which the position was not published. */
  #skippedUpdates = 0;
  /** Virtual time up to which play asks for events. */
  #wanted: VirtualTime = 0;
  /** Incremented by every navigation request. A search ends when it changes. */
  #requestCount = 0;

  readonly #pacer: Pacer;
  /** The last frame that play may show now. */
  #frameLimit: FrameNumber = Number.MAX_SAFE_INTEGER;
  /** Where play stops by itself; infinite: nowhere. */
  #until: FrameNumber = Number.POSITIVE_INFINITY;
  #isByUser = false;

  /** Set during a comparison. */
  partner: Partner | undefined;
  /** In a comparison, the paused playhead can rest after its frame, at an event of the second run. Every move resets it. */
  restsAt: VirtualTime = 0;

  constructor({ run, pacer, store, queue, breakpoints, publish }: PlayerContext) {
    this.#pacer = pacer;
    this.#run = run;
    this.#breakpoints = breakpoints;
    this.#store = store;
    this.#queue = queue;
    this.#onMove = publish;
  }

  /** The frame shown; never beyond the head, also when the run has just been made again and is shorter. */
  cursor(): FrameNumber {
    return Math.min(this.#cursor, this.#run.head());
  }

  /** The playhead's virtual time in microseconds. During playback it lies between frames and is not whole. */
  now(): VirtualTime {
    return this.#isPlaying() ? this.#now : this.#restingTime();
  }

  #restingTime(): VirtualTime {
    const frames = this.#run.frames();
    const { number, time, event } = frames.at(this.cursor());
    const next = this.isAtHead() ? this.#run.horizon() : frames.at(number + 1).time;
    // A first visit watches the timers run down while it reads the introduction.
    const { sentenceLetters = 0 } = this.#store.getState();
    const leadsIn = event.type === 'boot' && Number.isFinite(next) && sentenceLetters === 0;
    return Math.max(this.restsAt, leadsIn ? Math.max(time, next - LEAD_IN) : time);
  }

  isAtHead(): boolean {
    return this.cursor() === this.#run.head();
  }

  /** See `Session.play`. */
  play(until: FrameNumber = Number.POSITIVE_INFINITY, { isByUser = false, stopsAtScene = false }: StartOptions = {}): void {
    this.#requestCount += 1;
    this.#until = until;
    this.#isByUser = isByUser;
    this.#pacer.replay.isBoundForScene = stopsAtScene;
    const isStart = !this.#isPlaying();
    if (isStart) {
      this.#now = this.#restingTime();
      this.restsAt = 0;
      this.#pacer.resume(this.cursor(), this.#now, isByUser);
    }
    this.#pacer.setHasDestination(Number.isFinite(until) || stopsAtScene, this.cursor(), this.#now);
    if (isStart) publishNarration(this.#store, this.#pacer.playingAt(this.cursor()));
    this.#store.setState({ playing: true, notice: null, steppedFrom: null, isStepping: false });
    void this.#queue.enqueue(() => this.#run.goLive());
  }

  /** Call it after a new command, which gets the pace of a live run. */
  endReplay(): void {
    this.#pacer.replay.goLive();
    this.dropDestination();
  }

  /** Call it when the run's commands have changed. The scene to which playback was going belonged to the earlier run. */
  dropDestination(): void {
    this.#until = Number.POSITIVE_INFINITY;
    this.#pacer.replay.isBoundForScene = false;
    this.#pacer.setHasDestination(false, this.cursor(), this.#now);
  }

  /** Ends a search. */
  interrupt(): void {
    this.#requestCount += 1;
  }

  /** Also ends a search. */
  pause(): void {
    this.interrupt();
    this.#store.setState({ playing: false });
    this.#onMove();
  }

  /** Returns a function that is true until the user asks for another move, such as Play, Pause or a seek. */
  watchForOtherMoves(): () => boolean {
    const count = this.#requestCount;
    return () => count === this.#requestCount;
  }

  setScenes({ from, notedScenes, sceneSource }: PlayOptions): void {
    if (sceneSource !== undefined) this.#pacer.replay.source = sceneSource;
    if (from !== undefined) this.#pacer.setFirstScene(from);
    if (notedScenes !== undefined) this.#pacer.setNotedScenes(notedScenes);
  }

  setSpeed(microsPerSecond: number): void {
    this.#store.setState({ speed: clampSpeed(microsPerSecond) });
    this.#onMove();
  }

  /** Shows that frame (clamped to 0..head) and stops there. No simulation, no worker. */
  seek(number: FrameNumber, steppedFrom: FrameNumber | null = null): void {
    this.#requestCount += 1;
    this.#store.setState({ playing: false });
    const frame = this.#run.frames().at(Math.floor(number));
    this.show(frame.number, frame.time, steppedFrom);
  }

  /**
   * The first frame after `from`, up to `to`, at which time has to stop: a property breaks, or a breakpoint fires. Whoever watches is told
   * which; undefined when nothing stops it.
   */
  stopWithin(from: FrameNumber, to: FrameNumber): FrameNumber | undefined {
    const frames = this.#run.frames();
    const broken = frames.firstBroken(from, to);
    const hit = this.#breakpoints.firstFired(frames, from, broken?.number ?? to);
    if (hit !== undefined) {
      this.#breakpoints.hit(hit.fired);
      stop(this.#store, 'breakpoint', writeBreakpoint(hit.fired.breakpoint));
    }
    if (broken !== undefined && (hit === undefined || hit.frame === broken)) stop(this.#store, violationNotice(broken));
    return (hit?.frame ?? broken)?.number;
  }

  /** Puts the playhead on a frame. During playback it continues from `now`, if that is later than the frame. */
  show(cursor: FrameNumber, now: VirtualTime, steppedFrom: FrameNumber | null = null): void {
    this.restsAt = 0;
    update(this.#store, steppedFrom === null ? { steppedFrom } : { steppedFrom, isStepping: true });
    const frame = this.#run.frames().at(cursor);
    this.#cursor = frame.number;
    this.#now = Math.max(frame.time, now);
    this.#pacer.begin(this.#cursor, this.#now);
    publishNarration(this.#store, this.#isPlaying() ? this.#pacer.playingAt(this.#cursor) : this.#pacer.telling(this.#cursor));
    this.#onMove();
  }

  /** Takes animation frames while it plays, and none while it is paused, so that the browser can rest. Returns how to stop. */
  animateBy(animate: Animate): () => void {
    let end: (() => void) | undefined;
    const follow = (playing: boolean) => {
      if (playing) end ??= animate((realMillis) => this.#tick(realMillis));
      else {
        end?.();
        end = undefined;
      }
    };
    const unsubscribe = this.#store.subscribe(() => follow(this.#isPlaying()));
    return () => {
      unsubscribe();
      follow(false);
    };
  }

  /** One animation frame of play: the playhead flows, but never past an event that has not happened yet; time waits for machines. */
  #tick(realMillis: number): void {
    const state = this.#store.getState();
    const { status, speed, byMeaning, tempo, telling } = state;
    if (!this.#isPlaying() || status !== 'ready') return;
    const seconds = pictureOf(realMillis) * tempo;
    const led = this.partner?.lead(seconds);
    if (led !== undefined) this.#frameLimit = Number.MAX_SAFE_INTEGER;
    const reach = byMeaning && led === undefined ? this.#pacer.advance(this.cursor(), this.#now, seconds, state) : undefined;
    if (reach !== undefined) this.#frameLimit = reach.most;
    const paced = reach && (this.partner?.pace(reach.time, reach.calm, seconds) ?? reach.time);
    const wanted = led ?? paced ?? advance(this.#now, realMillis, speed);
    this.#advanceTo(Math.min(wanted, this.#run.horizon()));
    if (reach !== undefined) publishNarration(this.#store, this.#pacer.arrive(this.#cursor, reach));
    if (reach !== undefined && this.#isByUser && this.#pacer.isAtConclusion()) update(this.#store, { playing: false });
    const isBehind = this.#extending;
    if (wanted >= this.#run.horizon()) this.#extend(wanted);
    else if (this.#run.horizon() === Number.POSITIVE_INFINITY && this.isAtHead()) stopAtQuietEnd(this.#store, this.#run.frames().last());
    const isNews = !this.#isPlaying() || this.#store.getState().telling !== telling;
    this.#skippedUpdates = isBehind && !isNews ? (this.#skippedUpdates + 1) % PICTURES_BEHIND : 0;
    if (this.#skippedUpdates === 0) this.#onMove();
    this.partner?.follow();
  }

  /** Moves the playhead forward to `time`, but not beyond a frame at which time has to stop. */
  #advanceTo(time: VirtualTime): void {
    const frames = this.#run.frames();
    const { byMeaning } = this.#store.getState();
    const { replay } = this.#pacer;
    const scene = (byMeaning || replay.isBoundForScene ? replay.comingScene(this.cursor())?.frame : undefined) ?? UNSETTLED;
    const until = replay.isBoundForScene ? scene : this.#until;
    const most = byMeaning ? Math.min(this.#frameLimit, until, scene) : until;
    const next = Math.max(this.cursor(), Math.min(frames.numberAt(time), most));
    const stopped = this.stopWithin(this.cursor(), next);
    this.#cursor = stopped ?? next;
    const end = frames.head() > next ? frames.at(next + 1).time : Number.POSITIVE_INFINITY;
    this.#now = stopped === undefined ? Math.max(this.#now, Math.min(time, end)) : frames.at(stopped).time;
    if (this.#cursor >= until) this.#store.setState({ playing: false });
  }

  /** Lets the world go on until `wanted`; at most one such work is in the queue. */
  #extend(wanted: VirtualTime): void {
    this.#wanted = wanted;
    if (this.#extending) return;
    this.#extending = true;
    void this.#queue
      .enqueue(() => this.#playOn())
      .then(() => {
        this.#extending = false;
      });
  }

  async #playOn(): Promise<void> {
    for (let made = 0; made < EVENTS_PER_TURN && (made === 0 || !this.#queue.hasWaiting()); made += 1) {
      if (!this.#isPlaying() || this.#run.horizon() > this.#wanted || (await this.#run.step()) !== 'stepped') break;
      const { time } = this.#run.frames().last();
      if (this.#isPlaying()) this.#advanceTo(time);
    }
    if (this.#isPlaying()) this.#advanceTo(Math.min(this.#wanted, this.#run.horizon()));
  }

  #isPlaying(): boolean {
    return this.#store.getState().playing;
  }
}
