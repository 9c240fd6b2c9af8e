/** English: a disk's operations and records. */

import type { EntryId, NodeId, Term } from '#raft';

export const DISK_EN = {
  stateText: (term: Term, vote: NodeId) => `term ${term}, ${vote === 0 ? 'no vote' : `vote for ${vote}`}`,
  unsyncedText: (ops: number, bytes: number) => (ops === 0 ? 'nothing' : `${ops} ${ops === 1 ? 'write' : 'writes'}, ${bytes} bytes`),
  of: (id: NodeId) => `Disk of node ${id}`,
  op: {
    create: (path: string) => `create ${path}`,
    write: (path: string, bytes: number) => `write ${bytes} bytes to ${path}`,
    truncate: (path: string) => `truncate ${path}`,
    rename: (path: string) => `rename to ${path}`,
    remove: (path: string) => `remove ${path}`,
  },
  entry: ({ term, index }: EntryId, what: string) => `${index} of term ${term}: ${what}`,
  state: (term: number, vote: NodeId, commit: number) => `term ${term}, ${vote === 0 ? 'no vote' : `vote for ${vote}`}, commit ${commit}`,
  snapshot: ({ term, index }: EntryId) => (index === 0 ? 'start of the log' : `up to ${index} of term ${term}`),
  ofRegion: (region: number, what: string) => `Region ${region}: ${what}.`,
  hex: (offset: number, bytes: number) => `${bytes} bytes at ${offset}`,
  field: { length: 'length and padding', type: 'type', crc: 'running crc', data: 'data', padding: 'padding' },
};
