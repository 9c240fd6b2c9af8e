/** Finds the labelled lines of a range's summary. Repetition is counted. */

import { type FrameNumber, followsRaft } from '#sim';
import { violatesSafety } from '../../step/harm.ts';
import { type Leadership, lastChangeOf, type RequestFate } from '../../summary/facts.ts';
import { hasSucceeded, isDoomed, keepsCommits, statusOf } from '../../summary/request-status.ts';
import { outagesBetween, summarize } from '../../summary/summary.ts';
import { coverOf, untold } from '../choose/untold.ts';
import type { Candidate } from '../claims/claim.ts';
import { type Claim, found } from '../claims/claim.ts';
import { type Instance, nodesOf, OUTAGE } from '../claims/instances.ts';
import type { Request } from '../claims/requests.ts';
import { changesOf } from './changes.ts';
import { returnsOf } from './followers.ts';
import { coverOfWins } from './leaders.ts';
import { churnIn, impasseIn, reasonOfImpasse, threatToLeader } from './liveness.ts';
import { MANY, type Range } from './range.ts';
import { historyOf } from './request-history.ts';
import { fateOf } from './request-lines.ts';
import { coverOfRequests, steadyCount } from './requests.ts';
import { coverOfState, remedyOf, stateClaims } from './state.ts';
import { outagesClaim, requestTime, steadyTime, typicalWrite, writesTake } from './time.ts';
import { causeOfViolation } from './violations.ts';

/** How much a line adds to a headline, from the most to the least. */
export const LINE_RANKS = ['safety', 'subject', 'leaders', 'failed', 'now', 'count', 'elections', 'request', 'faults', 'changes'] as const;

export type LineSubject =
  'safety' | 'liveness' | 'leaders' | 'elections' | 'outage' | 'write' | 'read' | 'steady' | 'returns' | 'changes' | 'faults' | 'now';

export interface Line {
  readonly subject: LineSubject | Request;
  /** Each claim is a sentence. */
  readonly claims: readonly Claim[];
  /** The step to which the line leads. */
  readonly step: FrameNumber;
  readonly rank: (typeof LINE_RANKS)[number];
  readonly covers?: readonly Instance[];
  /** The line reports a write that was lost or discarded. */
  readonly isLoss?: boolean;
  /** The line says why no leader can be elected, commit or last. */
  readonly isStuck?: boolean;
}

export interface LineOptions {
  /** Leaves out why no leader can be elected or last, because the run beside it cannot be analysed in the same way. */
  readonly omitsLiveness?: boolean;
  /** Leaves out the outages and the latencies, which a caption gives only where they are the point, and a comparison only if they differ. */
  readonly omitsTimes?: boolean;
  /** The step after which campaigns are listed. By default, those before the first command count as the first election, and are left out. */
  readonly electionsFrom?: FrameNumber;
}

/** More requests than this are counted, and only the latest and the failed ones among them are listed. */
const MOST_REQUESTS = 5;
const MOST_LEADERS = 3;

/** Every run begins with an election, so its first leader is no news. The line of the steady writes counts them. */
export function premiseOf({ summary: { from, leaders } }: Range): readonly Instance[] {
  return ['steady', ...(from === 0 ? coverOfWins(leaders.slice(0, 1)) : [])];
}

export function coverOfLine({ claims, covers = [] }: Line): readonly Instance[] {
  return [...covers, ...coverOf(claims)];
}

/** Returns the lines in reading order. They keep the request of the headline, and do not repeat the state if it names that. */
export function linesOf(range: Range, headline: readonly Claim[], options: LineOptions = {}): readonly Line[] {
  const requests = requestLines(range, headline.at(-1)?.about?.request);
  const history = [
    ...violationLines(range),
    leadersLine(range),
    ...electionLines(range, options.electionsFrom ?? (range.summary.commands[0] ?? range.from + 1) - 1),
    ...(options.omitsTimes ? requests : [...outageLines(range), ...withLatencies(range, requests)]),
    ...returnLines(range),
  ];
  const present = [...faultLines(range), ...nowLines(range, headline, options.omitsLiveness === true)];
  const covered = [...premiseOf(range), ...[...history, ...present].flatMap(coverOfLine)];
  const claims = untold(changesOf(range), covered).filter(({ isMinor }) => !isMinor);
  return [
    ...history,
    ...(claims.length === 0 ? [] : [{ subject: 'changes', claims, step: range.to, rank: 'changes' } as const]),
    ...present,
  ];
}

