import { expect, test } from 'vitest';
import { LOGS_WORDS } from '../text/index.ts';
import { clockOf, findingText, markdownOf } from '../view/index.ts';
import { MAX_MESSAGES } from './complaints.ts';
import { LEADER_KILLED } from './incident.testkit.ts';
import { A, B, C, logsOf, NOON, zap } from './lines.testkit.ts';
import { LogReader } from './reader.ts';
import { reportOf } from './report.ts';
import { SECOND } from './time.ts';

const line = (level: string, second: number, message: string, fields = {}) =>
  zap(second, message, { 'local-member-id': A, ...fields }).replace('info', level);
const report = (...lines: string[]) => reportOf(logsOf({ 'm1.log': lines }));
const healthy = (...more: string[]) => {
  const early = Object.entries(LEADER_KILLED).map(([name, lines]) => [name, lines.filter((each) => /T12:00:0[01]/.test(each))]);
  const files = Object.fromEntries(early);
  return reportOf(logsOf({ ...files, 'm1.log': [...files['m1.log'], ...more] }));
};

test('lines are grouped by their message and error, whatever numbers they have; the worst come first', () => {
  const { unexplained } = report(
    line('warn', 1, 'request 17 failed', { error: 'code 4' }),
    line('warn', 2, 'request 18 failed', { error: 'denied' }),
    line('warn', 9, 'request 190 failed', { error: 'code 5' }),
    line('error', 12, 'oops'),
    line('info', 13, 'fine'),
  );
  expect(unexplained).toMatchObject([
    { level: 'error', message: 'oops', count: 1 },
    { level: 'warning', member: 'm1', message: 'request 17 failed: code 4', count: 2, from: NOON + SECOND, to: NOON + 9 * SECOND },
    { level: 'warning', message: 'request 18 failed: denied', count: 1 },
  ]);
});

test.each([
  '2026-12-17T12:00:01.000Z\twarn\tetcdserver/flux.go:1\tflux failed\t{"error": "no plutonium"}',
  '[2026/12/17 12:00:01.000 +00:00] [WARN] [etcdserver/flux.go:1] ["flux failed"] [error="no plutonium"]',
  'level=warn ts=2026-12-17T12:00:01.000Z caller=etcdserver/flux.go:1 msg="flux failed" error="no plutonium"',
  '{"ts":"2026-12-17T12:00:01.000Z","msg":"flux failed","level":"warn","caller":"etcdserver/flux.go:1","error":"no plutonium"}',
  '2026-12-17 12:00:01.000000 W | etcdserver: flux failed: no plutonium',
])('a warning is found in %s', (text) => {
  expect(report(text).unexplained).toMatchObject([{ level: 'warning', message: 'flux failed: no plutonium' }]);
});

test('a wrapper that marks all of standard error as an error does not make one', () => {
  const wrapped = (text: string) => JSON.stringify({ severity: 'ERROR', textPayload: text });
  expect(report(wrapped(line('info', 1, 'fine')), wrapped('2026-12-17 12:00:01.000000 I | etcdserver: fine')).unexplained).toEqual([]);
});

test('“no fault” is said only if nothing is unexplained or cut', () => {
  const text = (...more: string[]) => markdownOf(LOGS_WORDS.en, healthy(...more), () => undefined);
  expect(text()).toContain('no fault');
  expect(text(line('warn', 3, 'flux'))).not.toContain('no fault');
  expect(text(line('info', 3, 'flux capacitor').slice(0, -9))).not.toContain('no fault');
});

test('only lines that were used count as understood', () => {
  const { accounts } = report(line('info', 1, `${A} became follower at term 2`), line('info', 2, 'fine'), line('warn', 3, 'flux'));
  expect(accounts).toMatchObject([{ lines: 3, recognized: 3, understood: 1 }]);
});

