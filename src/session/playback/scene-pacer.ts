/**
 * Paces playback up to the last scene that has a note. Time stands still at each such scene, and at the few events between them that
 * change the story. The other events pass without headlines.
 */
import { type CommandType, crossing, type FrameNumber, type Moment, type MomentType, speedAt, type VirtualTime } from '#sim';
import { type NarratedScene, type Narration, NO_NARRATION } from '../state/narration.ts';
import { HoldLimits } from './hold-limits.ts';
import { JUST_AFTER } from './holds.ts';
import type { Lookahead } from './lookahead.ts';
import type { Reach, Tick } from './plan.ts';
import { readingSeconds, sceneSeconds } from './reading-time.ts';

export interface NotedScene {
  readonly frame: FrameNumber;
  /** The length of its name and its note. */
  readonly letters: number;
  /** The story ends here, so the user's Play does too. */
  readonly isConclusion?: boolean;
}

/** A violation needs no hold, because it pauses playback. */
const DECISIVE: ReadonlySet<MomentType> = new Set<MomentType>([
  ...(['crash', 'stop', 'pause', 'partition', 'fault', 'win', 'step-down', 'repair'] as const),
  ...(['refused', 'gave-up', 'transfer-aborted'] as const),
]);
/** The other commands of the network only arrange the order of messages. */
const NETWORK_FAULTS: ReadonlySet<CommandType | undefined> = new Set(['link', 'filter', 'filter-all', 'drop'] as const);

/** A scene tells the events of this many flights before it. A scene about a new leader often waits for its first commit. */
const TOLD_FLIGHTS = { win: 3, other: 1 };

/**
 * The way from one hold to the next takes between `least` and `most` seconds. It is played `speedup` times as fast as usual, but a short
 * way keeps up to `unhurried` seconds, because its few messages are what the next scene is about.
 */
const WAY = { least: 1.2, unhurried: 6, most: 7, speedup: 2.5 };
/** The time for which a scene was on the screen before Play counts as reading, but it still stays for this many seconds. */
const SHORTEST_SCENE = 1.5;
/** A way of less than this part of a flight shows no movement, and is skipped. */
const NO_WAY = 0.2;

/**
 * Invariants:
 * - No scene or moment up to `#passed` is held again.
 * - At most one of `#scene` and `#moment` is set, and while one is, the playhead rests at its frame.
 */
export class ScenePacer {
  readonly #lookahead: Lookahead;
  readonly #millis: () => number;
  readonly #limits = new HoldLimits();
  /** Ascending by frame. */
  #scenes: readonly NarratedScene[] = [];
  /** A scene of the user's commands, which follows all of those. */
  #visited: (NarratedScene & Pick<NotedScene, 'isConclusion'>) | undefined;
  #scene: NarratedScene | null = null;
  #moment: Moment | null = null;
  #conclusion: FrameNumber | undefined;
  #heldSeconds = 0;
  #passed: FrameNumber = 0;
  /** The time at which the current way began. */
  #departure: VirtualTime = 0;
  /** The scene that playback reached last. The user has seen it, so Play goes on from there at once. */
  #reached: FrameNumber | undefined;
  /** The frame to which the user went last, and the real time at which its text appeared. */
  #opened = { frame: 0, at: 0 };

  /** `millis` reads the real clock. */
  constructor(lookahead: Lookahead, millis: () => number) {
    this.#lookahead = lookahead;
    this.#millis = millis;
  }

  setScenes(scenes: readonly NotedScene[]): void {
    this.#scenes = scenes.map(({ frame, letters }) => ({ frame, seconds: sceneSeconds(letters) }));
    this.#scene = this.#scenes.find(({ frame }) => frame === this.#scene?.frame) ?? null;
    this.#conclusion = scenes.find(({ isConclusion }) => isConclusion)?.frame;
    this.#moment = null;
    this.#opened = { ...this.#opened, at: this.#millis() };
    this.#reached = this.#scene?.frame;
  }

  /** Leads to one further scene, and holds there. Undefined withdraws it. */
  setReplayedScene(scene: NotedScene | undefined): void {
    this.#visited = scene && { ...scene, seconds: sceneSeconds(scene.letters) };
  }

