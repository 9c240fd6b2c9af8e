/** Writes etcd databases in bbolt's format, of any size, without holding them in memory. */
import { latin1Bytes } from '#common';
import type { Change } from '../store/change.ts';
import { KEY_VALUE } from '../wire/key-value.ts';
import { encode, make } from '../wire/schema.ts';
import { fnv1a, viewOf } from './bbolt.ts';
import type { ReadableFile } from './files.ts';

type Pair = readonly [key: Uint8Array, value: Uint8Array];
type Write = (bytes: Uint8Array, offset: number) => void;

/** Returns the size of the file. */
export function writeBolt(write: Write, buckets: Readonly<Record<string, Iterable<Pair>>>, pageSize = 4_096): number {
  let nextPage = 2;
  /** In a branch page, each value is a child's id. */
  const writePage = (pairs: readonly Pair[], kind: 'branch' | 'leaf' | 'buckets'): Pair => {
    const size = pairs.reduce((sum, [key, value]) => sum + 16 + key.length + (kind === 'branch' ? 0 : value.length), 16);
    const page = new Uint8Array(Math.ceil(size / pageSize) * pageSize);
    const view = viewOf(page);
    view.setUint32(0, nextPage, true);
    view.setUint16(8, kind === 'branch' ? 1 : 2, true);
    view.setUint16(10, pairs.length, true);
    view.setUint32(12, page.length / pageSize - 1, true);
    let at = 16 + 16 * pairs.length;
    for (const [i, [key, value]] of pairs.entries()) {
      const element = 16 + 16 * i;
      const fields = kind === 'branch' ? [at - element, key.length] : [Number(kind === 'buckets'), at - element, key.length, value.length];
      for (const [n, field] of fields.entries()) view.setUint32(element + 4 * n, field, true);
      page.set(key, at);
      page.set(kind === 'branch' ? value.subarray(0, 8) : value, kind === 'branch' ? element + 8 : at + key.length);
      at += key.length + (kind === 'branch' ? 0 : value.length);
    }
    write(page, nextPage * pageSize);
    const reference = new Uint8Array(16);
    viewOf(reference).setUint32(0, nextPage, true);
    nextPage += page.length / pageSize;
    return [pairs[0]?.[0] ?? new Uint8Array(0), reference];
  };
  const writeTree = (pairs: Iterable<Pair>, kind: 'branch' | 'leaf' | 'buckets'): Uint8Array => {
    const pages: Pair[] = [];
    let [pending, size]: [Pair[], number] = [[], 16];
    for (const pair of pairs) {
      const added = 16 + pair[0].length + pair[1].length;
      if (pending.length >= 2 && size + added > pageSize) {
        pages.push(writePage(pending, kind));
        [pending, size] = [[], 16];
      }
      pending.push(pair);
      size += added;
    }
    const last = writePage(pending, kind);
    return pages.length === 0 ? last[1] : writeTree([...pages, last], 'branch');
  };
  const roots = Object.entries(buckets).map(([name, pairs]): Pair => [latin1Bytes(name), writeTree(pairs, 'leaf')]);
  const root = viewOf(writeTree(roots, 'buckets')).getUint32(0, true);
  for (const id of [0, 1]) {
    const page = new Uint8Array(pageSize);
    const view = viewOf(page);
    const fields = { 0: id, 8: 4, 16: 0xed0c_daed, 20: 2, 24: pageSize, 32: root, 56: nextPage, 64: id };
    for (const [offset, value] of Object.entries(fields)) view.setUint32(Number(offset), value, true);
    view.setBigUint64(72, fnv1a(page.subarray(16, 72)), true);
    write(page, id * pageSize);
  }
  return nextPage * pageSize;
}

/** The items of the `key` bucket. */
export function* keyBucket(changes: Iterable<Change>): Iterable<Pair> {
  for (const { main, sub, isDeletion, kv } of changes) {
    const key = Uint8Array.from([...bigEndian(main), 0x5f, ...bigEndian(sub), ...(isDeletion ? [0x74] : [])]);
    yield [key, encode(KEY_VALUE, isDeletion ? make(KEY_VALUE, { key: kv.key }) : kv)];
  }
}

export function metaBucket(numbers: Readonly<Record<string, number>>): Iterable<Pair> {
  return Object.entries(numbers).map(([name, number]) => [latin1Bytes(name), bigEndian(number)]);
}

function bigEndian(number: number): Uint8Array {
  const bytes = new Uint8Array(8);
  viewOf(bytes).setBigUint64(0, BigInt(number));
  return bytes;
}

export function boltBytes(buckets: Readonly<Record<string, Iterable<Pair>>>, pageSize?: number): Uint8Array {
  const pages: [Uint8Array, number][] = [];
  const file = new Uint8Array(writeBolt((bytes, offset) => pages.push([bytes, offset]), buckets, pageSize));
  for (const [bytes, offset] of pages) file.set(bytes, offset);
  return file;
}

/** A file in memory that fails on a read beyond its end. */
export function memoryFile(name: string, bytes: Uint8Array): ReadableFile {
  const read = async (offset: number, length: number) => {
    if (!(offset >= 0 && length >= 0 && offset + length <= bytes.length)) throw new RangeError(`read of ${length} bytes at ${offset}`);
    return bytes.subarray(offset, offset + length);
  };
  return { name, size: bytes.length, read };
}
