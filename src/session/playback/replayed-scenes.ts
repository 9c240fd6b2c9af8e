/**
 * Finds the scenes of the user's commands when a run is played again, and announces them. Such a scene consists of one or more commands
 * and their result. It stands at the frame in which the run has settled after them.
 */
import type { FrameNumber } from '#sim';
import { type Narration, NO_NARRATION } from '../state/narration.ts';
import { JUST_AFTER } from './holds.ts';
import type { Lookahead } from './lookahead.ts';
import { type Goal, NO_LIMIT, type Plan, type Tick } from './plan.ts';
import type { NotedScene } from './scene-pacer.ts';

/** The frame of a scene that has not settled yet. No playhead reaches it. */
export const UNSETTLED: FrameNumber = NO_LIMIT;

/** The idle time before a command takes this many seconds, in which the page names the command. */
const ANNOUNCEMENT_SECONDS = 1.8;

export interface ReplayedScene {
  /** The frame of its first command. */
  readonly start: FrameNumber;
  /** The frame at which it stands, or `UNSETTLED`. */
  readonly frame: FrameNumber;
  readonly isLast: boolean;
  /** The previous scene has told all that happens before `start`. */
  readonly followsResult: boolean;
  /** The scene was made in Manual, where each of its events follows from a choice of the user. */
  readonly isManual: boolean;
}

/** The scenes of the user's commands. The page computes them on demand, because the last one can settle with any new frame. */
export interface SceneSource {
  /** Returns the first scene that stands after a frame. */
  after(frame: FrameNumber): ReplayedScene | undefined;
  /** Returns the length of the text of the scene that stands at a frame. */
  lettersAt(frame: FrameNumber): number;
}

/** The phase in which the page says "Next: …", and playback passes over the idle time before a scene's first command. */
export interface Announcement {
  readonly scene: ReplayedScene;
  /** The part of the announcement that has passed, from 0 to 1. */
  progress: number;
}

/**
 * Owns the announcement, and knows which scene of the user's commands comes next.
 *
 * Invariants:
 * - No scene up to the frame `#passed` comes again.
 * - A replay ends at a new command or at the last scene, and begins again when the user presses Play before a command. Outside a replay,
 *   no scene is coming, unless the user has asked for the next scene.
 */
export class ReplayedScenes {
  readonly #lookahead: Lookahead;
  #source: SceneSource | undefined;
  #isReplaying = true;
  #passed: FrameNumber = 0;
  #announcement: Announcement | undefined;

  constructor(lookahead: Lookahead) {
    this.#lookahead = lookahead;
  }

  setSource(source: SceneSource): void {
    this.#source = source;
  }

  /** Starts again at a frame, and ends any announcement. */
  restart(cursor: FrameNumber): void {
    this.#passed = cursor;
    this.#announcement = undefined;
  }

  /** Call it when playback starts after a pause. */
  resume(cursor: FrameNumber): void {
    if (this.#lookahead.commandAfter(cursor) !== undefined) this.#isReplaying = true;
  }

  endReplay(): void {
    this.#isReplaying = false;
  }

  /** Returns the next scene at which playback will stand still. It may stand at the cursor. */
  coming(cursor: FrameNumber, goal: Goal): ReplayedScene | undefined {
    if (!this.#isReplaying && goal.type !== 'next-scene') return undefined;
    return this.#source?.after(Math.max(this.#passed, cursor - 1));
  }

  /** Returns the coming scene if it stands at the cursor, and then counts it as passed. */
  takeSceneAt(cursor: FrameNumber, goal: Goal): NotedScene | undefined {
    const scene = this.coming(cursor, goal);
    if (scene?.frame !== cursor) return undefined;
    this.#passed = cursor;
    if (scene.isLast) this.endReplay();
    return { frame: cursor, letters: this.#source?.lettersAt(cursor) ?? 0, isConclusion: scene.isLast };
  }

  announcement(): Announcement | undefined {
    return this.#announcement;
  }

  announce(scene: ReplayedScene): void {
    this.#announcement = { scene, progress: 0 };
  }

  /** Moves evenly through the idle time, and reaches the scene's first command at the end of the announcement. */
  advance(announcement: Announcement, { now, seconds }: Tick): Plan {
    const { start } = announcement.scene;
    const commandTime = this.#lookahead.timeOf(start);
    const narration = narrationOf(announcement);
    const remaining = 1 - announcement.progress;
    const part = seconds / ANNOUNCEMENT_SECONDS;
    announcement.progress += part;
    if (part >= remaining) return { time: commandTime + JUST_AFTER, lastFrame: start, narration };
    return { time: now + ((commandTime - now) * part) / remaining, lastFrame: start - 1, narration };
  }
}

export function narrationOf({ scene }: Announcement): Narration {
  return { ...NO_NARRATION, comingScene: { frame: scene.frame, seconds: 0 } };
}
