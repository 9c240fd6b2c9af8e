/** The time that a reader needs for the text of playback. */
import { MOMENTS, type Moment } from '#sim';
import type { SessionState } from '../state/store.ts';

/** A reader needs `start` seconds to find a headline, and reads `rate` letters a second. No headline stops playback for more than `most`. */
const READING = { start: 0.6, rate: 18, most: 3.8 };
/** A reader who has just seen a headline needs only this long for the same words with other numbers. */
const REPEAT_SECONDS = 1.8;

export type ShownText = Pick<SessionState, 'headlineLetters' | 'sentenceLetters'>;

function headlineSeconds(letters: number): number {
  return Math.min(READING.most, READING.start + letters / READING.rate);
}

/** Returns the seconds for which the text of a moment stays at least. `moment` is null before the first one. */
export function readingSeconds(moment: Moment | null, { headlineLetters = 0, sentenceLetters = 0 }: ShownText): number {
  const least = moment === null ? 0 : MOMENTS[moment.type].hold;
  if (least === 0 && (moment !== null || headlineLetters === 0)) return 0;
  const headline = moment?.parts[0]?.isRepeat ? REPEAT_SECONDS : headlineSeconds(headlineLetters);
  return Math.max(least, headline) + sentenceLetters / READING.rate;
}

/** Returns the seconds for which a scene stays. `letters` counts its name and its note. */
export function sceneSeconds(letters: number): number {
  return 2 * READING.start + letters / READING.rate;
}

/** The seconds of playback for which the notice about replaced commands stays. It is as long as the longest headline. */
export const NOTICE_SECONDS: number = READING.most;
