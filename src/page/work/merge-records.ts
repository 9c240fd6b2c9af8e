/** Merges two records that were made from the same base. */
type Entries<T> = Readonly<Record<string, T>>;

/** Returns `existing` with the entries that `changed` has added, replaced or removed since `base`. */
export function mergeRecords<T extends string | number>(existing: Entries<T>, changed: Entries<T>, base: Entries<T>): Entries<T> {
  const isRemoved = (key: string): boolean => !(key in changed) && existing[key] === base[key];
  const kept = Object.entries(existing).filter(([key]) => !isRemoved(key));
  const written = Object.entries(changed).filter(([key, value]) => value !== base[key]);
  return Object.fromEntries([...kept, ...written]);
}
