/** Progress towards a majority as it is drawn: one dot for each vote or copy that is needed, then the count in words. */
import type { Majority } from '../frame/majority.ts';
import type { FirstPageCatalogue } from '../text/catalogue.ts';
import { textWidth } from './text-width.ts';

/** Pixels from one dot to the next, and the largest majority that is drawn as dots. */
export const TALLY = { pitch: 14, mostDots: 5 } as const;

export interface TallyRow {
  readonly dots: number;
  readonly filled: number;
  readonly text: string;
  readonly width: number;
}

/** `stacked` puts the words under the dots, `short` abbreviates them, and `dots` omits them. */
export type TallyLength = 'long' | 'stacked' | 'short' | 'dots';

export function tallyRows({ halves }: Majority, length: TallyLength, { ring }: FirstPageCatalogue): readonly TallyRow[] {
  return halves.flatMap(({ have: { length: filled }, needed }, i) => {
    const dots = needed <= TALLY.mostDots ? needed : 0;
    const count = length === 'long' || length === 'stacked' ? ring.majority.count(filled, needed) : `${filled}/${needed}`;
    const words = halves.length > 1 ? ring.majority[i === 0 ? 'new' : 'old'](count) : count;
    const row = (shown: number, text: string): TallyRow => ({
      dots: shown,
      filled,
      text,
      width: shown * TALLY.pitch + textWidth(text, 12) + 2,
    });
    if (dots === 0 || length === 'long' || length === 'short') return [row(dots, words)];
    return length === 'dots' ? [row(dots, '')] : [row(dots, ''), row(0, words)];
  });
}