/** Safety and liveness have a line each, if a property of that kind is violated. */
function violationLines(range: Range): readonly Line[] {
  const { summary } = range;
  return (['safety', 'liveness'] as const).flatMap((subject) => {
    const violations = summary.violations.filter((violation) => violatesSafety(violation) === (subject === 'safety'));
    const [first] = violations;
    if (first === undefined) return [];
    const properties = [...new Set(violations.map(({ property }) => property))].slice(0, MANY);
    const cause = subject === 'safety' ? causeOfViolation(range) : [];
    const isExpected = first.expected && !cause.some(({ type }) => type === 'excuse');
    return { subject, claims: [{ type: 'violated', properties, isExpected }, ...cause], step: first.frame, rank: 'safety' };
  });
}

function leadersLine({ summary: { leaders }, from, to }: Range): Line {
  const [first, ...later] = leaders;
  const step = first === undefined ? to : Math.max(from, ...leaders.slice(-MOST_LEADERS).map(({ frame, end }) => end?.frame ?? frame));
  const claim: Claim =
    first === undefined || leaders.length <= MOST_LEADERS
      ? { type: 'leaders-listed', leaders }
      : { type: 'leaders-counted', first, count: later.length, nodes: nodesOf(later), last: later.at(-1) as Leadership };
  return { subject: 'leaders', claims: [claim], step, rank: 'leaders', covers: coverOfWins(leaders) };
}

/** Lists the campaigns after the step `from`. */
function electionLines({ run, summary }: Range, from: FrameNumber): readonly Line[] {
  const { campaigns, failedTerms } = from === summary.from ? summary : summarize(run, from, summary.to);
  if (campaigns.length === 0) return [];
  const count = campaigns.reduce((sum, { terms, preVotes }) => sum + terms.length + preVotes, 0);
  const each: readonly Claim[] =
    campaigns.length < MANY
      ? campaigns.map((own) => ({ type: 'campaigned', campaigns: own }))
      : [{ type: 'several-campaigned', nodes: nodesOf(campaigns), count }];
  const claims = found(...each, failedTerms.length > 0 && campaigns.length > 1 && { type: 'failed-terms', terms: failedTerms });
  return [{ subject: 'elections', claims, step: Math.max(...campaigns.map(({ frame }) => frame)), rank: 'elections' }];
}

function outageLines({ run, from, to }: Range): readonly Line[] {
  const outages = outagesBetween(run, from, to);
  return outages.length === 0
    ? []
    : [{ subject: 'outage', claims: [outagesClaim(outages)], step: outages.at(-1)?.end ?? to, rank: 'changes' }];
}

/** Ends the line of each request, and that of the steady writes, with its latency. The causes follow only where they are news. */
function withLatencies(range: Range, lines: readonly Line[]): readonly Line[] {
  const slowest = requestTime(range);
  const latencyOf = (subject: Line['subject']): Candidate => {
    if (subject === 'steady') {
      const write = typicalWrite(range, range.to);
      const typical = write && writesTake(range, write);
      return steadyTime(range, false) ?? (typical && { ...typical, shares: [] });
    }
    const request = range.summary.requests.find((each) => each === subject);
    const time = request?.answered?.latency ?? 0;
    if (request === undefined || time === 0) return undefined;
    return slowest?.type === 'took' && slowest.request === request && slowest.shares.length > 0
      ? slowest
      : { type: 'fate-took', request, time, covers: [`time ${request.frame}`] };
  };
  return lines.map((line) => ({ ...line, claims: found(...line.claims, latencyOf(line.subject)) }));
}

/** `named` is the request of the headline. */
function requestLines(range: Range, named: Request | undefined): readonly Line[] {
  const { run, summary, frame, state } = range;
  const { requests } = summary;
  const hasFailed = (fate: RequestFate): boolean => !hasSucceeded(statusOf(fate, frame));
  const subject = requests.find((fate) => fate.frame === named?.frame);
  const isMany = requests.length > MOST_REQUESTS;
  const kept = new Set([subject, requests.at(-1), ...requests.filter(hasFailed).slice(-MANY)]);
  const listed = requests.filter((fate) => !isMany || kept.has(fate) || fate.kind.type === 'change' || fate.kind.type === 'transfer');
  const lines = listed.map((fate): Line => {
    const rank = fate === subject ? 'subject' : hasFailed(fate) || fate === requests.at(-1) ? 'failed' : 'request';
    return { ...requestLine(range, fate, state !== undefined && isDoomed(fate, frame, run.setup())), rank };
  });
  return [...(isMany ? countLines(range) : []), ...steadyLines(range), ...lines];
}

