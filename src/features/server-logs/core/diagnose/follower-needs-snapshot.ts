/** A member was so far behind that it got a snapshot. */
import { written } from '../run.ts';
import { type Diagnosis, listed } from './finding.ts';

export const followerNeedsSnapshot: Diagnosis = (run) => {
  const [first] = written(run, 'restored');
  if (first === undefined) {
    const [transfer] = written(run, 'snapshot');
    return (
      transfer && {
        from: transfer.fact.at,
        members: transfer.fact.way === 'received' ? listed(transfer.member) : [],
        proof: [transfer.fact],
      }
    );
  }
  const { member, fact } = first;
  return { from: fact.at, members: listed(member), count: fact.index - fact.commit, proof: [fact] };
};
