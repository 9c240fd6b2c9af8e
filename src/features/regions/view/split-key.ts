/** The keys at which a region can be split. */
import type { Region } from './region.ts';

type KeyRange = Pick<Region, 'from' | 'to'>;

export const MAX_KEY_LENGTH = 64;

/** A split at the region's first key would leave one half empty. */
export function canSplitAt({ from, to }: KeyRange, key: string): boolean {
  return from < key && (to === '' || key < to);
}

/** Returns a short key near the middle of the region, or '' if no letter or digit gives one. */
export function suggestedSplitKey(range: KeyRange): string {
  const { from, to } = range;
  const extensions = ['m', middleLetter('', to.slice(from.length)), '0'].map((letter) => (from || 'a') + letter);
  const candidates = [middleLetter(from, to), ...extensions, '0'];
  return candidates.find((key) => canSplitAt(range, key) && key.length <= MAX_KEY_LENGTH && /[a-z0-9]$/i.test(key)) ?? '';
}

/** An empty border stands for that end of the alphabet. */
function middleLetter(from: string, to: string): string {
  return String.fromCharCode(((from || 'a').charCodeAt(0) + (to || '{').charCodeAt(0)) >> 1);
}
