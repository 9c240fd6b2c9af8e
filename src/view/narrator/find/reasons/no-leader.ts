/** The reason of a scene in which one election after another has failed. */

import { electionFailureOf } from '../../../step/elections/failed-election.ts';
import { candidaciesBetween } from '../../../summary/summary.ts';
import type { Candidate } from '../../claims/claim.ts';
import { lateVotesOf } from '../causes/vacancy.ts';
import type { SceneScope } from '../news.ts';
import { isSound } from '../range.ts';
import { interruption, type Reason } from './choices.ts';

export function noLeaderReason(scope: SceneScope): Reason {
  return lateVotes(scope) ?? lastFailure(scope) ?? interruption(scope);
}

function lastFailure(scope: SceneScope): Candidate {
  const { run, from, to, vacancy } = scope;
  const candidacies = candidaciesBetween(run, from, to).filter(({ term }) => term === vacancy?.failedTerms.at(-1));
  const failure = isSound(scope) ? electionFailureOf(run, candidacies, to) : undefined;
  return failure && { type: 'election-failed', failure };
}

/** Says that the votes of a majority take longer than any election timeout. */
export function lateVotes(scope: SceneScope): Candidate {
  const { run, to, vacancy } = scope;
  const late = vacancy && isSound(scope) ? lateVotesOf(run, vacancy, to) : undefined;
  return late && { type: 'late-votes', ...late };
}
