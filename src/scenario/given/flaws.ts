/** The rules that given logs can break without any search. Each flaw proves that no history leads to them. */
import type { EntryId, Index, NodeId, Term } from '#raft';
import type { GivenLogs } from '#sim';
import { electableOf } from './elections.ts';
import type { TermLog } from './model.ts';
import {
  commonLength,
  compareEntries,
  entryIdAt,
  hasEntry,
  lastEntryOf,
  logOf,
  nodeIdsOf,
  quorumOf,
  termLogsOf,
  withRaisedTerms,
} from './model.ts';

/** An entry of a row, or its term, vote or commit index. */
export interface Cell {
  readonly node: NodeId;
  readonly at: Index | 'term' | 'vote' | 'commit';
}

type Rule =
  /** The entry at `index` has a lower term than the one before it. */
  | { readonly rule: 'falling-terms'; readonly node: NodeId; readonly index: Index }
  /** Two logs have `entry`, but differ at `differsAt`, in term or in command. */
  | { readonly rule: 'log-matching'; readonly node: NodeId; readonly other: NodeId; readonly entry: EntryId; readonly differsAt: Index }
  /** The entries of a term start at different indexes in two logs, so they do not come from one leader. */
  | { readonly rule: 'two-leaders'; readonly node: NodeId; readonly other: NodeId; readonly term: Term }
  /** The node's current term is lower than the term of its last entry. */
  | { readonly rule: 'term-behind-log'; readonly node: NodeId; readonly term: Term }
  /** Two rows are marked as the leader of one term. */
  | { readonly rule: 'leader-twice'; readonly node: NodeId; readonly other: NodeId; readonly term: Term }
  /** `other` has an entry of the term that `node` leads, and `node` lacks it. */
  | { readonly rule: 'leader-lacks-entry'; readonly node: NodeId; readonly other: NodeId; readonly entry: EntryId }
  /** The node voted for one that was not a candidate in that term. */
  | { readonly rule: 'vote-without-candidate'; readonly node: NodeId; readonly candidate: NodeId; readonly term: Term }
  /** `winner` could win if all nodes ran, but lacks an entry that `node` has committed. */
  | { readonly rule: 'winner-lacks-committed'; readonly node: NodeId; readonly entry: EntryId; readonly winner: NodeId }
  /** No leader up to the node's term can have committed the entry (paper 5.4.2). */
  | { readonly rule: 'never-committed'; readonly node: NodeId; readonly entry: EntryId }
  /** The leader's log ended with `last` at its election. The `refusers` are ahead of that, and no leader since can have sent them their logs. */
  | {
      readonly rule: 'too-few-voters';
      readonly term: Term;
      readonly last: EntryId;
      readonly refusers: readonly NodeId[];
      readonly nodes: number;
    }
  /** The leader's log ended with `last` at its election, when each of `newer` was already on a different node. */
  | {
      readonly rule: 'leader-not-electable';
      readonly term: Term;
      readonly last: EntryId;
      readonly newer: readonly EntryId[];
      readonly nodes: number;
    }
  /** The search has tried every history. None gets past the elections of this term. */
  | { readonly rule: 'no-history'; readonly term: Term };

/** A broken rule, and the cells to mark. */
export type Flaw = Rule & { readonly cells: readonly Cell[] };

/** The leader of `term` had a log of `base` entries and appended the rest of `log`. */
export interface Leadership {
  readonly term: Term;
  readonly base: Index;
  readonly log: TermLog;
}

/** The flaws of the first kind that has any. Each kind relies on the rules before it. An unstated term may be any. */
export function flawsOf(given: GivenLogs): readonly Flaw[] {
  const logs = withRaisedTerms(given);
  for (const find of [shapeFlawsOf, termFlawsOf, leaderFlawsOf, commitFlawsOf, refusalFlawsOf, electionFlawsOf]) {
    const flaws = find(logs);
    if (flaws.length > 0) return flaws;
  }
  return [];
}

/** Falling terms and Log Matching. Without these flaws the logs are paths in one tree, and index and term name an entry. */
export function shapeFlawsOf(logs: GivenLogs): readonly Flaw[] {
  const falling = termLogsOf(logs).flatMap((log, row): readonly Flaw[] => {
    const [node, index] = [row + 1, log.findIndex((term, at) => term < (log[at - 1] ?? 0)) + 1];
    return index === 0 ? [] : [{ rule: 'falling-terms', node, index, cells: [index - 1, index].map((at) => ({ node, at })) }];
  });
  return [...falling, ...pairFlawsOf(logs, mismatchOf)];
}

