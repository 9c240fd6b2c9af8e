import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import manifest from '#package' with { type: 'json' };
import { releaseName } from './version.ts';

test('a checkout is named with its commit, and a plain copy inside it without', () => {
  const root = mkdtempSync(join(tmpdir(), 'flotilla-version-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const folder of ['copy', '.git/objects', '.git/refs']) mkdirSync(join(root, folder), { recursive: true });
  for (const folder of ['.', 'copy']) writeFileSync(join(root, folder, 'package.json'), '{ "version": "1.2.3" }');
  writeFileSync(join(root, '.git/HEAD'), `${'0123abcd'.repeat(5)}\n`);
  expect(releaseName(root)).toBe('Flotilla 1.2.3 (0123abcd)');
  expect(releaseName(join(root, 'copy'))).toBe('Flotilla 1.2.3');
});

test('the changelog begins with this version and goes back from there', () => {
  const versions = readFileSync('docs/changelog.md', 'utf8').match(/(?<=^## )\d+\.\d+\.\d+/gm);
  expect(versions[0]).toBe(manifest.version);
  expect(versions).toEqual(versions.toSorted((a, b) => b.localeCompare(a, 'en', { numeric: true })));
});
