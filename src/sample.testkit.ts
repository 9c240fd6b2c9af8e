/**
 * The size of a test that repeats one check on many inputs. `npm test -- --all` takes them all, and every other run a fixed sample.
 * Do not use it for a table whose rows are different behaviours.
 */
const environment = import.meta.env ?? process.env;

export const IS_WHOLE = Boolean(environment.FLOTILLA_WHOLE_CAMPAIGNS);

export function sampleSize(whole: number, sample: number): number {
  return IS_WHOLE ? whole : sample;
}

/** Returns one item in `oneIn`. FLOTILLA_SEED chooses which. */
export function sampleOf<Item>(items: readonly Item[], oneIn: number): readonly Item[] {
  const offset = Number(environment.FLOTILLA_SEED ?? 1) - 1;
  return IS_WHOLE ? items : items.filter((_, position) => (position + offset) % oneIn === 0);
}
