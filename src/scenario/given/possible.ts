/** Whether some history of elections and appends leads to given logs. */
import type { NodeId, Term } from '#raft';
import type { ClusterSetup, GivenLogs } from '#sim';
import { type Flaw, firstCellsOf, flawsOf } from './flaws.ts';
import { historyOf } from './history.ts';
import { BudgetSpent, HistorySearch, type Scope } from './history-search.ts';
import { bindsTerm, highestTermOf, isTermFree, nodeIdsOf, type Round, withRaisedTerms } from './model.ts';

export type Possibility =
  /** `history` has been played from empty logs, and leads to these. */
  | { readonly verdict: 'possible'; readonly history: readonly Round[] }
  | { readonly verdict: 'impossible'; readonly flaws: readonly Flaw[]; readonly possibleIf?: HigherTerm }
  /** `budget`: the search was cut off. `unconfirmed`: it ruled out all histories but some that could be neither played nor refuted. */
  | { readonly verdict: 'unknown'; readonly because: 'budget' | 'unconfirmed'; readonly budget: number };

/** The logs could occur if these nodes, whose stated terms are lower, had reached `term`. */
interface HigherTerm {
  readonly nodes: readonly NodeId[];
  readonly term: Term;
}

/** The number of elections that a search may consider. It is a count, so that the answer is the same on every computer. */
export const HISTORY_BUDGET = 200_000;

/** Narrow scopes come first, because they find short histories quickly. Only the last one, which has every history, can refute. */
function scopesOf(leaderCrashes: boolean): readonly Scope[] {
  const plain = { erasedEntries: false, leaderCrashes: false };
  return [
    ...[0, 1].map((hiddenLeaders) => ({ ...plain, hiddenLeaders })),
    ...(leaderCrashes ? [0, 1] : []).map((hiddenLeaders) => ({ ...plain, hiddenLeaders, leaderCrashes })),
    { ...plain, hiddenLeaders: Number.POSITIVE_INFINITY, leaderCrashes },
    { hiddenLeaders: Number.POSITIVE_INFINITY, erasedEntries: true, leaderCrashes },
  ];
}

/**
 * Assumes only what the rows state: a row without a term may be in any, and one without a vote may have voted for anyone. Whether a
 * node is down does not matter here. Each of up to three searches has the whole budget. Without `algorithm`, the cluster is etcd's.
 */
export function possibilityOf(given: GivenLogs, budget: number = HISTORY_BUDGET, algorithm?: ClusterSetup['algorithm']): Possibility {
  // In states of real etcd runs, the votes can name a leader that lacks entries of its own term. The paper's leader saves before it sends.
  const leaderCrashes =
    algorithm === undefined && given.some(({ vote }) => vote !== 0) && given.every(({ leader }) => leader === undefined);
  const highest = highestTermOf(given);
  const isFree = (node: NodeId): boolean => isTermFree(given, node);
  const unbound = given.flatMap((row, at) => (bindsTerm(row) ? [] : [at + 1]));
  const search = (frees: (node: NodeId) => boolean): Possibility => {
    const logs = withRaisedTerms(given, frees).map((row, at) => (row.leader === undefined ? row : { ...row, vote: at + 1 }));
    return withLowTerms(searchFor(logs, budget, leaderCrashes), highest);
  };
  // The default terms come first, because they give the shortest histories.
  const plain = search(() => false);
  const result = plain.verdict === 'possible' || !unbound.some(isFree) ? plain : search(isFree);
  if (result.verdict !== 'impossible' || unbound.every(isFree)) return result;
  const relaxed = search(() => true);
  return relaxed.verdict === 'possible' ? { ...result, possibleIf: higherTermFor(given, relaxed.history) } : result;
}

/** Renumbers the terms above `highest` without gaps. No entry of them survives, so only their order matters. */
function withLowTerms(result: Possibility, highest: Term): Possibility {
  if (result.verdict === 'impossible')
    return {
      ...result,
      flaws: result.flaws.map((flaw) => (flaw.rule === 'no-history' ? { ...flaw, term: Math.min(flaw.term, highest) } : flaw)),
    };
  if (result.verdict !== 'possible') return result;
  const first = result.history.findIndex(({ term }) => term > highest);
  return {
    ...result,
    history: result.history.map((round, at) => (round.term > highest ? { ...round, term: highest + 1 + at - first } : round)),
  };
}

function higherTermFor(logs: GivenLogs, history: readonly Round[]): HigherTerm {
  const neededBy = (node: NodeId): Term => {
    const { entries = [], commit = 0 } = logs[node - 1] ?? {};
    const takesPart = ({ voters, appends, commits }: Round): boolean =>
      voters.includes(node) || appends.some((append) => append.node === node) || (commit > 0 && commits !== undefined);
    return Math.max(entries.at(-1)?.term ?? 0, history.findLast(takesPart)?.term ?? 0);
  };
  const stated = nodeIdsOf(logs).filter((node) => !isTermFree(logs, node) && !bindsTerm(logs[node - 1] as GivenLogs[number]));
  const tooLow = stated.filter((node) => neededBy(node) > (logs[node - 1]?.term ?? 0));
  if (tooLow.length > 0) return { nodes: tooLow, term: Math.max(...tooLow.map(neededBy)) };
  // The obstacle is a vote for a candidate that has not reached the voter's term.
  const term = highestTermOf(logs);
  return { nodes: stated.filter((node) => (logs[node - 1]?.term ?? 0) < term), term };
}

function searchFor(logs: GivenLogs, budget: number, leaderCrashes: boolean): Possibility {
  const flaws = flawsOf(logs);
  if (flaws.length > 0) return { verdict: 'impossible', flaws };
  let left = budget;
  let because: 'budget' | 'unconfirmed' = 'budget';
  for (const scope of scopesOf(leaderCrashes)) {
    const search = new HistorySearch(logs, scope, scope.erasedEntries ? left : left / 6);
    const result = firstHistoryOf(logs, search);
    if (typeof result !== 'string') return { verdict: 'possible', history: result };
    left -= search.steps;
    if (result !== 'none') because = result;
    else if (scope.erasedEntries) {
      const term = search.lowestTerm;
      return { verdict: 'impossible', flaws: [{ rule: 'no-history', term, cells: firstCellsOf(logs, term) }] };
    }
  }
  return { verdict: 'unknown', because, budget };
}

function firstHistoryOf(logs: GivenLogs, search: HistorySearch): readonly Round[] | 'none' | 'budget' | 'unconfirmed' {
  let result: 'none' | 'unconfirmed' = 'none';
  try {
    for (const first of search.histories()) {
      const history = historyOf(logs, search, first);
      if (history !== undefined) return history;
      result = 'unconfirmed';
    }
  } catch (error) {
    if (error instanceof BudgetSpent) return 'budget';
    throw error;
  }
  return result;
}
