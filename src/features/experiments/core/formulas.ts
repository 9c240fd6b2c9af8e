/** The closed forms of chapter 9 of Ongaro's dissertation. They assume equal logs, a fixed latency and no disk time. */

/**
 * Returns the probability of a split vote when `running` of `nodes` nodes are up. `latency` is the one-way latency divided by the width
 * of the timeout range. The vote splits if so many nodes time out within that time of the first that none can get a majority.
 */
export function splitVoteProbability(nodes: number, running: number, latency: number): number {
  let probability = 0;
  let ways = 1;
  for (let count = 0; count <= running; count++) {
    if (count >= running - Math.floor(nodes / 2)) probability += ways * power(latency, count) * power(1 - latency, running - count);
    ways = (ways * (running - count)) / (count + 1);
  }
  return probability;
}

/** Returns the probability that an election takes exactly `terms` terms, if each splits with probability `split`. */
export function termsProbability(split: number, terms: number): number {
  return power(split, terms - 1) * (1 - split);
}

/** Unlike the operator, gives the same bits in every JavaScript engine. */
function power(base: number, exponent: number): number {
  return exponent <= 0 ? 1 : base * power(base, exponent - 1);
}
