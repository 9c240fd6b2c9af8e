/** Reads the sites of the library's clusters, whose options have no lines. */
import type { ClusterSetup } from '#sim';
import { writeOption } from './cluster.ts';
import { type FileProblem, FileTrouble, problemOf } from './problem.ts';
import { readSites } from './sites.ts';

type Read = { readonly options: Partial<ClusterSetup> } | { readonly problem: FileProblem };

/** `sites` and `roundTrips` may be text, as in a file, or the values of another cluster's setup. */
export function readSiteOptions(stated: Readonly<Record<'sites' | 'roundTrips', unknown>>, others: Partial<ClusterSetup>): Read {
  const { voters, latency } = others;
  const entries = Object.entries({ ...stated, voters, latency }).filter(([, value]) => value !== undefined);
  try {
    const written = entries.map(
      ([key, value]) => [key, { number: 1, at: 1, value: typeof value === 'string' ? value : writeOption(key, value) }] as const,
    );
    return { options: readSites(new Map(written), others) };
  } catch (error) {
    if (error instanceof FileTrouble) return { problem: problemOf(1, error) };
    // A value of the wrong shape cannot be written.
    if (error instanceof TypeError) return readSiteOptions({ sites: '', roundTrips: undefined }, others);
    throw error;
  }
}