test('a million different messages take bounded space, and do not hide an error', () => {
  const reader = new LogReader(NOON);
  reader.open('m1.log');
  const [before, after] = line('warn', 1, 'WORD').split('WORD');
  const word = (n: number) => n.toString(20).replace(/\d/g, (digit) => 'klmnopqrst'.charAt(Number(digit)));
  for (let from = 0; from < 1_000_000; from += 1_000)
    reader.feed(Array.from({ length: 1_000 }, (_, i) => `${before}${word(from + i)}${after}\n`).join(''));
  reader.feed(line('error', 2, 'oops'));
  const logs = reader.end();
  expect(logs.streams.flatMap(({ facts, warnings }) => [...facts, ...warnings]).length).toBeLessThan(MAX_MESSAGES + 5);
  const { unexplained } = reportOf(logs);
  expect(unexplained[0]?.message).toBe('oops');
  expect(unexplained.reduce((sum, { count }) => sum + count, 0)).toBe(1_000_001);
});

test('an alarm whose name was cut off is no full database', () => {
  expect(report(line('warn', 1, 'alarm raised', { alarm: 'CORRUPT' }).slice(0, -6))).toMatchObject({
    findings: [],
    accounts: [{ cut: 1 }],
  });
});

// Debian's etcd does not write these lines. Their messages and fields are those in the source of etcd 3.5 and 3.6.
test.each([
  ['data-inconsistent', line('error', 1, 'Detected compaction hash mismatch', { 'leader-id': A, 'peer-ids': C, 'quorum-exist': true })],
  ['data-inconsistent', line('error', 1, 'failed compaction hash check', { 'follower-peer-id': C })],
  ['data-inconsistent', line('warn', 1, 'found different hash values from remote peer', { 'remote-peer-id': B })],
  ['data-inconsistent', line('warn', 1, 'serving /health false due to an alarm', { alarm: 'memberID:1 alarm:CORRUPT ' })],
  [
    'client-tls-refused',
    line('warn', 1, 'rejected connection on client endpoint', { 'remote-addr': '192.0.2.7:4', error: 'tls: bad certificate' }),
  ],
  ['tls-refused', '2026-12-17 12:00:01.000000 I | embed: rejected connection from "192.0.2.7:4" (tls: oversized record received)'],
  ['start-failed', line('fatal', 1, 'discovery failed', { error: 'cannot access data directory: permission denied' })],
  [
    'member-cut-off',
    line('warn', 1, 'prober detected unhealthy status', {
      'remote-peer-id': B,
      error: 'dial udp 192.0.2.53:53: connect: network is unreachable',
    }),
  ],
])('%s: %s', (code, text) => {
  expect(report(text)).toMatchObject({ findings: [{ code }], unexplained: [] });
});

test('slow requests are told by their number, kind and longest duration', () => {
  const slow = (took: string, i: number) => line('warn', i, 'apply request took too long', { took, prefix: 'read-only range ' });
  const made = report(...['101.5ms', '1m2.5s', '3.41s'].map(slow));
  const [main = expect.unreachable()] = made.findings;
  expect(findingText(LOGS_WORDS.en, main, clockOf(made)).says).toMatch(
    /^Reads were slow on m1 from .*: 3 requests took too long, up to 63 s\.$/,
  );
  const text = (took: string) =>
    `2026-12-17 12:00:01.000000 W | etcdserver: request "put:<key:(a) >" with result "size:4" took too long (${took}) to execute`;
  expect(report(text('1.25s'), text('130.5ms')).findings).toMatchObject([{ count: 2, span: 1_250_000, detail: 'writes' }]);
  const compact = zap(1, 'apply request took too long', { took: '1m2.5s', prefix: 'read-only range ' }).replace('info', 'warn');
  expect(report(line('info', 0, 'fine'), compact, '').findings).toMatchObject([{ span: 62_500_000, detail: 'reads' }]);
  expect(report(slow('150ms', 1))).toMatchObject({ findings: [], unexplained: [{ count: 1 }] });
});
