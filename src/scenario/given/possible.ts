/** Whether some history of elections and appends leads to given logs. */
import type { GivenLogs } from '#sim';
import { type Flaw, firstCellsOf, flawsOf } from './flaws.ts';
import { historyOf } from './history.ts';
import { BudgetSpent, HistorySearch, type Scope } from './history-search.ts';
import type { Round } from './model.ts';

export type Possibility =
  /** `history` has been played from empty logs, and leads to these. */
  | { readonly verdict: 'possible'; readonly history: readonly Round[] }
  | { readonly verdict: 'impossible'; readonly flaws: readonly Flaw[] }
  /** `budget`: the search was cut off. `unconfirmed`: it ruled out all histories but some that could be neither played nor refuted. */
  | { readonly verdict: 'unknown'; readonly because: 'budget' | 'unconfirmed'; readonly budget: number };

/** The number of elections that a search may consider. It is a count, so that the answer is the same on every computer. */
export const HISTORY_BUDGET = 200_000;

/** Narrow scopes come first, because they find short histories quickly. Only the last one, which has every history, can refute. */
function scopesOf(logs: GivenLogs): readonly Scope[] {
  // A leader's crash explains states of real runs, in which the votes name a leader that lacks entries of its own term.
  const leaderCrashes = logs.some(({ vote }) => vote !== 0);
  const plain = { erasedEntries: false, leaderCrashes: false };
  return [
    ...[0, 1].map((hiddenLeaders) => ({ ...plain, hiddenLeaders })),
    ...(leaderCrashes ? [0, 1] : []).map((hiddenLeaders) => ({ ...plain, hiddenLeaders, leaderCrashes })),
    { ...plain, hiddenLeaders: Number.POSITIVE_INFINITY, leaderCrashes },
    { hiddenLeaders: Number.POSITIVE_INFINITY, erasedEntries: true, leaderCrashes },
  ];
}

/** Whether a node is down does not matter here. A row without a vote may have voted for anyone. */
export function possibilityOf(logs: GivenLogs, budget: number = HISTORY_BUDGET): Possibility {
  const flaws = flawsOf(logs);
  if (flaws.length > 0) return { verdict: 'impossible', flaws };
  let left = budget;
  let because: 'budget' | 'unconfirmed' = 'budget';
  for (const scope of scopesOf(logs)) {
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
