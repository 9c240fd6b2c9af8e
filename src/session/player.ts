/**
 * How a person moves through time: play, pause, step, seek.
 *
 * The playhead is a virtual time; the frame shown is the last one at or before it. Looking at known frames never waits; new ones
 * are made in the session's queue.
 */

import type { StoreApi } from 'zustand/vanilla';
import { writeBreakpoint } from '#scenario';
import type { Frame, FrameNumber, Moment, VirtualTime } from '#sim';
import type { Breakpoints } from './breakpoints.ts';
import type { SessionEdges } from './edges.ts';
import { type Film, isSame, type Telling } from './film.ts';
import { advance, clampSpeed, pictureOf } from './playhead.ts';
import type { Run } from './run.ts';
import { notify, type SessionState, stop, update } from './store.ts';
import type { Turns } from './turns.ts';

/** True at a frame; `previous` is the one before it. */
export type FrameTest = (previous: Frame, frame: Frame) => boolean;

/** What a person wants to see next. */
export interface Errand {
  /** What the notice names when it does not come. */
  readonly name: string;
  readonly happens: FrameTest;
  /** How much virtual time it may take; by default SEARCH. */
  readonly within?: VirtualTime;
}

/** How far ahead something is looked for: no timeout of a sensible cluster is near it. Virtual time. */
const SEARCH: VirtualTime = 60_000_000;

/** Events made before the screen is told how far a search has come. */
const EVENTS_PER_REPORT = 50;

/** Events made in one go before whoever else waits in the queue gets a turn. */
const EVENTS_PER_TURN = 100;

/** While play waits for the machines, panels are drawn at one of so many animation frames: every answer waits for the drawing (DECISIONS 136). */
const PICTURES_BEHIND = 4;

export class Player {
  readonly #run: Run;
  readonly #store: StoreApi<SessionState>;
  readonly #turns: Turns;
  readonly #breakpoints: Breakpoints;
  /** Panels, address and save are told where we are. */
  readonly #moved: () => void;
  #now: VirtualTime = 0;
  /** What `store.cursor` will be told at the next publishing; ahead of it within one tick. */
  #cursor: FrameNumber = 0;
  #extending = false;
  /** Animation frames in a row at which the panels were told nothing. */
  #leftOut = 0;
  /** Virtual time up to which play asks for events. */
  #wanted: VirtualTime = 0;
  /** Counts what a person has asked for; a search ends when something else is asked. */
  #asked = 0;

  readonly #film: Film;
  /** The last frame that play may show now. */
  #most: FrameNumber = Number.MAX_SAFE_INTEGER;
  /** Where play stops by itself; infinite: nowhere. */
  #until: FrameNumber = Number.POSITIVE_INFINITY;

  constructor(run: Run, film: Film, store: StoreApi<SessionState>, turns: Turns, breakpoints: Breakpoints, moved: () => void) {
    this.#film = film;
    this.#run = run;
    this.#breakpoints = breakpoints;
    this.#store = store;
    this.#turns = turns;
    this.#moved = moved;
  }

