/** The text of a slide: paragraphs, lists, tables, emphasis, code and links. Everything else is shown as typed. */
import { createElement, Fragment, type ReactNode, useMemo } from 'react';
import { type Block, type List, parseBlocks, type Table } from './slide-blocks.ts';
import { renderInline } from './slide-inline.tsx';
import styles from './slides.module.css';

function renderEach<T>(items: readonly T[], render: (item: T, at: number) => ReactNode): ReactNode {
  return createElement(Fragment, null, ...items.map(render));
}

function renderBlock(block: Block, page: string): ReactNode {
  if (block.type === 'list') return renderList(block, page);
  if (block.type === 'table') return renderTable(block, page);
  return block.type === 'code' ? <pre>{block.text}</pre> : <p>{renderInline(block.text, page)}</p>;
}

function renderList({ isNumbered, items }: List, page: string): ReactNode {
  // In a list of advantages and drawbacks, the signs carry the meaning.
  const hasSigns = ['+', '-'].every((sign) => items.some(({ marker }) => marker.replace('–', '-') === sign));
  const numbers = items.map(({ marker }) => Number.parseInt(marker, 10));
  // Markdown's authors often give every item the same number.
  const values = new Set(numbers).size === 1 ? numbers.map((number, at) => number + at) : numbers;
  const content = renderEach(items, ({ marker, blocks }, position) => (
    <li value={isNumbered ? values[position] : undefined} data-sign={hasSigns ? marker : undefined}>
      {renderEach(blocks, (block, at) =>
        at === 0 && block.type === 'paragraph' ? renderInline(block.text, page) : renderBlock(block, page),
      )}
    </li>
  ));
  return isNumbered ? <ol>{content}</ol> : <ul>{content}</ul>;
}

function renderTable({ rows: [header = [], ...rows], alignments }: Table, page: string): ReactNode {
  const renderRow = (cells: readonly string[], tag: 'th' | 'td'): ReactNode => (
    <tr>
      {renderEach(cells, (cell, at) =>
        createElement(cell === '' ? 'td' : tag, { style: { textAlign: alignments[at] } }, renderInline(cell, page)),
      )}
    </tr>
  );
  return (
    <table>
      <thead>{renderRow(header, 'th')}</thead>
      <tbody>{renderEach(rows, (row) => renderRow(row, 'td'))}</tbody>
    </table>
  );
}

/** `page` is the address of the page that links within Flotilla open; by default this one. */
export function SlideText({ text, page = '' }: { readonly text: string; readonly page?: string }): ReactNode {
  const content = useMemo(
    () => renderEach(parseBlocks(text.split(/\r\n|[\r\n\u2029]/)), (block) => renderBlock(block, page)),
    [text, page],
  );
  return <div className={styles.text}>{content}</div>;
}
