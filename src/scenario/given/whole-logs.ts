/** Rearranges rounds for a leader that always sends its whole log, as the built-in program of the paper's algorithm does. */
import { type Append, commonLength, logOf, playRound, type Round, type TermLog } from './model.ts';

/**
 * Replaces each append that stops short of the leader's earlier entries. The node gets the leader's whole log instead, or gets the entries
 * in an earlier round, if all elections still succeed and the final logs are the same. An append without such a replacement stays.
 */
export function withWholeLogs(start: readonly TermLog[], rounds: readonly Round[]): readonly Round[] {
  const goal = JSON.stringify(statesOf(start, rounds)?.at(-1));
  let best = rounds;
  for (let at = rounds.length - 1; at >= 0; at--) {
    for (const append of (best[at] as Round).appends) {
      const states = statesOf(start, best) ?? [];
      const earlier = logOf(states[at] ?? [], (best[at] as Round).leader);
      if (append.upTo >= earlier.length || commonLength(earlier, logOf(states[at] ?? [], append.node)) >= append.upTo) continue;
      const candidates = replacements(best, states, at, append);
      best = candidates.find((candidate) => JSON.stringify(statesOf(start, candidate)?.at(-1)) === goal) ?? best;
    }
  }
  return best;
}

/** Returns the logs before each round and after the last; undefined if an election breaks the rules. */
function statesOf(start: readonly TermLog[], rounds: readonly Round[]): readonly (readonly TermLog[])[] | undefined {
  const states = [start];
  for (const round of rounds) {
    const after = playRound(states.at(-1) ?? [], round);
    if (after === undefined) return undefined;
    states.push(after);
  }
  return states;
}

function replacements(
  rounds: readonly Round[],
  states: readonly (readonly TermLog[])[],
  at: number,
  { node, upTo }: Append,
): readonly (readonly Round[])[] {
  const lengthBefore = (place: number): number => logOf(states[place] ?? [], (rounds[place] as Round).leader).length;
  const withAppend = (round: Round, append?: Append): Round => ({
    ...round,
    appends: [...round.appends.filter((other) => other.node !== node), ...(append ? [append] : [])],
  });
  const without = rounds.with(at, withAppend(rounds[at] as Round));
  const moved = without.slice(0, at).flatMap((round, place) => {
    const fits = round.leader !== node && lengthBefore(place) <= upTo && upTo <= lengthBefore(place) + round.appended;
    return fits ? [without.with(place, withAppend(round, { node, upTo }))] : [];
  });
  return [rounds.with(at, withAppend(rounds[at] as Round, { node, upTo: lengthBefore(at) })), ...moved.reverse()];
}
