import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { Zip, ZipDeflate, zipSync } from 'fflate';
import { packTar } from 'modern-tar';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  INPUT_WORDS,
  InputError,
  type InputFile,
  type InputOptions,
  type InputProblem,
  openInput,
  sourceOf,
  sourcesOfDrop,
} from './index.ts';
import { sourcesOfPaths } from './node.ts';

type Files = Readonly<Record<string, Uint8Array>>;

const scratch = mkdtempSync(join(tmpdir(), 'input-'));
afterAll(() => rmSync(scratch, { recursive: true }));

const utf8 = (text: string) => new Uint8Array(Buffer.from(text));
const latin1 = (text: string) => new Uint8Array(Buffer.from(text, 'latin1'));
const tar = (files: Files) => packTar(Object.entries(files).map(([name, body]) => ({ header: { name, size: body.length }, body })));
const open = (path: string, bytes: Uint8Array | string, options?: InputOptions) => openInput([sourceOf(path, bytes)], options);
const only = async (path: string, bytes: Uint8Array | string, options?: InputOptions) =>
  (await open(path, bytes, options)).files[0] as InputFile;
const LOG = Array.from({ length: 9_000 }, (_, index) => `${index} 节点 ${(index * 7_919) % 10_007} 👩‍🏫 became leader\n`).join('');

async function all<Item>(items: AsyncIterable<Item>): Promise<Item[]> {
  const list: Item[] = [];
  for await (const item of items) list.push(item);
  return list;
}

async function textsOf(files: readonly InputFile[]): Promise<Record<string, string>> {
  const texts: Record<string, string> = {};
  for (const file of files) texts[file.path] = await file.readText(1e7);
  return texts;
}

function folder(name: string, files: Readonly<Record<string, string>>): string {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(scratch, name, path)), { recursive: true });
    writeFileSync(join(scratch, name, path), text);
  }
  return join(scratch, name);
}

describe('text', () => {
  const utf16 = (text: string) => Buffer.from(text, 'utf16le');
  test.each([
    ['UTF-8', utf8(LOG)],
    ['UTF-8 with a mark', utf8(`\ufeff${LOG}`)],
    ['UTF-16LE', utf16(`\ufeff${LOG}`)],
    ['UTF-16BE', utf16(`\ufeff${LOG}`).swap16()],
  ])('%s is read across the borders of pieces', async (_name, bytes) => {
    const file = await only('a', bytes);
    expect(await file.readText(1e7)).toBe(LOG);
    expect((await all(file.text())).join('')).toBe(LOG);
  });

  test.each([
    ['GBK', latin1('scenario: a\nput x = \xb1\xb1\xbe\xa9\n'), 2],
    ['Windows-1252 after the first piece', Buffer.concat([utf8(LOG), latin1('K\xf6ln')]), 9_001],
  ])('%s is refused with its line', async (_name, bytes, line) => {
    await expect((await only('a', bytes)).readText(1e7)).rejects.toMatchObject({ problem: { code: 'encoding', path: 'a', line } });
  });

  test.each([
    ['UTF-16 without a mark', utf16(LOG)],
    ['UTF-32', latin1('\xff\xfe\0\0a\0\0\0b\0\0\0')],
  ])('%s is refused, and the message names UTF-8', async (_name, bytes) => {
    const { problem } = await (await only('a', bytes)).readText(1e7).catch((error) => error);
    expect(INPUT_WORDS.en.problem(problem)).toBe('a is not a text file, or is not saved as UTF-8.');
  });

  test('reading in pieces goes on after invalid bytes', async () => {
    const file = await only('a', latin1('K\xf6ln\nz'));
    expect((await all(file.text())).join('')).toBe('K\ufffdln\nz');
  });
});

test.each([
  ['a', '', 'empty'],
  ['a.txt', '# A comment\n  Scenario : x\n', 'scenario'],
  ['a', '2024/01/01 starting\nScenario: two leaders\n', 'text'],
  ['A.RAFT', 'nodes: 3', 'scenario'],
  ['a', ' {"level":"info"}\n', 'json'],
  ['a', '[2024-01-01] \x1b[31mred\x1b[0m\n', 'text'],
  ['a', `before a crash\n${'\0'.repeat(900)}after it\n`, 'text'],
  ['a', `${'\0'.repeat(16)}\xed\xda\x0c\xed\x02\0\0\0`, 'bbolt'],
  ['a', '\x04\0\0\0\0\0\0\x84\x08\x04\x10\0\0\0\0\0', 'wal'],
  ['a', '\x08\x91\xa2\x03\x12\x85\x01\x0a\x10', 'snap'],
  ['a.wal', '\0'.repeat(64), 'wal'],
  ['a.log', '\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0\x01\0\0\0\x01\0\x08\x06', 'binary'],
])('%s with %j is %s', async (name, content, kind) => {
  expect((await only(name, latin1(content))).kind).toBe(kind);
});

