/** `flotilla wal` on the files of a member that etcd 3.4.16 restored from a snapshot. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { flotilla, folderWith } from './cli.testkit.ts';

const RECORDED = 'src/features/etcd/core/real/recorded-restored';
const BACKUP = join(RECORDED, 'backup.db');
const MEMBER = join(RECORDED, 'member');

async function keysOf(...args: readonly string[]) {
  const { code, out } = await flotilla(['wal', 'keys', '--json', ...args]);
  const { revision, kvs } = JSON.parse(out) as { revision: number; kvs: { key: string; value: string }[] };
  return [code, revision, ...kvs.map(({ key, value }) => `${atob(key)}=${atob(value)}`)];
}

test('a snapshot lists its keys at any revision, also compressed and under another name', async () => {
  expect(await keysOf(BACKUP)).toEqual([0, 5, 'city=Bern']);
  expect(await keysOf(join(folderWith({ 'nightly.gz': gzipSync(readFileSync(BACKUP)) }), 'nightly.gz'))).toEqual([0, 5, 'city=Bern']);
  expect(await keysOf('--rev=1', BACKUP)).toEqual([0, 5]);
  const { out } = await flotilla(['wal', 'dump', BACKUP]);
  expect(out).toMatch(/SHA-256 checksum +verified.*Keys at revision 5: 1\n {2}city = Bern /s);
  expect(await flotilla(['wal', 'keys', '--rev=6', BACKUP])).toMatchObject({ code: 1, errors: '--rev 6: Enter a revision from 1 to 5.' });
});

test('an archive opens as its folder does', async () => {
  const dumped = await flotilla(['wal', 'dump', MEMBER]);
  for (const flags of ['-cf', '-czf']) {
    const archive = join(folderWith(), 'member');
    execFileSync('tar', [flags, archive, '-C', RECORDED, 'member']);
    expect(await keysOf(archive)).toEqual([0, 7, 'after=restore', 'city=Bern', 'result=kept']);
    expect((await flotilla(['wal', 'dump', archive])).out).toBe(dumped.out);
    expect((await flotilla(['wal', 'verify', archive])).code).toBe(0);
  }
  expect(await flotilla(['wal', 'verify', MEMBER])).toMatchObject({ code: 0, out: expect.stringContaining('4 passed') });
  expect(await keysOf('--prefix=re', MEMBER)).toEqual([0, 7, 'result=kept']);
  expect((await flotilla(['wal', 'keys', '--limit=1', MEMBER])).out).toMatch(/after = restore.*\n {2}2 more/);
});

test('an unknown store, damage and other files are errors', async () => {
  expect(await flotilla(['wal', 'keys', join(MEMBER, 'wal')])).toMatchObject({
    code: 1,
    out: '',
    errors: expect.stringContaining('restored from a snapshot'),
  });
  const folder = folderWith({ 'cut.db': readFileSync(BACKUP).subarray(0, 9_000), 'a.xz': Buffer.from('\xfd7zXZ\0\0', 'latin1') });
  const cut = 'cut.db is incomplete: it ends after 9000 bytes. Copy it again.';
  expect(await flotilla(['wal', 'keys', join(folder, 'cut.db')])).toMatchObject({ code: 1, errors: cut });
  expect(await flotilla(['wal', 'verify', join(folder, 'cut.db')])).toMatchObject({ code: 1, out: expect.stringContaining(cut) });
  expect((await flotilla(['wal', 'keys', join(folder, 'a.xz')])).errors).toMatch(/compressed with xz/);
  expect((await flotilla(['wal', 'keys', 'package.json'])).errors).toMatch(/^None of these files is an etcd/);
});
