import { expect, test } from 'vitest';
import { takePictures } from '../../content/pictures/pictures.ts';
import { positionAfter, proofAt, stopsOf } from './stops.ts';

function slideWith(mark) {
  return stopsOf(takePictures(`![](picture:proof-overlap${mark})\n![](picture:proof-election-safety)`).pictures, 'en');
}

function visited(stops) {
  const all = [];
  for (let at = 0; at >= 0; at = positionAfter(stops, at, 1)) all.push(stops[at]);
  return all;
}

test('a slide without optional proofs shows every line and question', () => {
  const stops = slideWith('');
  expect(visited(stops)).toEqual(stops);
  expect(stops).not.toContain('claims');
});

test('the keys state the claim of an optional proof, and pass over its lines', () => {
  const names = visited(slideWith(' "optional"')).map((stop) => proofAt(stop)?.name ?? stop);
  expect([...new Set(names)]).toEqual(['claims', 'proof-election-safety']);
});

test('an optional proof returns to the claims at both ends', () => {
  const stops = slideWith(' "optional"');
  const last = stops.findLastIndex((stop) => proofAt(stop)?.isOptional);
  expect([positionAfter(stops, 1, -1), positionAfter(stops, 1, 1), positionAfter(stops, last, 1)]).toEqual([0, 2, 0]);
});
