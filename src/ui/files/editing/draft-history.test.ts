import { expect, test } from 'vitest';
import { DraftHistory, GROUP_PAUSE } from './draft-history.ts';

function undoAll(history: DraftHistory): string[] {
  const sources = [];
  while (history.canUndo) {
    history.undo();
    sources.push(history.source);
  }
  return sources;
}

test('typing is undone in groups that end at a pause, another field or an edit by mouse', () => {
  const history = new DraftHistory('');
  history.edit('a', 'text', 0);
  history.edit('ab', 'text', GROUP_PAUSE - 1);
  history.edit('abc', 'text', 2 * GROUP_PAUSE - 2);
  history.edit('abcd', 'text', 3 * GROUP_PAUSE);
  history.edit('abcde', 'title', 3 * GROUP_PAUSE);
  history.edit('abcdef', undefined, 3 * GROUP_PAUSE);
  history.edit('abcdefg', undefined, 3 * GROUP_PAUSE);
  expect(undoAll(history)).toEqual(['abcdef', 'abcde', 'abcd', 'abc', '']);
});

test('redo returns what was undone, until the next edit, which starts a new group', () => {
  const history = new DraftHistory('');
  history.edit('a', 'text', 0);
  history.undo();
  history.redo();
  expect([history.source, history.canRedo]).toEqual(['a', false]);
  history.edit('ab', 'text', 1);
  history.undo();
  history.edit('ac', 'text', 2);
  expect([history.canRedo, undoAll(history)]).toEqual([false, ['a', '']]);
});
