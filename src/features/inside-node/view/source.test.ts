import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { SOURCE } from './source.ts';

test.each(Object.values(SOURCE.flotilla).flatMap((cell) => cell.split(/[,;] /)))('%s exists in the source', (place) => {
  const [file, name] = place.split(': ');
  expect(readFileSync(`src/${file}`, 'utf8')).toContain(name === undefined ? 'export ' : ` ${name}(`);
});
