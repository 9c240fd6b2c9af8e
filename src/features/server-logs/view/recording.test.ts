import { expect, test } from 'vitest';
import { LEADER_KILLED } from '../core/incident.testkit.ts';
import { observedFrames, reportOf } from '../core/index.ts';
import { logsOf, runOf } from '../core/lines.testkit.ts';
import { LEADER_CRASHED } from '../core/read/trace.testkit.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { frameText, recordingOf } from './recording.ts';
import { withNames } from './sentences.ts';

test('a vote that is denied is no member that refuses to start', () => {
  const words = LOGS_WORDS.en;
  const says = { who: 'm3', other: 'm4', term: 5 };
  expect(frameText(words, { says: { ...says, what: 'denied' } })).toBe('m3 learns that m4 denies its vote.');
  expect(frameText(words, { says: { ...says, what: 'refused' } })).toBe('m3 refused to start.');
  // One word, one meaning.
  const { line, event } = words.serverLogs;
  expect(Object.keys(line).filter((what) => what in event.ended)).toEqual([]);
});

test('a quoted line has the names of members for their ids, and other numbers as they are', () => {
  const members = [{ label: 'm1', ids: ['118dbe2082688029'], isMissing: false, ahead: 0, spans: [] }];
  const line = '118dbe2082688029 received MsgVoteResp from 3ce5c882ec976a40 at term 7';
  expect(withNames(line, members)).toBe('m1 received MsgVoteResp from 3ce5c882ec976a40 at term 7');
});

test('a trace is told with what came of each step, and shows how far each log is committed', () => {
  const files = { 'trace.ndjson': LEADER_CRASHED };
  const [en, zh] = [LOGS_WORDS.en, LOGS_WORDS.zh].map((words) => recordingOf(words, reportOf(logsOf(files)), observedFrames(runOf(files))));
  expect(en?.setup.logs?.hasIndexes).toBe(true);
  expect(en?.frames[6]?.told).toBe('12:00:01.001 1 votes for 2 in term 2. 1 is a follower in term 2.');
  expect(zh?.frames[6]?.told).toBe('12:00:01.001 1 在任期 2 中投票给 2。1 在任期 2 中是跟随者。');
  expect(en?.frames[6]?.nodes[0]).toMatchObject({ term: 2, commit: 3, log: { length: 3 } });
});

test('a partition cuts the links of its side until the first message crosses it', () => {
  const report = reportOf(logsOf(LEADER_KILLED));
  const partitions = [{ members: ['m1'], from: report.from, to: report.to, peer: undefined }];
  const { frames } = recordingOf(LOGS_WORDS.en, { ...report, partitions }, observedFrames(runOf(LEADER_KILLED)));
  const crossing = frames.findIndex(({ flights }) => flights.length > 0);
  expect(frames[crossing - 1].links.map(({ from, to }) => `${from}>${to}`)).toEqual(['1>2', '1>3', '2>1', '3>1']);
  expect(frames.slice(crossing).flatMap(({ links }) => links)).toEqual([]);
});
