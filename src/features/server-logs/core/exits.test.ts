/** A member is not running once the service manager, the kernel or a shell has reported the end of its process. */
import { describe, expect, test } from 'vitest';
import { follows, LEADER_KILLED, started } from './incident.testkit.ts';
import { A, B, logsOf, NOON, zap } from './lines.testkit.ts';
import { logsFrom, reducedText } from './reduced.ts';
import { reportOf } from './report.ts';
import { isoTime, SECOND } from './time.ts';

/** A line of a journal whose host is one hour ahead of UTC. */
function journal(second: number, program: string, text: string, host = 'db1'): string {
  return `Dec 17 ${isoTime(NOON + (3_600 + second) * SECOND).slice(11, 19)} ${host} ${program}: ${text}`;
}

const etcd = (second: number, line: string, host?: string): string => journal(second, 'etcd[812]', line, host);
const nextEtcd = (second: number, line: string): string => journal(second, 'etcd[950]', line);
const systemd = (second: number, text: string, host?: string): string => journal(second, 'systemd[1]', text, host);
const compaction = (second: number): string => zap(second, 'compact tree index', { caller: 'mvcc/index.go:214' });

const LEADING = [zap(0.1, `${A} became leader at term 4`), follows(0.1, A, A, 4), compaction(300)];
const JOURNAL = LEADING.map((line, i) => etcd(i < 2 ? 0 : 300, line));
const KILLED = 'etcd.service: Main process exited, code=killed, status=9/KILL';

const reportOn = (lines: readonly string[]) => reportOf(logsOf({ 'db1.log': lines }));
const DOWN = { running: [], down: ['db1'] };
const RUNNING = { running: ['db1'], down: [] };

test.each([
  ['systemd[1]', KILLED],
  ['systemd', 'etcd.service: main process exited, code=exited, status=1/FAILURE'],
  ['systemd[1]', 'etcd-member.service: Main process exited, code=dumped, status=11/SEGV'],
  ['systemd[1]', "etcd@blue.service: Failed with result 'oom-kill'."],
  ['systemd[1]', 'etcd.service: Deactivated successfully.'],
  ['systemd[1]', 'etcd3.service: Succeeded.'],
  ['systemd[1]', 'Unit etcd.service entered failed state.'],
  ['systemd[1]', 'Stopped etcd.service - etcd - highly-available key value store.'],
  ['systemd[1]', 'Stopped Etcd Server.'],
  ['systemd[1]', 'Failed to start etcd - highly-available key value store.'],
  ['kernel', '[4711.081512] Out of memory: Killed process 812 (etcd) total-vm:11741256kB, anon-rss:3702420kB'],
  ['kernel', 'Memory cgroup out of memory: Killed process 812 (etcd) total-vm:11741256kB'],
  ['etcd[812]', 'SIGSEGV: segmentation violation'],
])('%s reports the end with "%s"', (program, text) => {
  const lines = [...JOURNAL, journal(341, program, text)];
  for (const order of [lines, lines.toReversed()]) {
    const { end, events } = reportOn(order);
    expect(end).toMatchObject(DOWN);
    expect(events.filter(({ type }) => type === 'ended')).toMatchObject([{ how: 'exited', at: NOON + 341 * SECOND, range: undefined }]);
  }
});

test.each([
  ['systemd[1]', 'etcd-backup.service: Main process exited, code=exited, status=1/FAILURE'],
  ['systemd[1]', 'nginx.service: Deactivated successfully.'],
  ['systemd[1]', 'Stopped etcd backup.'],
  ['systemd[1]', 'Stopping etcd - highly-available key value store...'],
  ['systemd[1]', 'etcd.service: Control process exited, code=exited, status=1/FAILURE'],
  ['kernel', 'Out of memory: Killed process 77 (etcdctl) total-vm:741256kB'],
  ['containerd[90]', 'SIGSEGV: segmentation violation'],
])('%s does not end etcd with "%s"', (program, text) => {
  expect(reportOn([...JOURNAL, journal(341, program, text)]).end).toMatchObject(RUNNING);
});

