/** A report claims no more than the given lines show. */
import { expect, test } from 'vitest';
import { LOGS_WORDS } from '../text/index.ts';
import { findingText, fineClockOf } from '../view/index.ts';
import { elected, follows, lost, served, started, voted } from './incident.testkit.ts';
import { A, B, C, logsOf, zap } from './lines.testkit.ts';
import { reportOf } from './report.ts';
import { observedRun } from './run.ts';
import { summaryOf } from './summary.ts';

function analysed(files) {
  const logs = logsOf(files);
  const report = reportOf(logs, undefined, { hasReplay: false });
  const clock = (at) => fineClockOf(report)(at).slice(6, 10);
  const says = (code) =>
    findingText(
      LOGS_WORDS.en,
      report.findings.find((finding) => finding.code === code),
      clock,
    ).says;
  return { report, says, summary: summaryOf(observedRun(logs), report.findings) };
}

const warning = (...line) => zap(...line).replace('"info"', '"warn"');
const connected = (at, id, peer) =>
  zap(at, 'established TCP streaming connection with remote peer', { 'local-member-id': id, 'remote-peer-id': peer });
const stopped = (at) => zap(at, 'received signal; shutting down', { signal: 'terminated' });

const LEADER = [...started(0, 'm1', A), ...elected(1, A, C, 2), served(1.1, 'm1', A)];
const FOLLOWER = [...started(0, 'm2', B), ...voted(1.01, B, A, 2), served(1.1, 'm2', B)];
/** m2 is down when the leader m1 ends. m1 restarts much later. */
const RETURNED = [
  ...LEADER,
  lost(10, A, B),
  lost(10, A, B),
  zap(20, 'triggering snapshot'),
  ...started(50, 'm1', A, 2),
  connected(50.4, A, B),
];

test('an outage does not last until the only witness returns and finds a leader', () => {
  const { report, says, summary } = analysed({ 'm1.log': [...RETURNED, follows(50.5, A, C, 3), served(51, 'm1', A)] });
  expect(says('quorum-lost')).not.toContain(', for ');
  expect(says('leader-died')).toMatch(/; m3 became leader\.$/);
  expect(report.findings.find(({ code }) => code === 'quorum-lost').isOver).toBe(true);
  expect(summary.leaderless).toEqual([]);
  expect(summary.restarts.map(({ member, back }) => [member, back !== null])).toEqual([
    ['m2', false],
    ['m1', true],
  ]);
});

test('an outage lasts until an election in which the returned witness votes', () => {
  const { says, summary } = analysed({ 'm1.log': [...RETURNED, ...voted(51.5, A, C, 3), served(52, 'm1', A)] });
  expect(says('quorum-lost')).toContain(', for at least 1.5 s');
  expect(summary.leaderless).toMatchObject([{ to: '2026-12-17T12:00:51.520Z' }]);
});

test('the stop of the only witness does not date the silence of its leader', () => {
  const preVote = zap(31, `${B} [logterm: 2, index: 3, vote: ${A}] cast MsgPreVote for ${C} [logterm: 2, index: 3] at term 2`);
  const lines = [...FOLLOWER, stopped(10), ...started(30, 'm2', B, 2), preVote, ...voted(31.01, B, C, 3), served(32, 'm2', B)];
  expect(analysed({ 'm2.log': lines }).says('leader-stalled')).toContain('stopped responding at about 30.0 or earlier');
});

test('a transfer that was only requested is not reported as done', () => {
  const { says } = analysed({ 'm1.log': [...LEADER, zap(10, `${A} [term 2] starts to transfer leadership to ${B}`)] });
  expect(says('leadership-transferred')).toBe('m1 was asked to transfer its leadership to m2 at 10.0.');
});

test.each([
  ['routine at a planned stop', [stopped(10)], 0],
  ['unexplained in a running member', [], 2],
])('the closing of the gRPC server is %s', (_, signal, count) => {
  const error = 'accept tcp 192.0.2.12:2379: use of closed network connection';
  const closing = ['stopping', 'stopped'].map((verb) => warning(10.01, `${verb} insecure grpc server due to error`, { error }));
  expect(analysed({ 'm2.log': [...FOLLOWER, ...signal, ...closing] }).report.unexplained).toHaveLength(count);
});
