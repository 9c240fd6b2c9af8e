import type { Frame, FrameNumber, KeyEvents, Moment } from '#sim';

/** The parts of a session that the narration reads. */
export interface NarratedRun {
  frame(number: FrameNumber): Frame;
  keyEvents(): KeyEvents;
  moments(): readonly Moment[];
}
