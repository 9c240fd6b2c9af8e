import { expect, test } from 'vitest';
import { logAxis } from './columns.ts';

const frameOf = (...lengths) => ({ nodes: lengths.map((length) => ({ log: { snapshot: { index: 0, term: 0 }, length } })) });

test('a column stays after the last entry at its index is lost', () => {
  expect(logAxis(frameOf(2, 2), 3)).toEqual(logAxis(frameOf(3, 2)));
  expect(logAxis(frameOf(0, 0), 1)).toEqual(logAxis(frameOf(1, 0)));
});