test.each([
  ['a shell', [...LEADING, 'Killed']],
  ['a script', [...LEADING, './run.sh: line 3:   812 Killed                  ./bin/etcd --name db1']],
  ['a job of a shell', [...LEADING, '[1]+  Segmentation fault      (core dumped) etcd']],
  ['Docker Compose', [...LEADING.map((line) => `db1  | ${line}`), 'db1 exited with code 137']],
  ['a job with a variable', [...LEADING, '[1]+  Killed: 9               ETCD_NAME=db1 nohup /opt/etcd/etcd > db1.log 2>&1']],
  ['Compose 1', [...LEADING.map((line) => `db_1  | ${line}`), 'shop_db_1 exited with code 137']],
  ['journalctl -o cat', [...LEADING, KILLED]],
  ['a reboot', [...JOURNAL, '-- Reboot --', systemd(900, 'Dependency failed for etcd.')]],
])('an end without a time, from %s, is not before the last line', (_source, lines) => {
  const { end, events } = reportOn(lines);
  expect([end.running, end.down]).toEqual([[], [expect.stringMatching(/^db_?1$/)]]);
  expect(events.find(({ type }) => type === 'ended')).toMatchObject({ range: { from: NOON + 300 * SECOND, to: undefined } });
});

describe('the end of another process leaves the report as it is without that line', () => {
  const oom = (pid) => journal(341, 'kernel', `Out of memory: Killed process ${pid} (etcd) total-vm:741256kB`);
  const otherUnit = systemd(341, KILLED.replace('etcd', 'etcd@events'));
  const later = etcd(600, compaction(600));
  const inCompose = LEADING.map((line) => `db_1  | ${line}`);
  const exported = (second, SYSLOG_IDENTIFIER, _PID, MESSAGE) =>
    JSON.stringify({ __REALTIME_TIMESTAMP: `${NOON + second * SECOND}`, _HOSTNAME: 'db1', SYSLOG_IDENTIFIER, _PID, MESSAGE });

  test.each([
    ['the kernel names another id', JOURNAL, oom(7_001), []],
    ['that id has written lines, but none of Raft', [...JOURNAL, journal(320, 'etcd[7001]', compaction(320))], oom(7_001), []],
    ['the id that the kernel names goes on writing', JOURNAL, oom(812), [later]],
    ['the member goes on writing after a unit has ended', JOURNAL, otherUnit, [later]],
    ['it restarts only later', JOURNAL, otherUnit, [later, ...started(900, 'm1', A, 4).map((line) => etcd(900, line))]],
    ['the log begins with the exit, and has no start', [], systemd(-60, KILLED), JOURNAL],
    [
      'the journal has ISO times, behind which the kernel’s line names no host',
      [`2026-12-17T12:00:00+0000 db1 etcd[812]: ${A} became leader at term 4`],
      '2026-12-17T12:05:41+0000 db1 kernel: Out of memory: Killed process 7001 (etcd)',
      [],
    ],
    ['another etcd crashes', JOURNAL, journal(341, 'etcd[7001]', 'SIGSEGV: segmentation violation'), []],
    ['a script names another id', JOURNAL, './run.sh: line 3:  7001 Killed                  etcd --name events', []],
    [
      'the JSON export has another id',
      [exported(0, 'etcd', '812', LEADING[0])],
      exported(9, 'kernel', '', 'Killed process 7001 (etcd)'),
      [],
    ],
    ['the job only reads etcd’s log', LEADING, '[1]+  Terminated              journalctl -fu etcd', []],
    ['the job only names etcd’s folder', LEADING, '[1]+  Killed                  du -s /var/lib/etcd', []],
    ['the job only has etcd in a variable', LEADING, '[1]+  Killed                  DIR=/var/lib/etcd ./backup.sh', []],
    ['the shell has run journalctl', JOURNAL, 'Terminated', []],
    ['the shell has run Compose', inCompose, 'Killed', []],
    ['another service of Compose 1 has a name that ends like the member’s', inCompose, 'shop_init_db_1 exited with code 0', []],
  ])('%s', (_case, before, exit, after) => {
    const summaryOf = (lines) => {
      const { end, events, findings } = reportOn(lines);
      return { end, events: events.map(({ type, at }) => [type, at]), findings: findings.map(({ code }) => code) };
    };
    const lines = [...before, exit, ...after];
    expect(summaryOf(lines).end.down).toEqual([]);
    expect(summaryOf(lines)).toEqual(summaryOf([...before, ...after]));
    expect(summaryOf(lines.toReversed())).toEqual(summaryOf([...before, ...after].toReversed()));
  });
});

