/**
 * How much the store of the etcd feature does alone: entries as they stand in the log, without a network, a disk or a Raft core. Beside it a real
 * etcd, which has all of that: it takes as many puts in one txn as it allows, so that its store has the most of the work.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EtcdProcess, freePorts, isEtcdInstalled } from '#testkit/features/etcd/core/real/etcd-process';
import { type EntryRequest, encodeEntry, Replica, WATCH, WatchStream } from '../src/features/etcd/core/index.ts';
import { type Context, cpuMillis, type Figure, figure } from './benchmark.ts';

const KEYS = 10_000;
const VALUE = 'x'.repeat(100);
const NO_LIMIT = Number.MAX_SAFE_INTEGER;

const keyOf = (i: number) => `key/${String((i * 7_919) % KEYS).padStart(5, '0')}`;
const putOf = (i: number) => ({ key: keyOf(i), value: VALUE, lease: 0n, prevKv: false, ignoreValue: false, ignoreLease: false });

/** Compare and swap: the common txn. */
function txnOf(i: number): EntryRequest {
  const compare = { key: keyOf(i), rangeEnd: '', target: 'CREATE', result: 'NOT_EQUAL' } as const;
  const target = { version: undefined, createRevision: 0, modRevision: undefined, value: undefined, lease: undefined };
  return { txn: { compare: [{ ...compare, ...target }], success: [{ put: putOf(i) }], failure: [] } };
}

/** A second, over 10,000 keys with values of 100 bytes; each watch event is told to one of 100 watches of all keys. */
export function measureStore(count: number): { readonly puts: number; readonly txns: number; readonly watchEvents: number } {
  const replica = new Replica({ shortestTtl: 2 });
  let index = 0;
  const rateOf = (
    requestOf: (i: number) => EntryRequest,
    heard: (changes: NonNullable<ReturnType<Replica['apply']>>['changes']) => void,
  ) => {
    const entries = Array.from({ length: count }, (_, i) => encodeEntry(BigInt(i), requestOf(i)));
    const began = cpuMillis();
    for (const entry of entries) heard(replica.apply(entry, ++index)?.changes ?? []);
    return (count * 1_000) / (cpuMillis() - began);
  };
  const puts = rateOf(
    (i) => ({ put: putOf(i) }),
    () => {},
  );
  const txns = rateOf(txnOf, () => {});
  let events = 0;
  const stream = new WatchStream(replica.store, NO_LIMIT, 0, (response) => {
    events += response.events.length;
  });
  for (let i = 0; i < 100; i++) stream.create({ ...WATCH, rangeEnd: '\0' });
  const watched = rateOf(
    (i) => ({ put: putOf(i) }),
    (changes) => stream.notify(changes),
  );
  return { puts, txns, watchEvents: (watched * events) / count };
}

/** Of a txn of etcd, with its own limits. */
const MOST_OPERATIONS = 128;
/** Txns under way at once. */
const AT_ONCE = 8;

/** Puts a second that a member alone takes over its JSON gateway, 128 in a txn; undefined: no etcd is installed. */
export async function measureRealStore(count: number): Promise<number | undefined> {
  if (!isEtcdInstalled()) return undefined;
  const folder = mkdtempSync(join(tmpdir(), 'bench-etcd-'));
  const server = new EtcdProcess({ name: 'default', ports: await freePorts(), folder });
  const base64 = (text: string) => Buffer.from(text).toString('base64');
  const put = (from: number, puts: number) => {
    const success = Array.from({ length: puts }, (_, i) => ({ requestPut: { key: base64(keyOf(from + i)), value: base64(VALUE) } }));
    return server.call('kv/txn', { success });
  };
  try {
    server.launch([], [server]);
    await server.serving();
    const began = performance.now();
    let next = 0;
    const work = async () => {
      while (next < count) {
        const from = next;
        next += MOST_OPERATIONS;
        await put(from, MOST_OPERATIONS);
      }
    };
    await Promise.all(Array.from({ length: AT_ONCE }, work));
    return (next * 1_000) / (performance.now() - began);
  } finally {
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

export async function benchmark({ isSmoke }: Context): Promise<readonly Figure[]> {
  const count = isSmoke ? 500 : 20_000;
  const { puts, txns, watchEvents } = measureStore(count);
  const real = await measureRealStore(count);
  return [
    figure('puts, store alone', puts, '/CPU s'),
    figure('transactions, store alone', txns, '/CPU s'),
    figure('events to 100 watches', watchEvents, '/CPU s'),
    ...(real === undefined ? [] : [figure('puts of a real etcd over HTTP, 128 per transaction', real, '/s')]),
  ];
}
