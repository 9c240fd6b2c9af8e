/**
 * A read-only reader of bbolt files, the format of etcd's database. It holds one window of the file at a time and checks every offset,
 * because only the two meta pages have a checksum.
 */
import { latin1Text } from '#common';
import type { Bytes } from '../bytes.ts';
import { FileError, type Progress, type ReadableFile } from './files.ts';

const MAGIC = 0xed0c_daed;
const VERSION = 2;
const PAGE_HEADER = 16;
const ELEMENT = 16;
const BUCKET_HEADER = 16;
/** Bytes of a meta page that its checksum covers. */
const META_FIELDS = 56;
const META_PAGE = PAGE_HEADER + META_FIELDS + 8;
const BRANCH_PAGE = 0x01;
const LEAF_PAGE = 0x02;
const BUCKET_ELEMENT = 0x01;
/** bbolt uses the page size of the system that created the file. */
const PAGE_SIZES = [4_096, 8_192, 16_384, 32_768, 65_536, 1_024, 2_048];
const MAX_DEPTH = 32;
/** A page with its overflow pages. It holds a few of etcd's values, which have at most 1.5 MiB by default. */
const MAX_NODE_BYTES = 128 * 1_048_576;
/** A larger window would outlive the young generation of the heap, and wait for a full garbage collection. */
const WINDOW_BYTES = 524_288;

/** A key and its value in a leaf page. Both are views of the current window, and must not be kept. */
export interface Item {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** The position of the value in the file. */
  readonly offset: number;
  readonly isBucket: boolean;
}

/** A page with its overflow pages, or the page that a small bucket holds inline. */
interface Page {
  readonly bytes: Uint8Array;
  readonly offset: number;
}

interface Meta {
  readonly version: number;
  readonly pageSize: number;
  readonly root: number;
  readonly pageCount: number;
  readonly transaction: number;
}

/** The leaf pages of a bucket, numbered in key order. */
export interface Bucket {
  readonly leafCount: number;
  /** Visits the selected leaves in file order, so that reading is sequential however fragmented the file is. */
  scan(visit: (items: readonly Item[], leaf: number) => void, options?: ScanOptions): Promise<void>;
}

interface ScanOptions {
  readonly select?: (leaf: number) => boolean;
  readonly progress?: Progress | undefined;
}

/** Whether either meta page has bbolt's magic number. */
export async function isBoltFile(file: ReadableFile): Promise<boolean> {
  for (const offset of [0, ...PAGE_SIZES].filter((at) => at + PAGE_HEADER + 4 <= file.size)) {
    if (viewOf(await file.read(offset + PAGE_HEADER, 4)).getUint32(0, true) === MAGIC) return true;
  }
  return false;
}

export class BoltFile {
  /** One meta page is invalid. bbolt then uses the other, which may be one transaction older. */
  readonly hasDamagedMeta: boolean;
  private readonly file: ReadableFile;
  private readonly meta: Meta;
  private readonly roots = new Map<Bytes, number | Page>();

  private constructor(file: ReadableFile, meta: Meta, hasDamagedMeta: boolean) {
    this.file = file;
    this.meta = meta;
    this.hasDamagedMeta = hasDamagedMeta;
  }

  /** Throws a FileError if the file is damaged, as all methods do. */
  static async open(file: ReadableFile): Promise<BoltFile> {
    const first = await readMeta(file, 0);
    let second: Meta | undefined;
    for (const pageSize of first === undefined ? PAGE_SIZES : [first.pageSize]) second ??= await readMeta(file, pageSize);
    const meta = second !== undefined && second.transaction > (first?.transaction ?? -1) ? second : first;
    if (meta === undefined) throw new FileError('bad-meta', file.name);
    if (meta.version !== VERSION) throw new FileError('bad-version', file.name);
    if (meta.pageCount * meta.pageSize > file.size) throw new FileError('truncated', file.name, file.size);
    const bolt = new BoltFile(file, meta, first === undefined || second === undefined);
    await (await bolt.tree(meta.root)).scan((items) => {
      for (const item of items) bolt.roots.set(latin1Text(item.key), bolt.rootOf(item));
    });
    return bolt;
  }

  /** Returns a top-level bucket; etcd has no nested ones. */
  async bucket(name: Bytes): Promise<Bucket | undefined> {
    const root = this.roots.get(name);
    if (root === undefined) return undefined;
    if (typeof root === 'number') return this.tree(root);
    return {
      leafCount: 1,
      scan: async (visit, { select } = {}) => {
        if (select?.(0) !== false) visit(this.itemsOf(root), 0);
      },
    };
  }

  private rootOf({ value, offset, isBucket }: Item): number | Page {
    if (!isBucket || value.length < BUCKET_HEADER) throw this.damageAt(offset);
    return uint64(viewOf(value), 0) || { bytes: Uint8Array.from(value.subarray(BUCKET_HEADER)), offset: offset + BUCKET_HEADER };
  }

  /** Descends level by level. The tree is balanced, so the first page of a level tells whether it consists of leaves. */
  private async tree(root: number): Promise<Bucket> {
    let level = [this.checked(root, 0)];
    for (let depth = 0; ; depth++) {
      const offset = (level[0] as number) * this.meta.pageSize;
      if (depth > MAX_DEPTH) throw this.damageAt(offset);
      if (viewOf(await this.file.read(offset, PAGE_HEADER)).getUint16(8, true) === LEAF_PAGE) break;
      const children: number[][] = level.map(() => []);
      await this.visitPages(level, {}, (page, position) => {
        children[position] = this.childrenOf(page);
      });
      level = children.flat();
    }
    return {
      leafCount: level.length,
      scan: (visit, options = {}) => this.visitPages(level, options, (page, leaf) => visit(this.itemsOf(page), leaf)),
    };
  }

