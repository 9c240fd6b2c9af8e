import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { SYSTEM_PACKAGES } from './system-packages.mjs';

test.each(['.ci/run', '.github/workflows/test.yml'])('%s installs system packages only from the list', (path) => {
  const script = readFileSync(path, 'utf8');
  const groups = /system-packages\.mjs ([a-z -]+)/.exec(script)[1].trim().split(' ');
  expect(Object.keys(SYSTEM_PACKAGES)).toEqual(expect.arrayContaining(groups));
  expect(script).not.toContain('apt-get');
});

test.each(['test.yml', 'pages.yml'])('%s runs on the image whose package names the list uses', (name) => {
  const images = readFileSync(`.github/workflows/${name}`, 'utf8').match(/(?<=runs-on: ).*/g);
  expect(new Set(images)).toEqual(new Set(['ubuntu-24.04']));
});
