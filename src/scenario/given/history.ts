/** Turns a result of the history search into rounds, and checks them by playing them from empty logs. */
import type { EntryId, Index, NodeId } from '#raft';
import type { GivenLogs } from '#sim';
import { appendTargetOf, type Election, finalLogOf, type HistorySearch, type SearchState } from './history-search.ts';
import type { Append, Round, TermLog } from './model.ts';
import { commonLength, compareLogs, hasEntry, logOf, nodeIdsOf, playRound, quorumOf, termLogsOf } from './model.ts';
import type { Position, Positions } from './positions.ts';

/** Undefined if the rounds do not lead to the logs, which can happen because the search treats erased entries optimistically. */
export function historyOf(logs: GivenLogs, search: HistorySearch, first: SearchState): readonly Round[] | undefined {
  const { positions } = search;
  const rounds: Round[] = [];
  const current = logs.map(() => positions.at({ term: 0, index: 0 }));
  let played: readonly TermLog[] | undefined = logs.map(() => []);
  for (let state = first; state.later !== undefined && played !== undefined; state = state.later) {
    if (state.election === undefined) continue;
    const round = roundOf(state.election, state.later, positions, current, played);
    rounds.push(round);
    played = playRound(played, round);
  }
  const committed = search.commitOptions.map((options) =>
    options.findLast((entry) => (positions.at(entry).bit & first.uncommitted) === 0n),
  );
  return checked(logs, rounds, committed);
}

/** Moves each node to a log from which it reaches its row, and records that log in `current`. */
function roundOf(election: Election, later: SearchState, positions: Positions, current: Position[], logs: readonly TermLog[]): Round {
  const { term, leader, voters, base, end } = election;
  const before = logOf(logs, leader);
  const appended = end === base ? 0 : Math.max(0, end.entry.index - before.length) + (end.erased === undefined ? 0 : 1);
  const leaderLog = [...before, ...Array.from({ length: appended }, () => term)];
  const lengthOf = ({ entry, erased }: Position): Index =>
    erased === undefined ? entry.index : leaderLog.findLastIndex((each) => each <= erased.to) + 1;
  const appends = later.sets.flatMap((set, at): readonly Append[] => {
    if (at + 1 === leader || ((current[at]?.bit ?? 0n) & set) !== 0n) return [];
    current[at] = appendTargetOf(positions, set, end) ?? end;
    return [{ node: at + 1, upTo: lengthOf(current[at]) }];
  });
  const kept = finalLogOf(later.sets[leader - 1] ?? 0n, base, end, true) ?? end;
  current[leader - 1] = kept;
  return { term, leader, voters, appended, appends, ...(kept !== end && { keeps: lengthOf(kept) }) };
}

/** Adds the appends that the commit indexes need, and plays the rounds with every rule. `committed`: by node, the entry that it relies on. */
function checked(logs: GivenLogs, rounds: readonly Round[], committed: readonly (EntryId | undefined)[]): readonly Round[] | undefined {
  const history: Round[] = [];
  const states: (readonly TermLog[])[] = [logs.map(() => [])];
  for (const planned of rounds) {
    const before = states.at(-1) ?? [];
    const round = withCommit(logs, before, planned, committed);
    const after = playRound(before, round);
    if (after === undefined) return undefined;
    history.push(round);
    states.push(after);
  }
  const stateBefore = (term: number): readonly TermLog[] => states[history.filter((round) => round.term < term).length] ?? [];
  const reachesRow = (log: TermLog, at: number): boolean => log.join() === states.at(-1)?.[at]?.join();
  // A node can vote before the appends of its term, or after them.
  const hasGrantedVote = ({ term, vote }: GivenLogs[number], at: number): boolean =>
    vote === 0 || [term, term + 1].some((when) => compareLogs(logOf(stateBefore(when), at + 1), logOf(stateBefore(term), vote)) <= 0);
  return termLogsOf(logs).every(reachesRow) && logs.every(hasGrantedVote) ? history : undefined;
}

/** Receiving an entry that every later leader has changes no election, so nodes that end up with it can get it in the term that commits it. */
function withCommit(logs: GivenLogs, before: readonly TermLog[], round: Round, committed: readonly (EntryId | undefined)[]): Round {
  const informed = nodeIdsOf(logs).filter((node) => committed[node - 1]?.term === round.term);
  const after = playRound(before, round);
  if (informed.length === 0 || after === undefined) return round;
  const entry = { term: round.term, index: Math.max(...informed.map((node) => committed[node - 1]?.index ?? 0)) };
  const final = termLogsOf(logs);
  const lacks = (node: NodeId): number => Number(!hasEntry(logOf(after, node), entry));
  const votesLater = (node: NodeId): number => Number(![0, node].includes(logs[node - 1]?.vote ?? 0));
  const holders = nodeIdsOf(logs).filter((node) => hasEntry(logOf(final, node), entry) && (node !== round.leader || lacks(node) === 0));
  const majority = holders.toSorted((a, b) => lacks(a) - lacks(b) || votesLater(a) - votesLater(b)).slice(0, quorumOf(logs.length));
  const leaderLog = logOf(final, majority[0] ?? 0).slice(0, entry.index);
  const appends = nodeIdsOf(logs).flatMap((node): readonly Append[] => {
    const needed = majority.includes(node) ? entry.index : informed.includes(node) ? (logs[node - 1]?.commit ?? 0) : 0;
    if (node === round.leader || commonLength(leaderLog, logOf(after, node)) >= needed)
      return round.appends.filter((append) => append.node === node);
    return [{ node, upTo: needed }];
  });
  // Without a majority the round loses its voters, so that playing it fails.
  return { ...round, appends, commits: entry.index, ...(majority.length < quorumOf(logs.length) && { voters: [] }) };
}
