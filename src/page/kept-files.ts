/**
 * Copies of the logs that the user has opened, so that a reload, Back and Forward can read them again. The address holds only a
 * random id. Nothing here rejects: without a copy, a screen falls back to what its address holds.
 */
import { type IDBPDatabase, openDB } from 'idb';
import { KEPT_FILES_DATABASE } from './kept-files-database.ts';

/** The route parameter that holds the id. */
export const FILES_PARAMETER = 'files';

/** The size of one set of files, the number of sets, and their age in milliseconds. */
export const KEPT_FILES_LIMITS = { bytes: 256 * 1_048_576, sets: 5, age: 24 * 3_600_000 } as const;

const STORE = 'files';

/** The part of a `Source` of the input layer that is used here. */
interface KeptFile {
  readonly path: string;
  readonly blob?: { readonly size: number };
}

/** Ends the ids of this release, which keeps no files of etcd. Copies with other ids may hold some. */
const ID_SUFFIX = '-2';

/** An id begins with its time, so that the keys alone tell the order and the age. */
export function newFilesId(now: number = Date.now()): string {
  const random = Array.from(crypto.getRandomValues(new Uint8Array(6)), (byte) => byte.toString(36).padStart(2, '0'));
  return `${now.toString(36)}-${random.join('')}${ID_SUFFIX}`;
}

/** Returns the ids that are too old or too many. */
export function expiredIds(ids: readonly string[], now: number): readonly string[] {
  const newestFirst = ids.toSorted().reverse();
  return newestFirst.filter((id, rank) => rank >= KEPT_FILES_LIMITS.sets || !(now - Number.parseInt(id, 36) < KEPT_FILES_LIMITS.age));
}

/** Returns false if the files are too large, or the browser refuses. */
export async function keepFiles(id: string, files: readonly KeptFile[]): Promise<boolean> {
  if (files.reduce((sum, { blob }) => sum + (blob?.size ?? 0), 0) > KEPT_FILES_LIMITS.bytes) return false;
  const key = await withDatabase(async (database) => {
    const stored = await database.put(STORE, files, id);
    await deleteExpired(database);
    return stored;
  });
  return key !== undefined;
}

export function keptFiles<File extends KeptFile>(id: string): Promise<readonly File[] | undefined> {
  return withDatabase(async (database) => {
    await deleteExpired(database);
    return database.get(STORE, id);
  });
}

/** Deletes the expired copies, and returns the number of the others. */
export async function countKeptFiles(): Promise<number> {
  const count = await withDatabase(async (database) => {
    await deleteExpired(database);
    return database.count(STORE);
  });
  return count ?? 0;
}

export async function deleteKeptFiles(): Promise<void> {
  await withDatabase((database) => database.clear(STORE));
}

/** Deletes the expired copies, and those of earlier releases that are `isSecret`. */
export async function deleteOldFiles<File extends KeptFile>(isSecret: (files: readonly File[]) => Promise<boolean>): Promise<void> {
  await withDatabase(async (database) => {
    await deleteExpired(database);
    for (const id of (await database.getAllKeys(STORE)).map(String)) {
      if (!id.endsWith(ID_SUFFIX) && (await isSecret(await database.get(STORE, id)))) await database.delete(STORE, id);
    }
  });
}

async function deleteExpired(database: IDBPDatabase): Promise<void> {
  const ids = (await database.getAllKeys(STORE)).map(String);
  for (const id of expiredIds(ids, Date.now())) await database.delete(STORE, id);
}

async function withDatabase<Result>(task: (database: IDBPDatabase) => Promise<Result>): Promise<Result | undefined> {
  let database: IDBPDatabase | undefined;
  try {
    database = await openDB(KEPT_FILES_DATABASE, 1, { upgrade: (created) => void created.createObjectStore(STORE) });
    return await task(database);
  } catch {
    return undefined;
  } finally {
    database?.close();
  }
}
