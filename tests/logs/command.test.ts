/** `flotilla logs` on files, folders, archives and standard input, and its agreement with the page. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest';
import { EXTERNAL_VARIABLE, externalFolders } from '#recordings';
import { Analysis } from '../../src/features/server-logs/core/analysis.ts';
import { LOGS_WORDS } from '../../src/features/server-logs/text/index.ts';
import { markdownOf } from '../../src/features/server-logs/view/index.ts';
import { FOLDER, logs } from './recordings.testkit.ts';

const ROOT = mkdtempSync(join(tmpdir(), 'flotilla-logs-'));
afterAll(() => rmSync(ROOT, { recursive: true }));
afterEach(() => {
  vi.restoreAllMocks();
});

function folderWith(files: Readonly<Record<string, string | Uint8Array>>): string {
  const folder = mkdtempSync(join(ROOT, 'incident-'));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

const KILLED = join(FOLDER, 'v35-leader-killed');
const NAMES = ['m1', 'm2', 'm3'];
const logOf = (name: string) => readFileSync(join(KILLED, `${name}.log`));
const json = async (...paths: readonly string[]) => JSON.parse((await logs('--json', ...paths)).out);
const story = ({ elections, leaderless, restarts, diagnosis }: Record<string, unknown>) => ({ elections, leaderless, restarts, diagnosis });

test('named files, archives, compressed rotated files and nested folders give the same story', async () => {
  const expected = story(await json(KILLED));
  const zip = folderWith({ 'logs.zip': zipSync(Object.fromEntries(NAMES.map((name) => [`pods/${name}/0.log`, logOf(name)]))) });
  const rotated = NAMES.flatMap((name) => {
    const middle = logOf(name).indexOf('\n', 15_000) + 1;
    return [
      [`${name}/etcd.log.1.gz`, gzipSync(logOf(name).subarray(0, middle))],
      [`${name}/etcd.log`, logOf(name).subarray(middle)],
    ];
  });
  for (const paths of [
    NAMES.map((name) => join(KILLED, `${name}.log`)),
    [zip],
    [join(zip, 'logs.zip')],
    [folderWith(Object.fromEntries(rotated))],
  ]) {
    expect(story(await json(...paths))).toEqual(expected);
  }
});

test('- reads standard input', async () => {
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(Readable.from(NAMES.map(logOf)) as typeof process.stdin);
  expect(await json('-')).toMatchObject({ diagnosis: ['leader-died'], files: [{ path: 'stdin', members: NAMES }] });
});

test('every file is accounted for', async () => {
  const folder = folderWith({
    'm1.log': logOf('m1'),
    'kubelet.txt': 'one\ntwo\n',
    'notes.md': '# Notes',
    db: new Uint8Array([0, 1, 0, 0, 2, 0, 0, 0, 7]),
  });
  const lines = logOf('m1').toString().trimEnd().split('\n').length;
  expect(await json(folder)).toMatchObject({
    files: [
      { path: 'kubelet.txt', lines: 2, understood: 0, members: [], from: null },
      { path: 'm1.log', lines, recognized: lines, understood: 59, members: ['m1'], from: expect.stringMatching(/^2026-12-17T15:52:1/) },
    ],
    skipped: [
      { path: 'db', code: 'not-text' },
      { path: 'notes.md', code: 'document' },
    ],
    missing: ['m2', 'm3'],
  });
  expect((await logs(folder)).out).toContain(`m1.log: ${lines} lines read, 59 understood, m1, 2026-12-17 15:52:1`);
});

test.each([
  ['1 line read, but none is from etcd', 'hello'],
  ['0 lines read', ''],
  [
    'a log of Consul',
    '2026-01-02T03:04:05.000Z [INFO]  agent.server.raft: entering leader state: leader="Node at 192.0.2.1:8300 [Leader]"',
  ],
  [
    'a log of Vault',
    '{"@level":"info","@message":"entering candidate state","@module":"storage.raft","@timestamp":"2026-01-02T03:04:05Z"}',
  ],
  [
    'a log of Nomad',
    'Jan  2 03:04:05 n1 nomad[7]: 2026-01-02T03:04:05.000Z [WARN]  nomad.raft: heartbeat timeout reached, starting election',
  ],
  [
    'a log of Kafka',
    '[2026-01-02 03:04:05,120] INFO [RaftManager id=2] Completed transition to Leader (org.apache.kafka.raft.QuorumState)',
  ],
  [
    'several Raft groups: 1, 2',
    [1, 2].map((group) => `I260102 03:04:05.000000 raft/raft.go:9  [group ${group}] 1 became leader at term 6`).join('\n'),
  ],
])('input without a report is an error, with --json too: %s', async (message, text) => {
  const folder = folderWith({ 'a.log': text });
  expect(await logs(folder)).toMatchObject({ code: 1, out: expect.stringContaining(message) });
  expect(await logs('--json', folder)).toMatchObject({ code: 1, out: '', complaints: expect.stringContaining(message) });
});

test('the page and the command give the same report', async () => {
  const folder = join(FOLDER, 'v35-leader-in-minority');
  const analysis = new Analysis();
  const sources = readdirSync(folder).map((name) => ({
    path: `dropped/${name}`,
    blob: new File([readFileSync(join(folder, name))], name),
  }));
  const report = await analysis.read(sources, '', Date.now() * 1_000, () => undefined);
  const places = report.findings.flatMap(({ proof }) => proof);
  const records = (await analysis.quotes(places, 2)).map(({ record }) => record);
  const markdown = markdownOf(LOGS_WORDS.en, report, (place) => records[places.indexOf(place)]);
  expect(`${(await logs('--markdown', folder)).out}\n`).toBe(markdown);
  expect(markdown).toContain('The partition cut off m2 along with m1.');
  expect(markdown).toMatch(/\n {4}m1\.log:\d+ m1 stepped down to follower since quorum is not active\n/);
  expect(report.partitions).toMatchObject([{ members: ['m1', 'm2'] }]);
});

const GIVEN = externalFolders('logForms').flatMap((folder) =>
  basename(folder) === 'more' ? readdirSync(folder).map((name) => join(folder, name)) : [folder],
);

describe.skipIf(GIVEN.length === 0)(`inputs that are easy to misread (${EXTERNAL_VARIABLE})`, () => {
  const first = (code: string, more: object = {}) => ({ findings: [{ code, ...more }] });
  const CAUSES: Readonly<Record<string, object>> = {
    '01': { ...first('member-cut-off', { members: ['cp3'] }), leaderless: [], missing: [] },
    '02': first('membership-changed', { members: ['cp3'] }),
    '03': { ...first('leader-cut-off', { certainty: 'likely', text: expect.stringContaining('may have a leader') }), leaderless: [] },
    '04': first('disk-stalled', { certainty: 'likely', text: expect.stringContaining('4.2 s') }),
    '05': first('tls-refused', { text: expect.stringContaining('has expired') }),
    '06': first('database-damaged', { advice: expect.stringContaining('Before any repair, copy the data directory of every member.') }),
    '17': { ...first('leader-died'), elections: [{ winner: 'cp1' }, { winner: 'cp2' }], restarts: [{ member: 'cp1' }] },
  };
  const REFUSALS: Readonly<Record<string, string>> = { 14: 'several Raft groups', 19: 'Consul', 20: 'Kafka' };

  test.each(GIVEN.map((folder) => [basename(folder), folder]))('%s', async (name, folder) => {
    const [cause, refusal] = [CAUSES[name.slice(0, 2)], REFUSALS[name.slice(0, 2)]];
    if (refusal !== undefined)
      expect(await logs('--json', folder)).toMatchObject({ code: 1, complaints: expect.stringContaining(refusal) });
    else if (cause !== undefined) expect(await json(folder)).toMatchObject(cause);
    else expect(story(await json(folder))).toEqual(story(await json(GIVEN[0] ?? '')));
  });
});
