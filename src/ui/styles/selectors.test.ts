import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const SRC = join(import.meta.dirname, '../..');
const files = readdirSync(SRC, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.css'));

test('style sheets take their type sizes from the tokens', () => {
  const fixed = files.flatMap((file) => {
    const sizes = readFileSync(join(SRC, file), 'utf8').matchAll(/(?:font-size:|font:(?: \d{3})?|--size-[\w-]+:) [\d.]+(?:px|r?em|%)/g);
    return [...sizes].map(([size]) => `${file.replaceAll('\\', '/')} ${size}`);
  });
  const tokens = [
    'small: 12',
    'text: 14',
    'title: 16',
    'lead: 20',
    'headline: 26',
    'meta: 13',
    'reading: 17',
    'chapter-section: 24',
    'page-title: 32',
  ];
  expect(fixed).toEqual(tokens.map((token) => `ui/styles/tokens.css --size-${token}px`));
});

/** One of them made the browser look through half the page for each element that came or went: six milliseconds a frame. */
test('only what has a class of its own is styled by what it holds', () => {
  expect(files.length).toBeGreaterThan(50);
  const wide = files.flatMap((file) => {
    const selectors = readFileSync(join(SRC, file), 'utf8').matchAll(/^[^\n{}]*:has\(/gm);
    return [...selectors].filter(([selector]) => !selector.includes('.')).map(([selector]) => `${file}: ${selector}`);
  });
  expect(wide).toEqual([]);
});

/** With such a rule loaded, Chromium restyles a whole group of a picture whenever one of its children is added or removed. */
test('no sibling selector matches every element on one of its sides', () => {
  const universal = files.filter((file) => /\* [+~] | [+~] \*/.test(readFileSync(join(SRC, file), 'utf8')));
  expect(universal).toEqual([]);
});
