/**
 * Lists a zip archive by its central directory (PKWARE APPNOTE 4.3), Zip64 included. Streaming readers guess where an entry
 * ends when its size follows the data, as macOS writes it, and give no random access.
 */
import { type Content, type Context, chargeUnpacked, hasMagic, rangeContent, readRange, viewOf } from './content.ts';
import { deflatedContent } from './inflate.ts';
import { type InputCause, InputError } from './problem.ts';
import type { ArchiveEntry } from './tar.ts';

type Archive = Content & { readonly size: number };

interface ZipRecord {
  readonly name: string;
  readonly isEncrypted: boolean;
  readonly isLink: boolean;
  readonly method: number;
  readonly checksum: number;
  readonly size: number;
  readonly packedSize: number;
  readonly offset: number;
}

/** The lengths of the fixed parts of the records. */
const LENGTH = { local: 30, central: 46, end: 22, locator64: 20, end64: 56 } as const;
const LONGEST_COMMENT = 65_535;
const DIRECTORY_BYTES = 67_108_864;
/** A field with this value has its real value in the Zip64 extra field. */
const IN_ZIP64 = 0xffff_ffff;
const EXTRA = { zip64: 0x0001, unicodePath: 0x7075 } as const;
const STORED = 0;
const DEFLATED = 8;
const OTHER_METHODS: Readonly<Record<number, string>> = { 9: 'Deflate64', 12: 'bzip2', 14: 'LZMA', 93: 'zstd', 95: 'xz' };
const CP437_LETTERS = 'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑ';

export function isZip(head: Uint8Array): boolean {
  return hasMagic(head, 'PK\x03\x04') || hasMagic(head, 'PK\x05\x06');
}

/** Returns undefined for an office document, which is a zip archive only technically, unless `opensOffice` is set. */
export async function zipEntries(
  path: string,
  archive: Archive,
  context: Context,
  opensOffice: boolean,
): Promise<readonly ArchiveEntry[] | undefined> {
  const records = await readDirectory(path, archive).catch((error: unknown) => {
    // A DataView throws RangeError where a record points outside the archive.
    throw error instanceof RangeError ? new InputError(path, { code: 'damaged' }) : error;
  });
  if (!opensOffice && records.some(({ name }) => name === '[Content_Types].xml' || name === 'META-INF/manifest.xml')) return undefined;
  const unpacked = records.reduce((sum, { method, size }) => sum + (method === DEFLATED ? size : 0), 0);
  chargeUnpacked(path, unpacked, context);
  return records.map((record) => {
    const { name } = record;
    if (name.endsWith('/')) return { name, isFolder: true };
    const cause = refusalOf(record);
    return cause === undefined ? { name, open: (entryPath) => contentOf(entryPath, archive, record, context) } : { name, cause };
  });
}

function refusalOf({ isEncrypted, isLink, method }: ZipRecord): InputCause | undefined {
  if (isEncrypted) return { code: 'encrypted' };
  if (isLink) return { code: 'special' };
  if (method === STORED || method === DEFLATED) return undefined;
  return { code: 'unsupported', format: OTHER_METHODS[method] ?? `zip method ${method}` };
}

async function contentOf(path: string, archive: Archive, record: ZipRecord, context: Context): Promise<Content> {
  const header = await readRange(archive, record.offset, LENGTH.local);
  if (header.length < LENGTH.local || !hasMagic(header, 'PK\x03\x04')) throw new InputError(path, { code: 'damaged' });
  const start = record.offset + LENGTH.local + viewOf(header).getUint16(26, true) + viewOf(header).getUint16(28, true);
  const packed = rangeContent(path, archive, start, record.packedSize);
  return record.method === STORED ? packed : deflatedContent(path, packed, record.size, record.checksum, context);
}

async function readDirectory(path: string, archive: Archive): Promise<readonly ZipRecord[]> {
  const tailLength = Math.min(archive.size, LENGTH.locator64 + LENGTH.end + LONGEST_COMMENT);
  const tail = await readRange(archive, archive.size - tailLength, tailLength);
  const end = tail.findLastIndex((byte, at) => byte === 0x50 && at + LENGTH.end <= tail.length && hasMagic(tail, 'PK\x05\x06', at));
  if (end < 0) throw new InputError(path, { code: 'cut' });
  let [length, offset] = [viewOf(tail).getUint32(end + 12, true), viewOf(tail).getUint32(end + 16, true)];
  if (hasMagic(tail, 'PK\x06\x07', end - LENGTH.locator64)) {
    const end64 = viewOf(await readRange(archive, uint64(viewOf(tail), end - LENGTH.locator64 + 8), LENGTH.end64));
    [length, offset] = [uint64(end64, 40), uint64(end64, 48)];
  }
  if (length > DIRECTORY_BYTES || offset + length > archive.size) throw new InputError(path, { code: 'damaged' });
  const directory = await readRange(archive, offset, length);
  const records: ZipRecord[] = [];
  for (let at = 0; at < directory.length; ) {
    if (!hasMagic(directory, 'PK\x01\x02', at)) throw new InputError(path, { code: 'damaged' });
    const [record, recordLength] = recordOf(directory.subarray(at));
    records.push(record);
    at += recordLength;
  }
  return records;
}

/** The first record in `bytes`, and its length. */
function recordOf(bytes: Uint8Array): readonly [ZipRecord, number] {
  const view = viewOf(bytes);
  const nameEnd = LENGTH.central + view.getUint16(28, true);
  const extraEnd = nameEnd + view.getUint16(30, true);
  const extras = new Map<number, Uint8Array>();
  for (let at = nameEnd; at + 4 <= extraEnd; at += 4 + view.getUint16(at + 2, true)) {
    extras.set(view.getUint16(at, true), bytes.subarray(at + 4, at + 4 + view.getUint16(at + 2, true)));
  }
  const zip64 = viewOf(extras.get(EXTRA.zip64) ?? bytes.subarray(0, 0));
  let wideFields = 0;
  const field = (at: number) => (view.getUint32(at, true) === IN_ZIP64 ? uint64(zip64, 8 * wideFields++) : view.getUint32(at, true));
  const record = {
    // Windows PowerShell separates folders with backslashes.
    name: decodeName(extras.get(EXTRA.unicodePath)?.subarray(5) ?? bytes.subarray(LENGTH.central, nameEnd)).replaceAll('\\', '/'),
    isEncrypted: (view.getUint16(8, true) & 1) !== 0,
    // The high half of the external attributes holds the Unix file mode.
    isLink: view.getUint16(40, true) >> 12 === 0o12,
    method: view.getUint16(10, true),
    checksum: view.getUint32(16, true),
    size: field(24),
    packedSize: field(20),
    offset: field(42),
  };
  return [record, extraEnd + view.getUint16(32, true)];
}

function uint64(view: DataView, at: number): number {
  return Number(view.getBigUint64(at, true));
}

/** macOS writes UTF-8 without declaring it. Windows writes the system's code page: GBK in China, 437 or 850 in the West. */
function decodeName(bytes: Uint8Array): string {
  const latin1 = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  const isLikeGbk = /^(?:[ -~]|[\xa1-\xf7][\xa1-\xfe])*$/.test(latin1);
  for (const encoding of isLikeGbk ? (['utf-8', 'gbk'] as const) : (['utf-8'] as const)) {
    try {
      return new TextDecoder(encoding, { fatal: true }).decode(bytes).normalize();
    } catch {
      // Tries the next encoding.
    }
  }
  return latin1.replace(/[\x80-\xff]/g, (byte) => CP437_LETTERS[byte.charCodeAt(0) - 0x80] ?? '_');
}
