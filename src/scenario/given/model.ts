/** Elections and appends as the paper defines them, on logs that are lists of terms. The analyses share it, and check their runs with it. */
import type { EntryId, Index, NodeId, Term } from '#raft';
import type { GivenLogs } from '#sim';

/** The terms of a log's entries, in order. */
export type TermLog = readonly Term[];

/** The leader sends a node its entries up to an index. */
export interface Append {
  readonly node: NodeId;
  readonly upTo: Index;
}

/** One term: an election, and what its winner does. */
export interface Round {
  readonly term: Term;
  readonly leader: NodeId;
  /** A majority, including the leader. */
  readonly voters: readonly NodeId[];
  /** The number of entries that the leader adds to its log. */
  readonly appended: number;
  readonly appends: readonly Append[];
  /** The leader crashes before its own write is durable (thesis 10.2.1), and keeps its log up to this index. */
  readonly keeps?: Index;
  /** The index that the leader commits. Only in the history of logs with commit indexes. */
  readonly commits?: Index;
}

export const quorumOf = (nodes: number): number => Math.floor(nodes / 2) + 1;

export const termLogsOf = (logs: GivenLogs): readonly TermLog[] => logs.map(({ entries }) => entries.map(({ term }) => term));

export const nodeIdsOf = (rows: readonly unknown[]): readonly NodeId[] => rows.map((_, at) => at + 1);

export const logOf = (logs: readonly TermLog[], node: NodeId): TermLog => logs[node - 1] ?? [];

export const entryIdAt = (log: TermLog, index: Index): EntryId => ({ term: log[index - 1] ?? 0, index });

export const lastEntryOf = (log: TermLog): EntryId => entryIdAt(log, log.length);

/** Every log has the entry at index 0. */
export const hasEntry = (log: TermLog, { term, index }: EntryId): boolean => index === 0 || log[index - 1] === term;

/** Positive if a log that ends with `a` is more up-to-date than one that ends with `b` (paper 5.4.1). */
export const compareEntries = (a: EntryId, b: EntryId): number => a.term - b.term || a.index - b.index;

export const compareLogs = (a: TermLog, b: TermLog): number => compareEntries(lastEntryOf(a), lastEntryOf(b));

/** The highest term that occurs in the rows, as a current term or in a log. */
export function highestTermOf(logs: GivenLogs): Term {
  return Math.max(0, ...logs.flatMap(({ term, entries }) => [term, ...entries.map((entry) => entry.term)]));
}

export const highestEntryTermOf = (logs: GivenLogs): Term => Math.max(0, ...termLogsOf(logs).flat());

/** False if the row only has the default, the highest term of the block. Without marks, a highest term that no entry has was written in all its rows. */
export function isTermStated(logs: GivenLogs, node: NodeId): boolean {
  const [row, highest] = [logs[node - 1], highestTermOf(logs)];
  if (row?.statesTerm || row?.term !== highest) return true;
  return highest > highestEntryTermOf(logs) && !logs.some(({ statesTerm }) => statesTerm);
}

/** A leader of the highest term is the current one, so it also bounds the unstated terms. */
export function isTermFree(logs: GivenLogs, node: NodeId): boolean {
  return !isTermStated(logs, node) && !logs.some(({ leader, term }) => leader !== undefined && term === highestTermOf(logs));
}

/** A vote and a leader's role belong to one term, so they bind it. */
export const bindsTerm = ({ vote, leader }: GivenLogs[number]): boolean => vote !== 0 || leader !== undefined;

/** More terms than the elections that a search can consider. */
const SPARE_TERMS = 1_000_000;

/**
 * Raises the terms that are free: by default the unstated ones. A higher term rules out no history, because a node can time out after
 * all else. The result has only stated terms, so that raising it again changes nothing.
 */
export function withRaisedTerms(logs: GivenLogs, isFree = (node: NodeId): boolean => isTermFree(logs, node)): GivenLogs {
  const term = highestTermOf(logs) + SPARE_TERMS;
  return logs.map((row, at) => ({ ...row, statesTerm: true, term: isFree(at + 1) && !bindsTerm(row) ? term : row.term }));
}

/** The number of entries at the start of two logs that are the same. */
export function commonLength(a: TermLog, b: TermLog): number {
  const differs = a.findIndex((term, at) => term !== b[at]);
  return differs < 0 ? a.length : differs;
}

/** The logs after a round, or undefined if its election breaks the rules. */
export function playRound(logs: readonly TermLog[], round: Round): readonly TermLog[] | undefined {
  const { term, leader, voters, appended, appends, keeps } = round;
  const before = logOf(logs, leader);
  if (new Set(voters).size < quorumOf(logs.length) || !voters.includes(leader)) return undefined;
  if (voters.some((voter) => compareLogs(logOf(logs, voter), before) > 0)) return undefined;
  const leaderLog = [...before, ...Array.from({ length: appended }, () => term)];
  const after = [...logs];
  for (const { node, upTo } of appends) {
    // Only a conflict truncates a follower's log.
    const sent = leaderLog.slice(0, upTo);
    if (commonLength(sent, logOf(after, node)) < sent.length) after[node - 1] = sent;
  }
  after[leader - 1] = leaderLog.slice(0, keeps);
  return after;
}