test('a unit’s exit counts although the next process starts within the same second', () => {
  const restart = started(341.3, 'm1', A, 4).map((line) => nextEtcd(341, line));
  const { events } = reportOn([...JOURNAL, systemd(341, KILLED), ...restart, nextEtcd(600, compaction(600))]);
  expect(events.filter(({ type }) => type === 'ended')).toMatchObject([{ how: 'exited' }]);
});

test('the last line of a shutdown is enough', () => {
  expect(reportOn([...LEADING, zap(301, 'closed etcd server', { name: 'db1' })]).end).toMatchObject(DOWN);
});

test('the JSON export of a journal reports the end too', () => {
  const entry = (second, program, MESSAGE) =>
    JSON.stringify({ __REALTIME_TIMESTAMP: `${NOON + second * SECOND}`, _HOSTNAME: 'db1', SYSLOG_IDENTIFIER: program, MESSAGE });
  expect(reportOn([entry(0, 'etcd', LEADING[0]), entry(341, 'systemd', KILLED)]).end).toMatchObject(DOWN);
});

test('the unit of a program that embeds etcd counts', () => {
  const lines = [journal(0, 'k3s[812]', LEADING[0]), systemd(341, KILLED.replace('etcd', 'k3s'))];
  expect(reportOn(lines).end).toMatchObject(DOWN);
});

test('an exit ends only the member of its own host', () => {
  const other = [etcd(0, follows(0.1, B, A, 4), 'db2'), etcd(342, compaction(342), 'db2')];
  const { end } = reportOf(logsOf({ syslog: [...JOURNAL, other[0], systemd(341, KILLED), other[1]] }));
  expect(end).toMatchObject({ running: ['db2'], down: ['db1'] });
});

test('exits alone are no log of etcd', () => {
  expect(reportOn([systemd(341, KILLED)]).members).toEqual([]);
});

describe('after an exit', () => {
  const exited = [...JOURNAL, systemd(341, KILLED), systemd(341, "etcd.service: Failed with result 'signal'.")];

  test.each([
    ['a start, even with the same process id', started(350, 'm1', A, 4).map((line) => etcd(350, line))],
    ['a line of Raft', [nextEtcd(350, follows(350, A, B, 5))]],
    ['any line of etcd', [nextEtcd(350, compaction(350))]],
  ])('%s shows a new process', (_kind, later) => {
    const { end, events } = reportOn([...exited, ...later]);
    expect(end.running).toEqual(['db1']);
    expect(events.filter(({ type }) => type === 'ended')).toHaveLength(1);
  });

  test('a line that the journal records late does not', () => {
    expect(reportOn([...exited, etcd(341, compaction(341.4))]).end).toMatchObject(DOWN);
  });

  test('a shared report says the same', () => {
    const logs = logsOf({ 'db1.log': exited });
    expect(reportOf(logsFrom(reducedText(logs))).events).toEqual(reportOf(logs).events);
  });
});

test('an exit after a signal or a panic leaves the member’s own reason', () => {
  const ends = ['received signal; shutting down', 'panic: runtime error'].map((last) => {
    const line = last.startsWith('panic') ? last : zap(340, last);
    return reportOn([...JOURNAL, etcd(340, line), systemd(341, KILLED)]).events.filter(({ type }) => type === 'ended');
  });
  expect(ends).toMatchObject([[{ how: 'stopped' }], [{ how: 'crashed' }]]);
});

test('an exit is evidence for the diagnosis that the peers’ lines give, and changes nothing else in it', () => {
  const own = LEADER_KILLED['m1.log'];
  const restart = own.findLastIndex((line) => line.includes('starting an etcd server'));
  const inJournal = (line) => `${JSON.parse(line).ts} m1 etcd[812]: ${line}`;
  const lines = own.map(inJournal).toSpliced(restart, 0, `2026-12-17T12:00:10+0000 m1 systemd[1]: ${KILLED}`);
  const [plain] = reportOf(logsOf(LEADER_KILLED)).findings;
  const { findings } = reportOf(logsOf({ ...LEADER_KILLED, 'm1.log': lines }));
  expect(findings).toMatchObject([{ code: 'leader-died', certainty: 'shown', from: plain.from, to: plain.to, members: plain.members }]);
  expect(findings[0].proof[0]).toEqual({ file: 0, line: restart + 1 });
});
