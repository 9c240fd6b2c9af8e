/** Finds the sentences of one request's line in a summary. */
import { type Frame, hasMajority, leaderOf } from '#sim';
import { configurationOf } from '../../network/reach.ts';
import type { RequestFate } from '../../summary/facts.ts';
import { statusOf } from '../../summary/request-status.ts';
import { type Candidate, type Claim, found } from '../claims/claim.ts';
import { returnedValue } from './requests.ts';

/** `isDoomed`: the request is certain never to commit. */
export function fateOf(request: RequestFate, frame: Frame, isDoomed: boolean): readonly Claim[] {
  const status = statusOf(request, frame);
  const { kind, node, answered, appended, committed, refused, missed } = request;
  if (status === 'refused') return [{ type: 'fate-refused', request, cause: refused ?? { reason: 'other', node } }];
  if (kind.type === 'transfer')
    return [status === 'done' ? { type: 'fate-transferred', request, node: kind.to } : { type: 'fate-transferring', request }];
  const asked: Claim = { type: 'fate-asked', request, node };
  if (kind.type === 'read') {
    if (answered === undefined) return found(asked, clientOf(request));
    return [{ type: 'fate-returned', request, node, value: returnedValue(request), isStale: status === 'stale' }];
  }
  if (missed !== undefined) {
    const isAcknowledged = answered?.result.ok === true;
    if (status === 'lost') return [{ type: 'fate-lost', request, isAcknowledged }];
    const leader = leaderOf(frame)?.id ?? 0;
    const kept: Candidate = request.holders.includes(leader) ? { type: 'fate-kept', request, node: leader } : undefined;
    return found({ type: 'fate-missed', request, node: missed.node, isAcknowledged }, kept);
  }
  // The request was forwarded to the leader, or its client tried again there.
  const route = appended !== undefined && appended.node !== node && asked;
  if (committed === undefined) return found(route, uncommitted(request, frame, isDoomed), clientOf(request));
  const response = answered === undefined ? 'none' : answered.result.ok ? 'ok' : 'mismatch';
  return found(route, { type: 'fate-committed', request, node: committed.node, response }, answered === undefined && clientOf(request));
}

function uncommitted(request: RequestFate, frame: Frame, isDoomed: boolean): Claim {
  const { node, discarded, isRetrying, entry, holders } = request;
  if (discarded !== undefined && !isRetrying) return { type: 'fate-discarded', request };
  if (discarded !== undefined || entry === undefined) return { type: 'fate-not-appended', request, node };
  const isMinority = !hasMajority(configurationOf(frame), (id) => holders.includes(id));
  return { type: 'fate-stored', request, nodes: holders, isMinority, isDoomed };
}

function clientOf(request: RequestFate): Candidate {
  const { isAwaited, abandoned, answered } = request;
  if (answered?.result.ok) return { type: 'fate-client', request, state: 'acknowledged' };
  if (isAwaited) return { type: 'fate-client', request, state: 'waiting' };
  if (abandoned === undefined) return undefined;
  if (abandoned.crashed !== undefined) return { type: 'fate-crashed', request, node: abandoned.crashed };
  return { type: 'fate-client', request, state: abandoned.hasTimedOut ? 'timed-out' : 'unanswered' };
}
