/** Sentences say no more, and no less, than their log lines. */
import { expect, test } from 'vitest';
import { observedFrames, observedRun, reportOf } from '../core/index.ts';
import { A, B, C, logsOf, zap } from '../core/lines.testkit.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { clockOf, findingText, frameText } from './index.ts';

function headline(files) {
  const report = reportOf(logsOf(files));
  return findingText(LOGS_WORDS.en, report.findings[0], clockOf(report)).says;
}

test('a restored snapshot is a success', () => {
  expect(headline({ 'm1.log': [zap(1, `${A} [commit: 90] restored snapshot [index: 90, term: 2]`)] })).toContain('received a snapshot');
});

test('a leader that a lab disconnects is not said to step down', () => {
  const lines = [
    '001000 VOTE S1 Granting Vote to S0 at T1',
    '001001 VOTE S2 Granting Vote to S0 at T1',
    '001002 LEAD S0 Achieved Majority for T1',
    '009000 TEST S0 disconnected',
  ];
  expect(headline({ 'test.log': lines })).toBe('The leader S0 was disconnected by the test at 0.9 s.');
});

test.each([
  ['MsgPreVoteResp', true],
  ['MsgVoteResp', false],
])('a step says whether %s is a pre-vote', (type, isPre) => {
  const { frames } = observedFrames(observedRun(logsOf({ 'm1.log': [zap(1, `${A} received ${type} from ${B} at term 3`)] })));
  expect(frameText(LOGS_WORDS.en, frames.at(-1)).includes('pre-vote')).toBe(isPre);
});

test.each([
  ['became candidate at term 4', 'no-leader'],
  ['became candidate at term 20', 'unknown'],
  [`[logterm: 19, index: 7] sent MsgVote request to ${A} at term 20`, 'unknown'],
])('"%s", long after a campaign in term 3, gives the state %s', (line, state) => {
  const loses = (id) => [
    zap(1, `raft.node: ${id} elected leader ${A} at term 2`),
    zap(9, `${id} became candidate at term 3`),
    zap(9, `raft.node: ${id} lost leader ${A} at term 3`),
  ];
  const { end, events } = reportOf(logsOf({ 'm1.log': loses(A), 'm2.log': loses(B), 'm3.log': [...loses(C), zap(900, `${C} ${line}`)] }));
  expect(end.state).toBe(state);
  expect(events.some(({ type }) => type === 'no-leader')).toBe(state === 'no-leader');
});

test('a member whose files have different names is called by its own name', () => {
  const start = (at) => [zap(at, 'starting an etcd server', { name: 'm3' })];
  expect(reportOf(logsOf({ 'monday.log': start(1), 'tuesday.log': start(50) })).members).toMatchObject([{ label: 'm3' }]);
});

test.each([
  [4, true],
  [20, false],
])('an earlier leader is drawn only if no lines are missing before term %i', (term, isDrawn) => {
  const lines = [
    zap(1, `${A} became follower at term 3`),
    zap(60, `${A} became candidate at term ${term}`),
    zap(60, `raft.node: ${A} lost leader ${B} at term ${term}`),
  ];
  expect(reportOf(logsOf({ 'm1.log': lines })).leading.some(({ leader }) => leader === B)).toBe(isDrawn);
});

test('the number of elections is given as a lower bound', () => {
  const lines = [10, 20, 30, 40].map((term) => zap(term, `raft.node: ${A} elected leader ${B} at term ${term}`));
  expect(headline({ 'm1.log': lines })).toMatch(/^There were at least 3 elections from /);
});
