import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { flotilla, folderWith } from './cli.testkit.ts';

const PASSES = 'scenario: a\nsteps:\n  when established: put x = 北京 at leader\n  expect value x = 北京 on all by 2s\n';
const FAILS = 'scenario: b\nsteps:\n  expect term 99\n';
const latin1 = (text: string) => Buffer.from(text, 'latin1');

async function scenario(...paths: readonly string[]) {
  const { code, out } = await flotilla(['scenario', '--json', ...paths]);
  return { code, ...JSON.parse(out) };
}

test('a scenario gives the same hash in every encoding and archive', async () => {
  const utf16 = () => Buffer.from(`\ufeff${PASSES.replaceAll('\n', '\r\n')}`, 'utf16le');
  const folder = folderWith({
    'a.raft': PASSES,
    'bom.raft': `\ufeff${PASSES}`,
    'le.raft': utf16(),
    'be.raft': utf16().swap16(),
    'packed.raft.gz': gzipSync(PASSES),
    'class.zip': zipSync({ 'ada/a.raft': utf16() }),
  });
  const { code, files } = await scenario(folder);
  expect([code, files.length, new Set(files.map(({ hash }: { hash: number }) => hash)).size]).toEqual([0, 6, 1]);
});

test.each([
  ['GBK', '\xb1\xb1\xbe\xa9', '\xb9\xe3\xd6\xdd'],
  ['Windows-1252', 'K\xf6ln', 'K\xe4ln'],
])('a file in %s is refused, so that two different words cannot pass as equal', async (_name, written, expected) => {
  const path = join(folderWith({ 'a.raft': latin1(PASSES.replace('北京', written).replace('北京', expected)) }), 'a.raft');
  const text = `${path} is not UTF-8 or UTF-16 text (line 3). Save it as UTF-8.`;
  expect(await scenario(path)).toMatchObject({ code: 1, files: [{ checks: [{ ok: false, text }] }] });
});

test('in a folder every scenario is played, whatever an editor called it, and every other file is named', async () => {
  const folder = folderWith({
    'a.raft': PASSES,
    'b.raft.txt': FAILS,
    'C.RAFT': FAILS,
    'd.txt': FAILS,
    '._a.raft': '\0\x05\x16\x07',
    'a.raft.bak': FAILS,
  });
  const result = await scenario(folder);
  expect(result).toMatchObject({ code: 1, passed: 1, failed: 3 });
  expect(result.skipped.map(({ path }: { path: string }) => path)).toEqual([join(folder, 'a.raft.bak'), join(folder, '._a.raft')]);
  expect((await flotilla(['scenario', folder])).out).toContain(`- ${join(folder, 'a.raft.bak')} is skipped: it is not a scenario file.`);
});
