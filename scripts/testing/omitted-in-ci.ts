/**
 * The long test files that `--ci` omits in order to stay near an hour, each with the reason why that is a small risk.
 * It also omits the end-to-end tests with the tag `@long`. `--all`, `--folder`, `--only` and `--shard` run them all.
 */
export const REASONS_TO_OMIT: Readonly<Record<string, string>> = {
  'tests/command/bench.test.ts': 'Only developers run the benchmarks.',
  'tests/campaigns/campaign-1.test.ts': 'campaign-0 runs the other half of the campaigns.',
  'src/features/etcd/core/chaos/campaign-1.test.ts': 'campaign-0 runs the other half of the campaign.',
  'src/features/etcd/core/real/differential.test.ts': 'The conformance tests compare the simulation with recordings of a real etcd.',
  'src/features/etcd/core/real/member-files.test.ts': 'Other tests open recorded files of a real etcd.',
  'src/features/own-raft/core/check/snapshots.test.ts': 'The stage is optional, and check.test.ts tests the checker.',
  'src/features/own-raft/core/paper/changes.test.ts': 'These searches use the checker, which check.test.ts tests.',
  'src/features/own-raft/core/check/false-alarms.test.ts': 'check.test.ts and two-results.test.ts also check correct programs.',
  'src/features/own-raft/core/check/situations.test.ts': 'It measures the coverage of the checker, which check.test.ts tests.',
  'src/features/etcd/core/conformance/session.test.ts':
    'story.test.ts compares the store with recordings, and the shell has its own tests.',
  'src/features/etcd/core/real/stop-and-certificates.test.ts': 'real.test.ts also compares the simulation with a real etcd.',
  'src/features/experiments/core/published.test.ts': 'These statistics change only if the runs do, and other tests pin their hashes.',
  'e2e/svg-export.spec.ts': 'export.spec.ts tests the export, and drawings.spec.ts what the page draws.',
  'e2e/hosting/browser-apis.spec.ts': 'storage/troubles.spec.ts tests failing storage, and the other APIs are optional.',
};

const isOmitting = Boolean(process.env.FLOTILLA_OMIT_LONG_TESTS);

/** The files that this run omits. */
export const OMITTED_TESTS: readonly string[] = isOmitting ? Object.keys(REASONS_TO_OMIT) : [];

/** The tags of the end-to-end tests that this run omits. */
export const OMITTED_TAGS: readonly RegExp[] = isOmitting ? [/@long/] : [];
