/**
 * Paces playback from one scene to the next. Time stands still at each scene until its note can have been read, and at the few moments
 * between scenes that change the story. The other moments pass without headlines.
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

/** The moments that get a hold between two scenes. A violation needs none, because it pauses playback. */
const DECISIVE_MOMENTS: ReadonlySet<MomentType> = new Set<MomentType>([
  ...(['crash', 'stop', 'pause', 'partition', 'fault', 'win', 'step-down', 'repair'] as const),
  ...(['refused', 'gave-up', 'transfer-aborted'] as const),
]);
/** These commands get a hold too. The network's other commands only arrange the order of messages. */
const NETWORK_FAULTS: ReadonlySet<CommandType | undefined> = new Set(['link', 'filter', 'filter-all', 'drop'] as const);

/**
 * A scene's note describes the moments within this many message flights before it, so they need no hold of their own. A scene about a new
 * leader often waits for its first commit.
 */
const FLIGHTS_TOLD_BY_SCENE = { win: 3, other: 1 };

/**
 * The way from one hold to the next takes between `least` and `most` seconds. It is played `speedup` times as fast as it would be with
 * headlines, but a short way keeps up to `unhurried` seconds, because its few messages are what the next scene is about.
 */
const WAY = { least: 1.2, unhurried: 6, most: 7, speedup: 2.5 };
/** The time for which a scene was on the screen before Play counts as reading, but its hold still lasts this many seconds. */
const SHORTEST_SCENE_SECONDS = 1.5;
/** A way that is shorter than this part of a message flight shows no movement, and is skipped. */
const SHORTEST_WAY = 0.2;

/** Time stands still at a scene or at a moment. `seconds` is the real time for which it has done so. */
type Hold = { seconds: number } & (
  | { readonly scene: NarratedScene; readonly moment?: undefined }
  | { readonly moment: Moment; readonly scene?: undefined }
);

/**
 * Owns the hold at a scene, and the way to the next one. Its scenes are the author's, followed by at most one scene of the user's commands.
 *
 * Invariants:
 * - No scene or moment up to the frame `#passed` is held again.
 * - During a hold, the playhead rests at the frame of its scene or moment.
 */
export class ScenePacer {
  readonly #lookahead: Lookahead;
  readonly #millis: () => number;
  readonly #limits = new HoldLimits();
  /** The author's scenes, ascending by frame. */
  #notedScenes: readonly NarratedScene[] = [];
  /** The frame of the author's scene that ends the story, if one does. */
  #conclusion: FrameNumber | undefined;
  #replayedScene: (NarratedScene & Pick<NotedScene, 'isConclusion'>) | undefined;
  #hold: Hold | undefined;
  #passed: FrameNumber = 0;
  /** The virtual time at which the current way began. */
  #departure: VirtualTime = 0;
  /** The frame of the scene that the user has read last. If playback starts there, it goes on at once. */
  #readScene: FrameNumber | undefined;
  /** The frame at which the playhead last came to rest, and the real time since which its text has been on the screen. */
  #onScreen = { frame: 0, sinceMillis: 0 };

  /** `millis` reads the real clock. */
  constructor(lookahead: Lookahead, millis: () => number) {
    this.#lookahead = lookahead;
    this.#millis = millis;
  }

  /** Replaces the author's scenes. A hold at a scene goes on if that scene is among the new ones, and any other hold ends. */
  setScenes(scenes: readonly NotedScene[]): void {
    this.#notedScenes = scenes.map(({ frame, letters }) => ({ frame, seconds: sceneSeconds(letters) }));
    this.#conclusion = scenes.find(({ isConclusion }) => isConclusion)?.frame;
    const scene = this.#notedScenes.find(({ frame }) => frame === this.#hold?.scene?.frame);
    this.#hold = scene && { scene, seconds: this.#hold?.seconds ?? 0 };
    this.#readScene = scene?.frame;
    this.#onScreen = { ...this.#onScreen, sinceMillis: this.#millis() };
  }

  /** Adds a scene of the user's commands, to which playback then goes and at which it holds. Undefined withdraws it. */
  setReplayedScene(scene: NotedScene | undefined): void {
    this.#replayedScene = scene && { ...scene, seconds: sceneSeconds(scene.letters) };
  }

