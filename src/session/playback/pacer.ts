/**
 * Decides how far the playhead moves in one animation frame at Auto speed, and what the page says meanwhile. The player calls `advance`
 * for a plan, moves the playhead, and then calls `arrive`.
 *
 * Playback can stop in two ways. At its goal it pauses, and the user must press Play again. In a hold it keeps playing, but virtual time
 * stands still until a text has been read.
 */

import type { FrameNumber, VirtualTime } from '#sim';
import { type Narration, NO_NARRATION } from '../state/narration.ts';
import { HeadlinePacer } from './headline-pacer.ts';
import type { Lookahead } from './lookahead.ts';
import { momentAt } from './moments.ts';
import { type Goal, includesConclusion, isDestination, NO_LIMIT, type Plan, type Tick, withoutDestination } from './plan.ts';
import type { ShownText } from './reading-time.ts';
import { type Announcement, narrationOf, type ReplayedScene, ReplayedScenes, type SceneSource } from './replayed-scenes.ts';
import { type NotedScene, ScenePacer } from './scene-pacer.ts';

/** If more than `moments` moments precede the first scene, they are not narrated, and are played in `seconds` seconds. */
const PRELUDE = { moments: 6, seconds: 4 };

/**
 * The rules by which playback moves at present.
 *
 * - `prelude`: it hurries through a long preparation, of `length` virtual time, to the first scene.
 * - `announcement`: it names the user's next command, and passes over the idle time before it (`ReplayedScenes`).
 * - `scenes`: it holds at a scene, or is on its way to one (`ScenePacer`).
 * - `headlines`: no scene leads it, so it narrates every moment (`HeadlinePacer`).
 */
type Phase =
  | { readonly type: 'prelude'; readonly length: VirtualTime }
  | { readonly type: 'announcement'; readonly announcement: Announcement }
  | { readonly type: 'scenes' }
  | { readonly type: 'headlines' };

/** The scenes that the page gives to playback. A field that is missing keeps its value. */
export interface PacedScenes {
  /** The frame of the first scene; 0 if there is none. */
  readonly from?: FrameNumber;
  /** The author's scenes at which Auto speed holds until their notes have been read. */
  readonly notedScenes?: readonly NotedScene[];
  /** The scenes of the user's commands. */
  readonly sceneSource?: SceneSource;
}

/**
 * Owns the goal, and chooses the phase. It never moves the playhead itself.
 *
 * Invariants:
 * - `#goal` alone says where playback pauses by itself. Every Play replaces it, and a command, Undo or Redo drops its destination.
 * - The phase is not stored. `#updatePhase` computes it from the cursor and the state of the three parts.
 */
export class Pacer {
  readonly #lookahead: Lookahead;
  readonly #headlines: HeadlinePacer;
  readonly #scenes: ScenePacer;
  readonly #replayed: ReplayedScenes;
  #goal: Goal = { type: 'none' };
  #firstScene: FrameNumber = 0;

  /** `millis` reads the real clock. */
  constructor(lookahead: Lookahead, millis: () => number = () => 0) {
    this.#lookahead = lookahead;
    this.#headlines = new HeadlinePacer(lookahead);
    this.#scenes = new ScenePacer(lookahead, millis);
    this.#replayed = new ReplayedScenes(lookahead);
  }

  setScenes({ from, notedScenes, sceneSource }: PacedScenes): void {
    if (from !== undefined) this.#firstScene = from;
    if (notedScenes !== undefined) this.#scenes.setScenes(notedScenes);
    if (sceneSource !== undefined) this.#replayed.setSource(sceneSource);
  }

  setGoal(goal: Goal, cursor: FrameNumber, now: VirtualTime): void {
    this.#goal = goal;
    this.#scenes.setReplayedScene(undefined);
    // A user who asks for the next scene has finished reading this one.
    if (isDestination(goal)) this.#scenes.depart(cursor, now);
  }

