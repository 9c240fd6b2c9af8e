/**
 * Searches for a history of given logs, from the last term back to the first. A state holds, for each node, the set of logs from which it
 * can still reach its row. An append widens that set, a vote narrows it, and leading a term reduces it to one log.
 */
import type { EntryId, NodeId, Term } from '#raft';
import type { GivenLogs } from '#sim';
import { branchEndsBefore, commitOptionsOf } from './flaws.ts';
import { entryIdAt, lastEntryOf, nodeIdsOf, quorumOf, termLogsOf } from './model.ts';
import { lastTermOf, type Period, type Position, type PositionSet, Positions, periodsOf } from './positions.ts';

/** Which histories a search considers. */
export interface Scope {
  /** The most leaders of which no entry survives. */
  readonly hiddenLeaders: number;
  /** Whether there are entries that were overwritten everywhere. The search then errs on the side of finding a history. */
  readonly erasedEntries: boolean;
  /** Whether a leader can lose entries that it has already sent (thesis 10.2.1). */
  readonly leaderCrashes: boolean;
}

export interface Election {
  readonly term: Term;
  readonly leader: NodeId;
  readonly voters: readonly NodeId[];
  /** The leader's log at its election, and at the end of its term. */
  readonly base: Position;
  readonly end: Position;
}

export interface SearchState {
  readonly sets: readonly PositionSet[];
  /** The entries whose commitment a later leader rules out, because it lacks them. */
  readonly uncommitted: PositionSet;
  readonly hiddenLeaders: number;
  /** The election that follows, if any, and the state after its term. */
  readonly election?: Election | undefined;
  readonly later?: SearchState;
}

/** Thrown inside the search when its budget is spent. */
export class BudgetSpent extends Error {}

export class HistorySearch {
  readonly positions: Positions;
  /** For each node, the entries whose commitment would explain its commit index. */
  readonly commitOptions: readonly (readonly EntryId[])[];
  /** The lowest term with surviving entries or votes that the search has reached. */
  lowestTerm: Term;
  /** The number of elections considered so far. */
  steps = 0;
  readonly #logs: GivenLogs;
  readonly #nodes: readonly NodeId[];
  readonly #scope: Scope;
  readonly #budget: number;
  readonly #periods: readonly Period[];
  readonly #commitSets: readonly PositionSet[];
  readonly #branchEnds = new Map<Term, readonly PositionSet[]>();
  readonly #existing = new Map<Term, PositionSet>();
  /** By period and state: the most terms of the period that were left when the state was expanded. */
  readonly #seen = new Map<string, number>();

