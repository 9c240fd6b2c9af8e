/** English: counts of voters. In joint consensus there are two halves, the new configuration's first. */
import type { Half } from '#sim';

export function share(halves: readonly Half[]): string {
  const [incoming, outgoing] = halves.map(({ have, voters }) => `${have.length} of ${voters.length}`);
  return outgoing === undefined ? `${incoming} voters` : `${incoming} new and ${outgoing} old voters`;
}

export function majority(halves: readonly Half[]): string {
  return halves.length > 1 ? 'each needs a majority' : `a majority is ${halves[0]?.needed ?? 0}`;
}
