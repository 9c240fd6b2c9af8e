import { expect, test } from 'vitest';
import { placeAt, positionOf } from './slider-scale.ts';

const MARKS = [10, 12, 112, 116];

test('every scene has the same width', () => {
  expect([10, 11, 12, 62, 112, 116].map((place) => positionOf(MARKS, place))).toEqual([0, 0.5, 1, 1.5, 2, 3]);
  expect([0, 0.5, 1.5, 3].map((position) => placeAt(MARKS, position))).toEqual([10, 11, 62, 116]);
});

test('a drag that ends near a scene means that scene', () => {
  expect([1.05, 1.95, 1.2].map((position) => placeAt(MARKS, position))).toEqual([12, 112, 32]);
});

test('a story of one step has one position', () => {
  expect([positionOf([5], 5), placeAt([5], 0)]).toEqual([0, 5]);
});
