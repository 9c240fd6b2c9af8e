/**
 * The long test files that `--ci` omits in order to stay near an hour, each with the reason why that is a small risk.
 * `--all`, `--folder`, `--only` and `--shard` run them.
 */
export const REASONS_TO_OMIT: Readonly<Record<string, string>> = {
  'tests/command/bench.test.ts': 'Only developers run the benchmarks.',
  'tests/campaigns/campaign-1.test.ts': 'campaign-0 runs the other half of the campaigns.',
  'src/features/etcd/core/chaos/campaign-1.test.ts': 'campaign-0 runs the other half of the campaign.',
  'src/features/etcd/core/real/differential.test.ts': 'The conformance tests compare the simulation with recordings of a real etcd.',
  'src/features/etcd/core/real/member-files.test.ts': 'Other tests open recorded files of a real etcd.',
  'src/features/own-raft/core/check/snapshots.test.ts': 'The stage is optional, and check.test.ts tests the checker.',
  'src/features/own-raft/core/paper/changes.test.ts': 'These searches use the checker, which check.test.ts tests.',
  'e2e/hosting/browser-apis.spec.ts': 'storage/troubles.spec.ts tests failing storage, and the other APIs are optional.',
};

/** The files that this run omits. */
export const OMITTED_TESTS: readonly string[] = process.env.FLOTILLA_OMIT_LONG_TESTS ? Object.keys(REASONS_TO_OMIT) : [];
