/** Returns the sorted names of the IndexedDB databases that begin with `prefix`. */
export async function listDatabases(prefix: string): Promise<readonly string[]> {
  const all = await indexedDB.databases();
  return all.flatMap(({ name }) => (name?.startsWith(prefix) ? [name] : [])).sort();
}
