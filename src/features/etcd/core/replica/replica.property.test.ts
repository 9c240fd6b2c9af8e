/** Random entries: the store against a naive one with a whole copy for each revision; snapshots and replay; watches that break off. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ERRORS } from '../api/errors.ts';
import type { KeyValue } from '../api/responses.ts';
import { WATCH } from '../client/client.ts';
import { type WatchEvent, WatchStream } from '../server/watches.ts';
import type { Change } from '../store/change.ts';
import { type EntryRequest, encodeEntry } from '../wire/entry.ts';
import { RANGE_REQUEST } from '../wire/requests.ts';
import { make } from '../wire/schema.ts';
import { requests, writes } from './entries.testkit.ts';
import { Replica } from './replica.ts';

const ALL = { key: '\0', rangeEnd: '\0' };
const NO_LIMIT = Number.MAX_SAFE_INTEGER;

function fresh(): Replica {
  return new Replica({ shortestTtl: 2 });
}

function apply(replica: Replica, request: EntryRequest, index: number): readonly Change[] {
  return replica.apply(encodeEntry(BigInt(index), request), index)?.changes ?? [];
}

/** A whole copy of all keys for each revision. */
class Copies {
  readonly at = new Map<number, ReadonlyMap<string, KeyValue>>([[1, new Map()]]);
  private last: ReadonlyMap<string, KeyValue> = new Map();

  add(changes: readonly Change[]): void {
    const [first] = changes;
    if (first === undefined) return;
    const next = new Map(this.last);
    for (const { kv, isDeletion } of changes) {
      const before = next.get(kv.key);
      if (isDeletion) next.delete(kv.key);
      else {
        // Told from the copy before, not from what the store says.
        const [createRevision, version] = before === undefined ? [first.main, 1] : [before.createRevision, before.version + 1];
        next.set(kv.key, { key: kv.key, value: kv.value, lease: kv.lease, createRevision, version, modRevision: first.main });
      }
    }
    this.last = next;
    this.at.set(first.main, next);
  }
}

test('every revision reads as it was, until it is compacted', async () => {
  await fc.assert(
    fc.property(fc.array(requests, { maxLength: 60 }), (list) => {
      const replica = fresh();
      const copies = new Copies();
      for (const [i, request] of list.entries()) copies.add(apply(replica, request, i + 1));
      const { revision, compacted } = replica.store;
      expect(copies.at.size).toBe(revision);
      for (const [at, copy] of copies.at) {
        const answer = replica.readRange(make(RANGE_REQUEST, { ...ALL, revision: at }));
        const expected = sorted(copy);
        if (at < compacted) expect(answer).toBe(ERRORS.compacted);
        else expect(answer).toMatchObject({ kvs: expected, count: expected.length, header: { revision } });
      }
    }),
  );
});

test('a member that begins with a snapshot has the same bytes and the same hash as one that has applied everything, at every index', async () => {
  await fc.assert(
    fc.property(fc.array(requests, { minLength: 1, maxLength: 40 }), fc.nat(), (list, place) => {
      const [old, replayed, young] = [fresh(), fresh(), fresh()];
      const start = place % list.length;
      for (const [i, request] of list.entries()) {
        apply(old, request, i + 1);
        apply(replayed, request, i + 1);
        if (i === start) expect(young.restore(old.encode())).toBe(true);
        if (i > start) apply(young, request, i + 1);
        for (const member of i < start ? [replayed] : [replayed, young]) {
          expect(member.encode()).toEqual(old.encode());
          expect(member.store.hashKv(0)).toEqual(old.store.hashKv(0));
        }
      }
    }),
  );
});

test('an entry that was applied already changes nothing', async () => {
  await fc.assert(
    fc.property(fc.array(requests, { minLength: 1, maxLength: 20 }), (list) => {
      const replica = fresh();
      for (const [i, request] of list.entries()) apply(replica, request, i + 1);
      const before = replica.encode();
      for (const [i, request] of list.entries()) expect(apply(replica, request, i + 1)).toEqual([]);
      expect(replica.encode()).toEqual(before);
    }),
  );
});

/** What a client does between two writes: it stays, breaks off and comes back, or is late. */
const moments = fc.array(fc.tuple(writes, fc.constantFrom('stay', 'stay', 'restart', 'catch up')), { maxLength: 50 });

test('a watch that breaks off and goes on from the next revision sees every change once, as a reader of all revisions would', async () => {
  await fc.assert(
    fc.property(moments, fc.constantFrom({ key: 'a', rangeEnd: '' }, { key: 'a', rangeEnd: 'b' }, ALL), (list, span) => {
      const replica = fresh();
      const copies = new Copies();
      const seen: WatchEvent[] = [];
      let next = 1;
      const open = () => {
        const stream = new WatchStream(replica.store, NO_LIMIT, 0, ({ events, revision }) => {
          seen.push(...events);
          if (events.length > 0) next = revision + 1;
        });
        stream.create({ ...WATCH, ...span, startRevision: next, prevKv: true });
        return stream;
      };
      let stream = open();
      for (const [i, [request, moment]] of list.entries()) {
        const changes = apply(replica, request, i + 1);
        copies.add(changes);
        if (changes.length > 0) stream.notify(changes);
        if (moment === 'restart') stream = open();
        if (moment === 'catch up') stream.catchUp(0);
      }
      stream.catchUp(0);
      expect(new Set(seen.map(({ type, kv }) => `${type} ${kv.modRevision} ${kv.key}`)).size).toBe(seen.length);
      const state = new Map<string, KeyValue>();
      for (const [revision, copy] of copies.at) {
        const before = new Map(state);
        for (const { type, kv, prevKv } of seen.filter((event) => event.kv.modRevision === revision)) {
          // A key that was deleted and put in one txn is a new one.
          const isNew = type === 'PUT' && kv.createRevision === revision;
          expect(prevKv).toEqual(isNew ? undefined : before.get(kv.key));
          if (type === 'DELETE') state.delete(kv.key);
          else state.set(kv.key, kv);
        }
        expect(sorted(state)).toEqual(sorted(copy).filter(({ key }) => inSpan(span, key)));
      }
    }),
  );
});

function sorted(copy: ReadonlyMap<string, KeyValue>): readonly KeyValue[] {
  return [...copy.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
}

function inSpan({ key, rangeEnd }: typeof ALL, each: string): boolean {
  return rangeEnd === '' ? each === key : each >= key && (rangeEnd === '\0' || each < rangeEnd);
}
