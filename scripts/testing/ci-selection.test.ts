/** The tests that CI must run, however long they take. If you rename or replace one of them, name its successor here. */
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { endToEndTestNames, LISTED, longUnitFiles } from './long-tests.mjs';
import { selectStages } from './stages.mjs';

const UNIT_FILES = [
  'scripts/campaign-0.test.ts',
  'src/features/etcd/core/chaos/campaign-0.test.ts',
  'src/session/session.test.ts',
  'src/page/work/store.test.ts',
  'src/page/work/two-tabs.test.ts',
  'scripts/testing/ci-selection.test.ts',
];

const END_TO_END_TESTS = [
  ['phone.spec.ts', /by touch alone/],
  ['accessibility.spec.ts', /by keyboard alone/],
  ['language.spec.ts', /elects, proposes/],
  ['hosting/offline.spec.ts', /opens without a network/],
  // Where Firefox is missing, a test that fails in CI takes the place of its tests.
  ['engines/engines.spec.ts', /Firefox( › elect, propose| runs the same scenarios)/],
  ['accessibility.spec.ts', /axe .* on the stage/],
  ['visual.spec.ts', /each screen looks like its reference picture/],
  ['random-use/random-use.spec.ts', /› random use never/],
  ['storage/work-kinds.spec.ts', /every kind of work survives/],
];

test('CI runs the chaos campaigns and the tests of the session and of stored work, even if they are listed as long', () => {
  expect(UNIT_FILES.filter((path) => !existsSync(path))).toEqual([]);
  expect(longUnitFiles(UNIT_FILES)).toEqual([]);
});

test('CI runs the main job in every way, axe, the pictures and random use, but not the long tests beside them', () => {
  const { env } = selectStages({ ci: true }).find(({ name }) => name === 'e2e');
  const specs = END_TO_END_TESTS.map(([spec]) => `e2e/${spec}`);
  const names = endToEndTestNames(specs, env);
  const runs = ([spec, title]) => names.some((name) => name.startsWith(spec) && title.test(name));
  expect(END_TO_END_TESTS.filter((wanted) => !runs(wanted))).toEqual([]);
  expect(names.filter((name) => name.startsWith('accessibility.spec.ts') && LISTED.includes(name))).toEqual([]);
});
