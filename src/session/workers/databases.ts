/** Whose databases are whose: one name per session and node, held by a lock while its tab lives. */
import { startWatchdog } from '#common';
import type { NodeId } from '#raft';
import { ChannelLock } from './channel-lock.ts';
import { heldWebLocks } from './web-lock.ts';

const PREFIX = 'flotilla/';

/** How long a deletion may take; an open connection may hold it up, and a stuck database never answers. Milliseconds. */
const DELETION_PATIENCE = 5_000;

/** Milliseconds that a tab has to say that it is alive, where there are no Web Locks. */
const ROLL_CALL_TIME = 3_000;

export interface Identity {
  readonly id: string;
  /** True: the tab had this identity before it was loaded again, so disks of that name are its own. */
  readonly returning: boolean;
  /** The tab's storage is off: a reload forgets all. */
  readonly trouble?: 'not-kept';
}

/** The name of the lock that the tab with this identity holds. */
export function lockOf(id: string): string {
  return PREFIX + id;
}

/** `rotation`: how many names before this one were given up because their databases were stuck. */
export function databaseName(identity: Identity, node: NodeId, rotation = 0): string {
  return `${PREFIX}${identity.id}/${node}${rotation === 0 ? '' : `+${rotation}`}`;
}

/** Deletes the databases of tabs that are gone. A frozen tab can be taken for gone; its nodes then write their databases again. */
export async function sweepDatabases(own: Identity): Promise<void> {
  const names = (await listNames()).filter((name) => name.startsWith(PREFIX) && sessionOf(name) !== lockOf(own.id));
  if (names.length === 0) return;
  const alive = (await heldWebLocks()) ?? (await rollCall([...new Set(names.map(sessionOf))]));
  await Promise.all(names.filter((name) => !alive.includes(sessionOf(name))).map((name) => deleteDatabase(name)));
}

/** Returns the locks whose holders answer on their channels. */
async function rollCall(locks: readonly string[]): Promise<readonly string[]> {
  const done = new AbortController();
  const answers = await Promise.all(locks.map((lock) => new ChannelLock(lock, done.signal).isHeld(ROLL_CALL_TIME)));
  done.abort();
  return locks.filter((_, index) => answers[index]);
}

/**
 * - `gone`: the database was deleted, or there was none.
 * - `refused`: the browser allows this page no databases.
 * - `failed`: the browser's storage had an error of its own, such as the end of its process.
 * - `stuck`: there was no answer in time, for example because a connection is still open.
 */
type Deletion = 'gone' | 'refused' | 'failed' | 'stuck';

/** Never rejects. It asks twice, because Chromium fails once when it finds its own store damaged, and has then deleted everything in it. */
export async function deleteDatabase(name: string, patience = DELETION_PATIENCE): Promise<Deletion> {
  const first = await tryDeleting(name, patience);
  return first === 'refused' || first === 'failed' ? tryDeleting(name, patience) : first;
}

function tryDeleting(name: string, patience: number): Promise<Deletion> {
  return new Promise((resolve) => {
    try {
      const request = indexedDB.deleteDatabase(name);
      request.onsuccess = () => resolve('gone');
      request.onerror = () => resolve(request.error?.name === 'UnknownError' ? 'failed' : 'refused');
      // The connection of a worker that was just ended goes in its own time, so `blocked` is no answer yet.
      startWatchdog(globalThis, patience, () => resolve('stuck'));
    } catch {
      resolve('refused');
    }
  });
}

/** Of all databases of this origin; none where the browser refuses to tell. */
export async function listNames(): Promise<readonly string[]> {
  // A sandboxed frame has no databases, and Chromium answers there with a second rejection that cannot be caught.
  if (globalThis.origin === 'null') return [];
  try {
    return (await indexedDB.databases()).map(({ name = '' }) => name);
  } catch {
    return [];
  }
}

function sessionOf(database: string): string {
  return database.slice(0, database.lastIndexOf('/'));
}

/** `crypto.randomUUID` exists on secure pages only. */
export function randomName(): string {
  return Array.from(crypto.getRandomValues(new Uint8Array(9)), (byte) => byte.toString(36).padStart(2, '0')).join('');
}
