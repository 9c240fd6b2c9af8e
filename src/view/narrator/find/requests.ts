/** Finds what became of requests. */
import type { EntryId } from '#raft';
import { entryAt, type Frame, type FrameNumber } from '#sim';
import { onOneLine } from '../../log/cell-text.ts';
import { overwritesBetween } from '../../summary/account.ts';
import type { RequestFate, SteadyCount, Summary } from '../../summary/facts.ts';
import { keepsCommits, statusOf } from '../../summary/request-status.ts';
import type { About, Candidate, Claim } from '../claims/claim.ts';
import type { Instance } from '../claims/instances.ts';
import type { Verdict } from '../claims/requests.ts';
import { currentLeadership, MANY, type Range, winsAfter } from './range.ts';

/** Returns the result of one request, such as "x=7 is not committed". */
export function resultOf(range: Range, request: RequestFate): Claim {
  const traits = { about: aboutRequests(range, request, [request]), covers: coverOfRequests(range, [request]) };
  const status = statusOf(request, range.frame);
  if (request.kind.type === 'read' && request.answered?.result.ok)
    return { type: 'read-returned', request, value: returnedValue(request), isStale: status === 'stale', ...traits };
  return { type: 'verdict', requests: [request], verdict: verdictOf(request, range.frame), ...traits };
}

function verdictOf(fate: RequestFate, frame: Frame): Verdict {
  const status = statusOf(fate, frame);
  if (fate.refused?.reason === 'paused') return 'unsent';
  if (fate.kind.type === 'transfer') return status === 'done' ? 'transferred' : status === 'open' ? 'transferring' : 'transfer-failed';
  if (status === 'refused') return status;
  if (fate.kind.type === 'read') return status === 'open' ? 'waiting' : 'unanswered';
  if (status === 'unconfirmed' && fate.isAwaited) return 'awaited';
  if (status === 'discarded' || status === 'mismatch' || status === 'unconfirmed') return status;
  return fate.committed === undefined ? 'uncommitted' : 'committed';
}

export function returnedValue({ answered }: RequestFate): string | null {
  const value = answered?.result.ok ? answered.result.value : null;
  return value === null ? null : onOneLine(value);
}

/** `main` is the request that the picture shows. */
export function aboutRequests({ frame }: Range, main: RequestFate, all: readonly RequestFate[]): About {
  const { entry, committed, appended, discarded } = main;
  const holders = entry === undefined ? [] : frame.nodes.filter(({ log }) => entryAt(log, entry.index)?.term === entry.term);
  return {
    request: main,
    nodes: [(committed ?? appended ?? main).node],
    entries: holders.map(({ id }) => ({ node: id, index: entry?.index ?? 0 })),
    step: (discarded ?? committed ?? main).frame,
    lostWrites: discardedEntries(all),
  };
}

export function discardedEntries(requests: readonly RequestFate[]): readonly EntryId[] {
  return requests.flatMap(({ discarded, entry }) => (discarded && entry) ?? []);
}

/** To say that a write was discarded also tells its overwrites. */
export function coverOfRequests({ run, from, to }: Range, requests: readonly RequestFate[]): readonly Instance[] {
  const lost = discardedEntries(requests);
  const overwrites = overwritesBetween(run, from, to).filter((each) => lost.some(({ index }) => each.from <= index && index <= each.to));
  return overwrites.map(({ frame }): Instance => `overwrite ${frame}`);
}

export function coverOfRefusals(requests: readonly RequestFate[]): readonly Instance[] {
  return requests.flatMap(({ refused }): readonly Instance[] => (refused ? [`step ${refused.frame}`] : []));
}

/** A membership change that is requested twice is refused the second time. A headline about that refusal would deny the change. */
export function withoutRepeatedChanges({ requests }: Summary): readonly RequestFate[] {
  const isRepeat = ({ kind, refused }: RequestFate, index: number): boolean => {
    if (kind.type !== 'change' || refused === undefined) return false;
    const accepted = requests.slice(0, index).findLast((fate) => fate.kind.type === 'change' && fate.refused === undefined);
    const changes = accepted?.kind.type === 'change' ? accepted.kind.changes : [];
    return accepted?.committed !== undefined && JSON.stringify(changes) === JSON.stringify(kind.changes);
  };
  return requests.filter((fate, index) => !isRepeat(fate, index));
}

/**
 * Puts a refusal and a win after the step `since` in their order, if all `refused` requests came first. Otherwise the new leader would
 * seem to have refused them.
 */
export function refusalBeforeWin(range: Range, since: FrameNumber, refused: readonly RequestFate[], win: Claim, refusal: Claim): Candidate {
  const winner = currentLeadership(range);
  if (winner === undefined || winsAfter(range, since).length >= MANY) return undefined;
  if (!refused.every((fate) => fate.kind.type !== 'transfer' && fate.refused !== undefined && fate.refused.frame < winner.frame))
    return undefined;
  const predecessor = range.summary.leaders.findLast(({ term }) => term < winner.term);
  return {
    type: 'refused-before-win',
    refusal,
    node: winner.node,
    term: predecessor !== undefined && predecessor.node !== winner.node ? undefined : winner.term,
    role: 'before-win',
    about: { ...refusal.about, ...win.about },
    covers: [...(win.covers ?? []), ...(refusal.covers ?? [])],
    isUrgent: true,
  };
}

export function steadyCount({ acknowledged, missed }: SteadyCount, frame: Frame): Claim {
  return { type: 'steady-count', acknowledged, missed, isSafe: keepsCommits(frame) };
}
