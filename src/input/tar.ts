/** Lists a tar archive. This file finds the headers, so that entries keep random access; modern-tar interprets them (ustar, pax, GNU). */
import { unpackTar } from 'modern-tar';
import { type Content, concat, piecesOf, rangeContent, readRange } from './content.ts';
import { type InputCause, InputError } from './problem.ts';

/** A file in an archive, or the reason why it is left out. `open` takes the path to use in errors. */
export type ArchiveEntry = { readonly name: string } & (
  | { open(path: string): Promise<Content> }
  | { readonly cause: InputCause }
  | { readonly isFolder: true }
);

const BLOCK = 512;
const SIZE = [124, 136] as const;
const CHECKSUM = [148, 156] as const;
const TYPE = 156;
/** Type flags of headers that describe the next entry: pax, global pax, GNU long name and GNU long link. */
const EXTENSIONS = 'xgLK';
const REGULAR_FILES = '07\0';
const EXTENSION_BYTES = 1_048_576;

/** Recognises a header by its checksum, because archives older than POSIX have no magic. */
export function isTarHeader(bytes: Uint8Array): boolean {
  if (bytes.length < BLOCK) return false;
  const sum = bytes.subarray(0, BLOCK).reduce((total, byte, at) => total + (at >= CHECKSUM[0] && at < CHECKSUM[1] ? 0x20 : byte), 0);
  return octal(bytes, CHECKSUM) === sum;
}

function octal(header: Uint8Array, [from, to]: readonly [number, number]): number {
  const digits = /^ *([0-7]+)[ \0]*$/.exec(String.fromCharCode(...header.subarray(from, to)))?.[1];
  return digits === undefined ? Number.NaN : Number.parseInt(digits, 8);
}

const padded = (size: number): number => Math.ceil(size / BLOCK) * BLOCK;

export async function* tarEntries(path: string, archive: Content): AsyncGenerator<ArchiveEntry> {
  let offset = 0;
  for (;;) {
    const headers = await headersAt(path, archive, offset);
    if (headers === undefined) break;
    const [entry] = await unpackTar(headers).catch(() => []);
    if (entry === undefined || !Number.isSafeInteger(entry.header.size) || entry.header.size < 0)
      throw new InputError(path, { code: 'damaged' });
    const { name, size, type, pax = {} } = entry.header;
    const start = offset + headers.length;
    const flag = String.fromCharCode(headers[headers.length - BLOCK + TYPE] ?? 0);
    const isSparse = Object.keys(pax).some((key) => key.startsWith('GNU.sparse.'));
    if (type === 'directory') yield { name, isFolder: true };
    else if (isSparse || !REGULAR_FILES.includes(flag)) yield { name: pax['GNU.sparse.name'] ?? name, cause: { code: 'special' } };
    else yield { name, open: async (entryPath) => rangeContent(entryPath, archive, start, size) };
    offset = start + padded(size);
  }
  // Reading a compressed archive to its end verifies its checksum.
  if (!archive.isSeekable) for await (const _ of piecesOf(archive, offset));
}

/** The header of the next entry with the extension headers before it, or undefined at the end marker. */
async function headersAt(path: string, archive: Content, offset: number): Promise<Uint8Array | undefined> {
  const blocks: Uint8Array[] = [];
  for (let length = 0; length <= EXTENSION_BYTES;) {
    const header = await readRange(archive, offset + length, BLOCK);
    if (header.length < BLOCK) throw new InputError(path, { code: 'cut' });
    if (header.every((byte) => byte === 0)) return undefined;
    if (!isTarHeader(header)) break;
    if (!EXTENSIONS.includes(String.fromCharCode(header[TYPE] ?? 0))) return concat([...blocks, header]);
    const size = padded(octal(header, SIZE));
    if (!(size <= EXTENSION_BYTES)) break;
    blocks.push(header, await readRange(archive, offset + length + BLOCK, size));
    length += BLOCK + size;
  }
  throw new InputError(path, { code: 'damaged' });
}