  /** Starts again after a seek or a command. Showing another region of the same frame does not interrupt its scene. */
  restart(cursor: FrameNumber, now: VirtualTime): void {
    if (this.#scene?.frame === cursor) return;
    this.#visited = undefined;
    this.depart(cursor, now);
    if (cursor !== this.#opened.frame) this.#opened = { frame: cursor, at: this.#millis() };
    if (cursor === this.#reached) return;
    this.#reached = undefined;
    this.#passed = cursor - 1;
  }

  /** After a pause, the scene counts as read, and the next events as new. */
  resume(cursor: FrameNumber, hasRead: boolean): void {
    this.#scene = null;
    this.#limits.clear();
    if (hasRead) this.#reached = cursor;
  }

  isAtConclusion(): boolean {
    const conclusion = this.#visited?.isConclusion ? this.#visited.frame : this.#conclusion;
    return this.#scene !== null && this.#scene.frame === conclusion;
  }

  /** True if this frame has the last scene. */
  isLastNotedScene(cursor: FrameNumber): boolean {
    return this.#scenes.at(-1)?.frame === cursor;
  }

  /** Ends any hold at this frame. */
  depart(cursor: FrameNumber, now: VirtualTime): void {
    this.#scene = null;
    this.#moment = null;
    this.#passed = cursor;
    this.#departure = now;
  }

  /** True until the last scene has been read. */
  isActive(cursor: FrameNumber): boolean {
    return this.#scene !== null || this.#comingScene(cursor) !== undefined;
  }

  /** Returns how far the playhead may move in `seconds` of real time. */
  advance({ cursor, now, seconds, text: shownText }: Tick): Reach {
    this.arrive(cursor);
    this.#heldSeconds += seconds;
    if (this.#scene === null) this.#limits.pass(seconds);
    if (this.#isHolding() && this.#heldSeconds >= (this.#scene?.seconds ?? readingSeconds(this.#moment, shownText)))
      this.depart(cursor, now);
    const scene = this.#comingScene(cursor);
    if (this.#isHolding() || scene === undefined) return { time: now, lastFrame: cursor };
    const { frame } = this.#comingMoment(cursor, scene) ?? scene;
    // A frame that is not known yet has the time of the last known one. If the lookahead lags, playback goes on slowly beyond it.
    const end = this.#lookahead.timeOf(frame);
    if (now >= end + JUST_AFTER) return { time: now + speedAt(this.#lookahead.pace(), 0, 0) * seconds, lastFrame: frame };
    return { time: Math.min(this.#timeAfter(now, end, seconds), end + JUST_AFTER), lastFrame: frame };
  }

  /** Begins a hold if the playhead has reached one, and returns the narration for its frame. */
  arrive(cursor: FrameNumber): Narration {
    const scene = this.#comingScene(cursor);
    if (scene !== undefined && !this.#isHolding()) this.#holdIfDue(cursor, scene);
    const isStill = this.#isHolding();
    const comingScene = isStill ? null : (scene ?? null);
    const moment = this.#moment;
    const isBetweenScenes = moment !== null;
    return { ...NO_NARRATION, scene: this.#scene, comingScene, isBetweenScenes, moment, heldSince: moment?.frame ?? null, isStill };
  }

  #holdIfDue(cursor: FrameNumber, scene: NarratedScene): void {
    const moment = this.#comingMoment(cursor, scene);
    if ((moment ?? scene).frame !== cursor) return;
    this.#passed = cursor;
    this.#heldSeconds = 0;
    if (moment === undefined) {
      const read = cursor === this.#opened.frame ? (this.#millis() - this.#opened.at) / 1_000 : 0;
      this.#scene = { frame: cursor, seconds: Math.max(SHORTEST_SCENE, scene.seconds - read) };
      this.#reached = cursor;
      this.#opened = { frame: cursor, at: this.#millis() };
    } else {
      this.#moment = moment;
      this.#limits.count(moment.type);
    }
  }

  #isHolding(): boolean {
    return this.#scene !== null || this.#moment !== null;
  }

  #isAhead(frame: FrameNumber, cursor: FrameNumber): boolean {
    return frame >= cursor && frame > this.#passed;
  }

  #comingScene(cursor: FrameNumber): NarratedScene | undefined {
    return [...this.#scenes, this.#visited].find((scene) => scene !== undefined && this.#isAhead(scene.frame, cursor));
  }

  /** Returns the next moment that needs a hold of its own before the scene. */
  #comingMoment(cursor: FrameNumber, scene: NarratedScene): Moment | undefined {
    const sceneTime = this.#lookahead.timeOf(scene.frame);
    const { flight } = this.#lookahead.pace();
    return this.#lookahead.moments().find(({ type, frame, time, parts }) => {
      if (!this.#isAhead(frame, cursor) || sceneTime - time <= TOLD_FLIGHTS[type === 'win' ? 'win' : 'other'] * flight) return false;
      const isDecisive = DECISIVE.has(type) || NETWORK_FAULTS.has(parts[0]?.command?.type);
      return isDecisive && this.#limits.allows(type, this.#lookahead.nodeCount());
    });
  }

  /** Moves along the way to `end`. As elsewhere, playback is slower near a moment than between moments. */
  #timeAfter(now: VirtualTime, end: VirtualTime, seconds: number): VirtualTime {
    const pace = this.#lookahead.pace();
    const start = this.#departure;
    if (end - start < NO_WAY * pace.flight) return end + JUST_AFTER;
    const between = this.#lookahead.moments().flatMap(({ time }) => (time > start && time < end ? time : []));
    const times = [start, ...between, end];
    const usual = times.reduce((sum, time, place) => sum + crossing(pace, time - (times[place - 1] ?? time)), 0);
    const hurried = Math.max(usual / WAY.speedup, Math.min(usual, WAY.unhurried));
    const duration = Math.min(WAY.most, Math.max(WAY.least, hurried));
    const back = now - (times.findLast((time) => time <= now) ?? now);
    const ahead = (times.find((time) => time > now) ?? now) - now;
    return now + speedAt(pace, back, ahead) * (usual / duration) * seconds;
  }
}
