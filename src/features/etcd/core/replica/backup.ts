/** The file that `etcdctl snapshot save` writes in a terminal. It stands for etcd's database file and never leaves the simulation. */
import { crc32c } from '#wal';

interface Backup {
  /** The encoded replica. */
  readonly state: Uint8Array;
  /** The size of the member's database file, in bytes. */
  readonly size: number;
}

/** The checksum of the rest of the file (4 bytes), then the size (8 bytes). */
const HEADER = 12;

export function encodeBackup({ state, size }: Backup): Uint8Array {
  const file = new Uint8Array(HEADER + state.length);
  const view = new DataView(file.buffer);
  file.set(state, HEADER);
  view.setFloat64(4, size);
  view.setUint32(0, crc32c(0, file, 4, file.length));
  return file;
}

/** Undefined if the file is not an intact backup. */
export function decodeBackup(file: Uint8Array): (Backup & { readonly hash: number }) | undefined {
  if (file.length <= HEADER) return undefined;
  const view = new DataView(file.buffer, file.byteOffset);
  const hash = view.getUint32(0);
  return hash === crc32c(0, file, 4, file.length) >>> 0 ? { state: file.subarray(HEADER), size: view.getFloat64(4), hash } : undefined;
}
