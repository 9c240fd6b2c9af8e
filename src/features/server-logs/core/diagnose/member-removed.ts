/** A member that had been removed was started again with its old data. */
import { isStart } from '../starts.ts';
import { SECOND } from '../time.ts';
import { type Diagnosis, factsOf, lifetimesOf } from './finding.ts';

const SOON = 10 * SECOND;

export const memberRemoved: Diagnosis = (run) => {
  for (const member of run.members.all) {
    for (const lifetime of lifetimesOf(run, member)) {
      const [start] = factsOf(lifetime, 'raft-start');
      if (lifetime.how !== 'removed' || lifetime.to === undefined || start?.term === 0) continue;
      // It was removed while it ran.
      if (factsOf(lifetime, 'published').length > 0) continue;
      if (factsOf(lifetime, 'unpublished').length > 0 || (isStart(lifetime.facts) && lifetime.to - lifetime.from < SOON))
        return { from: lifetime.to, members: [member], proof: lifetime.proof };
    }
  }
  return undefined;
};
