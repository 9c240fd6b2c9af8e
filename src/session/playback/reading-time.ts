/** The time that a reader needs for the text of playback. */
import { MOMENTS, type Moment } from '#sim';
import type { SessionState } from '../state/store.ts';

/** A reader needs `start` seconds to find a headline, and reads `rate` letters a second. No headline stops playback for more than `most`. */
const READING = { start: 0.6, rate: 18, most: 3.8 };

export type ShownText = Pick<SessionState, 'headlineLetters' | 'introductionLetters'>;

function headlineSeconds(letters: number): number {
  return Math.min(READING.most, READING.start + letters / READING.rate);
}

/** Returns the seconds for which the text of a moment stays at least. `moment` is null before the first one. */
export function readingSeconds(moment: Moment | null, { headlineLetters = 0, introductionLetters = 0 }: ShownText): number {
  const least = moment === null ? 0 : MOMENTS[moment.type].hold;
  if (least === 0 && (moment !== null || headlineLetters === 0)) return 0;
  return Math.max(least, headlineSeconds(headlineLetters)) + introductionLetters / READING.rate;
}
