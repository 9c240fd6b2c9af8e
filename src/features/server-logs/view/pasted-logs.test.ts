/** Reports of short pasted excerpts claim no more than their lines show. */
import { expect, test } from 'vitest';
import { observedFrames } from '../core/frames/frames.ts';
import { follows, served } from '../core/incident.testkit.ts';
import { A, B, C, logsOf, zap } from '../core/lines.testkit.ts';
import { logsFrom, reducedText } from '../core/reduced.ts';
import { reportOf } from '../core/report.ts';
import { observedRun } from '../core/run.ts';
import { SERVER_LOGS_EN } from '../text/en.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { clockOf, dateText, endText, findingText, hasTimeline, markdownOf, memberNames, recordingOf } from './index.ts';

const TEXT = { serverLogs: SERVER_LOGS_EN };

function paste(lines: readonly string[]) {
  const logs = logsOf({ '': lines });
  const report = reportOf(logs);
  return { logs, report, texts: report.findings.map((finding) => findingText(TEXT, finding, clockOf(report))) };
}

test('a restart loop that ends with a signal has not recovered, and is not called planned', () => {
  const { report, texts } = paste(
    [1, 2, 3, 4].flatMap((term) => [
      zap(10 * term, 'starting an etcd server', { name: 'n1' }),
      zap(10 * term, `newRaft ${A} [peers: [], term: ${term}, commit: ${term}, applied: 0, lastindex: ${term}, lastterm: ${term}]`),
      zap(10 * term, `${A} switched to configuration voters=(${BigInt(`0x${A}`)})`),
      zap(10 * term + 1, `${A} became leader at term ${term + 1}`),
      follows(10 * term + 1, A, A, term + 1),
      served(10 * term + 1, 'n1', A),
      zap(10 * term + 5, 'received signal; shutting down', { signal: 'terminated' }),
    ]),
  );
  expect(report.findings[0]).toMatchObject({ code: 'quorum-lost', isOver: false });
  expect(texts[0].says).toBe('n1 was stopped by a signal 4 times, most recently at 12:00:45, and is down.');
  expect(texts[0].advice).toContain('service manager');
  expect(texts.map(({ says }) => says).join()).not.toMatch(/planned/i);
  expect(hasTimeline(report)).toBe(true);
});

const FIREWALL = [
  'publish error: etcdserver: request timed out',
  `health check for peer ${A} could not connect: dial tcp 192.0.2.1:2380: i/o timeout`,
  `health check for peer ${C} could not connect: dial tcp 192.0.2.3:2380: i/o timeout`,
  `${B} is starting a new election at term 410`,
  `${B} became candidate at term 411`,
].map((message, i) => `Mar 04 09:12:4${i} db2 etcd[812]: ${message}`);

test('connections that time out are quoted, and lead to the firewall instead of a recovery', () => {
  const { report, texts } = paste(FIREWALL);
  expect(report.findings[0]).toMatchObject({ code: 'quorum-lost', proof: [{ line: 2 }, { line: 3 }, { line: 4 }] });
  expect(texts[0].says).toContain('db2 could not reach the other members');
  expect(texts[0]).toMatchObject({ advice: expect.stringContaining('firewall blocks the peer port'), links: [] });
});

test('lines without a year get none, also in a shared report', () => {
  const { logs, report } = paste(FIREWALL);
  expect(dateText(TEXT, report)).toMatch(/^03-04 09:12:40/);
  expect(dateText(TEXT, reportOf(logsFrom(reducedText(logs))))).toMatch(/^03-04 09:12:40/);
});

test('lines that name no member and no role get neither a made-up name nor a timeline', () => {
  const { report, texts } = paste([0, 75].map((second) => zap(second, 'slow fdatasync', { took: '1.7s', 'expected-duration': '1s' })));
  expect(texts[0].says).toContain('The disk of this member was slow');
  expect(endText(TEXT, report)).toContain('Running: this member.');
  expect(hasTimeline(report)).toBe(false);
});

const NAMELESS_EXCERPTS = {
  'a full database': [0, 40].map((second) => zap(second, 'failed to apply request', { level: 'warn', error: 'etcdserver: no space' })),
  'a slow disk': [0, 75].map((second) => zap(second, 'slow fdatasync', { took: '1.7s' })),
  'a restart': [zap(0, 'slow fdatasync', { took: '1.7s' }), zap(9, 'received signal; shutting down'), zap(20, 'Running: ')],
  'a damaged WAL': [zap(0, 'Running: '), zap(1, 'failed to read WAL', { level: 'fatal', error: 'walpb: crc mismatch' })],
  'an unknown error': [zap(0, 'something broke', { level: 'error', caller: 'etcdserver/server.go:1' })],
  'a lost peer': [zap(0, 'prober detected unhealthy status', { 'remote-peer-id': B, error: 'connection refused' })],
  'an exit': [zap(0, 'slow fdatasync', { took: '1.7s' }), 'Killed'],
};

test.each(Object.entries(NAMELESS_EXCERPTS))('no text about %s shows the number of a file as a name', (_name, lines) => {
  const { logs, report } = paste(lines);
  expect(report.members.map(({ label }) => label)).toContain('file 1');
  const observed = observedFrames(observedRun(logs), report.from);
  for (const text of [LOGS_WORDS.en, LOGS_WORDS.zh]) {
    const { setup, frames } = recordingOf(text, report, observed);
    const shown = [markdownOf(text, report, () => ''), ...setup.logs.members, ...frames.map(({ told }) => told)].join('\n');
    expect(shown).not.toMatch(/file \d/);
    expect(shown).toContain(text.serverLogs.thisMember);
  }
});

test('two members without a name are told apart', () => {
  expect(memberNames(TEXT, ['file 1', 'file 2', 'file 2.log'])).toBe('this member, the writer of log 2 and file 2.log');
});
