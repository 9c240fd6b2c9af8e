import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { filesUnder } from '../checks/literals.ts';
import { SLOW_TESTS } from './slow-tests.mjs';

const TESTS = ['src', 'scripts'].flatMap((folder) => filesUnder(folder, /\.test\.ts$/)).map((path) => path.replaceAll('\\', '/'));

test('in the default tier, Vitest selects every unit test file except the slow ones', () => {
  const command = ['node_modules/vitest/vitest.mjs', 'list', '--filesOnly', '--project=node'];
  const listed = execFileSync(process.execPath, command, {
    env: { ...process.env, FLOTILLA_QUICK: 'yes', FLOTILLA_SLOW: '' },
    encoding: 'utf8',
  });
  const selected = listed.replaceAll('\\', '/').match(/(?:src|scripts)\/\S+\.test\.ts/g) ?? [];
  const quick = TESTS.filter((path) => !path.endsWith('.browser.test.ts') && !SLOW_TESTS.includes(path));
  expect(selected.toSorted()).toEqual(quick.toSorted());
});
