import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { placesOf, SCOPES } from './mutant-scopes.mjs';

test('the lists for mutation testing name files and functions that exist', () => {
  const places = Object.values(SCOPES).flatMap((scope) => placesOf(scope, 'src'));
  const equivalents = JSON.parse(readFileSync(new URL('equivalent-mutants.json', import.meta.url), 'utf8'));
  const files = [...places.map((place) => place.split(':')[0]), ...Object.keys(equivalents)];
  expect(files.filter((file) => !existsSync(`src/${file}`))).toEqual([]);
});