  constructor(logs: GivenLogs, scope: Scope, budget: number) {
    this.#logs = logs;
    this.#nodes = nodeIdsOf(logs);
    this.#scope = scope;
    this.#budget = budget;
    this.#periods = periodsOf(logs);
    this.lowestTerm = this.#periods[0]?.to ?? 0;
    this.commitOptions = logs.map(({ commit }, row) => (commit === 0 ? [] : commitOptionsOf(logs, row + 1)));
    // Erased entries matter only if a leader without surviving entries can pass them on.
    const erases = scope.erasedEntries && this.#periods.some(({ leadership }) => leadership === undefined);
    this.positions = new Positions(termLogsOf(logs), this.commitOptions.flat(), erases ? this.#periods : undefined);
    const setOf = (entries: readonly EntryId[]): PositionSet => entries.reduce((set, entry) => set | this.positions.at(entry).bit, 0n);
    this.#commitSets = this.commitOptions.map(setOf).filter((set) => set !== 0n);
  }

  /** Yields the first state of each history found. */
  histories(): Generator<SearchState> {
    const sets = termLogsOf(this.#logs).map((log) => this.positions.at(lastEntryOf(log)).bit);
    return this.#cross(0, { sets, uncommitted: 0n, hiddenLeaders: this.#scope.hiddenLeaders });
  }

  /** Goes back through one period, breadth first so that it has as few leaders as possible, and then through the earlier ones. */
  *#cross(at: number, last: SearchState): Generator<SearchState> {
    const period = this.#periods[at];
    if (period === undefined) return yield last;
    const hasVotes = this.#logs.some(({ term, vote }) => vote !== 0 && term === period.to);
    if (hasVotes || period.leadership !== undefined) this.lowestTerm = Math.min(this.lowestTerm, period.to);
    const queue = this.#isNew(last, period, period.to) ? [{ state: last, term: period.to }] : [];
    for (const { state, term } of queue) {
      if (period.leadership === undefined && this.#markedLeader(term) === 0) {
        for (const sets of this.#withVotes(state.sets, term, undefined)) {
          const earlier = this.#feasible({ ...state, sets, election: undefined, later: state }, period.from);
          if (earlier !== undefined) yield* this.#cross(at + 1, earlier);
        }
      }
      for (const earlier of this.#elections(state, period, term)) {
        if (term === period.from) yield* this.#cross(at + 1, earlier);
        else if (this.#isNew(earlier, period, term - 1)) queue.push({ state: earlier, term: term - 1 });
      }
    }
  }

  /** Nodes are interchangeable unless their term or a vote sets them apart from `term` back. */
  #isNew({ sets, uncommitted, hiddenLeaders }: SearchState, period: Period, term: Term): boolean {
    const nodes = sets.map((set, at) => {
      const isNamed = this.#logs.some((row, voter) => row.term <= term && row.vote !== 0 && (voter === at || row.vote === at + 1));
      return `${isNamed ? at : ''}/${Math.min(this.#logs[at]?.term ?? 0, period.to)}/${set.toString(32)}`;
    });
    const key = `${period.to} ${hiddenLeaders} ${uncommitted.toString(32)} ${nodes.sort().join(' ')}`;
    if ((this.#seen.get(key) ?? -1) >= term) return false;
    this.#seen.set(key, term);
    return true;
  }

  /** The states from which a term with a leader leads to `state`. */
  *#elections(state: SearchState, period: Period, term: Term): Generator<SearchState> {
    const isHidden = period.leadership === undefined;
    if (isHidden && state.hiddenLeaders === 0) return;
    const hiddenLeaders = state.hiddenLeaders - (isHidden ? 1 : 0);
    const marked = this.#markedLeader(term);
    for (const [base, end] of this.#leaderLogs(period, term)) {
      const leaders = (marked === 0 ? this.#nodes : [marked]).filter(
        (node) => this.#mayVote(node, node, term) && this.#finalLog(state, node, base, end),
      );
      if (leaders.length === 0) continue;
      const uncommitted = state.uncommitted | this.#lackedBy(base, term);
      if (this.#commitSets.some((options) => (options & ~uncommitted) === 0n)) continue;
      const widened = state.sets.map((set, at) => (this.#termOf(at + 1) < term ? set : this.#beforeAppends(set, end)));
      for (const leader of leaders) {
        this.#spend();
        for (const sets of this.#withVotes(widened.with(leader - 1, base.bit), term, end)) {
          // A leader without surviving entries is only of use if it lets some node start from another log.
          if (isHidden && this.#addsNothing(sets, state, term)) continue;
          for (const voters of this.#majorities(sets, leader, base, term)) {
            this.#spend();
            const narrowed = sets.map((set, at) => (voters.includes(at + 1) ? set & base.notAhead : set));
            const election = { term, leader, voters, base, end };
            const earlier = this.#feasible({ sets: narrowed, uncommitted, hiddenLeaders, election, later: state }, term);
            if (earlier !== undefined) yield earlier;
          }
        }
      }
    }
  }

  /** The node whose row says that it leads `term`, or 0. */
  #markedLeader(term: Term): NodeId {
    return this.#logs.findIndex((row) => row.leader !== undefined && row.term === term) + 1;
  }

  #addsNothing(sets: readonly PositionSet[], state: SearchState, term: Term): boolean {
    const hasVotes = this.#logs.some((row) => row.vote !== 0 && row.term === term);
    return !hasVotes && sets.every((set, at) => (set & this.#existingBefore(term) & ~(state.sets[at] ?? 0n)) === 0n);
  }

  /** Each pair of logs that the leader of a term can have had, at its election and at the end. */
  *#leaderLogs(period: Period, term: Term): Generator<readonly [base: Position, end: Position]> {
    const { positions } = this;
    const { leadership } = period;
    if (leadership !== undefined) {
      const base = positions.at(entryIdAt(leadership.log, leadership.base));
      const end = positions.at(lastEntryOf(leadership.log));
      for (const each of [end, ...positions.erasedAfter(end).filter(({ erased }) => erased === period)]) yield [base, each];
      return;
    }
    const bases = positions.all.filter((position) => lastTermOf(position) < term);
    for (const base of bases) yield [base, base];
    for (const base of bases) {
      const end = positions.erasedAfter(positions.at(base.entry)).find(({ erased }) => erased === period);
      if (end !== undefined && end !== base) yield [base, end];
    }
  }

  #finalLog(state: SearchState, leader: NodeId, base: Position, end: Position): boolean {
    return finalLogOf(state.sets[leader - 1] ?? 0n, base, end, this.#scope.leaderCrashes) !== undefined;
  }

  /** Adds the logs that an append of the leader, whose log is `end`, turns into one of `set`. */
  #beforeAppends(set: PositionSet, end: Position): PositionSet {
    const target = appendTargetOf(this.positions, set, end);
    if (target === undefined) return set;
    const everything = this.#existingBefore(Number.POSITIVE_INFINITY);
    return target.erased === undefined ? set | (everything & ~target.extensions) : everything;
  }

  /** The commit options that a leader of `term` rules out. */
  #lackedBy(base: Position, term: Term): PositionSet {
    let lacked = this.#commitSets.reduce((all, options) => all | options, 0n) & this.#existingBefore(term);
    for (let prefix: Position | undefined = base; lacked !== 0n && prefix !== undefined; prefix = prefix.parent) lacked &= ~prefix.bit;
    return lacked;
  }

  /** A row's vote binds it in its term, and a node that got a vote has voted for itself. */
  #mayVote(voter: NodeId, candidate: NodeId, term: Term): boolean {
    const isBound = (row: GivenLogs[number], at: number): boolean =>
      row.term === term && row.vote !== 0 && row.vote !== candidate && (at + 1 === voter || row.vote === voter);
    return this.#termOf(voter) >= term && !this.#logs.some(isBound);
  }

  /** The ways in which the votes that the rows give for `term` can have been granted, before or between the appends from `end`. */
  #withVotes(sets: readonly PositionSet[], term: Term, end: Position | undefined): readonly (readonly PositionSet[])[] {
    let ways = [sets];
    for (const candidate of this.#nodes) {
      const voters = this.#logs.map((row, at) => row.term === term && row.vote === candidate && at + 1 !== candidate);
      if (!voters.includes(true)) continue;
      ways = ways.flatMap((way) => {
        const own = (way[candidate - 1] ?? 0n) & this.#existingBefore(term);
        const granted = this.positions.all
          .filter(({ bit }) => (bit & own) !== 0n)
          .map((log) => {
            this.#spend();
            const narrowed = way.map((set, at) => (voters[at] ? set & log.notAhead : set));
            const widened = narrowed.map((set, at) => (voters[at] && end !== undefined ? this.#beforeAppends(set, end) : set));
            return widened.with(candidate - 1, own & ~this.#behind(log));
          });
        // If two ways allow the voters the same logs, keep the first: it allows the candidate more logs.
        const differs = (next: readonly PositionSet[], at: number): boolean =>
          next.some((set, node) => voters[node] && set !== granted[at - 1]?.[node]);
        return granted.filter((next, at) => differs(next, at) && !next.includes(0n)).toReversed();
      });
    }
    return ways;
  }

  /** The logs that are less up-to-date than this one. */
  #behind(log: Position): PositionSet {
    return log.erased === undefined || log.erased.leadership !== undefined ? log.bit - 1n : this.#existingBefore(log.erased.from);
  }

  /** Nodes whose vote rules out none of their logs always vote. The others vote in each combination that completes a majority. */
  #majorities(sets: readonly PositionSet[], leader: NodeId, base: Position, term: Term): readonly (readonly NodeId[])[] {
    const existing = this.#existingBefore(term);
    const able = this.#nodes.filter((node) => this.#mayVote(node, leader, term) && ((sets[node - 1] ?? 0n) & base.notAhead) !== 0n);
    const free = able.filter((node) => ((sets[node - 1] ?? 0n) & existing & ~base.notAhead) === 0n);
    const others = able.filter((node) => !free.includes(node));
    return combinationsOf(others, quorumOf(sets.length) - free.length).map((chosen) => [...free, ...chosen].sort((a, b) => a - b));
  }

  /** Drops the logs that cannot exist before `term`. Undefined if a node has none left, or no node can have some surviving entry. */
  #feasible(state: SearchState, term: Term): SearchState | undefined {
    const existing = this.#existingBefore(term);
    const sets = state.sets.map((set) => set & existing);
    if (sets.includes(0n)) return undefined;
    if (!this.#branchEnds.has(term)) {
      this.#branchEnds.set(
        term,
        branchEndsBefore(termLogsOf(this.#logs), term).map((entry) => this.positions.at(entry).extensions),
      );
    }
    if (!hasDistinctHolders(this.#branchEnds.get(term) ?? [], sets)) return undefined;
    return { ...state, sets };
  }

  #existingBefore(term: Term): PositionSet {
    if (!this.#existing.has(term)) this.#existing.set(term, this.positions.before(term));
    return this.#existing.get(term) ?? 0n;
  }

  #termOf(node: NodeId): Term {
    return this.#logs[node - 1]?.term ?? 0;
  }

  #spend(): void {
    if (++this.steps > this.#budget) throw new BudgetSpent();
  }
}

/** The longest prefix of the leader's log `end` that is in `set`. A prefix with erased entries is assumed to exist for each earlier period. */
export function appendTargetOf(positions: Positions, set: PositionSet, end: Position): Position | undefined {
  const isIn = ({ bit }: Position): boolean => (bit & set) !== 0n;
  const erased = end.erased === undefined || end.parent === undefined ? [] : positions.erasedAfter(end.parent);
  let target = erased.findLast((position) => position.bit <= end.bit && isIn(position)) ?? (end as Position | undefined);
  while (target !== undefined && !isIn(target)) target = target.parent;
  return target;
}

/** The log of `set` with which a leader ends its term: `end`, or after a crash a shorter one that includes `base`. */
export function finalLogOf(set: PositionSet, base: Position, end: Position, mayCrash: boolean): Position | undefined {
  if ((end.bit & set) !== 0n) return end;
  if (!mayCrash) return undefined;
  let kept = end.parent;
  while (kept !== undefined && kept.bit > base.bit && (kept.bit & set) === 0n) kept = kept.parent;
  if (kept !== undefined && kept.bit > base.bit) return kept;
  return (base.bit & set) === 0n ? undefined : base;
}

function combinationsOf(nodes: readonly NodeId[], size: number): readonly (readonly NodeId[])[] {
  if (size <= 0) return [[]];
  return nodes.flatMap((node, at) => combinationsOf(nodes.slice(at + 1), size - 1).map((rest) => [node, ...rest]));
}

/** Whether each branch can be on a node of its own, by augmenting paths. */
function hasDistinctHolders(branches: readonly PositionSet[], sets: readonly PositionSet[]): boolean {
  const held: (PositionSet | undefined)[] = [];
  const place = (branch: PositionSet, tried: Set<number>): boolean =>
    sets.some((set, node) => {
      if ((set & branch) === 0n || tried.has(node)) return false;
      const previous = held[node];
      if (previous !== undefined && !place(previous, tried.add(node))) return false;
      held[node] = branch;
      return true;
    });
  return branches.every((branch) => place(branch, new Set()));
}