  /** The frame shown; never beyond the head, also when the run has just been made again and is shorter. */
  cursor(): FrameNumber {
    return Math.min(this.#cursor, this.#run.head());
  }

  /** Virtual time of the playhead, microseconds, between frames; not whole. */
  now(): VirtualTime {
    return this.#now;
  }

  isAtHead(): boolean {
    return this.cursor() === this.#run.head();
  }

  /** `until`: the frame at which it stops by itself. */
  play(until: FrameNumber = Number.POSITIVE_INFINITY): void {
    this.#asked += 1;
    this.#until = until;
    this.#store.setState({ playing: true, notice: null });
    if (this.#run.isResting()) void this.#turns.take(() => this.#run.goLive());
  }

  /** Ends a search. */
  interrupt(): void {
    this.#asked += 1;
  }

  /** Also ends a search. */
  pause(): void {
    this.interrupt();
    this.#store.setState({ playing: false });
    this.#moved();
  }

  /** The next moment worth telling; undefined, with a notice, when none is to come by itself, and when something else was asked meanwhile. */
  async nextMoment(): Promise<Moment | undefined> {
    const [cursor, asked] = [this.cursor(), this.#asked];
    const found = await this.#film.after(cursor, this.#now);
    if (this.#asked !== asked || this.cursor() !== cursor) return undefined;
    if (found === undefined) notify(this.#store, 'calm', '');
    return found;
  }

  previousMoment(): void {
    this.seek(this.#film.before(this.cursor())?.frame ?? 0);
  }

  tellFrom(frame: FrameNumber): void {
    this.#film.tellFrom(frame);
  }

  setSpeed(microsPerSecond: number): void {
    this.#store.setState({ speed: clampSpeed(microsPerSecond) });
    this.#moved();
  }

  /** One event forward; at the head it is made. */
  async next(): Promise<void> {
    if (!this.isAtHead()) return this.seek(this.#passOthers(1));
    return this.#turns.take(async () => {
      if (!this.isAtHead()) return this.seek(this.#passOthers(1));
      const last = this.#run.head() + EVENTS_PER_TURN;
      let result = await this.#run.step();
      while (result === 'stepped' && this.#isElsewhere(this.#run.head()) && this.#run.head() < last) result = await this.#run.step();
      if (result !== 'quiet') this.seek(this.#run.head());
      await this.#run.goLive();
    });
  }

  /** One event back. */
  previous(): void {
    this.seek(this.#passOthers(-1));
  }

  /** The next frame that way in which something happens in the region that is looked at. */
  #passOthers(way: 1 | -1): FrameNumber {
    let number = this.cursor() + way;
    while (number > 0 && number < this.#run.head() && this.#isElsewhere(number)) number += way;
    return number;
  }

  #isElsewhere(number: FrameNumber): boolean {
    return this.#run.frames().at(number).event.type === 'elsewhere';
  }

  /** Shows that frame (clamped to 0..head) and stops there. No simulation, no worker. */
  seek(number: FrameNumber): void {
    this.#asked += 1;
    this.#store.setState({ playing: false });
    const frame = this.#run.frames().at(Math.floor(number));
    this.show(frame.number, frame.time);
  }

  /**
   * Goes forward to the first frame at which it happens: known frames are looked through at once, then events are made until it comes.
   * Where it does not come in time, the playhead stays at the end and a notice says so. Anything else that is asked for ends the search.
   */
  async runUntil(errand: Errand): Promise<void> {
    this.#store.setState({ playing: false, notice: null });
    if (this.#findForward(errand)) return;
    this.#asked += 1;
    const mine = this.#asked;
    await this.#turns.take(() => this.#search(errand, () => mine === this.#asked));
  }

  /** Goes back to the last frame before this one at which it happened; a notice when there is none. */
  runBack({ name, happens }: Errand): void {
    this.#asked += 1;
    this.#store.setState({ playing: false, notice: null });
    const frames = this.#run.frames();
    let number = this.cursor() - 1;
    while (number > 0 && !happens(frames.at(number - 1), frames.at(number))) number -= 1;
    if (number <= 0) return notify(this.#store, 'not-before', name);
    this.seek(number);
  }

  /** True when the search ends among the frames that are known. */
  #findForward({ happens }: Errand): boolean {
    const frames = this.#run.frames();
    const from = this.cursor();
    let number = from + 1;
    while (number <= frames.head() && !happens(frames.at(number - 1), frames.at(number))) number += 1;
    const stopped = this.#stopWithin(from, Math.min(number, frames.head()));
    if (stopped !== undefined) this.seek(stopped);
    else if (number <= frames.head()) this.seek(number);
    return stopped !== undefined || number <= frames.head();
  }

  async #search(errand: Errand, goesOn: () => boolean): Promise<void> {
    if (!goesOn() || this.#findForward(errand)) return;
    const until = this.#run.frames().last().time + (errand.within ?? SEARCH);
    update(this.#store, { lookingFor: errand.name });
    await this.#run.goLive();
    const found = await this.#makeUntil(errand.happens, until, goesOn);
    update(this.#store, { lookingFor: null });
    if (!goesOn()) return;
    this.seek(this.#run.head());
    if (!found && this.#store.getState().notice === null) notify(this.#store, 'not-within', errand.name);
  }

  /** Makes events until one is as wanted; false when none was up to `until`, or something else stopped the search. */
  async #makeUntil(happens: FrameTest, until: VirtualTime, goesOn: () => boolean): Promise<boolean> {
    for (let made = 1; goesOn(); made += 1) {
      const due = this.#run.horizon();
      if (Number.isFinite(due) && due > until) return false;
      const result = await this.#run.step();
      const frames = this.#run.frames();
      const head = frames.head();
      if (result === 'quiet') return false;
      if (result === 'stepped') {
        const stopped = goesOn() && this.#stopWithin(head - 1, head) !== undefined;
        if (stopped || happens(frames.at(head - 1), frames.last())) return true;
      }
      if (made % EVENTS_PER_REPORT === 0) this.#moved();
      await this.#run.breathe();
    }
    return false;
  }

  /**
   * The first frame after `from`, up to `to`, at which time has to stop: a property breaks, or a breakpoint fires. Whoever watches is told
   * which; undefined when nothing stops it.
   */
  #stopWithin(from: FrameNumber, to: FrameNumber): FrameNumber | undefined {
    const frames = this.#run.frames();
    const broken = frames.firstBroken(from, to);
    const hit = this.#breakpoints.firstFired(frames, from, broken?.number ?? to);
    if (hit !== undefined) {
      this.#breakpoints.hit(hit.fired);
      stop(this.#store, 'breakpoint', writeBreakpoint(hit.fired.breakpoint));
    }
    if (broken !== undefined && (hit === undefined || hit.frame === broken)) stop(this.#store, 'violation');
    return (hit?.frame ?? broken)?.number;
  }

  /** Puts the playhead on a frame, at `now` if that is later than the frame. Play goes on from there. */
  show(cursor: FrameNumber, now: VirtualTime): void {
    const frame = this.#run.frames().at(cursor);
    this.#cursor = frame.number;
    this.#now = Math.max(frame.time, now);
    this.#film.begin(this.#cursor, this.#now);
    this.#tell(this.#film.telling(this.#cursor));
    this.#moved();
  }

  /** Takes animation frames while it plays, and none while it is paused, so that the browser can rest. Returns how to stop. */
  animateBy(animate: SessionEdges['animate']): () => void {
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
    const { status, speed, byMeaning, tempo, telling } = this.#store.getState();
    if (!this.#isPlaying() || status !== 'ready') return;
    const reach = byMeaning ? this.#film.advance(this.cursor(), this.#now, pictureOf(realMillis) * tempo) : undefined;
    if (reach !== undefined) this.#most = reach.most;
    const wanted = reach?.time ?? advance(this.#now, realMillis, speed);
    this.#flow(Math.min(wanted, this.#run.horizon()));
    if (reach !== undefined) this.#tell(this.#film.arrive(this.#cursor, reach));
    const isBehind = this.#extending;
    if (wanted >= this.#run.horizon()) this.#extend(wanted);
    else if (this.#run.horizon() === Number.POSITIVE_INFINITY && this.isAtHead()) stop(this.#store, 'quiet');
    const isNews = !this.#isPlaying() || this.#store.getState().telling !== telling;
    this.#leftOut = isBehind && !isNews ? (this.#leftOut + 1) % PICTURES_BEHIND : 0;
    if (this.#leftOut === 0) this.#moved();
  }

  #tell(telling: Telling): void {
    const { telling: told } = this.#store.getState();
    if (isSame(told.moment, telling.moment) && told.leap === telling.leap && told.isPast === telling.isPast && told.calm === telling.calm)
      return;
    this.#store.setState({ telling });
  }

  /** Moves the playhead forward to `time`, but not beyond a frame at which time has to stop. */
  #flow(time: VirtualTime): void {
    const frames = this.#run.frames();
    const most = this.#store.getState().byMeaning ? Math.min(this.#most, this.#until) : this.#until;
    const next = Math.max(this.cursor(), Math.min(frames.numberAt(time), most));
    const stopped = this.#stopWithin(this.cursor(), next);
    this.#cursor = stopped ?? next;
    const end = frames.head() > next ? frames.at(next + 1).time : Number.POSITIVE_INFINITY;
    this.#now = stopped === undefined ? Math.max(this.#now, Math.min(time, end)) : frames.at(stopped).time;
    if (this.#cursor >= this.#until) this.#store.setState({ playing: false });
  }

  /** Lets the world go on until `wanted`; at most one such work is in the queue. */
  #extend(wanted: VirtualTime): void {
    this.#wanted = wanted;
    if (this.#extending) return;
    this.#extending = true;
    void this.#turns
      .take(() => this.#playOn())
      .then(() => {
        this.#extending = false;
      });
  }

  async #playOn(): Promise<void> {
    await this.#run.goLive();
    for (let made = 0; made < EVENTS_PER_TURN && (made === 0 || !this.#turns.isWanted()); made += 1) {
      if (!this.#isPlaying() || this.#run.horizon() > this.#wanted || (await this.#run.step()) !== 'stepped') break;
      const { time } = this.#run.frames().last();
      if (this.#isPlaying() || time <= this.#now) this.#flow(time);
    }
    if (this.#isPlaying()) this.#flow(Math.min(this.#wanted, this.#run.horizon()));
  }

  #isPlaying(): boolean {
    return this.#store.getState().playing;
  }
}
