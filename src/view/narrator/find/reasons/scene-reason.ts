/**
 * Finds the possible reasons of a scene. A reason is about the subject of the headline, or there is none.
 *
 * Each subject has its own function, which lists the candidates for its two sentences in the order of preference. A candidate says only
 * what the frames prove, and never presents a later event as the effect of an earlier one unless the frames record that cause.
 */

import { isRunning, leaderOf } from '#sim';
import type { Leadership } from '../../../summary/facts.ts';
import { hasLostEntries } from '../../../text/claim-parts.ts';
import type { Explanation } from '../../choose/choose.ts';
import type { Claim } from '../../claims/claim.ts';
import type { Role } from '../../claims/roles.ts';
import { isStaged, repairs } from '../followers.ts';
import { churnIn, impasseIn, reasonOfImpasse, threatToLeader } from '../liveness.ts';
import { outdatedVoters } from '../members.ts';
import type { RequestGroup, SceneScope } from '../news.ts';
import { keptTerm } from '../pre-votes.ts';
import { isSound, MANY } from '../range.ts';
import { rule } from '../state.ts';
import { choicesOf, type Reason } from './choices.ts';
import { countOfVoters, leaderReason, marginReason, stepDownReason } from './leaders.ts';
import { noLeaderReason } from './no-leader.ts';
import { ownResultReason } from './own-result.ts';
import { paceReason } from './pace.ts';
import { servedReadReason, unservedReadReason } from './reads.ts';
import { withoutRepeats } from './repeats.ts';
import { stalledFollower } from './stalled.ts';
import { catchUpReason, stateReason } from './states.ts';
import { manyLeadersReason, takeoverReason } from './takeover.ts';
import { committedReason, comparedValue, discardedReason, doomedReason, refusedReason, waitingReason } from './writes.ts';

/** `subject` is the clause of the headline that needs the reason, and `state` says what holds now. */
export function explainScene(scope: SceneScope, headline: readonly Claim[], subject: Claim, state: Claim): Explanation {
  const { groups, summary } = scope;
  if (subject.type === 'impasse') return { choices: [[reasonOfImpasse(subject)]] };
  const reason = (): Explanation['choices'] => withoutRepeats(headline, choicesOf(reasonFor(scope, headline, subject)));
  const impasse = groups.length > 0 && isSound(scope) ? impasseIn(scope, subject.role === 'vacancy') : undefined;
  if (impasse !== undefined) {
    const both = [impasse, reasonOfImpasse(impasse)];
    // Any other fate of a request has a reason of its own.
    const isCause = ['open', 'unanswered', 'refused'].includes(groupOf(scope, subject)?.status ?? 'open');
    return isCause ? { choices: [both, both.slice(1)] } : { choices: reason(), more: both };
  }
  const isLeaderless = scope.state !== undefined && !('leader' in scope.state) && groups.length > 0 && outdatedVoters(scope) === undefined;
  // Without a rejection, it is better to name the overwritten entries.
  const mayFollowRepairs = subject.role === 'takeover' || (subject.role === 'own-result' && subject.type !== 'repairs');
  const unrest = unrestReason(scope, subject);
  return {
    choices: unrest === undefined ? reason() : choicesOf(unrest),
    more: isLeaderless ? [state] : [],
    ifRoom: mayFollowRepairs && isStaged(scope) && summary.rejections.length > 0 ? repairs(scope) : undefined,
  };
}

function isOwn({ role }: { readonly role?: Role | undefined }): boolean {
  return role === 'own-result' || role === 'own-effect';
}

function groupOf({ groups }: SceneScope, { role, about }: Claim): RequestGroup | undefined {
  return role === 'kept-write' ? undefined : groups.find(({ latest }) => latest === about?.request);
}

