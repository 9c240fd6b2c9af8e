import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import SLIDES_1_0_0 from './golden/slides-1.0.0.json';
import SLIDES_1_1_0 from './golden/slides-1.1.0.json';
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

test.each(['- ', '**', ' *a', '[', '`a', '\n-\t', '/*a ', 'https://a(', 'a.\tb\n'])('a slide full of %j is rendered', (sign) => {
  expect(html(`${sign.repeat(1_996 / sign.length)}end`)).toContain('end');
});

test.each(['a.', 'ii.', '(1)', '1.1', '➢', '■', '一、'])('lines that begin with %s and a tab are no table', (marker) => {
  const text = `${marker}\tYes\n${marker}\tNo`;
  expect(html(text)).toBe(`<p>${text}</p>`);
});

test('lettered items stay inside their numbered item', () => {
  expect(html('1.\tA\na.\tB\nb.\tC\n2.\tD')).toBe('<ol><li value="1">A\na.\tB\nb.\tC</li><li value="2">D</li></ol>');
});

test('emphasis does not run past its own closing sign', () => {
  expect(html('*non*voting vote*s*')).toBe('<p>*non*voting vote*s*</p>');
  expect(html('the *n*th is *safe*')).toBe('<p>the *n*th is <em>safe</em></p>');
});

test.each(['共识机制', 'Paxos算法', "Lamport's_bakery", 'Chandra–Toueg', 'Gödel', 'A*_search', '?a[]=1|2'])(
  'an address with %s is linked whole',
  (end) => {
    const url = `https://example.org/wiki/${end}`;
    const targets = [...html(`'${url}' ${url}，见 **${url}**`).matchAll(/href="(.*?)"/g)];
    expect(targets.map(([, target]) => target.replaceAll('&#x27;', "'"))).toEqual([url, url, url]);
  },
);

test.each(['a\\b', 'a_(b_(c))', 'a_(b'])('an address with %s, whose end is unclear, is not linked', (end) => {
  expect(html(`https://example.org/${end}`)).not.toContain('<a');
});

/** Each golden file has texts with the HTML that its release gave them. Never edit one: another meaning needs a new version of lectures. */
test.each(SLIDES_1_1_0)('$text is shown as in 1.1.0', (slide) => expect(html(slide.text)).toBe(slide.html));

/** Release 1.0.0 numbered a list by its start, and kept a tab in code. Later ones write other HTML for the same picture. */
function inLaterNotation(markup) {
  return markup.replaceAll('\n\t', '\n    ').replace(/<ol start="(\d+)">(.*?)<\/ol>/gs, (_, start, items) => {
    let number = Number(start);
    return `<ol>${items.replaceAll('<li>', () => `<li value="${number++}">`)}</ol>`;
  });
}

test.each(SLIDES_1_0_0)('$text is shown as in 1.0.0', (slide) => expect(html(slide.text)).toBe(inLaterNotation(slide.html)));
