/** Finds etcd's own files among the user's. They hold a cluster's keys and values, which may be secrets. */
import { openInput } from './open.ts';
import type { Source } from './source.ts';

/** Looks into archives too. Returns true if the files cannot be read. */
export function mayHoldEtcdData(sources: readonly Source[]): Promise<boolean> {
  return openInput(sources).then(
    ({ files }) => files.some(({ kind, name }) => kind === 'bbolt' || kind === 'wal' || name.endsWith('.wal')),
    () => true,
  );
}
