/** Says which requests of two runs come from the same command. */

import type { Alignment, Pair } from '#sim';
import type { RequestFate } from '../../summary/facts.ts';
import { askedBy } from '../claims/meaning.ts';

export type RequestPair = Pair<RequestFate | undefined>;

/** Returns every request once, in the order of the first run, and then those that only the second run has. */
export function pairRequests([ours, theirs]: Pair<readonly RequestFate[]>, alignment: Pick<Alignment, 'order'>): readonly RequestPair[] {
  const partners = new Map<RequestFate, RequestFate>();
  const unpaired = new Set(theirs);
  const pairWhere = (isSame: (own: RequestFate, other: RequestFate) => boolean): void => {
    for (const own of ours.filter((each) => !partners.has(each))) {
      const other = [...unpaired].find((each) => isSame(own, each));
      if (other === undefined) continue;
      partners.set(own, other);
      unpaired.delete(other);
    }
  };
  pairWhere((own, other) => asksTheSame([own, other]) && alignment.order([own.frame, other.frame]) === 0);
  // Two branches can give the same command at different times.
  pairWhere((own, other) => asksTheSame([own, other]));
  return [...ours.map((own): RequestPair => [own, partners.get(own)]), ...[...unpaired].map((other): RequestPair => [undefined, other])];
}

export function asksTheSame([ours, theirs]: Pair<RequestFate>): boolean {
  return askedBy(ours) === askedBy(theirs);
}
