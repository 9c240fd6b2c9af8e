import { expect, test } from 'vitest';
import { editLogs, type LogsEdit } from './edit.ts';
import { rows } from './states.testkit.ts';

test.each<[string, LogsEdit, string]>([
  ['1 / 1', { type: 'set-term', node: 1, index: 2, term: 3 }, '1 3 / 1'],
  ['1 3 / 1', { type: 'set-term', node: 1, index: 2, term: 2 }, '1 2 / 1'],
  ['1 3; term 5 / 1', { type: 'remove-entry', node: 1, index: 2 }, '1; term 5 / 1'],
  ['1; vote 1 / 1; vote 1', { type: 'set-term', node: 2, index: 2, term: 2 }, '1 / 1 2'],
  ['1 1 1; commit 3 / 1', { type: 'truncate', node: 1, index: 2 }, '1; commit 1 / 1'],
  ['1 2 / 1(y=1) 3', { type: 'set-command', node: 1, index: 1, command: 'x=1' }, '1(x=1) 2 / 1(x=1) 3'],
  ['(a) 1 / 1', { type: 'set-label', node: 1, label: '' }, '1 / 1'],
  ['1; vote 3 / 1; vote 2 / 1; vote 3', { type: 'remove-node', node: 2 }, '1; vote 2 / 1; vote 2'],
  ['1; leader / 1', { type: 'set-state', node: 1, state: { down: true } }, '1; down / 1'],
  ['1 1; leader; nextIndex 2=3 / 1', { type: 'truncate', node: 1, index: 2 }, '1; leader / 1'],
  ['2', { type: 'add-node' }, '2 / -'],
  ['2 / 1', { type: 'set-state', node: 1, state: { term: 2 } }, '2; term 2 / 1'],
  ['2; term 5 / 1', { type: 'unstate-term', node: 1 }, '2 / 1'],
])('%s after %j is %s', (before, edit, after) => {
  expect(editLogs(rows(before), edit)).toEqual(rows(after));
});

test.each<[string, LogsEdit]>([
  ['1', { type: 'remove-node', node: 1 }],
  ['1/1/1/1/1/1/1/1/1', { type: 'add-node' }],
  ['1 '.repeat(64), { type: 'set-term', node: 1, index: 65, term: 1 }],
  ['1', { type: 'set-term', node: 1, index: 1, term: 0 }],
  ['1', { type: 'set-state', node: 1, state: { commit: 2 } }],
  ['1', { type: 'set-command', node: 1, index: 1, command: 'a;b' }],
  ['(a) 1 / 1', { type: 'set-label', node: 2, label: 'a' }],
])('%s refuses %j', (before, edit) => {
  expect(editLogs(rows(before), edit)).toBeUndefined();
});
