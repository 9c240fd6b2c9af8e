/** English: the disk panel. */

import type { EntryId, NodeId, Term } from '#raft';
import { whole } from '../whole.ts';

export const DISK_EN = {
  stateText: (term: Term, vote: NodeId) => `term ${term}, ${vote === 0 ? 'no vote' : `vote for ${vote}`}`,
  unsyncedText: (ops: number, bytes: number) => (ops === 0 ? 'nothing' : `${ops} ${ops === 1 ? 'write' : 'writes'}, ${bytes} bytes`),
  title: 'Disk',
  node: 'Node',
  of: (id: NodeId) => `Disk of node ${id}`,
  never: 'This node has not started yet: its disk is empty.',
  whilePaused: 'Pause to see the contents of the disk.',
  safe: 'All writes are persisted: a power failure now would lose nothing.',
  atRisk: (ops: number) => `A power failure now would lose ${ops === 1 ? 'one write' : `${ops} writes`} in the page cache:`,
  op: {
    create: (path: string) => `create ${path}`,
    write: (path: string, bytes: number) => `write ${bytes} bytes to ${path}`,
    truncate: (path: string) => `truncate ${path}`,
    rename: (path: string) => `rename to ${path}`,
    remove: (path: string) => `remove ${path}`,
  },
  bytes: (size: number) => `${whole(size)} bytes`,
  onlyCached: 'only in the page cache',
  broken: (why: string) => `Cannot read beyond this point: ${why}`,
  columns: { place: 'Offset', record: 'Record', says: 'Content', where: 'Stored' },
  durable: 'on disk',
  cached: 'cached',
  record: { metadata: 'metadata', entry: 'entry', state: 'state', crc: 'crc', snapshot: 'snapshot', batch: 'batch' },
  entry: ({ term, index }: EntryId, what: string) => `${index} of term ${term}: ${what}`,
  state: (term: number, vote: NodeId, commit: number) => `term ${term}, ${vote === 0 ? 'no vote' : `vote for ${vote}`}, commit ${commit}`,
  snapshot: ({ term, index }: EntryId) => (index === 0 ? 'start of the log' : `up to ${index} of term ${term}`),
  ofRegion: (region: number, what: string) => `Region ${region}: ${what}.`,
  metadata: 'node and cluster ID',
  crcOf: 'checksum of the previous segment',
  hex: (offset: number, bytes: number) => `${bytes} bytes at ${offset}`,
  field: { length: 'length and padding', type: 'type', crc: 'running crc', data: 'data', padding: 'padding' },
};
