/** A report counts each line once, and gives only the causes and times that the lines show. */
import { describe, expect, test } from 'vitest';
import { follows, LEADER_KILLED } from '../core/incident.testkit.ts';
import { A, B, C, logsOf, NOON, zap } from '../core/lines.testkit.ts';
import { logsFrom, reducedText } from '../core/reduced.ts';
import { reportOf } from '../core/report.ts';
import { observedRun } from '../core/run.ts';
import { isoTime, SECOND } from '../core/time.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { accountCells, caveats, refusalText } from './report-text.ts';
import { eventText, findingText } from './sentences.ts';

const { en, zh } = LOGS_WORDS;
const clock = (at) => isoTime(at).slice(11, 19);
const reportFor = (logs) => reportOf(logs, observedRun(logs), { hasReplay: false });
const reportOn = (files) => reportFor(logsOf(files));
const wordsOf = ({ findings }, text = en) =>
  findings
    .flatMap((each) => findingText(text, each, clock))
    .map(({ says, advice }) => `${says} ${advice}`)
    .join('\n');

describe('a line in two files', () => {
  const own = (id, second) => zap(second, `${id} became follower at term 4`);
  const slow = (second, took = '150ms') => zap(second, 'apply request took too long', { level: 'warn', took, prefix: '' });
  const odd = (second, path = 'a') => zap(second, 'failed to purge file', { level: 'warn', path });
  const countsOf = (logs) => reportFor(logs).unexplained.map(({ count }) => count);
  const countsIn = (first, second, id = A) => countsOf(logsOf({ 'a.log': [own(A, 0), ...first], 'b.log': [own(id, 0), ...second] }));

  test('of one member counts once, also in a link', () => {
    const lines = [slow(10), slow(11), slow(12)];
    const logs = logsOf({ 'm1.log': [own(A, 0), own(A, 9), ...lines], 'last-minute.log': [own(A, 9), ...lines] });
    expect(reportFor(logs).findings.map(({ code }) => code)).not.toContain('slow-requests');
    expect([countsOf(logs), countsOf(logsFrom(reducedText(logs)))]).toEqual([[3], [3]]);
  });

  test('counts once if the excerpt names no member', () => {
    expect(countsOf(logsOf({ ...LEADER_KILLED, 'a.log': [own(A, 0), slow(1), slow(2)], 'excerpt.log': [slow(1), slow(2)] }))).toEqual([2]);
  });

  test('counts once where the files overlap in part', () => {
    expect(countsIn([odd(1), odd(2), odd(3)], [odd(2), odd(3), odd(4)])).toEqual([4]);
  });

  test('counts once among lines that are folded into one fact', () => {
    const dropped = (second) => zap(second, `${A} no leader at term 4; dropping index reading msg`);
    const { members } = observedRun(logsOf({ 'a.log': [1, 2, 3].map(dropped), 'b.log': [2, 3, 4].map(dropped) }));
    expect(members.all[0].facts.reduce((sum, { count = 1 }) => sum + count, 0)).toBe(4);
  });

  test('leaves repeats within a file, different lines of one period and other members’ lines', () => {
    expect(countsIn([odd(1), odd(1)], [odd(1)])).toEqual([2]);
    expect(countsIn([odd(1), odd(2)], [odd(1, 'b'), odd(1.5)])).toEqual([4]);
    expect(countsIn([slow(1)], [slow(1, '160ms')])).toEqual([2]);
    expect(countsIn([odd(1)], [odd(1)], B)).toEqual([1, 1]);
  });
});

describe('a transfer of leadership', () => {
  const leading = [zap(0, `${A} became leader at term 4`), follows(0, A, A, 4)];
  const signal = zap(80, 'received signal; shutting down', { signal: 'interrupt' });
  const transfer = zap(80.1, `${A} [term 4] starts to transfer leadership to ${B}`);
  const handedOver = [transfer, zap(80.2, `${A} became follower at term 5`), follows(80.2, A, B, 5)];

  test('after Ctrl-C is a handover, and the echo names no member', () => {
    const report = reportOn({ 'm1.log': [...leading, `^C${signal}`, ...handedOver] });
    const words = [wordsOf(report), ...report.events.map((event) => eventText(en, event))].join('\n');
    expect(words).toMatch(/m1 handed its leadership over to \w+ at 12:01:20, while it was stopping on a signal/);
    expect(words).toContain('m1 was stopped by a signal at 12:01:20');
    expect(words).not.toMatch(/\^C|was asked|gives the reason/);
    expect(wordsOf(report, zh)).not.toContain('被要求');
  });

  test('is not called a success without a new leader', () => {
    expect(wordsOf(reportOn({ 'm1.log': [...leading, signal, transfer] }))).toContain('do not show that it succeeded');
  });

  test('without a signal is a request, also if a signal follows', () => {
    const later = zap(200, 'received signal; shutting down', { signal: 'terminated' });
    expect(wordsOf(reportOn({ 'm1.log': [...leading, ...handedOver, later] }))).toContain('m1 was asked to transfer');
  });

  test('keeps a short prefix as the name', () => {
    const lines = [...leading.map((line) => `n1 | ${line}`), `^Cn1 | ${signal}`];
    expect(reportOn({ '': lines }).members.map(({ label }) => label)).toEqual(['n1']);
  });
});

