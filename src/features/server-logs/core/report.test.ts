import { expect, test } from 'vitest';
import { LEADER_KILLED } from './incident.testkit.ts';
import { logsOf, NOON } from './lines.testkit.ts';
import { reportOf } from './report.ts';
import { SECOND } from './time.ts';

const seconds = (at: number) => Math.round((at - NOON) / SECOND);

test('the report of a killed leader has the cause, who led when, and what each member was', () => {
  const { findings, leading, members, events } = reportOf(logsOf(LEADER_KILLED));
  expect(findings[0]).toMatchObject({ code: 'leader-died', members: ['m1', 'm3'], proof: [{ file: 1 }, { file: 2 }, { file: 1 }] });
  expect(leading.map(({ leader, from }) => [leader, seconds(from)])).toEqual([
    ['m1', 1],
    [undefined, 10],
    ['m3', 12],
  ]);
  expect(members[0]?.spans.map(({ is, from }) => [is, seconds(from)])).toEqual([
    ['follower', 0],
    ['candidate', 1],
    ['leader', 1],
    ['down', 10],
    ['follower', 20],
    // Its log ends here, and no peer has logged a new connection to it.
    ['unknown', 21],
  ]);
  expect(events.filter(({ member }) => member === 'm1').map(({ type }) => type)).toEqual([
    'started',
    'elected',
    'ended',
    'no-leader',
    'started',
  ]);
});

test('a member without a log is there, and said to be missing', () => {
  const { 'm1.log': _, ...others } = LEADER_KILLED;
  const { members } = reportOf(logsOf(others));
  expect(members.map(({ label, isMissing }) => [label, isMissing])).toEqual([
    ['m1', true],
    ['m2', false],
    ['m3', false],
  ]);
});

test('the simulator crashes the same leader and elects the same one after it', () => {
  const { replay } = reportOf(logsOf(LEADER_KILLED));
  expect(replay).toMatchObject({ members: ['m1', 'm2', 'm3'], leaders: ['m1', 'm3'], simulated: ['m1', 'm3'], isShortened: false });
  expect(replay?.faults.map(({ type, at, members }) => [type, seconds(at), members])).toEqual([
    ['crash', 10, ['m1']],
    ['restart', 20, ['m1']],
  ]);
  expect(replay?.scenario.acts.map(({ command }) => command)).toEqual([
    { type: 'crash', node: 1 },
    { type: 'restart', node: 1 },
  ]);
});

test('text that is no log has no members', () => {
  expect(reportOf(logsOf({ 'a.txt': ['Dear all,', 'no logs today.'] }))).toMatchObject({
    lines: 2,
    members: [],
    findings: [],
    replay: undefined,
  });
});

test('packed files give their members the same names, and pasted text the name that the member has itself', () => {
  const [one = [], other = []] = Object.values(LEADER_KILLED);
  const { members } = reportOf(logsOf({ 'logs/a.log.gz': one, '': other }));
  expect(members.map(({ label }) => label)).toEqual(['a', 'm2', 'm3']);
});

test.each([
  [
    ['etcd-1.log', 'etcd-2.log', 'etcd-3.log'],
    ['etcd-1', 'etcd-2', 'etcd-3'],
  ],
  [
    ['log-1', 'log-2', 'log-3'],
    ['log-1', 'log-2', 'log-3'],
  ],
  [
    ['a/etcd.log', 'b/etcd.log.1', 'c/0.log'],
    ['m1', 'm2', 'm3'],
  ],
])('files %j name their members, unless any member’s log could have that name', (paths, labels) => {
  const files = Object.values(LEADER_KILLED).map((lines, i) => [paths[i], lines]);
  expect(reportOf(logsOf(Object.fromEntries(files))).members.map(({ label }) => label)).toEqual(labels);
});
