/** The sequence of events and the timeline of incidents that were recorded on a real etcd. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { recordingFolder } from '#recordings';
import { type Report, reportOf } from '../../src/features/server-logs/core/index.ts';
import { LOGS_WORDS } from '../../src/features/server-logs/text/index.ts';
import { caveats, clockOf, findingText, markdownOf, timelineDrawing } from '../../src/features/server-logs/view/index.ts';
import { RECORDED, readTexts } from './recordings.testkit.ts';

const STAGED = recordingFolder('staged');
const TEXT = LOGS_WORDS.en;
const filesIn = (folder: string) =>
  readdirSync(folder).flatMap((name) => (name.endsWith('.log') ? [[name, readFileSync(join(folder, name), 'utf8')] as const] : []));
const report = (files: ReturnType<typeof filesIn>) => reportOf(readTexts(files), undefined, { hasReplay: false });
const FOLDERS = [...RECORDED, ...readdirSync(STAGED).map((name) => join(STAGED, name))];
const REPORTS = FOLDERS.map((folder) => report(filesIn(folder)));
const withCause = (code: string): readonly Report[] => {
  const found = REPORTS.filter(({ findings }) => findings[0]?.code === code && findings[0].certainty === 'shown');
  expect(found.length).toBeGreaterThan(0);
  return found;
};

test('an alarm is an event, and a mark on the timeline', () => {
  for (const each of withCause('no-space')) expect(timelineDrawing(each, 800).alarms[0]).toMatchObject({ alarm: 'NOSPACE' });
  const marks = withCause('data-inconsistent').flatMap((each) => timelineDrawing(each, 800).alarms);
  expect(marks.map(({ alarm }) => alarm)).toContain('CORRUPT');
});

test('an isolated leader steps down, is not drawn as leader without a majority, and the outage includes an election timeout', () => {
  for (const each of withCause('leader-cut-off').filter(({ isLab }) => !isLab)) {
    const [main] = each.findings;
    expect(each.events).toContainEqual(expect.objectContaining({ type: 'stepped-down', member: main?.members[0], isCutOff: true }));
    expect((main?.outage?.to ?? 0) - (main?.outage?.from ?? 0)).toBeGreaterThanOrEqual(1_000_000);
    const gap = each.leading.findLast(({ leader, from }) => leader === undefined && from <= (main?.from ?? 0));
    const spans = each.members.find(({ label }) => label === main?.members[0])?.spans ?? [];
    expect(spans.filter(({ is, from, to }) => is === 'leader' && from < (gap?.from ?? 0) && to > (gap?.from ?? 0))).toEqual([]);
  }
});

test('the earliest start is listed like the others', () => {
  const fromStart = withCause('healthy-start');
  expect(fromStart.length).toBeGreaterThanOrEqual(3);
  for (const each of fromStart)
    expect(each.events.filter(({ type }) => type === 'started')).toHaveLength(each.members.filter(({ isMissing }) => !isMissing).length);
});

test('every transfer is listed once', () => {
  const line = (second: number, msg: string) =>
    JSON.stringify({ level: 'info', ts: `2026-12-17T12:00:${second}.000Z`, logger: 'raft', msg });
  const [a, b] = ['a1a1a1a1a1a1a1a1', 'b2b2b2b2b2b2b2b2'];
  const sends = (from: string, to: string) => `${from} [term 2] starts to transfer leadership to ${to}`;
  const receives = (from: string, to: string) =>
    `${to} [term 2] received MsgTimeoutNow from ${from} and starts an election to get leadership.`;
  const { events } = report([
    ['a.log', [line(10, sends(a, b)), line(30, receives(b, a))].join('\n')],
    ['b.log', [line(10, receives(a, b)), line(30, sends(b, a))].join('\n')],
  ]);
  expect(events.filter(({ type }) => type === 'transfer')).toMatchObject([
    { member: 'a', to: 'b' },
    { member: 'b', to: 'a' },
  ]);
});

test('a log that is given twice is pointed out, and no other', () => {
  const files = filesIn(RECORDED[0] ?? '');
  const [name = '', text = ''] = files[0] ?? [];
  expect(caveats(TEXT, report([...files, ['copy.log', text]])).join()).toContain(`copy.log appears to be a copy of ${name}`);
  expect(REPORTS.flatMap((each) => caveats(TEXT, each)).filter((note) => note.includes('a copy of'))).toEqual([]);
});

test('long advice has the same numbered steps in both languages', () => {
  for (const each of REPORTS) {
    for (const finding of each.findings) {
      const [en, zh] = [TEXT, LOGS_WORDS.zh].map((text) => findingText(text, finding, clockOf(each)));
      expect(zh?.steps.length, en?.advice).toBe(en?.steps.length);
      if ((en?.advice?.length ?? 0) > 320) expect(en?.steps.length, en?.advice).toBeGreaterThan(1);
    }
  }
  expect(
    withCause('wal-corrupt')
      .map((each) => markdownOf(TEXT, each, () => ''))
      .join(),
  ).toMatch(/\n1\. Check the disk.*\n2\. /);
});