  /** Starts again at a frame. If that frame has a scene which the user has not read yet, playback will hold there. */
  restart(cursor: FrameNumber, now: VirtualTime): void {
    // Showing another region of the same frame does not interrupt its scene.
    if (this.#hold?.scene?.frame === cursor) return;
    this.#replayedScene = undefined;
    this.depart(cursor, now);
    if (cursor !== this.#onScreen.frame) this.#onScreen = { frame: cursor, sinceMillis: this.#millis() };
    if (cursor === this.#readScene) return;
    this.#readScene = undefined;
    this.#passed = cursor - 1;
  }

  /** Call it after a pause, before `restart`. With `hasRead`, a scene at the cursor gets no hold. */
  resume(cursor: FrameNumber, hasRead: boolean): void {
    this.#hold = undefined;
    this.#limits.clear();
    if (hasRead) this.#readScene = cursor;
  }

  /** Ends any hold at this frame, and begins the way to the next one. */
  depart(cursor: FrameNumber, now: VirtualTime): void {
    this.#hold = undefined;
    this.#passed = cursor;
    this.#departure = now;
  }

  /** Returns true while playback holds at a scene, or a scene lies ahead. */
  isActive(cursor: FrameNumber): boolean {
    return this.#hold?.scene !== undefined || this.#comingScene(cursor) !== undefined;
  }

  /** Returns true while playback holds at the scene that ends the story or the replay. */
  isAtConclusion(): boolean {
    const conclusion = this.#replayedScene?.isConclusion ? this.#replayedScene.frame : this.#conclusion;
    return conclusion !== undefined && this.#hold?.scene?.frame === conclusion;
  }

  isLastNotedScene(frame: FrameNumber): boolean {
    return this.#notedScenes.at(-1)?.frame === frame;
  }

  /** Lets the time of one animation frame pass, and returns how far the playhead may move. */
  advance(tick: Tick): Reach {
    const { cursor, now, seconds } = tick;
    this.#holdIfDue(cursor);
    this.#passTime(tick);
    const scene = this.#comingScene(cursor);
    if (this.#hold !== undefined || scene === undefined) return { time: now, lastFrame: cursor };
    const { frame: lastFrame } = this.#momentBefore(scene, cursor) ?? scene;
    const end = this.#lookahead.timeOf(lastFrame);
    // A frame that is not known yet has the time of the last known one. If the lookahead lags, playback goes on slowly beyond it.
    if (now >= end + JUST_AFTER) return { time: now + this.#speedAtMoment() * seconds, lastFrame };
    // The playhead aims just after the frame's time, so that rounding cannot leave it before the frame.
    return { time: Math.min(this.#timeOnWay(now, end, seconds), end + JUST_AFTER), lastFrame };
  }

  /** Begins a hold if the playhead has reached one, and returns the narration for its frame. */
  arrive(cursor: FrameNumber): Narration {
    this.#holdIfDue(cursor);
    const hold = this.#hold;
    if (hold === undefined) return { ...NO_NARRATION, comingScene: this.#comingScene(cursor) ?? null };
    if (hold.scene !== undefined) return { ...NO_NARRATION, scene: hold.scene, isStill: true };
    return { ...NO_NARRATION, moment: hold.moment, heldSince: hold.moment.frame, isBetweenScenes: true, isStill: true };
  }

  /** Ends the hold once its text can have been read. */
  #passTime({ cursor, now, seconds, text }: Tick): void {
    const hold = this.#hold;
    if (hold?.scene === undefined) this.#limits.pass(seconds);
    if (hold === undefined) return;
    hold.seconds += seconds;
    const duration = hold.scene === undefined ? readingSeconds(hold.moment, text) : hold.scene.seconds;
    if (hold.seconds >= duration) this.depart(cursor, now);
  }

  #holdIfDue(cursor: FrameNumber): void {
    const scene = this.#comingScene(cursor);
    if (this.#hold !== undefined || scene === undefined) return;
    const moment = this.#momentBefore(scene, cursor);
    if ((moment ?? scene).frame !== cursor) return;
    this.#passed = cursor;
    if (moment === undefined) return this.#holdAtScene(scene);
    this.#hold = { moment, seconds: 0 };
    this.#limits.count(moment.type);
  }

  #holdAtScene({ frame, seconds }: NarratedScene): void {
    const secondsRead = frame === this.#onScreen.frame ? (this.#millis() - this.#onScreen.sinceMillis) / 1_000 : 0;
    this.#hold = { scene: { frame, seconds: Math.max(SHORTEST_SCENE_SECONDS, seconds - secondsRead) }, seconds: 0 };
    this.#readScene = frame;
    this.#onScreen = { frame, sinceMillis: this.#millis() };
  }

  #isAhead(frame: FrameNumber, cursor: FrameNumber): boolean {
    return frame >= cursor && frame > this.#passed;
  }

  #comingScene(cursor: FrameNumber): NarratedScene | undefined {
    return [...this.#notedScenes, this.#replayedScene].find((scene) => scene !== undefined && this.#isAhead(scene.frame, cursor));
  }

  /** Returns the next moment that needs a hold of its own before the scene. */
  #momentBefore(scene: NarratedScene, cursor: FrameNumber): Moment | undefined {
    const sceneTime = this.#lookahead.timeOf(scene.frame);
    const { flight } = this.#lookahead.pace();
    return this.#lookahead.moments().find(({ type, frame, time, parts }) => {
      const isToldByScene = sceneTime - time <= FLIGHTS_TOLD_BY_SCENE[type === 'win' ? 'win' : 'other'] * flight;
      if (!this.#isAhead(frame, cursor) || isToldByScene) return false;
      const isDecisive = DECISIVE_MOMENTS.has(type) || NETWORK_FAULTS.has(parts[0]?.command?.type);
      return isDecisive && this.#limits.allows(type, this.#lookahead.nodeCount());
    });
  }

  /** Returns the lowest speed, which applies where both the previous and the next moment are at no distance. */
  #speedAtMoment(): number {
    return speedAt(this.#lookahead.pace(), 0, 0);
  }

  /** Returns the time that playback reaches in `seconds` on its way to `end`. As with headlines, it is slower near a moment. */
  #timeOnWay(now: VirtualTime, end: VirtualTime, seconds: number): VirtualTime {
    const pace = this.#lookahead.pace();
    const start = this.#departure;
    if (end - start < SHORTEST_WAY * pace.flight) return end + JUST_AFTER;
    const momentTimes = this.#lookahead.moments().flatMap(({ time }) => (time > start && time < end ? time : []));
    const times = [start, ...momentTimes, end];
    const usualSeconds = times.reduce((sum, time, index) => sum + crossing(pace, time - (times[index - 1] ?? time)), 0);
    const hurriedSeconds = Math.max(usualSeconds / WAY.speedup, Math.min(usualSeconds, WAY.unhurried));
    const waySeconds = Math.min(WAY.most, Math.max(WAY.least, hurriedSeconds));
    const sincePrevious = now - (times.findLast((time) => time <= now) ?? now);
    const untilNext = (times.find((time) => time > now) ?? now) - now;
    return now + speedAt(pace, sincePrevious, untilNext) * (usualSeconds / waySeconds) * seconds;
  }
}
