/** A kill for lack of memory is reported as the cause of a process's end. */
import { describe, expect, test } from 'vitest';
import { follows, LEADER_KILLED, started } from '../core/incident.testkit.ts';
import { A, logsOf, NOON, zap } from '../core/lines.testkit.ts';
import { reportOf } from '../core/report.ts';
import { isoTime, SECOND } from '../core/time.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { caveats } from './report-text.ts';
import { eventText, findingText } from './sentences.ts';

const clock = (at) => isoTime(at).slice(11, 19);
const journal = (second, program, text) => `Dec 17 ${clock(NOON + second * SECOND)} db1 ${program}: ${text}`;
const etcd = (second, line) => journal(second, 'etcd[812]', line);
const kernel = (second, pid) => journal(second, 'kernel', `Out of memory: Killed process ${pid} (etcd) total-vm:741256kB`);
const SIGNAL = 'etcd.service: Main process exited, code=killed, status=9/KILL';
const OOM_RESULT = "etcd.service: Failed with result 'oom-kill'.";

const LEADING = [zap(0.1, `${A} became leader at term 4`), follows(0.1, A, A, 4)].map((line) => etcd(0, line));
const restart = (second) => started(second, 'm1', A, 4).map((line) => etcd(second, line));
const reportOn = (lines) => reportOf(logsOf({ 'db1.log': lines }));
const endsOf = ({ events }) => events.filter(({ type }) => type === 'ended');
const killTimes = (report) => endsOf(report).flatMap(({ at, isOutOfMemory }) => (isOutOfMemory ? (at - NOON) / SECOND : []));

/** The report on the sample cluster, in which these lines end the process of one member. */
function withExits(member, exits) {
  const own = LEADER_KILLED[`${member}.log`].map((line) => `${JSON.parse(line).ts} ${member} etcd[812]: ${line}`);
  const position = member === 'm1' ? own.findLastIndex((line) => line.includes('starting an etcd server')) : own.length;
  const time = member === 'm1' ? '12:00:10' : '12:09:00';
  const lines = own.toSpliced(position, 0, ...exits.map((exit) => `2026-12-17T${time}+0000 ${member} systemd[1]: ${exit}`));
  return { report: reportOf(logsOf({ ...LEADER_KILLED, [`${member}.log`]: lines })), lastLine: position + exits.length };
}

test.each([
  ['m1', 'leader-died'],
  ['m2', 'member-died'],
])('the kill of %s is named and quoted in %s, even as the third exit', (member, code) => {
  const { report, lastLine } = withExits(member, [SIGNAL, 'Unit etcd.service entered failed state.', OOM_RESULT]);
  const finding = report.findings.find((each) => each.code === code);
  const { says, advice } = findingText(LOGS_WORDS.en, finding, clock);
  expect(says).toContain(`The kernel killed ${member} for lack of memory.`);
  expect(advice).toMatch(/^Compare the memory that etcd uses/);
  expect(finding.proof[0].line).toBe(lastLine);
  expect(findingText(LOGS_WORDS.zh, finding, clock).says).toContain(`内核因内存不足终止了 ${member}。`);
  expect(endsOf(report).map((event) => eventText(LOGS_WORDS.en, event))).toContain(`${member} was killed for lack of memory.`);
});

test('status=9/KILL alone does not show a lack of memory', () => {
  const [finding] = withExits('m1', [SIGNAL]).report.findings;
  const { says, advice } = findingText(LOGS_WORDS.en, finding, clock);
  expect(says).not.toContain('memory');
  expect(advice).toContain('Look for out-of-memory kills');
});

test('lines that were copied from a web page, with no-break spaces, say the same', () => {
  const copied = [...LEADING, kernel(341, 812)].map((line) => line.replaceAll(' ', '\u00a0'));
  expect(killTimes(reportOn(copied))).toEqual([341]);
});

describe.each([
  ['oldest first', (lines) => reportOn(lines)],
  ['newest first', (lines) => reportOn(lines.toReversed())],
])('in a journal with the %s', (_order, report) => {
  test('the first warning of a new process with the old id does not hide the kill', () => {
    const warning = etcd(399, zap(399.9, 'Running http and grpc server on single port.', { level: 'warn' }));
    expect(killTimes(report([...LEADING, kernel(341, 812), '-- Reboot --', warning, ...restart(400)]))).toEqual([341]);
    expect(killTimes(report([...LEADING, kernel(341, 812), warning, ...restart(400)]))).toEqual([341]);
  });

  test('the id of a relay is not compared, also for a kill after the last start', () => {
    const relayed = report([...LEADING, kernel(341, 4_242), ...restart(400), kernel(500, 4_300)]);
    expect([killTimes(relayed), relayed.hasOtherKill]).toEqual([[341, 500], false]);
  });

  test('a relay that goes on writing has not lost its process', () => {
    const lines = [...LEADING, kernel(100, 4_242), etcd(200, zap(200, 'compact tree index')), ...restart(400)];
    expect(killTimes(report(lines))).toEqual([]);
  });

  test('an id that returns after a reboot is still compared', () => {
    const rebooted = report([...LEADING, kernel(341, 4_242), '-- Reboot --', ...restart(400)]);
    expect([killTimes(rebooted), rebooted.hasOtherKill]).toEqual([[], true]);
  });

  test('the kill of another id is quoted, with the doubt about it', () => {
    const other = report([...LEADING, kernel(341, 4_242)]);
    expect(other.unexplained).toMatchObject([{ level: 'error', message: expect.stringContaining('Killed process 4242 (etcd)') }]);
    expect(caveats(LOGS_WORDS.en, other).join(' ')).toContain('it may be another etcd on that host');
  });
});
