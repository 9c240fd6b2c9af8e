/** The reason of a scene in which one election after another has failed. */
import { lateVotesOf } from '../causes/vacancy.ts';
import { type Candidate, interruption, isSound, type SceneScope } from './scope.ts';

export function noLeaderReason(scope: SceneScope): Candidate {
  return lateVotes(scope) ?? interruption(scope);
}

/** Says that the votes of a majority take longer than any election timeout. */
export function lateVotes(scope: SceneScope): Candidate {
  const { run, to, vacancy, text } = scope;
  const late = vacancy && isSound(scope) ? lateVotesOf(run, vacancy, to) : undefined;
  return late && text.scenes.reason.lateVotes(late.slowness, late.least, late.longestTimeout);
}