describe('gzip', () => {
  test('all members are read, also with padding after them', async () => {
    const file = await only('a.log.gz', Buffer.concat([gzipSync(LOG), gzipSync(''), gzipSync('end'), new Uint8Array(700)]));
    expect(file).toMatchObject({ name: 'a.log', size: undefined, isCompressed: true });
    expect(await file.readText(1e7)).toBe(`${LOG}end`);
  });

  test('a cut file delivers what precedes the cut, and says so', async () => {
    const file = await only('a.gz', gzipSync(LOG).subarray(0, -20));
    const problems: InputProblem[] = [];
    const bytes = Buffer.concat(await all(file.bytes({ onProblem: (problem) => problems.push(problem) })));
    expect(bytes.length).toBeGreaterThan(utf8(LOG).length - 500);
    expect(bytes.equals(utf8(LOG).subarray(0, bytes.length))).toBe(true);
    expect(problems).toEqual([{ code: 'cut', path: 'a.gz' }]);
    await expect(file.readText(1e7)).rejects.toMatchObject({ problem: { code: 'cut' } });
  });

  test('a wrong checksum is damage', async () => {
    const packed = gzipSync(LOG);
    packed.writeUInt32LE(1, packed.length - 8);
    await expect((await only('a.gz', packed)).readText(1e7)).rejects.toMatchObject({ problem: { code: 'damaged' } });
  });
});

describe('tar', () => {
  const long = `${'folder/'.repeat(30)}${'长'.repeat(50)}.wal`;
  test.each(['gnu', 'pax'])('long names and links, as tar writes them in %s format', async (format) => {
    const root = folder(format, { [long]: 'long', 'b.log': 'b' });
    symlinkSync('b.log', join(root, 'link'));
    const { files, skipped } = await open('a.tar', execFileSync('tar', ['-c', `--format=${format}`, '-f', '-', '-C', root, '.']));
    expect(await textsOf(files)).toEqual({ [`a.tar/${long}`]: 'long', 'a.tar/b.log': 'b' });
    expect(skipped).toEqual([{ code: 'special', path: 'a.tar/link' }]);
  });

  test('a cut archive keeps the entries before the cut', async () => {
    const { files, skipped } = await open('a.tar', (await tar({ a: utf8('a'), b: utf8(LOG), c: utf8('c') })).subarray(0, 100_000));
    expect(files.map(({ name }) => name)).toEqual(['a', 'b']);
    expect(skipped).toEqual([{ code: 'cut', path: 'a.tar' }]);
    await expect(files[1]?.readText(1e7)).rejects.toMatchObject({ problem: { code: 'cut', path: 'a.tar/b' } });
  });

  test('listing a .tar.gz of gzip files takes one pass, and reading them in order another', async () => {
    const entries = Object.fromEntries(Array.from({ length: 30 }, (_, index) => [`${index}.gz`, gzipSync(LOG, { level: 0 })]));
    let [passes, position] = [1, 0];
    const packed = gzipSync(await tar(entries), { level: 1 });
    const onProgress = ({ done }: { readonly done: number }) => {
      // The trailer is read out of order.
      if (done === packed.length) return;
      if (done < position) passes += 1;
      position = done;
    };
    const { files } = await open('a.tgz', packed, { onProgress });
    expect(Object.values(await textsOf(files)).filter((text) => text === LOG)).toHaveLength(30);
    expect(passes).toBe(2);
  });
});

