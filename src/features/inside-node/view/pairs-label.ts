/** Returns the last pairs of a store that fit in `room` characters. An ellipsis stands for the pairs, or the part of one, that do not. */
export function pairsLabel(pairs: ReadonlyMap<string, string>, room: number): string {
  const all = [...pairs].map(([key, value]) => `${key}=${value}`);
  for (let count = Math.min(all.length, room); count > 0; count -= 1) {
    const label = [...(count < all.length ? ['…'] : []), ...all.slice(-count)].join(' ');
    if (label.length <= room) return label;
  }
  const last = all.at(-1);
  return last === undefined ? '∅' : `${last.slice(0, Math.max(0, room - 1))}…`;
}
