import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { LogCellView } from './log-cell.tsx';

test.each([
  ['unstable', false],
  ['stable', false],
  ['committed', true],
  ['applied', true],
])('an entry that is %s is drawn as committed: %s', (state, isCommitted) => {
  const entry = { type: 'EntryNormal', index: 2, term: 1 };
  const cell = { type: 'entry', index: 2, term: 1, entry, state, stable: state !== 'unstable' };
  expect(renderToStaticMarkup(createElement(LogCellView, { cell, label: '' }))).toContain(`data-committed="${isCommitted}"`);
});
