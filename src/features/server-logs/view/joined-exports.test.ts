/** Exports that were cut, joined or repeated give the report of the log itself. `tests/logs/joined.test.ts` tries this on real logs. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { observedFrames } from '../core/frames/frames.ts';
import { follows, LEADER_KILLED, started } from '../core/incident.testkit.ts';
import { A, B, factsOf, logsOf, runOf, zap } from '../core/lines.testkit.ts';
import { LEADER_CRASHED } from '../core/read/trace.testkit.ts';
import { logsFrom, reducedText } from '../core/reduced.ts';
import { reportOf } from '../core/report.ts';
import { observedRun } from '../core/run.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { caveats, noFindingText } from './report-text.ts';

const { en, zh } = LOGS_WORDS;
const reportFor = (logs) => reportOf(logs, observedRun(logs), { hasReplay: false });
const reportOn = (files) => reportFor(logsOf(files));
const storyOf = ({ findings, events }) => [findings.map(({ code, from }) => [code, from]), events.map(({ type, at }) => [type, at])];
const mapLines = (files, change) => Object.fromEntries(Object.entries(files).map(([name, lines]) => [name, change(lines)]));

const odd = (second, path = 'a') => zap(second, 'failed to purge file', { level: 'warn', path });
const own = zap(0, `${A} became follower at term 4`);
const countIn = (lines) => reportOn({ 'm1.log': [own, ...lines] }).unexplained[0].count;

describe('a copied stretch within a file', () => {
  const joined = mapLines(LEADER_KILLED, (lines) => [...lines.slice(0, -1), ...lines]);

  test('invents no restart, also in a link', () => {
    const logs = logsOf(joined);
    const story = storyOf(reportOn(LEADER_KILLED));
    expect([storyOf(reportFor(logs)), storyOf(reportFor(logsFrom(reducedText(logs))))]).toEqual([story, story]);
  });

  test.each([
    ['a prefix', (line) => `etcd-1  | ${line}`, []],
    ['a carriage return', (line) => `${line}\r`, []],
    ['a row of a table', (line) => `db1,"${line.replaceAll('"', '""')}"`, ['host,message']],
  ])('is recognized in lines with %s', (_, wrap, header) => {
    const lines = [own, odd(1), odd(2), odd(3), odd(2), odd(3), odd(4)];
    expect(reportOn({ 'm1.log': [...header, ...lines.map(wrap)] }).unexplained).toMatchObject([{ count: 4 }]);
  });

  test('leaves later lines their numbers', () => {
    const report = reportOn({ 'm1.log': [own, odd(1), odd(2), odd(1), odd(2), zap(3, 'failed to stop', { level: 'error' })] });
    expect(report.unexplained.find(({ level }) => level === 'error').line).toEqual({ file: 0, line: 6 });
  });

  test('counts once wherever the exports were cut, in either direction', async () => {
    const lines = Array.from({ length: 600 }, (_, i) => odd(1 + i / 10));
    const cut = fc.record({ begin: fc.integer({ min: 0, max: 590 }), overlap: fc.integer({ min: 2, max: 600 }) });
    await fc.assert(
      fc.property(cut, fc.boolean(), ({ begin, overlap }, isNewestFirst) => {
        const log = isNewestFirst ? lines.toReversed() : lines;
        expect(countIn([...log.slice(0, begin + overlap), ...log.slice(begin)])).toBe(600);
      }),
      { numRuns: 20 },
    );
  });
});

test('a warning counts again only within its own time', () => {
  expect(countIn([odd(1), odd(1), odd(1)])).toBe(3);
  expect(countIn([odd(1), odd(1, 'b'), odd(1), odd(1, 'b'), odd(2), odd(2)])).toBe(6);
  expect(countIn([odd(1), odd(2), odd(3), odd(1), odd(3)])).toBe(3);
  expect(countIn([odd(1), odd(1), odd(1.1), odd(1), odd(1), odd(1.1)])).toBe(3);
  expect(countIn(Array(5_000).fill(odd(1)))).toBe(5_000);
});

test('a line that measures a duration never counts again', () => {
  const twice = (message) => [1, 1, 2, 2].map((second) => zap(second, message, { level: 'warn', took: '1.5s' }));
  expect(reportOn({ 'm1.log': [own, ...twice('apply request took too long')] }).findings).toMatchObject([{ count: 2 }]);
  expect(reportOn({ 'm1.log': [own, ...twice('slow fdatasync')] }).findings).toMatchObject([{ count: 2, certainty: 'likely' }]);
});

describe('lines with whole seconds', () => {
  const raft = (second, message) => `raft2026/12/17 12:00:0${second} INFO: ${message}`;
  const server = (time, message, level = 'I') => `2026-12-17 12:00:0${time.toFixed(6)} ${level} | etcdmain: ${message}`;
  const elected = (second) => [
    raft(second, `${A} became follower at term 4`),
    raft(second, `raft.node: ${A} elected leader ${B} at term 4`),
  ];
  const lost = (second) => [
    raft(second, `${A} became pre-candidate at term 4`),
    raft(second, `raft.node: ${A} lost leader ${B} at term 4`),
  ];
  const factsIn = (lines) => runOf({ 'm1.log': lines }).members.of(A).facts;
  const ways = [
    ['once', (lines) => lines],
    ['twice', (lines) => [...lines, ...lines]],
    ['with every line twice', (lines) => lines.flatMap((line) => [line, line])],
  ];

  test.each(ways)('a leader that is lost twice in one second stays lost, in a log that is given %s', (_, change) => {
    const facts = factsIn(change([...elected(1), ...lost(3), ...elected(3), ...lost(3), server(5, 'etcd Version: 3.4.23')]));
    expect(facts.filter(({ type }) => type === 'follows').map(({ leader }) => leader)).toEqual([B, undefined, B, undefined]);
  });

  test.each(ways)('two starts in one second are two processes, in a log that is given %s', (_, change) => {
    const crash = (time) => [
      server(time, 'etcd Version: 3.4.23'),
      raft(1, `newRaft ${A} [peers: [], term: 4, commit: 9, applied: 0, lastindex: 9, lastterm: 4]`),
      server(time + 0.1, 'it broke', 'C'),
    ];
    const types = factsIn(change([...crash(1.1), ...crash(1.5)])).map(({ type }) => type);
    expect(types).toEqual([1, 2].flatMap(() => ['boot', 'settings', 'raft-start', 'fatal']));
  });

  test.each([
    ['no prefix', ''],
    ['a journal', 'Dec 17 12:00:01 db1 etcd[812]: '],
    ['a container runtime', '2026-12-17T12:00:01.25Z stderr F '],
  ])('a lost line break does not lengthen a term, with %s', (_, prefix) => {
    const lines = [raft(1, `${A} became leader at term 3`), server(2, 'etcd Version: 3.4.23')].map((line) => prefix + line);
    expect(factsOf(lines.join('')).map(({ type, term }) => [type, term])).toEqual(factsOf(...lines).map(({ type, term }) => [type, term]));
  });
});

test('a panic without a time is not dated by the line before it in an extract', () => {
  const log = [own, follows(1, A, B, 4), zap(9, 'slow fdatasync', { took: '1.7s' }), 'panic: runtime error: index out of range'];
  const extract = [log[0], log[3]];
  for (const lines of [
    [...extract, ...log],
    [...log, ...extract],
  ])
    expect(storyOf(reportOn({ 'm1.log': lines }))).toEqual(storyOf(reportOn({ 'm1.log': log })));
});

describe('lines whose meaning depends on earlier ones', () => {
  const LAB = [
    '001000 TIMR S0 Starting election T1',
    '001100 VOTE S1 Granting vote to S0 at T1',
    '001200 VOTE S0 <- S1 Got vote',
    '001300 LEAD S0 Achieved majority',
    '020000 TIMR S2 Starting election T2',
    '020100 TERM S1 Term is higher, updating (2 > 1)',
    '020200 VOTE S1 Granting vote to S2',
    '020300 VOTE S2 <- S1 Got vote',
    '020400 LEAD S2 Achieved majority',
  ];

  test('a joined state trace has the same steps', () => {
    const stepsOf = (lines) => observedFrames(runOf({ 'a.log': lines })).frames.map(({ time, says }) => [time, says]);
    expect(stepsOf([...LEADER_CRASHED.slice(100), ...LEADER_CRASHED.slice(0, 150)])).toEqual(stepsOf(LEADER_CRASHED));
  });

  test.each([
    ['a lab', LAB],
    ['a state trace', LEADER_CRASHED],
  ])('%s gives the same report wherever it is cut', async (_, lines) => {
    const expected = storyOf(reportOn({ 'a.log': lines }));
    await fc.assert(
      fc.property(fc.nat(lines.length), fc.nat(30), fc.nat(3), (cut, overlap, way) => {
        const [head, tail] = [lines.slice(0, cut + overlap), lines.slice(cut)];
        const joined = [[...head, ...tail], [...tail, ...head], lines.flatMap((line) => [line, line])][way];
        expect(storyOf(reportOn(joined ? { 'a.log': joined } : { 'a.log': tail, 'a.log.1': head }))).toEqual(expected);
      }),
      { numRuns: 40 },
    );
  });
});

test('a clock that was set back invents no loss of data, and the report says so, also in a link', () => {
  const lines = [...started(3_600, 'm1', A), follows(3_601, A, B, 2), follows(20, A, B, 3)];
  const logs = logsOf({ 'm1.log': lines });
  for (const report of [reportFor(logs), reportFor(logsFrom(reducedText(logs)))]) {
    expect(report.events.map(({ type }) => type)).not.toContain('ended');
    expect(report.findings.map(({ code }) => code)).not.toContain('state-went-back');
    expect(caveats(en, report).join()).toContain('The time goes back at line 8 of m1.log');
    expect(caveats(zh, report).join()).toContain('m1.log 的第 8 行时间倒退');
  }
});

test('a report without a finding says that it found no cause, and names the last known leader', () => {
  const report = reportOn({ 'm1.LOG': [follows(0, A, B, 4), zap(5, `${A} became leader at term 5`), follows(5, A, A, 5)] });
  expect(noFindingText(en, report)).toBe(
    'Flotilla found no cause of a failure in the lines that it understood. The last known leader was m1.',
  );
  expect(noFindingText(zh, report)).toContain('最后一任领导者是 m1');
  expect(noFindingText(en, reportOn({ 'm1.log': [own] }))).not.toContain('leader');
});
