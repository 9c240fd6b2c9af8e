/** The arguments of `npm run bench`. */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { Context } from './benchmark.ts';
import { BENCHMARKS, type Benchmark } from './benchmarks.ts';
import { isBuilt, resolveCommit } from './builds.ts';

export const HELP = `Usage: npm run bench -- [options]

Options:
  --only NAME       run this benchmark; may be repeated
  --against COMMIT  build that commit, alternate it with this checkout, and print ratios;
                    the dist folder of a build may be given for benchmarks of the page
  --runs N          report the median of N runs (default: 1, or 5 in a comparison)
  --smoke           use the smallest workloads; the figures mean nothing
  --views           compare playback in each view with the Cluster view
  --links N         run "links" with N links (default: 3000); --from N is the first seed
  --soak MINUTES    run "soak" for so long (default: 20)
  --logs            run "logs-in-page"
  -h, --help        print this text

Benchmarks (* only when named):
${BENCHMARKS.map(({ name, summary, isLong }) => `  ${(isLong ? `${name} *` : name).padEnd(18)}${summary}`).join('\n')}

Exit code: 0; 1 if a benchmark failed or could not be compared; 2 for a bad argument.`;

export interface Options {
  readonly benchmarks: readonly Benchmark[];
  /** A commit, or else a built page. */
  readonly against: ({ readonly label: string } & ({ readonly commit: string } | { readonly dist: string })) | undefined;
  readonly comparesViews: boolean;
  readonly runs: number;
  readonly context: Context;
}

const TEXT = { type: 'string' } as const;
const FLAG = { type: 'boolean' } as const;

/** Returns undefined for --help. Throws for a bad argument. */
export function readOptions(root: string, args: readonly string[]): Options | undefined {
  const options = { against: TEXT, runs: TEXT, links: TEXT, from: TEXT, soak: TEXT, logs: FLAG, views: FLAG, smoke: FLAG };
  const { values } = parseArgs({
    args: [...args],
    options: { ...options, only: { ...TEXT, multiple: true }, help: { ...FLAG, short: 'h' } },
  });
  if (values.help) return undefined;
  const count = (name: 'runs' | 'links' | 'from' | 'soak', fallback: number): number => {
    const text = values[name];
    if (text !== undefined && !/^[1-9]\d{0,8}$/.test(text)) throw new Error(`--${name} needs a positive whole number, not "${text}".`);
    return Number(text ?? fallback);
  };
  const implied = [values.links && 'links', values.soak && 'soak', values.logs && 'logs-in-page'].filter(
    (name) => typeof name === 'string',
  );
  const context = { root, dist: resolve(root, 'dist'), isSmoke: values.smoke === true };
  const sizes = { soakMinutes: count('soak', 20), links: count('links', 3_000), firstLink: count('from', 1) };
  if (values.smoke && (values.links || values.soak)) throw new Error('--smoke sets the sizes itself: omit --links and --soak.');
  const against = values.against === undefined ? undefined : referenceOf(root, values.against);
  const comparesViews = values.views === true;
  const canRun = ({ target }: Benchmark): boolean => target === 'page' || against === undefined || 'commit' in against;
  const named = [...new Set([...(values.only ?? []), ...implied])].map(benchmarkNamed);
  const unfit = named.find((benchmark) => !canRun(benchmark));
  if (unfit !== undefined) throw new Error(`"${unfit.name}" measures the source, so --against needs a commit, not a dist folder.`);
  const usual = comparesViews && against === undefined ? [] : BENCHMARKS.filter((each) => !each.isLong && canRun(each));
  const benchmarks = named.length > 0 ? named : usual;
  if (values.from !== undefined && !benchmarks.some(({ name }) => name === 'links')) throw new Error('--from needs the benchmark "links".');
  const runs = count('runs', against === undefined && !comparesViews ? 1 : 5);
  return { benchmarks, against, comparesViews, runs, context: { ...context, ...sizes } };
}

function benchmarkNamed(name: string): Benchmark {
  const found = BENCHMARKS.find((benchmark) => benchmark.name === name);
  if (found === undefined)
    throw new Error(`There is no benchmark "${name}". Choose from: ${BENCHMARKS.map((each) => each.name).join(', ')}.`);
  return found;
}

function referenceOf(root: string, label: string): Options['against'] {
  if (label !== '' && isBuilt(label)) return { label, dist: resolve(label) };
  const commit = resolveCommit(root, label);
  if (commit === undefined) throw new Error(`"${label}" is neither a commit nor the dist folder of a build.`);
  return { label, commit };
}
