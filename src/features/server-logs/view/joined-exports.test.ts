/** Exports that overlap and were joined into one file give the report of the log itself. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { follows, LEADER_KILLED } from '../core/incident.testkit.ts';
import { A, B, logsOf, zap } from '../core/lines.testkit.ts';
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

  test('is named in the report, and later lines keep their numbers', () => {
    const report = reportOn({ 'm1.log': [own, odd(1), odd(2), odd(1), odd(2), zap(3, 'failed to stop', { level: 'error' })] });
    expect(caveats(en, report)).toContain('Lines that repeat an earlier part of their file count only once: lines 4–5 of m1.log.');
    expect(caveats(zh, report).join()).toContain('m1.log 的第 4–5 行');
    expect(report.unexplained.find(({ level }) => level === 'error').line).toEqual({ file: 0, line: 6 });
    expect(report.accounts).toMatchObject([{ lines: 6, recognized: 4 }]);
  });

  test('includes the lines before its second time, although they also occur elsewhere', () => {
    const stretch = ['a line without a time', odd(1), odd(1), odd(2, 'b')];
    const { counts } = logsOf({ 'm1.log': ['a line without a time', own, odd(1), ...stretch, ...stretch] });
    expect(counts[0].copies).toEqual([{ from: 8, to: 11 }]);
  });

  test('is recognized in the log of a lab', () => {
    const lines = ['001000 TIMR S0 Starting election T1', '001200 LEAD S0 Achieved majority T1'];
    expect(logsOf({ 'lab.log': [...lines, ...lines] }).streams).toEqual(logsOf({ 'lab.log': lines }).streams);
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

test('lines that really repeat all count', () => {
  expect(countIn([odd(1), odd(1), odd(1)])).toBe(3);
  expect(countIn([odd(1), odd(1, 'b'), odd(1), odd(1, 'b'), odd(2), odd(2)])).toBe(6);
  expect(countIn([odd(1), odd(2), odd(3), odd(1), odd(3)])).toBe(5);
  expect(countIn(Array(5_000).fill(odd(1)))).toBe(5_000);
});

test('a report without a finding says that it found no cause, and names the last known leader', () => {
  const report = reportOn({ 'm1.LOG': [follows(0, A, B, 4), zap(5, `${A} became leader at term 5`), follows(5, A, A, 5)] });
  expect(noFindingText(en, report)).toBe(
    'Flotilla found no cause of a failure in the lines that it understood. The last known leader was m1.',
  );
  expect(noFindingText(zh, report)).toContain('最后一任领导者是 m1');
  expect(noFindingText(en, reportOn({ 'm1.log': [own] }))).not.toContain('leader');
});
