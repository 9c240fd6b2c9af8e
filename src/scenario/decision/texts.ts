/** The files of the folder `harm`, by path. */
export const TEXTS: Readonly<Record<string, string>> = import.meta.glob('./harm/*.raft', { query: '?raw', import: 'default', eager: true });
