/** The parts of a run that the description of a step reads. */

import type { ClusterSetup, Frame, FrameNumber, KeyEvents, Moment, Point, PointedPart } from '#sim';
import type { Topic } from './topic.ts';

export interface NarratedRun {
  frame(number: FrameNumber): Frame;
  keyEvents(): KeyEvents;
  moments(): readonly Moment[];
  setup(): ClusterSetup;
  /** Ascending by frame. */
  readonly scenes?: readonly Scene[];
  /** The default is the built-in topics. */
  readonly topics?: readonly Topic[];
}

export interface Scene {
  readonly frame: FrameNumber;
  /** Empty if the event's own sentence is the headline. */
  readonly name: string;
  readonly note?: string | undefined;
  /** The scene's subject. Absent: that of its key event. */
  readonly points?: readonly Point[] | undefined;
}

export function pointsAt(scene: Pick<Scene, 'points'> | undefined, part: PointedPart): boolean {
  return scene?.points?.includes(part) === true;
}
