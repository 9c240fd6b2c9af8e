import { type ComponentProps, createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { cellState } from '#view/log';
import { EntryCellView } from './entry-cell.tsx';

type Props = ComponentProps<typeof EntryCellView>;

function render(cell: Partial<Props['cell']>, props: Partial<Props> = {}): string {
  return renderToStaticMarkup(
    createElement(EntryCellView, { form: 'slot', cell: { term: 2, label: 'x=4', state: 'stored', ...cell }, ...props }),
  );
}

const wordsIn = (html: string): string[] => html.split(/<[^>]*>/).filter((word) => word !== '');

test.each([
  ['in memory', false, false],
  ['stored', true, false],
  ['committed', true, true],
  ['committed before it is saved', false, true],
])('a cell shows that its entry is %s', (_, isOnDisk, isCommitted) => {
  const html = render(cellState(isOnDisk, isCommitted));
  expect(html).toContain(`data-stable="${isOnDisk}"`);
  expect(html).toContain(`data-committed="${isCommitted}"`);
  expect(html).not.toContain('<line');
  expect(wordsIn(html)).toEqual(['t2', 'x=4']);
});

test('a lost entry is struck out, and keeps its words', () => {
  const html = render({ state: 'lost' }, { form: 'line' });
  expect(html).toContain('<line');
  expect(html).toContain('data-committed="false"');
  expect(wordsIn(html)).toEqual(['t2', 'x=4']);
});

test('a term without a command is a bare number', () => {
  expect(wordsIn(render({ label: '' }))).toEqual(['2']);
});

test('a cell without room for its term keeps the colour of that term', () => {
  const html = render({}, { omitsTerm: true });
  expect(wordsIn(html)).toEqual(['x=4']);
  expect(html).toContain('--fill:var(--term-2)');
});

test('the term of a replaced entry is in a badge', () => {
  expect(render({}, { replacedTerm: 1 })).toMatch(/<del class="[^"]*replaced[^"]*">1<\/del>/);
});

test('a skipped command is marked', () => {
  expect(render({}, { isSkipped: true })).toContain('data-skipped="true">x=4');
});

test('only a committed entry has a tick', () => {
  expect(['in-memory', 'stored', 'committed'].map((state) => render({ state }).includes('<circle'))).toEqual([false, false, true]);
});
