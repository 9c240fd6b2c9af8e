import { expect, test } from 'vitest';
import { placeClient } from './client.ts';
import { labelSizes } from './label-sizes.ts';

const SIZES = labelSizes('medium');
const place = (width, words, height = 43) =>
  placeClient({ x: 29, left: 0, right: width, top: 0, bottom: height }, { further: 0, ...words }, SIZES);
const textsOf = ({ lines }) => lines.map(({ text }) => text);

test('a client says what it waits for if it has room', () => {
  const words = { requests: ['put x=2'], results: ['waits for a commit', 'waiting'] };
  expect(textsOf(place(200, words))).toEqual(['put x=2', 'waits for a commit']);
  expect(textsOf(place(57, words))).toEqual(['put x=2', 'waiting']);
});

test('a long key is shortened, and its value stays', () => {
  expect(textsOf(place(57, { requests: ['put temperature=21'], results: ['→ ok'] }))).toEqual([
    expect.stringMatching(/^te.*…=21$/),
    '→ ok',
  ]);
});

test.each(['→ ok, but lost', '→ 1, stale', '→ not found', '→ strawberries'])('the result “%s” is never shortened', (result) => {
  const [, ...lines] = textsOf(place(57, { requests: ['get x'], results: [result] }));
  expect(lines.join('').replace(/[→ ]/g, '')).toBe(result.replace(/[→ ]/g, ''));
});

test('further requests are counted beside the figure, or else after the request', () => {
  const words = { requests: ['put x=2'], results: ['waiting'], further: 3 };
  expect(place(57, words).count).toBe('+3');
  expect(textsOf(place(57, words, 28))[0]).toBe('x=2 (+3)');
  expect(textsOf(place(120, words, 28))[0]).toBe('put x=2 (+3)');
});

test('a retry takes the figure’s room before it loses its key', () => {
  expect(textsOf(place(57, { requests: ['retry cas x=1'], results: ['→ ok'] }))).toEqual(['retry cas', 'x=1', '→ ok']);
});
