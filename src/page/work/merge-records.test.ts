import { expect, test } from 'vitest';
import { mergeRecords } from './merge-records.ts';

test.each([
  ['keeps an entry that the other tab has added', {}, { a: 1 }, { b: 2 }, { a: 1, b: 2 }],
  ['keeps an entry that the other tab has replaced', { a: 1 }, { a: 2 }, { a: 1, b: 3 }, { a: 2, b: 3 }],
  ['keeps an entry that this tab removes after the other has replaced it', { a: 1 }, { a: 2 }, {}, { a: 2 }],
  ['removes an entry that the other tab has left alone', { a: 1 }, { a: 1, b: 2 }, {}, { b: 2 }],
  ['does not restore an entry that the other tab has removed', { a: 1 }, {}, { a: 1, b: 2 }, { b: 2 }],
  ['takes this tab’s value where both have written', { a: 1 }, { a: 2 }, { a: 3 }, { a: 3 }],
])('a merge %s', (_behaviour, base, otherTab, thisTab, merged) => {
  expect(mergeRecords(otherTab, thisTab, base)).toEqual(merged);
});
