/** Every key in browser storage is documented, and is declared as work or as a setting. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as FEATURES from '#features/list.ts';
import { DAMAGED_PREFIX } from '#page/work/store.ts';
import { COURSE_WORK } from '#ui/files/restore-work.ts';
import { WORK_SAMPLES } from '../../e2e/storage/work-samples.ts';
import { filesUnder } from './literals.ts';
import { codeSpans, tableRows } from './manual-tables.testkit.ts';

const kindsOfFeatures = await Promise.all(Object.values(FEATURES).map((feature) => feature.work?.() ?? []));
const KINDS = [...kindsOfFeatures.flat(), ...COURSE_WORK];
const SAMPLE_KEYS = WORK_SAMPLES.flatMap(({ stored }) => Object.keys(stored));

test('formats.md lists every key in browser storage', () => {
  const sources = filesUnder('src', /(?<!\.test|\.testkit)\.tsx?$/).map((path) => readFileSync(path, 'utf8'));
  const declarations = sources.flatMap((source) => [...source.matchAll(/(?:const (\w+) =|key:) '(flotilla\/[^']+)'/g)]);
  const keys = declarations.filter(([, name]) => name !== 'CHANNEL').map(([, , key]) => key);
  const documented = tableRows('formats', 'Browser storage').flatMap(([key]) => codeSpans(key));
  expect(documented.map((key) => key.replace('NAME', '')).sort()).toEqual(keys.sort());
});

test('a key in local storage is declared as work if backups include it, and otherwise as a setting', () => {
  const keysInBackups = [...SAMPLE_KEYS.filter((key) => KINDS.some((kind) => kind.owns(key))), DAMAGED_PREFIX];
  for (const [keys, storage] of tableRows('formats', 'Browser storage')) {
    // The probe is removed as soon as it is written.
    if (storage.trim() === 'Session' || keys.trim() === '`flotilla/probe`') continue;
    for (const key of codeSpans(keys)) {
      const isWork = keysInBackups.some((each) => each.startsWith(key.replace('NAME', '')));
      expect(storage.trim(), key).toBe(isWork ? 'Local: work' : 'Local: setting');
    }
  }
});

test('every kind of work has a sample for the test of links, idle tabs and backups', () => {
  expect(KINDS.filter((kind) => !SAMPLE_KEYS.some((key) => kind.owns(key)))).toEqual([]);
});
