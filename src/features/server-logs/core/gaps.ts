/** Detects lines that were left out within a log, as in an extract. */
import type { Members } from './members.ts';
import { type Micros, SECOND } from './time.ts';

/** A log may begin in the middle of a campaign. */
const FIRST_LINES = 4 * SECOND;

/** Returns the times before which lines are missing. A candidate raises its term by one, and logs that before it requests votes. */
export function gapsOf({ all }: Members): readonly Micros[] {
  const gaps: Micros[] = [];
  // The servers of a lab, with ids such as S0, need not log every term.
  for (const { facts } of all.filter(({ ids }) => !ids[0]?.startsWith('S'))) {
    let term: number | undefined;
    for (const fact of facts) {
      const isUnannounced = fact.type === 'asked' && !fact.pre && fact.term > (term ?? 0) && fact.at > (facts[0]?.at ?? 0) + FIRST_LINES;
      if (isUnannounced || (fact.type === 'role' && fact.role === 'candidate' && fact.term > (term ?? fact.term) + 1)) gaps.push(fact.at);
      if (fact.type === 'role') term = fact.term;
    }
  }
  return gaps.sort((a, b) => a - b);
}