describe('zip', () => {
  test('as macOS writes it: sizes after the data, decomposed names and resource forks', async () => {
    const pieces: Uint8Array[] = [];
    const zip = new Zip((_error, piece) => pieces.push(piece));
    for (const name of ['logs/Ko\u0308ln.log', '__MACOSX/logs/._a', '__MACOSX/logs/._b', 'logs/.DS_Store']) {
      const entry = new ZipDeflate(name);
      zip.add(entry);
      entry.push(utf8(LOG), true);
    }
    zip.end();
    const { files, skipped } = await open('a.zip', Buffer.concat(pieces));
    expect(await textsOf(files)).toEqual({ 'a.zip/logs/Köln.log': LOG });
    expect(skipped.map(({ path }) => path)).toEqual(['a.zip/__MACOSX', 'a.zip/logs/.DS_Store']);
  });

  test.each([
    ['zh-CN', '\xd5\xc5\xce\xb0', '张伟'],
    ['zh-TW', '\xa4\xa4\xa4\xe5', '中文'],
    ['de-DE', 'K\x94ln', 'Köln'],
    ['zh-CN', 'o\xcc\x88l', 'öl'],
  ])('in the locale %s, a name without a declared encoding is read: %j', async (locale, stored, name) => {
    const options = vi.spyOn(Intl.Collator.prototype, 'resolvedOptions').mockReturnValue({ locale });
    onTestFinished(() => options.mockRestore());
    const archive = Buffer.from(zipSync({ 'logs\\NAME': utf8('a') })).toString('latin1');
    expect((await only('a.zip', latin1(archive.replaceAll('NAME', stored)))).path).toBe(`a.zip/logs/${name}`);
  });

  test.each([
    ['an encrypted entry', 8, 1, { code: 'encrypted' }],
    ['Deflate64', 10, 9, { code: 'unsupported', format: 'Deflate64' }],
  ])('%s is skipped by name', async (_name, field, value, cause) => {
    const archive = Buffer.from(zipSync({ a: utf8('a'), b: utf8('b') }));
    archive.writeUInt16LE(value, archive.indexOf('PK\x01\x02') + field);
    expect(await open('a.zip', archive)).toMatchObject({ files: [{ name: 'b' }], skipped: [{ ...cause, path: 'a.zip/a' }] });
  });

  test('an entry cannot unpack to more than it declares', async () => {
    const archive = Buffer.from(zipSync({ a: utf8(LOG) }));
    archive.writeUInt32LE(100_000, archive.indexOf('PK\x01\x02') + 24);
    await expect((await only('a.zip', archive)).readText(1e7)).rejects.toMatchObject({ problem: { code: 'damaged' } });
  });

  test('a cut archive, another compression and an office document are named', async () => {
    expect((await open('a.zip', zipSync({ a: utf8(LOG) }).subarray(0, 900))).skipped).toEqual([{ code: 'cut', path: 'a.zip' }]);
    expect((await open('a', latin1('\xfd7zXZ\0\0'))).skipped).toEqual([{ code: 'unsupported', format: 'xz', path: 'a' }]);
    expect((await open('a.docx', zipSync({ '[Content_Types].xml': utf8('<a/>') }))).files).toMatchObject([{ path: 'a.docx' }]);
  });
});

const PACKERS = {
  gzip: async (bytes: Uint8Array) => gzipSync(bytes),
  members: async (bytes: Uint8Array) => Buffer.concat([gzipSync(bytes.subarray(0, 7)), gzipSync(bytes.subarray(7))]),
  tar: (bytes: Uint8Array) => tar({ 'in/file': bytes }),
  zip: async (bytes: Uint8Array) => zipSync({ file: bytes }),
  stored: async (bytes: Uint8Array) => zipSync({ file: bytes }, { level: 0 }),
};
const packings = fc.array(fc.constantFrom(...(Object.keys(PACKERS) as (keyof typeof PACKERS)[])), { maxLength: 4 });

async function packed(text: string, layers: readonly (keyof typeof PACKERS)[]): Promise<Uint8Array> {
  let bytes: Uint8Array = utf8(text);
  for (const layer of layers) bytes = await PACKERS[layer](bytes);
  return bytes;
}

test('any nesting of archives gives the same text and the same bytes at any offset', async () => {
  const property = fc.property(packings, fc.nat(500_000), fc.nat(100_000), async (layers, offset, length) => {
    const file = await only('a', await packed(LOG, layers));
    expect(await file.readText(1e7)).toBe(LOG);
    if (layers.every((layer) => layer === 'tar' || layer === 'stored')) expect(file.isCompressed).toBe(false);
    const bytes = await (await file.randomAccess()).read(offset, length);
    expect(Buffer.from(bytes).equals(utf8(LOG).subarray(offset, offset + length))).toBe(true);
  });
  await fc.assert(property, { numRuns: 30 });
});

test('a changed or cut archive fails only with an InputError', async () => {
  const changes = fc.array(fc.tuple(fc.nat(), fc.nat(255)), { maxLength: 4 });
  const property = fc.property(packings, changes, fc.nat(40), async (layers, edits, cut) => {
    const bytes = await packed(LOG.slice(0, 300), layers);
    for (const [at, value] of edits) bytes[at % bytes.length] = value;
    try {
      await textsOf((await open('a', bytes.subarray(0, bytes.length - (cut > 20 ? 0 : cut)))).files);
    } catch (error) {
      expect(error).toBeInstanceOf(InputError);
    }
  });
  await fc.assert(property, { numRuns: 400 });
});

