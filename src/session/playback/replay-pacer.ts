/** Paces the replay of a user's commands: it finds the scenes at which playback holds, and passes over the idle time between them. */
import type { FrameNumber, VirtualTime } from '#sim';
import { JUST_AFTER } from './holds.ts';
import type { Lookahead } from './lookahead.ts';
import type { Goal, Reach } from './plan.ts';
import type { NotedScene } from './scene-pacer.ts';

/** The frame of a scene that has not settled yet. */
export const UNSETTLED: FrameNumber = Number.MAX_SAFE_INTEGER;

/** The idle time before a command takes this many seconds, in which the command is announced. */
const ANNOUNCEMENT = 1.8;

export interface ReplayedScene {
  /** The frame of its first command. */
  readonly start: FrameNumber;
  readonly frame: FrameNumber;
  readonly isLast: boolean;
  /** The previous scene has told all that happens before `start`. */
  readonly followsResult: boolean;
}

/** The scenes of the user's commands. The page computes them on demand, because the last one can settle with any new frame. */
export interface SceneSource {
  /** Returns the first scene that stands after a frame. */
  after(frame: FrameNumber): ReplayedScene | undefined;
  /** Returns the length of the text of the scene that stands at a frame. */
  lettersAt(frame: FrameNumber): number;
}

/**
 * Invariants:
 * - No scene up to `#passed` is held again.
 * - Playback is live from a new command until it starts before a command again. Only Next scene stops at a scene then.
 */
export class ReplayPacer {
  readonly #lookahead: Lookahead;
  source: SceneSource | undefined;
  #isLive = false;
  #passed: FrameNumber = 0;
  /** The part of the announcement that has passed, from 0 to 1. */
  #announced = 0;

  constructor(lookahead: Lookahead) {
    this.#lookahead = lookahead;
  }

  /** Starts again after a seek, a command or a scene. */
  begin(cursor: FrameNumber): void {
    this.#passed = cursor;
    this.#announced = 0;
  }

  resume(cursor: FrameNumber): void {
    if (this.#lookahead.commandAfter(cursor) !== undefined) this.#isLive = false;
  }

  goLive(): void {
    this.#isLive = true;
  }

  /** Returns the scene at or after the cursor at which playback will stand still. */
  comingScene(cursor: FrameNumber, goal: Goal): ReplayedScene | undefined {
    if (this.#isLive && goal.type !== 'next-scene') return undefined;
    return this.source?.after(Math.max(this.#passed, cursor - 1));
  }

  /** Returns the scene that the playhead has just reached, once. */
  arrive(cursor: FrameNumber, goal: Goal): NotedScene | undefined {
    const scene = this.comingScene(cursor, goal);
    if (scene?.frame !== cursor) return undefined;
    this.begin(cursor);
    this.#isLive ||= scene.isLast;
    return { frame: cursor, letters: this.source?.lettersAt(cursor) ?? 0, isConclusion: scene.isLast };
  }

  /** Moves evenly through the idle time, and reaches the scene's first command at the end of its announcement. */
  approach({ start }: ReplayedScene, now: VirtualTime, seconds: number): Reach {
    const end = this.#lookahead.timeOf(start);
    const left = 1 - this.#announced;
    const part = seconds / ANNOUNCEMENT;
    this.#announced += part;
    return part >= left ? { time: end + JUST_AFTER, lastFrame: start } : { time: now + ((end - now) * part) / left, lastFrame: start - 1 };
  }
}
