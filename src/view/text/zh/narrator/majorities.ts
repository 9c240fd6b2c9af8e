/** Chinese: counts of voters. In joint consensus there are two halves, the new configuration's first. */
import type { Half } from '#sim';

export function share(halves: readonly Half[]): string {
  const age = (place: number): string => (halves.length === 1 ? '' : place === 0 ? '新' : '旧');
  return halves.map(({ have, voters }, place) => `${voters.length} 个${age(place)}投票成员中的 ${have.length} 个`).join('、');
}

export function majority(halves: readonly Half[]): string {
  return halves.length > 1 ? '两边都需要多数派' : `多数派为 ${halves[0]?.needed ?? 0} 个`;
}
