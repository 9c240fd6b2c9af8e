/** The reasons of scenes whose subject is a node that has come back, or the state in which the run has settled. */
import type { NodeId } from '#raft';
import { followsRaft, halvesOf } from '#sim';
import { configurationOf } from '../../../network/reach.ts';
import type { CatchUp } from '../../../summary/facts.ts';
import { type Candidate, found } from '../../claims/claim.ts';
import { leftOut, outdatedVoters } from '../members.ts';
import type { SceneScope } from '../news.ts';
import { isSound } from '../range.ts';
import { divided } from '../sites.ts';
import { outrunFollower } from '../snapshots.ts';
import { dividedVoters, rule, stateClaims, statement } from '../state.ts';
import { interruption, type Reason, twoSentences } from './choices.ts';
import { countOfVoters, replacedLeader, stepDown } from './leaders.ts';
import { stalledFollower } from './stalled.ts';
import { unneededSnapshot } from './unneeded-snapshot.ts';

export function catchUpReason(scope: SceneScope, catchUp: CatchUp): Reason {
  const isConcerned = (id: NodeId): boolean => isBehind(scope, id);
  if (catchUp === 'behind')
    return outrunFollower(scope, isConcerned) ?? stalledFollower(scope, isConcerned) ?? lagOfReturnedNodes(scope) ?? interruption(scope);
  if (!isSound(scope)) return undefined;
  return catchUp === 'entries' ? unneededSnapshot(scope) : rule('sends-snapshot');
}

export function stateReason(scope: SceneScope): Reason {
  const { run, state } = scope;
  const outdated = outdatedVoters(scope);
  if (outdated !== undefined) return outdated;
  if (state === undefined) return scope.summary.campaigns.length === 0 && isSound(scope) ? rule('needs-timeout') : interruption(scope);
  if (state.type === 'stale-leader' && state.isIgnored) {
    const outsider = leftOut(scope, state.leader.id);
    if (outsider !== undefined) return twoSentences(outsider, [statement('old-heartbeats-ignored')]);
  }
  if (state.type === 'leader-alone') return countOfVoters(scope, state.leader);
  const replaced = state.type === 'stale-leader' ? replacedLeader(scope, state.leader) : undefined;
  if (replaced !== undefined) return twoSentences(division(scope) ?? replaced, [division(scope) && replaced]);
  const own = stateClaims(state, scope);
  // That a healthy leader stays would be wrong advice in a scene that further commands follow, and a missing majority needs no rule.
  const statesRule = followsRaft(run.setup()) && !['healthy', 'log-cannot-win', 'majority-down', 'majority-cut'].includes(state.type);
  const fall = 'leader' in state ? undefined : scope.deposed && stepDown(scope, scope.deposed);
  const [first, ...others] = found(...own.facts, fall, statesRule && own.rule);
  return twoSentences(first, others);
}

/** True if the node has returned, but has not caught up. */
function isBehind({ summary }: SceneScope, id: NodeId): boolean {
  return summary.returns.some(({ node, catchUp }) => node === id && catchUp === 'behind');
}

function lagOfReturnedNodes(scope: SceneScope): Candidate {
  const { state } = scope;
  return state?.type === 'behind' && state.nodes.some((id) => isBehind(scope, id)) ? stateClaims(state, scope).facts[0] : undefined;
}

/** Returns undefined unless a partition leaves no side with a majority of running voters. */
function division({ run, frame }: SceneScope): Candidate {
  const sides = dividedVoters(frame);
  const voters = halvesOf(configurationOf(frame), () => true);
  return sides.length === 0 ? undefined : divided(frame, run.setup(), sides, voters);
}
