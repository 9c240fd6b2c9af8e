import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { SlideText } from './slide-text.tsx';

const html = (text) => renderToStaticMarkup(createElement(SlideText, { text })).replace(/^<div[^>]*>|<\/div>$/g, '');

test('lists, emphasis, code and links within the page are formatted', () => {
  expect(html('- **a**\n  1. *b* `x < y`\n\n```\n<i>\n```\n[c](#learn)')).toBe(
    '<ul><li><strong>a</strong><ol start="1"><li><em>b</em> <code>x &lt; y</code></li></ol></li></ul><pre>&lt;i&gt;</pre><p><a href="#learn">c</a></p>',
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
])('%s stays text', (text) => expect(html(text)).toBe(renderToStaticMarkup(createElement('p', null, text))));

test('the deepest nesting that fits a slide is rendered', () => {
  expect(html(`${'- '.repeat(998)}end`)).toContain('end');
});
