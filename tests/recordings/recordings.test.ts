/** The recordings are documented, small and free of traces of the recording machine; external data is optional. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { externalFolders, RECORDING_SETS, recordingFolder } from '#recordings';

const ROOT = resolve(import.meta.dirname, '../..');
const FOLDER = join(ROOT, 'recordings');

function filesBelow(folder: string): readonly string[] {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name));
  return paths.filter((path) => statSync(path).isFile());
}

/** Finds absolute paths, hosts in URLs, IPv4 addresses, domain names, and the host field of journal lines. */
const LOCATIONS = [
  /(?:(?<![\w.~-])|(?<=\\[nt]))\/(?:home|Users|root|tmp|work|mnt|media|opt|srv|private|var|usr|etc|run)\/[\w./-]*/g,
  /\b[A-Z]:\\+(?:Users|Windows|Temp)\b/g,
  /(?<=:\/\/)[\w.-]+/g,
  /(?<![\w.])\d{1,3}(?:\.\d{1,3}){3}\b/g,
  /(?<=[\w-]\.)(?:[\w-]+\.)*(?:com|org|net|io|local|localdomain|internal|lan)\b(?!\.\w)/g,
  /(?<=^[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d )\S+/gm,
];

/** Debian's standard locations, loopback, documentation addresses, the placeholder host of the journal conversion, and a name that cannot resolve. */
const NEUTRAL = /^(?:\/usr\/bin\/etcd|\/var\/lib\/etcd\/m\d[\w./-]*|127\.0\.0\.1|127\.1|192\.0\.2\.\d+|host-1|m1\.\.invalid)$/;
/** Go import paths in stack traces look like domain names. */
const GO_IMPORTS = /(?:go\.etcd\.io|go\.uber\.org|google\.golang\.org|golang\.org)\//g;

function localTraces(text: string): readonly string[] {
  const stripped = text.replace(GO_IMPORTS, '');
  return [...new Set(LOCATIONS.flatMap((pattern) => stripped.match(pattern) ?? []))].filter((found) => !NEUTRAL.test(found));
}

test.each([
  '"data-dir":"/home/ada/etcd"',
  String.raw`"stacktrace":"main.main\n\t/tmp/build/main.go:3"`,
  String.raw`C:\\Users\\ada`,
  'peer http://laptop:2380',
  'dial tcp 10.0.3.7:2380',
  'lookup db1.example.com: no such host',
  'Dec  7 15:23:25 laptop etcd[812]: ready',
])('the search for local traces finds one in %s', (line) => {
  expect(localTraces(line)).toHaveLength(1);
});

test.each(RECORDING_SETS)('%s has no local paths, host names or addresses', (set) => {
  const files = filesBelow(recordingFolder(set));
  expect(files.length).toBeGreaterThanOrEqual(25);
  expect(files.flatMap((file) => localTraces(readFileSync(file, 'latin1')).map((found) => `${file}: ${found}`))).toEqual([]);
});

test('the folder holds exactly the listed sets, each with its section in the README, in at most 3 MB', () => {
  const names = readdirSync(FOLDER).filter((name) => !/^(?:README\.md|index\.ts|\..*)$/.test(name));
  expect(names.map((name) => name.replace('.tar.gz', '')).sort()).toEqual(RECORDING_SETS.toSorted());
  expect(readFileSync(join(FOLDER, 'README.md'), 'utf8').match(/(?<=^### ).*/gm)).toEqual(RECORDING_SETS);
  expect(filesBelow(FOLDER).reduce((sum, file) => sum + statSync(file).size, 0)).toBeLessThan(3_000_000);
});

test('no field or lab log is among the recorded incidents', () => {
  expect(readdirSync(recordingFolder('incidents')).filter((name) => /^(?:field|lab)-/.test(name))).toEqual([]);
});

test('external data may be unset or have one part; any other folder is an error', () => {
  const folder = mkdtempSync(join(tmpdir(), 'external-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  expect(externalFolders('transcripts', '')).toEqual([]);
  mkdirSync(join(folder, 'logs', 'leader-killed'), { recursive: true });
  for (const wrong of [folder, join(folder, 'missing'), import.meta.filename]) {
    expect(() => externalFolders('transcripts', wrong)).toThrow(`FLOTILLA_EXTERNAL_DATA is ${wrong}, which has neither`);
  }
  mkdirSync(join(folder, 'logs', 'field-one'));
  expect(externalFolders('incidents', relative(ROOT, folder))).toEqual([join(folder, 'logs', 'field-one')]);
  expect(externalFolders('transcripts', folder)).toEqual([]);
});