  dropDestination(cursor: FrameNumber, now: VirtualTime): void {
    this.setGoal(withoutDestination(this.#goal), cursor, now);
  }

  /** Returns the frame at which the goal pauses playback, at any speed; `NO_LIMIT` if there is none, or it is not known yet. */
  destination(cursor: FrameNumber): FrameNumber {
    if (this.#goal.type === 'frame') return this.#goal.frame;
    return this.#goal.type === 'next-scene' ? this.replayedSceneFrame(cursor) : NO_LIMIT;
  }

  /** Returns true if playback has reached the last scene, and its goal is to pause there. */
  hasReachedConclusion(): boolean {
    return includesConclusion(this.#goal) && this.#scenes.isAtConclusion();
  }

  /** Returns the frame of the coming scene of the user's commands; `NO_LIMIT` if there is none, or it is not known yet. */
  replayedSceneFrame(cursor: FrameNumber): FrameNumber {
    return this.#replayed.coming(cursor, this.#goal)?.frame ?? NO_LIMIT;
  }

  /** See `Player.endReplay`. */
  endReplay(): void {
    this.#replayed.endReplay();
  }

  /** Call it whenever something other than playback has moved the playhead, such as a seek, a command or Undo. */
  restart(cursor: FrameNumber, now: VirtualTime): void {
    this.#scenes.restart(cursor, now);
    this.#replayed.restart(cursor);
    this.#headlines.restart(cursor, now);
  }

  /** Call it when playback starts after a pause. With `hasRead`, the user has finished reading, so a scene at the cursor gets no hold. */
  resume(cursor: FrameNumber, now: VirtualTime, hasRead: boolean): void {
    this.#scenes.resume(cursor, hasRead);
    this.#replayed.resume(cursor);
    this.#headlines.resume();
    if (hasRead && this.#scenes.isLastNotedScene(cursor)) this.#leaveScenes(cursor, now);
    else this.restart(cursor, now);
  }

  /** Lets `seconds` of real time pass, and returns how far the playhead may move in them. `text` has the lengths of the page's texts. */
  advance(cursor: FrameNumber, now: VirtualTime, seconds: number, text: ShownText = {}): Plan {
    const tick: Tick = { cursor, now, seconds, text };
    const knownUntil = this.#lookahead.look(now);
    // The prelude keeps its speed even if it contains commands of the user that could be announced.
    const phase = this.#preludeAt(cursor) ?? this.#updatePhase(cursor);
    switch (phase.type) {
      case 'prelude':
        return this.#advanceInPrelude(phase.length, tick);
      case 'announcement':
        return this.#replayed.advance(phase.announcement, tick);
      case 'scenes':
        return this.#advanceAmongScenes(tick);
      case 'headlines':
        return this.#advanceAmongHeadlines(tick, knownUntil);
    }
  }

  /**
   * Returns the narration for the frame that the playhead has reached during playback, and begins a hold if one is due there. There is no
   * plan if playback starts at this frame, or a command or Undo has led to it.
   */
  arrive(cursor: FrameNumber, plan?: Plan): Narration {
    const phase = this.#updatePhase(cursor);
    if (phase.type === 'announcement') return narrationOf(phase.announcement);
    if (phase.type === 'scenes') return this.#scenes.arrive(cursor);
    if (plan === undefined) return this.#headlines.narrationAt(cursor);
    // The moments of the prelude pass without their headlines.
    const moment = phase.type === 'prelude' ? plan.narration.moment : momentAt(this.#lookahead.moments(), cursor);
    return this.#headlines.arrive(cursor, moment, plan);
  }

  /** Returns the narration for a frame that is shown while playback is paused. */
  pausedNarration(cursor: FrameNumber): Narration {
    return this.#headlines.narrationAt(cursor);
  }

  /** Brings the replay up to date with the cursor, and returns the phase that then applies. */
  #updatePhase(cursor: FrameNumber): Phase {
    this.#followReplay(cursor);
    const announcement = this.#replayed.announcement();
    if (announcement !== undefined) return { type: 'announcement', announcement };
    return this.#preludeAt(cursor) ?? { type: this.#scenes.isActive(cursor) ? 'scenes' : 'headlines' };
  }

  /** Returns the prelude if the cursor is in it. It reaches from the start of playback to the first scene. */
  #preludeAt(cursor: FrameNumber): Phase | undefined {
    if (cursor >= this.#firstScene) return undefined;
    const startTime = this.#headlines.startTime();
    const moments = this.#lookahead.moments().filter(({ frame, time }) => frame < this.#firstScene && time > startTime);
    const length = this.#lookahead.timeOf(this.#firstScene) - startTime;
    return moments.length > PRELUDE.moments && length > 0 ? { type: 'prelude', length } : undefined;
  }

  /**
   * A scene of the user's commands is replayed as an announcement, then the headlines of its events, and then a hold at the scene.
   * This method begins and ends the announcement, and hands the scene to `ScenePacer` once the playhead has reached it.
   */
  #followReplay(cursor: FrameNumber): void {
    // This comes first, because `restart` would count a scene at the cursor as passed.
    const reached = this.#replayed.takeSceneAt(cursor, this.#goal);
    const announced = this.#replayed.announcement()?.scene;
    if (announced !== undefined && cursor >= announced.start) this.restart(cursor, this.#lookahead.timeOf(cursor));
    if (reached !== undefined) this.#scenes.setReplayedScene(reached);
    else if (this.#replayed.announcement() === undefined) this.#approachComingScene(cursor);
  }

  #approachComingScene(cursor: FrameNumber): void {
    const scene = this.#replayed.coming(cursor, this.#goal);
    if (scene === undefined) return;
    if (this.#canAnnounce(scene, cursor)) this.#replayed.announce(scene);
    // Next scene leaves out the headlines on the way, as it does between an author's scenes. It pauses on arrival, so no hold is needed.
    // In Manual it keeps them, because the order of the deliveries is what the scene shows.
    else if (this.#goal.type === 'next-scene' && !scene.isManual) this.#scenes.setReplayedScene({ frame: scene.frame, letters: 0 });
  }

  /** Returns true if the scene's first command lies ahead, and nothing before it remains to be told. */
  #canAnnounce({ start, followsResult }: ReplayedScene, cursor: FrameNumber): boolean {
    if (cursor >= start || this.#scenes.isActive(cursor)) return false;
    return followsResult || this.#headlines.isIdle(cursor, start - 1);
  }

  #advanceInPrelude(length: VirtualTime, { now, seconds }: Tick): Plan {
    // The narration says that playback is fast-forwarding through `length` of virtual time.
    const narration = { ...NO_NARRATION, leap: length, isPast: true, isPrelude: true };
    return { time: now + (length / PRELUDE.seconds) * seconds, lastFrame: this.#firstScene, narration };
  }

  #advanceAmongScenes(tick: Tick): Plan {
    const { cursor, now } = tick;
    const reach = this.#scenes.advance(tick);
    if (!this.#scenes.isActive(cursor)) this.#leaveScenes(cursor, now);
    return { ...reach, narration: this.arrive(cursor) };
  }

  #advanceAmongHeadlines(tick: Tick, knownUntil: VirtualTime): Plan {
    const scene = this.#replayed.coming(tick.cursor, this.#goal);
    // The page can withdraw the scene that the user asked for, and playback then has nothing to hurry to.
    const hasDestination = this.#goal.type === 'frame' || (this.#goal.type === 'next-scene' && scene !== undefined);
    return this.#headlines.advance(tick, { knownUntil, hasDestination, sceneFrame: scene?.frame ?? NO_LIMIT });
  }

  /** Goes on with headlines, after a scene that has been read. */
  #leaveScenes(cursor: FrameNumber, now: VirtualTime): void {
    this.restart(cursor, now);
    this.#headlines.skipCurrentMoment(cursor);
  }
}
