/** Finds what an outcome can say: the consequences of the latest command, or what has survived it. */

import type { FrameNumber } from '#sim';
import { mainViolation } from '../../step/harm.ts';
import { lastChangeOf, type RequestFate } from '../../summary/facts.ts';
import { hasSucceeded, hasTakenEffect, statusOf } from '../../summary/request-status.ts';
import type { Explanation, Findings } from '../choose/choose.ts';
import { type Candidate, type Claim, covering, found, withRole } from '../claims/claim.ts';
import { changesOf } from './changes.ts';
import { returnsOf } from './followers.ts';
import { newLeader, replacement, stayingLeader } from './leaders.ts';
import { coverOfLine, LINE_RANKS, type Line, type LineOptions, linesOf, premiseOf } from './lines.ts';
import { impasseIn } from './liveness.ts';
import { campaigningOutsiders } from './members.ts';
import { currentLeadership, hasRunningLeader, isBrief, latestCommand, MANY, type Range, winsAfter } from './range.ts';
import { coverOfRequests, refusalBeforeWin, resultOf, withoutRepeatedChanges } from './requests.ts';
import { coverOfState, stateClaims, statement } from './state.ts';
import { steadyTime } from './time.ts';

interface Scope extends Range {
  readonly requests: readonly RequestFate[];
  /** The step of the latest command. */
  readonly since: FrameNumber;
}

export function outcomeFindings(range: Range, options: LineOptions): Findings {
  const scope = { ...range, requests: withoutRepeatedChanges(range.summary), since: latestCommand(range) };
  const impasse = options.omitsLiveness ? undefined : impasseIn(range, range.state === undefined);
  return {
    claims: found(...(isBrief(range) ? [] : history(scope)), impasse, withRole('state', presentState(range))),
    changes: range.state?.isInterim ? found(campaigningOutsiders(range.run, range.to)) : changesOf(range),
    oldNews: premiseOf(range),
    explain: (headline) => mostTellingLines(range, headline, linesOf(range, headline, { ...options, omitsTimes: true })),
  };
}

function presentState(range: Range): Claim {
  const {
    state,
    leaders: [leader],
  } = range;
  const withoutState: Claim = leader === undefined ? statement('no-running-leader') : { type: 'is-leader', node: leader };
  return covering(coverOfState(range), state === undefined ? withoutState : stateClaims(state, range).headline);
}

function history(scope: Scope): readonly Claim[] {
  const { summary, requests, frame, since } = scope;
  const failed = mainFailure(scope);
  if (failed !== undefined) return found(harm(scope), ...failure(scope, failed));
  const leader = newLeader(scope, since);
  const isLeaderless = !hasRunningLeader(scope) && winsAfter(scope, since).length < MANY;
  const returned = summary.returns.some((each) => each.frame === since) ? returnsOf(scope)[0] : undefined;
  const kept = requests.findLast((fate) => fate.kind.type !== 'read' && hasSucceeded(statusOf(fate, frame)));
  const latest = requests.findLast((fate) => lastChangeOf(fate) >= since);
  const pace = steadyTime(scope);
  const hasStayed = !isLeaderless && leader === undefined && currentLeadership(scope) !== undefined;
  return found(
    harm(scope),
    unconfirmedWrite(scope),
    isLeaderless ? withRole('leaderless', noLeader(scope)) : leader,
    withRole('return', returned),
    returned === undefined && kept && hasTakenEffect(kept) && withRole('kept-write', keptWrite(scope, kept)),
    hasStayed && latest && withRole('request', resultOf(scope, latest)),
    hasStayed && pace?.isPoint === true && withRole('pace', pace),
    ...stayingLeader(scope),
  );
}

function harm(scope: Scope): Candidate {
  const { summary, requests, frame } = scope;
  const violation = mainViolation(summary.violations);
  if (violation === undefined) return undefined;
  const traits = (request: RequestFate) => ({ request, role: 'harm', about: { request }, isUrgent: true }) as const;
  const acknowledged = requests.filter(({ answered }) => answered?.result.ok);
  const lost = acknowledged.find((fate) => statusOf(fate, frame) === 'lost');
  if (lost !== undefined) return { type: 'write-lost', isAcknowledged: true, ...traits(lost) };
  const missed = acknowledged.find((fate) => fate.missed !== undefined);
  if (missed?.missed !== undefined) return { type: 'won-without', node: missed.missed.node, ...traits(missed) };
  const unconfirmed = requests.find((fate) => fate.kind.type === 'write' && statusOf(fate, frame) === 'lost');
  return unconfirmed ? { type: 'write-lost', isAcknowledged: false, ...traits(unconfirmed) } : { type: 'harm', violation, role: 'harm' };
}

