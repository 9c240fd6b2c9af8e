import { expect, test } from 'vitest';
import { readLinkFields, writeLinkFields } from './link-fields.ts';

const LINK = { latency: 2_500, jitter: 1, loss: 1, duplicate: 1_000 };
const read = (changed) => readLinkFields({ ...writeLinkFields(LINK), ...changed });

test('the form reads what it writes, a decimal comma, and a field’s own unit', () => {
  expect(read({})).toEqual(LINK);
  expect(read({ latency: '200ms', jitter: '2,5', loss: '50 %' })).toMatchObject({ latency: 200_000, jitter: 2_500, loss: 500 });
});

test.each([
  ['latency', ''],
  ['latency', '-5'],
  ['latency', '2s'],
  ['latency', '1,000'],
  ['jitter', '10001'],
  ['loss', '150'],
  ['loss', '0.05'],
  ['duplicate', '5ms'],
])('%s refuses “%s”', (name, text) => {
  expect(read({ [name]: text })).toBe(name);
});
