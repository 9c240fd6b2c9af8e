/** The reason of a scene in which one election after another has failed. */

import type { Candidate } from '../../claims/claim.ts';
import { lateVotesOf } from '../causes/vacancy.ts';
import type { SceneScope } from '../news.ts';
import { isSound } from '../range.ts';
import { interruption, type Reason } from './choices.ts';

export function noLeaderReason(scope: SceneScope): Reason {
  return lateVotes(scope) ?? interruption(scope);
}

/** Says that the votes of a majority take longer than any election timeout. */
export function lateVotes(scope: SceneScope): Candidate {
  const { run, to, vacancy } = scope;
  const late = vacancy && isSound(scope) ? lateVotesOf(run, vacancy, to) : undefined;
  return late && { type: 'late-votes', ...late };
}