/** Says why leaders do not last. A threat to one leader is a reason only under a headline about leaders. */
function unrestReason(scope: SceneScope, { role }: Claim): Reason {
  if (!isSound(scope) || isOwn({ role }) || role === undefined) return undefined;
  if (scope.scene?.isInterrupted) return role === 'many-leaders' ? churnIn(scope) : undefined;
  const isAboutLeaders = ['takeover', 'many-leaders', 'leader', 'stayed', 'leaderless', 'stuck', 'state'].includes(role);
  const churn = isAboutLeaders || role === 'step-down' || scope.summary.leaders.length > MANY ? churnIn(scope) : undefined;
  return churn ?? (isAboutLeaders ? threatToLeader(scope) : undefined);
}

function reasonFor(scope: SceneScope, headline: readonly Claim[], subject: Claim): Reason {
  const group = groupOf(scope, subject);
  if (group !== undefined) return requestReason(scope, group);
  if (isOwn(subject)) return ownResultReason(scope, subject);
  if (subject.type === 'catch-up') return catchUpReason(scope, subject.way);
  if (subject.type === 'rejoined') return keptTerm(scope, subject.nodes);
  if (subject.type === 'not-members') return rule('joins-by-change');
  switch (subject.role) {
    case 'takeover':
      return takeoverReason(scope, scope.winner as Leadership);
    case 'step-down':
      return stepDownReason(scope, scope.deposed as Leadership);
    case 'many-leaders':
      return manyLeadersReason(scope);
    case 'vacancy':
    case 'long-vacancy':
      return noLeaderReason(scope);
    case 'stayed':
    case 'leader':
      return leaderReason(
        scope,
        headline.flatMap((claim) => (claim.type === 'stayed' ? claim.rivals : claim.type === 'not-elected' ? claim.nodes : [])),
        subject.type === 'keeps-majority',
      );
    case 'pace':
      return paceReason(scope);
    case 'steady':
      return leaderReason(scope, [], subject.type === 'writes-go-on' && subject.absences.length > 0);
    case 'leaderless':
    case 'stuck':
    case 'state':
      return stateReason(scope);
    case undefined:
      return changeReason(scope, subject);
    default:
      return undefined;
  }
}

/** Explains a change that has replaced a headline which said only that the leader has stayed. */
function changeReason(scope: SceneScope, change: Claim): Reason {
  const leader = leaderOf(scope.frame);
  if (change.type === 'behind') return stalledFollower(scope, (id) => change.parts.some(({ node }) => node === id));
  if (change.type === 'recovered' && change.snapshot > 0) return rule('replays-log');
  if (change.type === 'recovered' && isRunning(leader)) return marginReason(scope, leader);
  if (change.covers?.includes('service') && isRunning(leader)) return countOfVoters(scope, leader);
  const stop = change.type === 'notes' ? change.parts.map(({ subject }) => subject).find((fact) => fact.type === 'Stopped') : undefined;
  if (stop !== undefined && hasLostEntries(stop.failure)) return rule('commit-beyond-log');
  if (stop === undefined && !change.covers?.includes('outage')) return undefined;
  return unrestReason(scope, { ...change, role: 'leader' }) ?? leaderReason(scope, [], stop !== undefined);
}

function requestReason(scope: SceneScope, { status, requests, latest }: RequestGroup): Reason {
  // The paper's algorithm puts a read into the log, where it waits for its commit like a write.
  const waitsLikeWrite = latest.kind.type !== 'read' || (latest.entry !== undefined && latest.committed === undefined);
  switch (status) {
    case 'done':
    case 'stale':
    case 'unconfirmed':
      return latest.kind.type === 'read' ? servedReadReason(scope, latest) : committedReason(scope, requests);
    case 'open':
    case 'unanswered':
      return waitsLikeWrite ? waitingReason(scope, latest) : unservedReadReason(scope, latest);
    case 'doomed':
      return doomedReason(scope, requests);
    case 'discarded':
      return discardedReason(scope, requests);
    case 'refused':
      return refusedReason(scope, latest);
    case 'mismatch':
      return comparedValue(scope, latest);
    // These come with a violation, which has its own text.
    case 'lost':
    case 'missed':
      return undefined;
  }
}
