import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { measurePage } from '../../bench/page-bytes.ts';
import { expect, test } from '../support/test.ts';

const ROOT = resolve(import.meta.dirname, '../..');

// The measurement turns prefetching off by itself.
test.use({ savesData: false });

test('a link stays within its budget, and the README states its download', async ({ browser, baseURL }) => {
  const bytes = await measurePage(browser, baseURL, resolve(ROOT, 'dist'));
  expect(bytes.script).toBeLessThanOrEqual(587_000);
  expect(bytes.worker).toBeLessThanOrEqual(80_000);

  const readme = readFileSync(resolve(ROOT, 'README.md'), 'utf8');
  const statedScript = Number(/(\d+) kB of gzipped script/.exec(readme)[1]) * 1_000;
  const statedOffline = Number(/([\d.]+) MB/.exec(readme)[1]) * 1_000_000;
  // Within five percent.
  expect(statedScript / bytes.script).toBeCloseTo(1, 1);
  expect(statedOffline / bytes.offline).toBeCloseTo(1, 1);
});
