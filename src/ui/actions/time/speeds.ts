/** The steps of the speed control: virtual microseconds shown in one real second, from a hundredth to ten times real time and slower. */
export const SPEEDS: readonly number[] = [
  1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 200_000, 500_000, 1_000_000, 2_000_000, 5_000_000, 10_000_000,
];

/** Of play by meaning. */
export const TEMPOS: readonly number[] = [0.5, 1, 2, 4];

/** The step nearest to a speed that may lie between two. */
export function nearestSpeed(speed: number, all: readonly number[] = SPEEDS): number {
  const above = all.findIndex((step) => step >= speed);
  return above < 0 ? all.length - 1 : above;
}
