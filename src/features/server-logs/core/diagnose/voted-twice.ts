/** Two candidates of one term had the vote of one member: two leaders may follow. */
import { doubleVote } from '../groups.ts';
import { historiesOf } from '../recoveries.ts';
import type { Diagnosis } from './finding.ts';

export const votedTwice: Diagnosis = (run) => {
  for (const member of run.members.all) {
    const votes = historiesOf(member).map(doubleVote).find(Boolean);
    if (votes !== undefined) return { from: votes[1].at, members: [member], count: votes[1].term, proof: votes };
  }
  return undefined;
};
