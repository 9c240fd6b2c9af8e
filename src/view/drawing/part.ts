/** The position of `value` between `from` and `to`, clamped to 0..1. An empty interval gives 0. */
export function partOf(value: number, from: number, to: number): number {
  return to <= from ? 0 : Math.max(0, Math.min(1, (value - from) / (to - from)));
}
