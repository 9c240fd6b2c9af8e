import { expect, test } from 'vitest';
import { EN } from '../text/index.ts';
import { messageContent } from './message-content.ts';
import { TOKEN, tokenOf } from './token.ts';

function token(type, fields = {}, hidesVerdict = false) {
  const message = { type, from: 1, to: 2, term: 1, index: 0, commit: 0, entries: [], reject: false, ...fields };
  return tokenOf(message, messageContent(message, undefined, EN), TOKEN.large, hidesVerdict);
}

test.each([
  ['MsgVote', {}, { outline: 'round', text: '?', isTentative: false }],
  ['MsgPreVote', {}, { outline: 'round', isTentative: true }],
  ['MsgVoteResp', { reject: true }, { outline: 'round', sign: 'cross' }],
  ['MsgTimeoutNow', {}, { outline: 'round', text: '!' }],
  ['MsgAppResp', { index: 1 }, { outline: 'square', sign: 'tick' }],
  ['MsgApp', { commit: 12 }, { outline: 'square', sign: 'commit', text: '12' }],
  ['MsgHeartbeat', {}, { outline: 'square', width: 15 }],
  ['MsgHeartbeatResp', { reject: true }, { sign: 'cross', width: TOKEN.large }],
  ['MsgSnap', {}, { outline: 'square', sign: 'snapshot' }],
  ['MsgProp', {}, { outline: 'square', text: '+' }],
  ['MsgReadIndex', {}, { outline: 'diamond', text: '?' }],
])('%s with %j looks like %j', (type, fields, look) => {
  expect(token(type, fields)).toMatchObject(look);
});

test.each(['MsgVoteResp', 'MsgAppResp', 'MsgHeartbeatResp'])('during a question, %s looks the same whatever its verdict', (type) => {
  expect(token(type, { reject: true }, true)).toEqual(token(type, { reject: false }, true));
});

test('etcd’s reply to a stale leader shows its term, and does not claim success', () => {
  const message = { type: 'MsgAppResp', from: 4, to: 1, term: 2, index: 0, commit: 0, entries: [], reject: false };
  expect(messageContent(message, undefined, EN).names).toEqual(['term 2']);
  expect(messageContent(message, undefined, EN, { hidden: ['terms'] }).names).toEqual(['reply']);
  expect(token(message.type, message).sign).toBeUndefined();
});
