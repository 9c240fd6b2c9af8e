/**
 * Determines the fate of an entry over any number of later elections. The answer is exact and needs no search.
 *
 * The first leader that has an entry, and the first that lacks it, can be taken to win with the log that it has now. So it is enough to
 * know which nodes can ever do that. A node that cannot win now needs the logs that are ahead of its own to fall back, which happens when
 * a leader replaces a conflicting suffix by older entries only. Call the last entry of a log that is not ahead of that node its anchor.
 *
 * - If all logs ahead of the node have the same anchor, every leader has it too and no append removes it. None of them ever falls back.
 * - If no running node is to spare, only the most up-to-date log wins, and the last leader always stays ahead.
 * - Otherwise two leaders with different anchors can make all other logs fall back; `Planner` builds those elections.
 */
import type { EntryId, Index, NodeId, Term } from '#raft';
import { assert } from '#raft';
import type { GivenLogs } from '#sim';
import { electableOf } from './elections.ts';
import { shapeFlawsOf } from './flaws.ts';
import type { Append, Round, TermLog } from './model.ts';
import {
  commonLength,
  compareEntries,
  compareLogs,
  entryIdAt,
  hasEntry,
  highestTermOf,
  lastEntryOf,
  logOf,
  nodeIdsOf,
  playRound,
  quorumOf,
  termLogsOf,
} from './model.ts';

export type Fate =
  | {
      /** All, some or no future leaders have the entry. */
      readonly verdict: 'safe' | 'open' | 'lost';
      readonly entry: EntryId;
      /** The nodes that can win the next election. */
      readonly electable: readonly NodeId[];
      /** The nodes that can win a later election with the log that they have now. */
      readonly electableLater: readonly NodeId[];
      /** Elections that end with a leader that has the entry and commits it. Absent if it is lost. */
      readonly kept: readonly Round[] | undefined;
      /** Elections that end with a leader that lacks it and overwrites it on every running node. Absent if it is safe. */
      readonly overwritten: readonly Round[] | undefined;
    }
  | {
      readonly verdict: 'unknown';
      /**
       * `no-quorum`: there is no future leader. `malformed`: terms fall or Log Matching is broken, so index and term name no entry.
       * `stale-leader`: a row acts as the leader but could not win again, so it can change logs in ways that no election can.
       */
      readonly because: 'no-entry' | 'no-quorum' | 'malformed' | 'stale-leader';
    };

export function fateOf(logs: GivenLogs, node: NodeId, index: Index): Fate {
  const termLogs = termLogsOf(logs);
  if (index < 1 || index > logOf(termLogs, node).length) return { verdict: 'unknown', because: 'no-entry' };
  if (shapeFlawsOf(logs).length > 0) return { verdict: 'unknown', because: 'malformed' };
  const electable = electableOf(logs);
  if (electable.length === 0) return { verdict: 'unknown', because: 'no-quorum' };
  if (logs.some(({ leader }, at) => leader !== undefined && !electable.includes(at + 1)))
    return { verdict: 'unknown', because: 'stale-leader' };
  const entry = entryIdAt(logOf(termLogs, node), index);
  const winners = eventualWinnersOf(logs);
  const holds = (winner: NodeId): boolean => hasEntry(logOf(termLogs, winner), entry);
  const [holder, other] = [electable.includes(node) ? node : winners.find(holds), winners.find((winner) => !holds(winner))];
  return {
    verdict: other === undefined ? 'safe' : holder === undefined ? 'lost' : 'open',
    entry,
    electable,
    electableLater: winners.filter((winner) => !electable.includes(winner)).sort((a, b) => a - b),
    kept: holder === undefined ? undefined : roundsToElect(logs, holder),
    overwritten: other === undefined ? undefined : roundsToElect(logs, other),
  };
}

/** The verdict of each entry, by row. Undefined where `fateOf` has none. */
export function verdictsOf(logs: GivenLogs): readonly (readonly ('safe' | 'open' | 'lost' | undefined)[])[] {
  const termLogs = termLogsOf(logs);
  const winners = shapeFlawsOf(logs).length > 0 ? [] : eventualWinnersOf(logs).map((winner) => logOf(termLogs, winner));
  return termLogs.map((log) =>
    log.map((term, at) => {
      const holders = winners.filter((winner) => winner[at] === term).length;
      if (winners.length === 0) return undefined;
      return holders === winners.length ? 'safe' : holders === 0 ? 'lost' : 'open';
    }),
  );
}

/** The nodes that can win some election with the log that they have now, the most up-to-date first. Needs logs without shape flaws. */
function eventualWinnersOf(logs: GivenLogs): readonly NodeId[] {
  const planner = new Planner(logs);
  const ranked = planner.ranked();
  const blocked = ranked.findIndex((node) => !planner.canWin(node) && !planner.canLowerLogsAheadOf(node));
  return blocked < 0 ? ranked : ranked.slice(0, blocked);
}

