/** The node layer describes etcd's log entries without the server's codec; these tests keep the two in agreement. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type ClientOp, decodeRequest, nameRequest } from '#node';
import { type EntryRequest, encodeEntry } from '../wire/entry.ts';
import * as REQUESTS from '../wire/requests.ts';
import { entryOf } from './acts.ts';

const text = fc.string({ unit: 'grapheme', maxLength: 200 }).filter((each) => !each.startsWith('\ufeff'));
const write: fc.Arbitrary<ClientOp> = fc.oneof(
  fc.record({ type: fc.constant('put' as const), key: text, value: text }),
  fc.record({ type: fc.constant('delete' as const), key: text }),
  fc.record({ type: fc.constant('cas' as const), key: text, value: text, expect: fc.option(text) }),
);

test('a write is read back from its entry, with its call if a client made it', async () => {
  const id = fc.oneof(fc.bigInt(0n, 0x1_0000_0001n), fc.bigInt(0n, 0xffff_ffff_ffff_ffffn));
  const property = fc.property(write, id, (op, header) => {
    const call = header <= 0xffff_ffffn ? Number(header) : 0;
    expect(decodeRequest(encodeEntry(header, entryOf(op)))).toEqual({ call, client: 0, seq: 0, op });
  });
  await fc.assert(property, { numRuns: 200 });
});

const NAMED: { readonly [Kind in keyof EntryRequest]-?: readonly [string, EntryRequest[Kind]] } = {
  range: ['range', REQUESTS.RANGE_REQUEST.blank],
  put: ['put', REQUESTS.PUT_REQUEST.blank],
  deleteRange: ['delete', REQUESTS.DELETE_RANGE_REQUEST.blank],
  txn: ['txn', REQUESTS.TXN_REQUEST.blank],
  compaction: ['compact', REQUESTS.COMPACTION_REQUEST.blank],
  leaseGrant: ['lease', REQUESTS.LEASE_GRANT_REQUEST.blank],
  leaseRevoke: ['revoke', REQUESTS.LEASE_REVOKE_REQUEST.blank],
  alarm: ['alarm', REQUESTS.ALARM_REQUEST.blank],
  clusterVersionSet: ['version', { version: '3.6.0' }],
  clusterMemberAttrSet: ['member', { memberId: 1n, attributes: { name: 'a', clientUrls: [] } }],
};

test.each(Object.entries(NAMED))('an entry with %s has a name', (kind, [name, request]) => {
  expect(nameRequest(encodeEntry(7n, { [kind]: request }))).toBe(name);
});

test('a transaction that compares one key and writes another is no compare-and-swap', () => {
  const [a, b] = ['a', 'b'].map((key) => entryOf({ type: 'cas', key, value: '1', expect: null }).txn);
  expect(decodeRequest(encodeEntry(7n, { txn: { compare: a?.compare ?? [], success: b?.success ?? [], failure: [] } }))).toBeUndefined();
});

test('a truncated entry is neither read nor named', () => {
  const data = encodeEntry(7n, entryOf({ type: 'put', key: 'x', value: '1' })).slice(0, -1);
  expect([decodeRequest(data), nameRequest(data)]).toEqual([undefined, undefined]);
});