describe('limits', () => {
  const zeros = new Uint8Array(8_000_000);
  test('a zip is refused by its declared sizes, and a gzip file long before the limit is unpacked', async () => {
    const options = { limits: { unpackedBytes: 7_000_000 } };
    const refusal = { problem: { code: 'unpacks-too-large', limit: 7_000_000 } };
    await expect(open('a.zip', zipSync({ zeros }), options)).rejects.toMatchObject(refusal);
    let count = 0;
    const read = async (bytes: Uint8Array) => {
      for await (const piece of (await only('a.gz', bytes, options)).bytes()) count += piece.length;
    };
    await expect(read(gzipSync(zeros))).rejects.toMatchObject(refusal);
    expect(count).toBeLessThan(200_000);
    await expect(read(Buffer.concat([gzipSync(zeros), gzipSync('')]))).rejects.toMatchObject(refusal);
  });

  test('file count, nesting and memory', async () => {
    const three = zipSync({ a: utf8('a'), b: utf8('b'), c: utf8('c') });
    expect((await open('a.zip', three, { limits: { files: 3 } })).files).toHaveLength(3);
    await expect(open('a.zip', three, { limits: { files: 2 } })).rejects.toMatchObject({ problem: { code: 'too-many', path: 'a.zip' } });
    expect((await open('a', await packed('a', Array(7).fill('gzip')))).skipped).toEqual([{ code: 'too-deep', limit: 6, path: 'a' }]);
    const file = await only('db.gz', gzipSync(zeros), { limits: { memoryBytes: 1_000_000 } });
    await expect(file.randomAccess()).rejects.toMatchObject({ problem: { code: 'needs-unpacking' } });
  });

  test('a file of 3 GB is read in pieces, and refused as text with its size and the limit', async () => {
    const path = join(folder('large', { 'a.raft': 'scenario: a\n' }), 'a.raft');
    truncateSync(path, 3 * 2 ** 30);
    const [file] = (await openInput(await sourcesOfPaths([path]))).files;
    expect(await (await file?.randomAccess())?.read(3 * 2 ** 30 - 2, 9)).toEqual(new Uint8Array(2));
    const message = await file?.readText(1_048_576).catch(({ problem }: InputError) => INPUT_WORDS.en.problem(problem));
    expect(message).toBe(`${path} is too large (3 GiB). The limit is 1 MiB.`);
  });

  test('the signal cancels a read', async () => {
    const controller = new AbortController();
    const file = await only('a.gz', gzipSync(zeros), { signal: controller.signal });
    const read = async () => {
      for await (const _ of file.bytes()) controller.abort();
    };
    await expect(read()).rejects.toMatchObject({ name: 'AbortError' });
  });
});

describe('sources', () => {
  test('paths: folders in order, system files, a cycle of links, a missing path and standard input', async () => {
    const root = folder('paths', { 'm2/etcd.log': '2', 'm1/etcd.log': '1', '._a': 'x', '.git/HEAD': 'x' });
    symlinkSync(root, join(root, 'loop'));
    const { files, skipped } = await openInput(
      await sourcesOfPaths([root, join(root, 'none'), '-'], { stdin: Readable.from([gzipSync('piped')]) }),
    );
    expect(Object.entries(await textsOf(files))).toEqual([
      [join(root, 'm1/etcd.log'), '1'],
      [join(root, 'm2/etcd.log'), '2'],
      ['stdin', 'piped'],
    ]);
    expect(skipped.map(({ path, code }) => `${path.slice(root.length + 1)} ${code}`)).toEqual([
      '._a system',
      '.git system',
      'loop special',
      'none missing',
    ]);
  });

  test('a dropped folder is read in batches, and an unreadable file is named', async () => {
    const file = (fullPath: string) => ({
      fullPath,
      isDirectory: false,
      file: (resolve: (file: Blob) => void) => resolve(new Blob([fullPath])),
    });
    const locked = {
      ...file('/d/c'),
      file: (_: unknown, reject: (error: Error) => void) => reject(new DOMException('', 'NotReadableError')),
    };
    const batches = [[file('/d/b')], [file('/d/a'), locked], []];
    const reader = { readEntries: (resolve: (batch: unknown) => void) => resolve(batches.shift()) };
    const root = { fullPath: '/d', isDirectory: true, createReader: () => reader };
    const { files, skipped } = await openInput(await sourcesOfDrop({ items: [{ webkitGetAsEntry: () => root }], files: [] }));
    expect(await textsOf(files)).toEqual({ 'd/a': '/d/a', 'd/b': '/d/b' });
    expect(skipped).toEqual([{ code: 'unreadable', detail: 'NotReadableError', path: 'd/c' }]);
  });
});