/** Elections that end with `node` as the leader, which then sends its whole log to all running nodes. It must be an eventual winner. */
export function roundsToElect(logs: GivenLogs, node: NodeId): readonly Round[] {
  const planner = new Planner(logs);
  planner.makeElectable(node);
  const upTo = (logs[node - 1]?.entries.length ?? 0) + 1;
  const followers = planner.running.filter((other) => other !== node);
  planner.lead(
    node,
    followers.map((follower) => ({ node: follower, upTo })),
  );
  return planner.rounds;
}

/** Plays elections on a copy of the logs. Every leader appends one entry, which the paper allows and etcd's core always does. */
class Planner {
  readonly rounds: Round[] = [];
  readonly running: readonly NodeId[];
  /** The number of running nodes whose vote a winner can do without. */
  readonly #spare: number;
  #logs: readonly TermLog[];
  #term: Term;

  constructor(logs: GivenLogs) {
    this.#logs = termLogsOf(logs);
    this.#term = highestTermOf(logs);
    this.running = nodeIdsOf(logs).filter((node) => !logs[node - 1]?.down);
    this.#spare = this.running.length - quorumOf(logs.length);
  }

  /** The running nodes, the most up-to-date first. */
  ranked(): readonly NodeId[] {
    return this.running.toSorted((a, b) => compareLogs(this.#log(b), this.#log(a)));
  }

  canWin(node: NodeId): boolean {
    return this.#aheadOf(node).length <= this.#spare;
  }

  /** Assumes that each node ahead of `node` is an eventual winner. */
  canLowerLogsAheadOf(node: NodeId): boolean {
    const [first = node, ...others] = this.#aheadOf(node);
    return this.#spare > 0 && others.some((other) => !this.#sameAnchor(first, other, node));
  }

  /** Changes only logs that are ahead of the log of `node`. */
  makeElectable(node: NodeId): void {
    if (this.canWin(node)) return;
    const ahead = this.#aheadOf(node);
    const leaders = ahead.filter((each) => this.canWin(each));
    const excess = ahead.length - this.#spare;
    const direct = leaders.find((leader) => this.#lowerings(leader, node).length >= excess);
    if (direct !== undefined) return this.lead(direct, this.#lowerings(direct, node).slice(0, excess));
    const [deepest = node] = leaders.toSorted((a, b) => this.#anchor(b, node).index - this.#anchor(a, node).index);
    const rival = ahead.find((other) => !this.#sameAnchor(deepest, other, node));
    assert(rival !== undefined, 'the logs ahead of an eventual winner have two anchors');
    if (this.canWin(rival)) this.#moveOffAnchor(deepest, rival, node);
    else this.makeElectable(rival);
    this.makeElectable(node);
  }

  lead(leader: NodeId, appends: readonly Append[]): void {
    const voters = this.running.filter((voter) => compareLogs(this.#log(voter), this.#log(leader)) <= 0);
    const round = { term: ++this.#term, leader, voters, appended: 1, appends };
    const after = playRound(this.#logs, round);
    assert(after !== undefined, 'a planned election has a majority');
    this.#logs = after;
    this.rounds.push(round);
  }

  /** `rival` overwrites the other logs with the anchor of `keeper`, which can then make all of them fall back to it. */
  #moveOffAnchor(keeper: NodeId, rival: NodeId, node: NodeId): void {
    const anchor = this.#anchor(keeper, node);
    const sharing = this.#aheadOf(node).filter((other) => other !== keeper && hasEntry(this.#log(other), anchor));
    const appends = sharing.map((other) => ({ node: other, upTo: commonLength(this.#log(rival), this.#log(other)) + 1 }));
    // An entry of a new term keeps `keeper` ahead of the logs that the rival overwrites.
    this.lead(keeper, []);
    this.lead(rival, appends);
  }

  /** The appends with which `leader` makes logs that are ahead of `node` end at its own anchor. */
  #lowerings(leader: NodeId, node: NodeId): readonly Append[] {
    const anchor = this.#anchor(leader, node);
    return this.#aheadOf(node).flatMap((other) => (hasEntry(this.#log(other), anchor) ? [] : [{ node: other, upTo: anchor.index }]));
  }

  #anchor(owner: NodeId, node: NodeId): EntryId {
    const [log, limit] = [this.#log(owner), lastEntryOf(this.#log(node))];
    return entryIdAt(log, log.findLastIndex((term, at) => compareEntries({ term, index: at + 1 }, limit) <= 0) + 1);
  }

  #sameAnchor(a: NodeId, b: NodeId, node: NodeId): boolean {
    return compareEntries(this.#anchor(a, node), this.#anchor(b, node)) === 0;
  }

  #aheadOf(node: NodeId): readonly NodeId[] {
    return this.ranked().filter((other) => compareLogs(this.#log(other), this.#log(node)) > 0);
  }

  #log(node: NodeId): TermLog {
    return logOf(this.#logs, node);
  }
}
