/** The state that a node finds on its disk at the start of a run with given logs. */
import type { Index } from '#raft';
import type { Disk } from '#wal';
import type { Store } from './journal.ts';
import { encodeNamedEntry, encodeRequest } from './key-value.ts';
import type { GivenDisk } from './protocol.ts';

const WRITE = /^([^\s=←<:]+)\s*(?:=|←|<-|:=)\s*(.+)$/;

/** A command such as `x=1` becomes a write. Any other entry only has a name, which may be empty; unlike a leader's no-op, it has data. */
export function encodeGivenEntry(index: Index, call: number, command = ''): Uint8Array {
  const [, key, value] = WRITE.exec(command) ?? [];
  if (key === undefined || value === undefined) return encodeNamedEntry(command);
  return encodeRequest({ client: 0, seq: index, call, op: { type: 'put', key, value } });
}

/** Creates the node's WAL and makes the state durable in it. */
export function writeGivenDisk(disk: Disk, store: Store, { hardState, entries }: GivenDisk): void {
  const found = store.open();
  if (found.ok) found.journal.save(hardState.term === 0 ? undefined : hardState, entries, undefined);
  disk.sync();
}
