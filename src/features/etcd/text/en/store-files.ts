/** English: the store in a real etcd's database or snapshot file. */

export const count = (number: number) => number.toLocaleString('en-US');

export const STORE_FILES_EN = {
  snapshot: 'Snapshot of a real etcd',
  database: 'Database of a real etcd',
  close: 'Close the file',
  cancel: 'Cancel',
  stage: { unpacking: 'Unpacking…', database: 'Reading the database…', log: 'Reading the log…', replay: 'Applying entries…' },
  skipped: (names: string) => `Not read: ${names}.`,

  facts: 'Database file',
  size: 'Size',
  revision: 'Revision',
  compacted: 'Compacted up to',
  never: 'never compacted',
  records: 'Stored changes',
  consistentIndex: 'Consistent index',
  version: 'Cluster version',
  checksum: 'SHA-256 checksum',
  verified: 'verified',
  noChecksum: 'none in this file',
  members: 'Members',
  learner: 'learner',
  alarms: 'Alarms',
  leases: (number: number) => `Leases: ${count(number)}`,
  lease: (id: string, ttl: number) => `${id}, TTL ${ttl} s`,
  moreLeases: (number: number) => `and ${count(number)} more`,

  keys: (revision: number) => `Keys at revision ${revision}`,
  prefix: 'Prefix',
  compactedRevisions: 'Earlier revisions were compacted.',
  badRevision: (oldest: number, newest: number) =>
    `Enter a revision from ${oldest} to ${newest}.${oldest > 1 ? ' Earlier revisions were compacted.' : ''}`,
  searching: 'Reading keys…',
  noKeys: 'No keys.',
  shown: (from: number, to: number, total: number) =>
    to - from + 1 === total ? `${count(total)} ${total === 1 ? 'key' : 'keys'}` : `Keys ${count(from)} to ${count(to)} of ${count(total)}`,
  previous: 'Previous keys',
  next: 'Next keys',
  columns: { key: 'Key', value: 'Value', created: 'Created', modified: 'Modified', version: 'Version', lease: 'Lease' },
  cut: (shown: string, size: string) => `The first ${shown} of ${size}.`,

  replayed: (index: number) => `The database contains the entries up to ${index}. Later entries were applied to it.`,
  applied: (index: number) => `The database already contains all entries up to ${index}.`,
  unknownAt: (index: number) =>
    `The store after entry ${index} is unknown: the database does not record which entry made which revision. The newest keys are shown.`,
  shortened: (index: number) => `Entries before ${index} were left out to save memory.`,
  damagedMeta: 'One of the database’s two meta pages is damaged. As in etcd, the other is used; the last transaction may be missing.',
  linkWithoutDatabase: 'The link contains the log, but not the database.',
  /** `first`, `last`: entries of the log. `index`: the database's consistent index. */
  limitation: {
    middle: (first: number) => `This log starts at entry ${first}, so the store is unknown. Open it together with member/snap/db.`,
    restored: () =>
      'This member was restored from a snapshot, so the log alone does not determine the store. Open it together with member/snap/db.',
    gap: (first: number, _last: number, index: number) =>
      `The database ends at entry ${index} and the log starts at entry ${first}, so the newest store is unknown. The keys are those of the database.`,
    ahead: (_first: number, last: number, index: number) =>
      `The database contains entries up to ${index}, but the log ends at entry ${last}. The keys are those of the database.`,
    foreign: () => 'The database does not belong to this log. The keys are those of the database.',
    'too-many-keys': (_first: number, _last: number, index: number) =>
      `The entries after ${index} use too many keys to be replayed. The keys are those of the database, without these entries.`,
  },
};
