import { expect, test } from 'vitest';
import { message } from '#raft';
import { messageFields } from './message-fields.ts';

const fields = (type, given, names, isEtcd = true) =>
  Object.fromEntries(messageFields(message(type, { from: 4, term: 2, ...given }), names, isEtcd));

test('the paper’s names are those of Figure 2, zeros included', () => {
  expect(fields('MsgVote', {}, 'paper')).toEqual({ term: 2, candidateId: 4, lastLogIndex: 0, lastLogTerm: 0 });
  expect(fields('MsgVoteResp', { reject: true }, 'paper')).toEqual({ term: 2, voteGranted: false });
  expect(fields('MsgApp', { index: 3, logTerm: 1 }, 'paper')).toEqual({
    term: 2,
    leaderId: 4,
    prevLogIndex: 3,
    prevLogTerm: 1,
    entries: [],
    leaderCommit: 0,
  });
  expect(fields('MsgAppResp', { index: 4 }, 'paper')).toEqual({ term: 2, success: true });
});

test('only etcd has a rejection hint, and a heartbeat without a previous entry', () => {
  const rejection = { reject: true, rejectHint: 2, logTerm: 1 };
  expect(fields('MsgAppResp', rejection, 'paper')).toEqual({ term: 2, success: false, RejectHint: 2, LogTerm: 1 });
  expect(fields('MsgAppResp', rejection, 'paper', false)).toEqual({ term: 2, success: false });
  expect(Object.keys(fields('MsgHeartbeat', {}, 'paper'))).toEqual(['term', 'leaderId', 'leaderCommit']);
  expect(Object.keys(fields('MsgHeartbeat', {}, 'paper', false))).toContain('prevLogIndex');
});

test('etcd’s names list the fields of the type, or all of them', () => {
  expect(fields('MsgVote', {}, 'etcd')).toEqual({ Term: 2, LogTerm: 0, Index: 0 });
  expect(fields('MsgTimeoutNow', {}, 'paper')).toEqual({ Term: 2 });
  expect(Object.keys(fields('MsgVote', {}, 'raw'))).toEqual(['Term', 'LogTerm', 'Index', 'Entries', 'Commit', 'Reject', 'RejectHint']);
});
