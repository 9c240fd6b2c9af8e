/** The age of the latest headline. It expires a few seconds after the last event of its moment. */
import type { FrameNumber, Moment } from '#sim';

/** Seconds of playback at normal tempo. */
const HELD_SECONDS = 4;

export class HeadlineAge {
  /** `parts` counts the moment's events that have been shown. */
  #latest: { readonly frame: FrameNumber; readonly parts: number } | undefined;
  #seconds = 0;

  clear(): void {
    this.#latest = undefined;
  }

  /** Notes that the playhead is in the moment. Its time starts again with each further event. */
  show(moment: Moment, cursor: FrameNumber): void {
    const known = this.#latest?.frame === moment.frame ? this.#latest.parts : undefined;
    let parts = known ?? 0;
    while ((moment.parts[parts]?.frame ?? Number.POSITIVE_INFINITY) <= cursor) parts += 1;
    if (parts === known) return;
    this.#latest = { frame: moment.frame, parts };
    this.#seconds = 0;
  }

  /** With `mustStay`, the headline ages but does not expire. */
  pass(seconds: number, mustStay: boolean): void {
    if (!mustStay || this.#seconds + seconds < HELD_SECONDS) this.#seconds += seconds;
  }

  expire(): void {
    this.#seconds = HELD_SECONDS;
  }

  /** Ends the headline for good, whatever events its moment still has. */
  dismiss({ frame }: Moment): void {
    this.#latest = { frame, parts: Number.POSITIVE_INFINITY };
    this.expire();
  }

  /** Returns the frame of the headline's moment; null once it has expired. */
  heldSince(): FrameNumber | null {
    return this.#latest !== undefined && this.#seconds < HELD_SECONDS ? this.#latest.frame : null;
  }
}