/** At most one flaw for each row, with the first earlier row that contradicts it. */
function pairFlawsOf(logs: GivenLogs, flawOf: (logs: GivenLogs, node: NodeId, other: NodeId) => Flaw | undefined): readonly Flaw[] {
  const nodes = nodeIdsOf(logs);
  return nodes.flatMap((other) =>
    nodes
      .slice(0, other - 1)
      .flatMap((node) => flawOf(logs, node, other) ?? [])
      .slice(0, 1),
  );
}

function mismatchOf(logs: GivenLogs, node: NodeId, other: NodeId): Flaw | undefined {
  const [a = [], b = []] = [logs[node - 1]?.entries, logs[other - 1]?.entries];
  const differs = a.findIndex(
    ({ term, command }, at) => term !== b[at]?.term || (command ?? b[at]?.command) !== (b[at]?.command ?? command),
  );
  const shared = differs < 0 ? -1 : a.findIndex(({ term }, at) => at >= differs && term === b[at]?.term);
  if (shared < 0) return undefined;
  const cells = [...new Set([differs + 1, shared + 1])].flatMap((at) => [
    { node, at },
    { node: other, at },
  ]);
  return { rule: 'log-matching', node, other, entry: { index: shared + 1, term: a[shared]?.term ?? 0 }, differsAt: differs + 1, cells };
}

function twoLeadersOf(logs: GivenLogs, node: NodeId, other: NodeId): Flaw | undefined {
  const [a = [], b = []] = [node, other].map((each) => logs[each - 1]?.entries.map(({ term }) => term));
  const term = a.find((each) => b.includes(each) && a.indexOf(each) !== b.indexOf(each));
  if (term === undefined) return undefined;
  return {
    rule: 'two-leaders',
    node,
    other,
    term,
    cells: [
      { node, at: a.indexOf(term) + 1 },
      { node: other, at: b.indexOf(term) + 1 },
    ],
  };
}

function termFlawsOf(logs: GivenLogs): readonly Flaw[] {
  const own = logs.flatMap(({ entries, term, vote }, row): readonly Flaw[] => {
    const [node, lastTerm, candidate] = [row + 1, entries.at(-1)?.term ?? 0, logs[vote - 1]];
    if (term < lastTerm)
      return [
        {
          rule: 'term-behind-log',
          node,
          term: lastTerm,
          cells: [
            { node, at: 'term' },
            { node, at: entries.length },
          ],
        },
      ];
    if (candidate === undefined) return [];
    const campaigned = term > 0 && (candidate.term > term || (candidate.term === term && [0, vote].includes(candidate.vote)));
    return campaigned ? [] : [{ rule: 'vote-without-candidate', node, candidate: vote, term, cells: [{ node, at: 'vote' }] }];
  });
  return [...pairFlawsOf(logs, twoLeadersOf), ...own];
}

function leaderFlawsOf(logs: GivenLogs): readonly Flaw[] {
  return logs.flatMap(({ leader, term, entries }, row): readonly Flaw[] => {
    if (leader === undefined) return [];
    const node = row + 1;
    const rival = logs.findIndex((each) => each.leader !== undefined && each.term === term) + 1;
    if (rival < node)
      return [{ rule: 'leader-twice', node: rival, other: node, term, cells: [rival, node].map((each) => ({ node: each, at: 'term' })) }];
    const lacked = termLogsOf(logs).map((log) => log.findIndex((each, at) => each === term && entries[at]?.term !== term) + 1);
    const other = lacked.findIndex((index) => index > 0) + 1;
    const index = lacked[other - 1];
    return index === undefined
      ? []
      : [{ rule: 'leader-lacks-entry', node, other, entry: { term, index }, cells: [{ node: other, at: index }] }];
  });
}

/** Returns the leader's log, as far as the logs show it, for each term that has entries, in ascending order of term. */
export function leadershipsOf(logs: readonly TermLog[]): readonly Leadership[] {
  const terms = [...new Set(logs.flat())].sort((a, b) => a - b);
  return terms.map((term) => {
    const prefixes = logs.map((log) => log.slice(0, log.lastIndexOf(term) + 1));
    const log = prefixes.reduce((longest, prefix) => (prefix.length > longest.length ? prefix : longest));
    return { term, base: log.indexOf(term), log };
  });
}

/**
 * The entries whose commitment would explain a node's commit index: at most one for each term up to its own. Such an entry is of its
 * leader's term, is not before the commit index, is on a majority, and is in the log of every later leader that the logs show.
 */