export function requestLine(range: Range, fate: RequestFate, isCertainlyDoomed: boolean): Line {
  return {
    subject: fate,
    claims: [...fateOf(fate, range.frame, isCertainlyDoomed), ...historyOf(range, fate)],
    step: lastChangeOf(fate),
    rank: 'request',
    covers: coverOfRequests(range, [fate]),
    isLoss: fate.kind.type === 'write' && ['lost', 'missed', 'discarded'].includes(statusOf(fate, range.frame)),
  };
}

function countLines({ summary, frame }: Range): readonly Line[] {
  return (['write', 'read'] as const).flatMap((subject) => {
    const all = summary.requests.filter(({ kind }) => kind.type === subject);
    const count = all.length;
    const [lost = 0, stale = 0] = ['lost', 'stale'].map((status) => all.filter((fate) => statusOf(fate, frame) === status).length);
    const acknowledged = all.filter(({ answered }) => answered?.result.ok).length;
    const committed = all.filter((fate) => fate.committed !== undefined).length;
    const claim: Claim =
      subject === 'read'
        ? { type: 'read-count', count, answered: acknowledged, stale }
        : { type: 'write-count', count, committed, acknowledged, lost, isSafe: keepsCommits(frame) };
    return count === 0 ? [] : { subject, claims: [claim], step: Math.max(...all.map(lastChangeOf)), rank: 'count', isLoss: lost > 0 };
  });
}

function steadyLines(range: Range): readonly Line[] {
  const { steady } = range.summary;
  if (steady === undefined) return [];
  const { discarded, missed } = steady;
  const claims = found(
    steadyCount(steady, range.frame),
    discarded.length > 0 && { type: 'steady-unacknowledged', count: discarded.length },
  );
  const step = discarded.at(-1)?.discarded?.frame ?? range.to;
  const isLoss = discarded.length > 0 || missed > 0;
  return [{ subject: 'steady', claims, step, rank: 'count', isLoss, covers: coverOfRequests(range, discarded) }];
}

function returnLines(range: Range): readonly Line[] {
  const claims = returnsOf(range);
  const step = Math.max(...range.summary.returns.map(({ frame }) => frame));
  return claims.length === 0 ? [] : [{ subject: 'returns', claims, step, rank: 'request' }];
}

function faultLines({ summary: { faults } }: Range): readonly Line[] {
  if (faults.length === 0) return [];
  // The ring shows crashes and partitions at a glance, but not the others.
  const isHidden = faults.some(({ type }) => type !== 'down' && type !== 'paused' && type !== 'partition');
  const claims = faults.map((fault): Claim => ({ type: 'fault', fault }));
  return [{ subject: 'faults', claims, step: Math.max(...faults.map(({ frame }) => frame)), rank: isHidden ? 'count' : 'faults' }];
}

/** Says why no leader can be elected, commit or last, or else what holds now, and what would change it. */
function nowLines(range: Range, headline: readonly Claim[], omitsLiveness: boolean): readonly Line[] {
  const { run, state, to } = range;
  const line = { subject: 'now', step: to, rank: 'now' } as const;
  const own = state && stateClaims(state, range);
  const impasse = omitsLiveness ? undefined : impasseIn(range, state === undefined);
  if (impasse !== undefined) {
    // The votes of a single election add nothing to the reason why none can succeed.
    const facts = state !== undefined && 'leader' in state ? (own?.facts ?? []) : [];
    const claims = found(headline[0]?.type !== 'impasse' && impasse, reasonOfImpasse(impasse), ...facts, ...remedyOf(range));
    return [{ ...line, claims, isStuck: true }];
  }
  const churn = omitsLiveness || state?.isInterim ? undefined : (churnIn(range) ?? threatToLeader(range));
  if (churn !== undefined)
    return [{ ...line, claims: [churn, ...(state?.type === 'healthy' ? [] : (own?.facts ?? []))], covers: OUTAGE, isStuck: true }];
  if (state === undefined || own === undefined) return [];
  // The copies of a write that the headline names need no second subject.
  const namesEntry = state.type === 'uncommitted' && headline.at(-1)?.about?.request?.entry?.index === state.index;
  const isNamed =
    namesEntry || headline.some(({ type, role }) => type === own.headline.type && (role === 'state' || role === 'leaderless'));
  const isRepeated = isNamed || (state.type === 'behind' && state.all.length === state.nodes.length);
  const claims = found(!isRepeated && own.headline, ...own.facts, followsRaft(run.setup()) && own.rule, ...remedyOf(range));
  return claims.length === 0 ? [] : [{ ...line, claims, covers: coverOfState(range) }];
}
