/** A member that had been removed was started again with its old data. */
import { isStart } from '../lives.ts';
import { SECOND } from '../time.ts';
import { type Diagnosis, factsOf, livesOf } from './finding.ts';

const SOON = 10 * SECOND;

export const memberRemoved: Diagnosis = (run) => {
  for (const member of run.members.all) {
    for (const life of livesOf(run, member)) {
      const [start] = factsOf(life, 'raft-start');
      if (life.how !== 'removed' || life.to === undefined || start?.term === 0) continue;
      // It was removed while it ran.
      if (factsOf(life, 'published').length > 0) continue;
      if (factsOf(life, 'unpublished').length > 0 || (isStart(life.facts) && life.to - life.from < SOON))
        return { from: life.to, members: [member], proof: life.proof };
    }
  }
  return undefined;
};