export function commitOptionsOf(logs: GivenLogs, node: NodeId): readonly EntryId[] {
  const termLogs = termLogsOf(logs);
  const { term: nodeTerm = 0, commit = 0 } = logs[node - 1] ?? {};
  const leaderships = leadershipsOf(termLogs);
  return leaderships.flatMap(({ term, base, log }) => {
    if (term > nodeTerm || commonLength(log, logOf(termLogs, node)) < commit) return [];
    const entry = { term, index: Math.max(commit, base + 1) };
    const isOnMajority = termLogs.filter((each) => hasEntry(each, entry)).length >= quorumOf(logs.length);
    return isOnMajority && leaderships.every((later) => later.term <= term || hasEntry(later.log, entry)) ? [entry] : [];
  });
}

function commitFlawsOf(logs: GivenLogs): readonly Flaw[] {
  const termLogs = termLogsOf(logs);
  const winners = electableOf(logs.map((row) => ({ ...row, down: false })));
  return logs.flatMap(({ commit }, row): readonly Flaw[] => {
    if (commit === 0) return [];
    const node = row + 1;
    const entry = entryIdAt(logOf(termLogs, node), commit);
    const cells: readonly Cell[] = [
      { node, at: 'commit' },
      { node, at: commit },
    ];
    const winner = winners.find((each) => !hasEntry(logOf(termLogs, each), entry));
    if (winner !== undefined)
      return [{ rule: 'winner-lacks-committed', node, entry, winner, cells: [...cells, { node: winner, at: commit }] }];
    return commitOptionsOf(logs, node).length === 0 ? [{ rule: 'never-committed', node, entry, cells }] : [];
  });
}

function refusalFlawsOf(logs: GivenLogs): readonly Flaw[] {
  const termLogs = termLogsOf(logs);
  const leaderships = leadershipsOf(termLogs);
  return leaderships.toReversed().flatMap(({ term, base, log }): readonly Flaw[] => {
    const last = entryIdAt(log, base);
    const refusers = nodeIdsOf(logs).filter((node) => {
      const [end, nodeTerm] = [lastEntryOf(logOf(termLogs, node)), logs[node - 1]?.term ?? 0];
      const since = leaderships.filter((later) => later.term > term && later.term <= nodeTerm);
      // A term without surviving entries may have had a leader with any log.
      const wasSentLater = since.length < nodeTerm - term || since.some((later) => hasEntry(later.log, end));
      return end.term < term && compareEntries(end, last) > 0 && !wasSentLater;
    });
    if (logs.length - refusers.length >= quorumOf(logs.length)) return [];
    return [{ rule: 'too-few-voters', term, last, refusers, nodes: logs.length, cells: firstCellsOf(logs, term) }];
  });
}

/** Entries of earlier terms that survive existed at an election. Those that conflict with each other were on different nodes. */
function electionFlawsOf(logs: GivenLogs): readonly Flaw[] {
  const termLogs = termLogsOf(logs);
  const latestFirst = leadershipsOf(termLogs).toReversed();
  return latestFirst.flatMap(({ term, base, log }): readonly Flaw[] => {
    const last = entryIdAt(log, base);
    const newer = branchEndsBefore(termLogs, term).filter((end) => compareEntries(end, last) > 0);
    if (logs.length - newer.length >= quorumOf(logs.length)) return [];
    return [{ rule: 'leader-not-electable', term, last, newer, nodes: logs.length, cells: firstCellsOf(logs, term) }];
  });
}

/** The last entries of the logs' branches, if the entries from `term` on are left out. No log can have two of them. */
export function branchEndsBefore(logs: readonly TermLog[], term: Term): readonly EntryId[] {
  const prefixes = logs.map((log) => log.filter((each) => each < term));
  const isEnd = (prefix: TermLog, row: number): boolean =>
    !prefixes.some((other, at) => hasEntry(other, lastEntryOf(prefix)) && (other.length > prefix.length || at < row));
  return prefixes.filter(isEnd).map(lastEntryOf);
}

/** The first entry of a term in each log, and the votes cast in it. */
export function firstCellsOf(logs: GivenLogs, term: Term): readonly Cell[] {
  return logs.flatMap((row, at): readonly Cell[] => {
    const index = row.entries.findIndex((entry) => entry.term === term) + 1;
    const vote: readonly Cell[] = row.term === term && row.vote !== 0 ? [{ node: at + 1, at: 'vote' }] : [];
    return index === 0 ? vote : [{ node: at + 1, at: index }, ...vote];
  });
}
