/** Writes POSIX ustar archives, synchronously and reproducibly. `#input` reads them. */

const BLOCK = 512;

/** Offsets of a header's fields; numbers are octal text. */
const FIELD = {
  name: [0, 100],
  mode: [100, 8],
  uid: [108, 8],
  gid: [116, 8],
  size: [124, 12],
  time: [136, 12],
  checksum: [148, 8],
  type: [156, 1],
  magic: [257, 8],
} as const;

/** Paths of at most 100 ASCII characters. The same files give the same bytes. */
export function writeTar(files: readonly { readonly path: string; readonly bytes: Uint8Array }[]): Blob {
  const parts = files.flatMap(({ path, bytes }) => [header(path, bytes.length), bytes, new Uint8Array(paddingOf(bytes.length))]);
  return new Blob([...parts, new Uint8Array(2 * BLOCK)] as BlobPart[], { type: 'application/x-tar' });
}

function header(path: string, size: number): Uint8Array {
  const head = new Uint8Array(BLOCK);
  const put = ([at, length]: readonly [number, number], value: string) => {
    for (let i = 0; i < Math.min(length, value.length); i += 1) head[at + i] = value.charCodeAt(i);
  };
  const number = (field: readonly [number, number], value: number) => put(field, value.toString(8).padStart(field[1] - 1, '0'));
  put(FIELD.name, path);
  number(FIELD.mode, 0o600);
  number(FIELD.uid, 0);
  number(FIELD.gid, 0);
  number(FIELD.size, size);
  number(FIELD.time, 0);
  put(FIELD.type, '0');
  put(FIELD.magic, 'ustar\0' + '00');
  put(FIELD.checksum, `${checksumOf(head).toString(8).padStart(6, '0')}\0 `);
  return head;
}

/** The sum of all bytes, with the field itself counted as spaces. */
function checksumOf(head: Uint8Array): number {
  const [from, length] = FIELD.checksum;
  return head.reduce((sum, byte, i) => sum + (i >= from && i < from + length ? 0x20 : byte), 0);
}

function paddingOf(size: number): number {
  return (BLOCK - (size % BLOCK)) % BLOCK;
}
