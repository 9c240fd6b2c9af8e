import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test, vi } from 'vitest';

// The page's modules read the address while they load.
vi.stubGlobal('location', new URL('http://127.0.0.1/'));
vi.stubGlobal('navigator', { languages: ['en'] });
vi.stubGlobal('document', { documentElement: {} });
const { LogCellView } = await import('./log-cell.tsx').finally(vi.unstubAllGlobals);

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
