/** The tests that mutants of a layer are held against: its own, and those of the layers above that are quick or see every fact of a run. */
import { defineConfig } from 'vitest/config';
import { changedClasses } from '../build/changed-classes.ts';

const OLD_RUNS = 'src/scenario/link/golden-links.test.ts';
const TESTS: Readonly<Record<string, readonly string[]>> = {
  // With etcd's transcripts.
  raft: ['src/raft/**/*.test.ts', 'src/node/conformance/official-transcripts.test.ts'],
  node: ['src/node/**/*.test.ts', 'src/sim/stories/*.test.ts', OLD_RUNS],
  wal: ['src/wal/**/*.test.ts', 'src/node/node.test.ts', 'src/sim/stories/disks.test.ts', OLD_RUNS],
  // The moments of a run are told, and tested, as a story.
  sim: ['src/sim/*.test.ts', 'src/sim/{loop,monitors,network,stories,variants}/*.test.ts', 'src/view/step/headlines.test.ts', OLD_RUNS],
  scenario: ['src/scenario/{condition,file,link,sample}/*.test.ts', 'src/scenario/*.test.ts'],
  proof: ['src/proof/**/*.test.ts'],
  session: ['src/session/**/*.test.ts'],
};

/** For a scope: behaviour tests of `node` and `sim` alone. A changed hash of an old link does not count as noticing a fault. */
const OWN_TESTS = ['src/node/*.test.ts', 'src/sim/{loop/agenda,simulation}.test.ts', 'src/sim/{monitors,network,stories}/*.test.ts'];

const layer = process.env.MUTANTS_LAYER ?? 'raft';

// biome-ignore lint/style/noDefaultExport: Vitest reads the default export of its config file.
export default defineConfig({
  plugins: [changedClasses()],
  test: {
    name: 'mutants',
    environment: 'node',
    include: process.env.MUTANTS_OWN_TESTS ? OWN_TESTS : [...(TESTS[layer] ?? [])],
    // Slow, and it should not take luck to see a mistake.
    exclude: [
      '**/properties.test.ts',
      '**/crash-points.test.ts',
      '**/*.browser.test.ts',
      'src/sim/node-worker.test.ts',
      ...(layer === 'raft' ? [] : ['src/node/conformance/transcripts.test.ts']),
    ],
    // To load all modules anew for each file takes more than the tests do. Those of the core are held to it as before.
    isolate: layer === 'raft',
    // A test that is only slow has noticed nothing.
    testTimeout: 180_000,
    hookTimeout: 60_000,
  },
});