describe('a log that begins within an election', () => {
  const leaderlessFrom = (...lines) =>
    reportOn({ 'm3.log': lines }).events.flatMap(({ type, at }) => (type === 'saw-no-leader' ? clock(at) : []));

  test.each(['candidate', 'pre-candidate'])('has no leader from the line “became %s”', (role) => {
    const campaign = zap(12, `${C} is starting a new election at term 200`);
    expect(leaderlessFrom(zap(10, `${C} became ${role} at term 200`), campaign, zap(20, `${C} became ${role} at term 201`))).toEqual([
      '12:00:10',
    ]);
  });

  test('shows no outage if that is the first election', () => {
    expect(leaderlessFrom(zap(10, `${C} became pre-candidate at term 1`), zap(10.1, `${C} became candidate at term 2`))).toEqual([]);
  });
});

test.each([
  [1, 'snapshot at 12:00:00.', '在 12:00:00 从'],
  [300, 'snapshot, the first at 12:00:00 and the last at 12:05:00.', '先后在 12:00:00 至 12:05:00 从'],
])('members that are restored %i s apart started from a “%s”', (gap, english, chinese) => {
  const restored = (id, second) => [
    zap(second, `newRaft ${id} [peers: [${A},${B}], term: 1, commit: 2, applied: 2, lastindex: 2, lastterm: 1]`),
  ];
  const report = reportOn({ 'm1.log': restored(A, 0), 'm2.log': restored(B, gap) });
  expect(wordsOf(report)).toContain(english);
  expect(wordsOf(report, zh)).toContain(chinese);
});

describe('a separate log of the kernel', () => {
  const kill = (name) =>
    `${isoTime(NOON + 10 * SECOND)} db1 kernel: [1234.5] Out of memory: Killed process 812 (${name}) total-vm:741256kB`;

  test('is quoted, and blames no member', () => {
    const logs = logsOf({ ...LEADER_KILLED, 'kern.log': [kill('java'), kill('etcd')] });
    const report = reportFor(logs);
    expect(report.unexplained.filter(({ message }) => /Killed/.test(message))).toMatchObject([
      { member: undefined, count: 1, line: { line: 2 } },
    ]);
    expect(wordsOf(report)).toContain('Killed process 812 (etcd)');
    expect(wordsOf(report)).not.toMatch(/Look for out-of-memory|The kernel killed m|java/);
    expect(wordsOf(report, zh)).toContain('Killed process 812 (etcd)');
    expect(accountCells(en, report.accounts.at(-1), report)).not.toContain('no line of etcd');
    expect(report.members).toEqual(reportOn(LEADER_KILLED).members);
    expect(caveats(en, reportFor(logsFrom(reducedText(logs)))).join(' ')).toContain('does not name a member');
  });

  test('is quoted if it is the only file', () => {
    expect(refusalText(en, reportOn({ 'kern.log': [kill('etcd')] }))).toContain('Killed process 812 (etcd)');
  });

  test('adds nothing if it has only the kills of other programs', () => {
    expect(wordsOf(reportOn({ ...LEADER_KILLED, 'kern.log': [kill('java')] }))).toBe(wordsOf(reportOn(LEADER_KILLED)));
  });
});

test('an election names its voters only if the logs show a vote besides the winner’s own', () => {
  const electionIn = (...lines) => {
    const { events } = reportOn({ 'm1.log': [...lines, zap(2, `${A} became leader at term 4`)] });
    return eventText(
      en,
      events.find(({ type }) => type === 'elected'),
      clock,
    );
  };
  expect(electionIn()).toBe('m1 became leader in term 4.');
  expect(electionIn(zap(1.9, `${A} received MsgVoteResp from ${B} at term 4`))).toBe(
    `m1 became leader in term 4, with votes from ${B} and m1.`,
  );
});
