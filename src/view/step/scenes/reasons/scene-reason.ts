/**
 * Chooses the reason of a scene. A reason is about the subject of the headline, or there is none.
 *
 * Each subject has its own function, which lists the candidates for its two sentences in the order of preference. A candidate says only
 * what the frames prove, and never presents a later event as the effect of an earlier one unless the frames record that cause.
 */
import { assertNever, type NodeId } from '#raft';
import type { CatchUp, Leadership } from '../../../summary/facts.ts';
import type { RequestGroup } from '../findings.ts';
import { leaderReason, steadyWritesReason, stepDownReason } from './leaders.ts';
import { noLeaderReason } from './no-leader.ts';
import { servedReadReason, unservedReadReason } from './reads.ts';
import type { Candidate, SceneScope } from './scope.ts';
import { catchUpReason, stateReason } from './states.ts';
import { manyLeadersReason, takeoverReason } from './takeover.ts';
import { committedReason, discardedReason, doomedReason, refusedReason, waitingReason } from './writes.ts';

export type HeadlineSubject =
  | { readonly type: 'request'; readonly group: RequestGroup }
  | { readonly type: 'takeover' | 'step-down'; readonly leadership: Leadership }
  | { readonly type: 'many-leaders' }
  /** One election after another has failed. */
  | { readonly type: 'no-leader' }
  /** The leader has stayed. `rivals` are the nodes that the headline names as unsuccessful candidates. */
  | { readonly type: 'leader'; readonly rivals: readonly NodeId[] }
  | { readonly type: 'steady-writes' }
  | { readonly type: 'catch-up'; readonly catchUp: CatchUp }
  | { readonly type: 'newcomer'; readonly node: NodeId }
  /** The headline is that of the settled state, or says only that there is no leader. */
  | { readonly type: 'state' }
  /** The headline only counts something. */
  | { readonly type: 'none' };

export function sceneReason(scope: SceneScope, subject: HeadlineSubject): Candidate {
  switch (subject.type) {
    case 'request':
      return requestReason(scope, subject.group);
    case 'takeover':
      return takeoverReason(scope, subject.leadership);
    case 'step-down':
      return stepDownReason(scope, subject.leadership);
    case 'many-leaders':
      return manyLeadersReason(scope);
    case 'no-leader':
      return noLeaderReason(scope);
    case 'leader':
      return leaderReason(scope, subject.rivals);
    case 'steady-writes':
      return steadyWritesReason(scope);
    case 'catch-up':
      return catchUpReason(scope, subject.catchUp);
    case 'newcomer':
      return scope.text.events.notYetMember(subject.node);
    case 'state':
      return stateReason(scope);
    case 'none':
      return undefined;
    default:
      return assertNever(subject);
  }
}

function requestReason(scope: SceneScope, { status, requests, latest }: RequestGroup): Candidate {
  // The paper's algorithm puts a read into the log, where it waits for its commit like a write.
  const waitsLikeWrite = latest.kind.type !== 'read' || (latest.entry !== undefined && latest.committed === undefined);
  switch (status) {
    case 'done':
    case 'unconfirmed':
      return latest.kind.type === 'read' ? servedReadReason(scope, latest) : committedReason(scope, requests);
    case 'open':
    case 'unanswered':
      return waitsLikeWrite ? waitingReason(scope, latest) : unservedReadReason(scope, latest);
    case 'doomed':
      return doomedReason(scope, latest);
    case 'discarded':
      return discardedReason(scope, latest);
    case 'refused':
      return refusedReason(scope, latest);
    // The headline of a failed comparison says it all. The others come with a violation, which has its own text.
    case 'mismatch':
    case 'stale':
    case 'lost':
    case 'missed':
      return undefined;
    default:
      return assertNever(status);
  }
}
