import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { recordingFolder } from '#recordings';
import type { GoldenDirectory, GoldenExpectation } from '../golden-format.ts';
import { checkGolden } from './golden.ts';

const ROOT = recordingFolder('golden-wal');

function load(folder: string): GoldenDirectory {
  const files = new Map<string, Uint8Array>();
  for (const part of ['wal', 'snap']) {
    const path = join(folder, part);
    if (!existsSync(path)) continue;
    for (const name of readdirSync(path)) files.set(`${part}/${name}`, new Uint8Array(readFileSync(join(path, name))));
  }
  const expected = JSON.parse(readFileSync(join(folder, 'expected.json'), 'utf8')) as GoldenExpectation;
  return { name: folder, files, expected };
}

function sha256(bytes: Uint8Array): string {
  return createHash('sha256').update(bytes).digest('hex');
}

test('there are golden logs of two versions', () => {
  expect(readdirSync(ROOT).filter((name) => name.startsWith('golden-'))).toEqual(['golden-v3.6', 'golden-v3.7']);
});

test('a byte or a record that differs from etcd’s is found, at its place', () => {
  const golden = load(join(ROOT, 'golden-v3.7', '03-three-entries'));
  const records = golden.expected.records.toReversed();
  const [, read] = checkGolden({ ...golden, expected: { ...golden.expected, records } }, sha256);
  expect(read).toMatchObject({ what: 'records', problem: expect.stringMatching(/^record 0: /) });
  const [path, bytes] = [...golden.files][0] ?? expect.unreachable();
  bytes[40] = (bytes[40] ?? 0) ^ 1;
  const [written] = checkGolden(golden, sha256);
  expect(written).toMatchObject({ what: 'write', problem: expect.stringContaining(`${path}: byte 40 is`) });
});

for (const folder of [join(ROOT, 'golden-v3.7'), join(ROOT, 'golden-v3.6')]) {
  const version = basename(folder);
  const names = readdirSync(folder).sort();

  test(`${version} holds its 29 directories`, () => {
    expect(names).toHaveLength(29);
  });

  for (const name of names) {
    test(`${version}/${name} is written and read as etcd does`, () => {
      const checks = checkGolden(load(join(folder, name)), sha256);
      expect(checks.length).toBeGreaterThan(7);
      expect(checks.filter((check) => check.problem !== undefined)).toEqual([]);
    });
  }
}