/** A request that failed before the latest command counts only while it is still open. */
function mainFailure(scope: Scope): RequestFate | undefined {
  const { requests, frame, since } = scope;
  const failed = requests.filter((fate) => !hasSucceeded(statusOf(fate, frame)));
  const isLeftOver = (fate: RequestFate): boolean =>
    hasRunningLeader(scope) && fate.kind.type !== 'read' && statusOf(fate, frame) === 'open' && fate.holders.length > 0;
  return failed.findLast((fate) => lastChangeOf(fate) >= since) ?? failed.findLast(isLeftOver);
}

function failure(scope: Scope, request: RequestFate): readonly Claim[] {
  const { requests, frame, since } = scope;
  const result: Claim = { ...resultOf(scope, request), role: 'failed-request', isUrgent: true };
  // If the latest command was a write that has succeeded, a headline that named only an earlier failure would seem to deny that.
  const write = requests.findLast((fate) => fate.frame === since && fate.kind.type === 'write' && statusOf(fate, frame) === 'done');
  const start = Math.min(since, request.frame);
  const leader = newLeader(scope, start);
  return found(
    result,
    write && withRole('later-write', resultOf(scope, write)),
    leader && refusalBeforeWin(scope, start, [request], leader, result),
    leader ?? replacement(scope),
  );
}

/** The latest request is a write that has just been committed, although its client does not know that. */
function unconfirmedWrite(scope: Scope): Candidate {
  const request = scope.requests.at(-1);
  if (request?.committed === undefined || request.committed.frame < scope.since) return undefined;
  if (statusOf(request, scope.frame) !== 'unconfirmed' || !hasRunningLeader(scope)) return undefined;
  return { ...resultOf(scope, request), role: 'unconfirmed', isUrgent: true };
}

function noLeader(scope: Scope): Claim {
  const failures = scope.summary.failedTerms.length;
  if (scope.state !== undefined) return presentState(scope);
  return covering(['service'], failures < MANY ? statement('no-running-leader') : { type: 'no-leader-after', failures });
}

function keptWrite(scope: Scope, request: RequestFate): Claim {
  const isOlder = (request.committed?.frame ?? 0) < (scope.summary.leaders.at(-1)?.frame ?? 0);
  return isOlder ? { type: 'survives', request, about: { request }, covers: coverOfRequests(scope, [request]) } : resultOf(scope, request);
}

/** Prefers violations and lost writes, then the reason why the cluster is stuck, and then the line that adds most. */
function mostTellingLines(range: Range, headline: readonly Claim[], lines: readonly Line[]): Explanation {
  const now = lines.filter(({ subject }) => subject === 'now');
  // The headline has reported the loss of its own subject.
  const urgent = lines.filter(({ rank, isLoss }) => rank === 'safety' || (isLoss === true && rank !== 'subject'));
  // The headline names a single leader, and a node that has just caught up.
  const addsToHeadline = ({ subject }: Line): boolean =>
    subject !== 'returns' && subject !== 'changes' && (subject !== 'leaders' || range.summary.leaders.length > 1);
  const ranked = lines.filter(addsToHeadline).sort((a, b) => LINE_RANKS.indexOf(a.rank) - LINE_RANKS.indexOf(b.rank));
  const failed = headline.findLast(({ isUrgent }) => isUrgent)?.about?.request;
  const isTroubled = now.some(({ isStuck }) => isStuck || blocks(range, failed));
  const chosen = isBrief(range) ? now : urgent.length > 0 ? urgent : isTroubled ? now : ranked.slice(0, 1);
  return { choices: [chosen.flatMap((line) => standalone(line, urgent.includes(line)))] };
}

/** Adds the label to a line that has no subject of its own. */
function standalone(line: Line, isUrgent: boolean): readonly Claim[] {
  const { subject: label, claims } = line;
  const needsLabel = typeof label !== 'string' || label === 'leaders' || label === 'write' || label === 'read';
  const own: readonly Claim[] = needsLabel ? [{ type: 'labelled', label, claims }] : claims;
  return own.map((claim) => ({ ...claim, covers: coverOfLine(line), isUrgent }));
}

/** True if the present state needs an explanation. Under a failed request, it must be the reason why that request is still open. */
function blocks({ state, frame }: Range, request: RequestFate | undefined): boolean {
  if (state === undefined || state.type === 'healthy') return false;
  if (request === undefined) return true;
  if (!['open', 'unanswered'].includes(statusOf(request, frame)) || state.type === 'behind' || state.type === 'joint') return false;
  if (request.kind.type === 'read') return state.type !== 'extra-entry' && 'leader' in state && state.leader.id === request.node;
  if (state.type === 'extra-entry') return request.holders.includes(state.holder.id);
  return 'leader' in state ? request.holders.includes(state.leader.id) : request.holders.length > 0;
}