  private async visitPages(ids: readonly number[], options: ScanOptions, visit: (page: Page, position: number) => void): Promise<void> {
    const { pageSize, pageCount } = this.meta;
    const offsetOf = (position: number) => (ids[position] as number) * pageSize;
    const order = [...ids.keys()].filter(options.select ?? (() => true)).sort((a, b) => offsetOf(a) - offsetOf(b));
    const fileEnd = pageCount * pageSize;
    let window: Page = { bytes: new Uint8Array(0), offset: 0 };
    let end = 0;
    const move = async (offset: number, length: number) => {
      await options.progress?.(offset, fileEnd);
      window = { bytes: await this.file.read(offset, length), offset };
    };
    for (const [i, position] of order.entries()) {
      const offset = offsetOf(position);
      // Pages that overlap, or that two branches refer to.
      if (offset < end) throw this.damageAt(offset);
      if (offset + pageSize > window.offset + window.bytes.length) {
        let last = i;
        while (last + 1 < order.length && offsetOf(order[last + 1] as number) < offset + WINDOW_BYTES) last++;
        await move(offset, offsetOf(order[last] as number) + pageSize - offset);
      }
      const header = viewOf(window.bytes.subarray(offset - window.offset));
      const length = (header.getUint32(12, true) + 1) * pageSize;
      end = offset + length;
      if (uint64(header, 0) !== ids[position] || end > fileEnd || length > MAX_NODE_BYTES) throw this.damageAt(offset);
      if (end > window.offset + window.bytes.length) await move(offset, length);
      visit({ bytes: window.bytes.subarray(offset - window.offset, end - window.offset), offset }, position);
    }
  }

  private childrenOf(page: Page): number[] {
    const view = viewOf(page.bytes);
    const count = this.countOf(page, BRANCH_PAGE);
    if (count === 0) throw this.damageAt(page.offset);
    return Array.from({ length: count }, (_, i) => this.checked(uint64(view, PAGE_HEADER + i * ELEMENT + 8), page.offset));
  }

  private itemsOf(page: Page): Item[] {
    const { bytes, offset } = page;
    const view = viewOf(bytes);
    const count = this.countOf(page, LEAF_PAGE);
    const items: Item[] = [];
    let end = PAGE_HEADER + count * ELEMENT;
    for (let element = PAGE_HEADER; items.length < count; element += ELEMENT) {
      const keyStart = element + view.getUint32(element + 4, true);
      const valueStart = keyStart + view.getUint32(element + 8, true);
      // bbolt writes the keys and values of a page without gaps.
      if (keyStart !== end) throw this.damageAt(offset + element);
      end = valueStart + view.getUint32(element + 12, true);
      if (end > bytes.length) throw this.damageAt(offset + element);
      items.push({
        key: bytes.subarray(keyStart, valueStart),
        value: bytes.subarray(valueStart, end),
        offset: offset + valueStart,
        isBucket: (view.getUint32(element, true) & BUCKET_ELEMENT) !== 0,
      });
    }
    return items;
  }

  /** Returns the number of elements of a page that must have the given type. */
  private countOf({ bytes, offset }: Page, type: number): number {
    const view = viewOf(bytes);
    if (bytes.length < PAGE_HEADER || view.getUint16(8, true) !== type) throw this.damageAt(offset);
    const count = view.getUint16(10, true);
    if (PAGE_HEADER + count * ELEMENT > bytes.length) throw this.damageAt(offset);
    return count;
  }

  /** Returns a page id that was read at `offset`, if it can be that of a data page. */
  private checked(id: number, offset: number): number {
    if (id < 2 || id >= this.meta.pageCount) throw this.damageAt(offset);
    return id;
  }

  private damageAt(offset: number): FileError {
    return new FileError('damaged', this.file.name, offset);
  }
}

/** Returns undefined if there is no valid meta page at `offset`. */
async function readMeta(file: ReadableFile, offset: number): Promise<Meta | undefined> {
  if (offset + META_PAGE > file.size) return undefined;
  const bytes = (await file.read(offset, META_PAGE)).subarray(PAGE_HEADER);
  const view = viewOf(bytes);
  const pageSize = view.getUint32(8, true);
  const isValid = view.getUint32(0, true) === MAGIC && view.getBigUint64(META_FIELDS, true) === fnv1a(bytes.subarray(0, META_FIELDS));
  if (!isValid || !PAGE_SIZES.includes(pageSize)) return undefined;
  return { version: view.getUint32(4, true), pageSize, root: uint64(view, 16), pageCount: uint64(view, 40), transaction: uint64(view, 48) };
}

/** The 64-bit FNV-1a hash: the checksum of a meta page. */
export function fnv1a(bytes: Uint8Array): bigint {
  return bytes.reduce((hash, byte) => BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100_0000_01b3n), 0xcbf2_9ce4_8422_2325n);
}

export function viewOf({ buffer, byteOffset, byteLength }: Uint8Array): DataView {
  return new DataView(buffer, byteOffset, byteLength);
}

/** Little-endian; exact up to 2^53. */
function uint64(view: DataView, offset: number): number {
  return view.getUint32(offset, true) + view.getUint32(offset + 4, true) * 2 ** 32;
}
