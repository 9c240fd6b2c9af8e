/** Random requests as entries hold them, over a few keys so that they meet. */
import * as fc from 'fast-check';
import type { RequestOp } from '../api/requests.ts';
import { refuseForm } from '../server/checks.ts';
import type { EntryRequest } from '../wire/entry.ts';
import { COMPARE, DELETE_RANGE_REQUEST, PUT_REQUEST, RANGE_REQUEST } from '../wire/requests.ts';
import { make } from '../wire/schema.ts';

export const KEYS = ['a', 'a/1', 'a/2', 'b', 'c', '\xff'];

const key = fc.constantFrom(...KEYS);
const rangeEnd = fc.constantFrom('', '', 'a0', 'b', 'c', '\0');
const value = fc.constantFrom('', '1', '2', 'x y', '\0\xff');
const lease = fc.constantFrom(0n, 0n, 0n, 7n, 8n);
const bool = fc.boolean();

const put = fc.record({ key, value, lease, prevKv: bool }).map((fields) => ({ put: make(PUT_REQUEST, fields) }));
const kept = fc.record({ key, lease }).map((fields) => ({ put: make(PUT_REQUEST, { ...fields, ignoreValue: true }) }));
const deletion = fc.record({ key, rangeEnd, prevKv: bool }).map((fields) => ({ deleteRange: make(DELETE_RANGE_REQUEST, fields) }));
const range = fc.record({ key, rangeEnd }).map((fields) => ({ range: make(RANGE_REQUEST, fields) }));
const compare = fc
  .record({ key, version: fc.nat(3), result: fc.constantFrom('EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL') })
  .map((fields) => make(COMPARE, fields));
const operations = fc.array(fc.oneof<fc.Arbitrary<RequestOp>[]>(put, kept, deletion, range), { maxLength: 4 });
const txn = fc.record({ compare: fc.array(compare, { maxLength: 2 }), success: operations, failure: operations });

export const writes: fc.Arbitrary<EntryRequest> = fc
  .oneof({ weight: 4, arbitrary: put }, { weight: 2, arbitrary: deletion }, { weight: 3, arbitrary: txn.map((each) => ({ txn: each })) })
  .filter((request) => refuseForm(request) === undefined);

export const requests: fc.Arbitrary<EntryRequest> = fc.oneof(
  { weight: 12, arbitrary: writes },
  { weight: 2, arbitrary: fc.record({ revision: fc.integer({ min: 0, max: 20 }), physical: bool }).map((compaction) => ({ compaction })) },
  { weight: 2, arbitrary: fc.record({ id: lease, ttl: fc.nat(60) }).map((leaseGrant) => ({ leaseGrant })) },
  { weight: 1, arbitrary: lease.map((id) => ({ leaseRevoke: { id } })) },
  {
    weight: 1,
    arbitrary: fc
      .record({
        action: fc.constantFrom('GET', 'ACTIVATE', 'DEACTIVATE', 'DEACTIVATE'),
        alarm: fc.constantFrom('NOSPACE', 'CORRUPT'),
        memberId: fc.constant(1n),
      })
      .map((alarm) => ({ alarm })),
  },
);
