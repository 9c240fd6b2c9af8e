import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { SlideText } from './slide-text.tsx';

const html = (text) => renderToStaticMarkup(createElement(SlideText, { text })).replace(/^<div[^>]*>|<\/div>$/g, '');

test('lists, emphasis, code and links within the page are formatted', () => {
  expect(html('- **a**\n  1. *b* `x < y`\n\n```\n<i>\n```\n[c](#learn)')).toBe(
    '<ul><li><strong>a</strong><ol><li value="1"><em>b</em> <code>x &lt; y</code></li></ol></li></ul><pre>&lt;i&gt;</pre><p><a href="#learn">c</a></p>',
  );
});

test.each([
  '<img src=x onerror=f()>',
  '<!-- a -->',
  '[a](javascript:f())',
  '![a](b.png)',
  '[a]: b',
  '# of votes',
  '> 2',
  '&amp; &#65;',
  'C_old and C_new',
  '2 * f * 3',
  '2*f+1 nodes, or 3*f+1',
  '(n-1)*(f+1)*2 and 2**n or 3**n',
  '节点数*2，副本数*3',
  '__init__ and __del__',
  'wal/*.wal and snap/*.snap',
  '*args, **kwargs',
  '[a](http://example.org) [b](//example.org) [c](data:text/html,x)',
  'if a:\n    b\n\tc\nd',
  '|A| > |B|',
])('%s stays text', (text) => expect(html(text)).toBe(renderToStaticMarkup(createElement('p', null, text))));

test.each([
  ['1. a\n3. b', '<ol><li value="1">a</li><li value="3">b</li></ol>'],
  ['+ a\n- b', '<ul><li data-sign="+">a</li><li data-sign="-">b</li></ul>'],
  ['•\ta\no\tb\n\uf0a7\tc\vd\n•\te', '<ul><li>a<ul><li>b<ul><li>c\nd</li></ul></li></ul></li><li>e</li></ul>'],
  ['- a\nb\n\n- c\n\nd', '<ul><li>a\nb</li><li>c</li></ul><p>d</p>'],
  ['a\n\n    b\n      c', '<p>a</p><pre>b\n  c</pre>'],
  ['if a:\n    b\n\n    c', '<p>if a:\n    b</p><p>    c</p>'],
  ['**注意：**领导者*“不会”*覆盖', '<p><strong>注意：</strong>领导者<em>“不会”</em>覆盖</p>'],
  ['**2*f+1** *a **b** `c*`* _d_ \\*e\\*', '<p><strong>2*f+1</strong> <em>a <strong>b</strong> <code>c*</code></em> <em>d</em> *e*</p>'],
  ['***a***', '<p><strong><em>a</em></strong></p>'],
])('%j keeps its meaning', (text, expected) => expect(html(text)).toBe(expected));

test.each(['a\tb\tc\n<i>\t\t3', '| a | b | c |\n|---|---|---|\n| <i> | | 3 |'])('the table %j keeps its empty cell', (text) => {
  expect(html(text)).toBe(
    '<table><thead><tr><th>a</th><th>b</th><th>c</th></tr></thead><tbody><tr><td>&lt;i&gt;</td><td></td><td>3</td></tr></tbody></table>',
  );
});

test('an https link opens another tab, and ends before punctuation', () => {
  const url = 'https://example.org/Raft_(algorithm)';
  const link = (label) => `<a href="${url}" target="_blank" rel="noreferrer">${label}</a>`;
  expect(html(`[a](${url}) (${url}). ${url}。`)).toBe(`<p>${link('a')} (${link(url)}). ${link(url)}。</p>`);
});

test.each(['- ', '**', ' *a', '[', '`a', '\n-\t'])('a slide full of %j is rendered', (sign) => {
  expect(html(`${sign.repeat(1_996 / sign.length)}end`)).toContain('end');
});
