/** English: etcd clusters. */
const WAY: Readonly<Record<string, string>> = {
  asked: 'was contacted',
  answered: 'responded',
  unreachable: 'is unreachable',
  silent: 'did not respond',
};

export const ETCD_EN = {
  title: 'An etcd server on every node',
  none: 'The nodes in this run have only a Raft core and a small key-value store. In an etcd cluster, each node runs a full etcd server and accepts etcdctl commands.',
  open: 'Open an etcd cluster',
  members: 'Members',
  member: (id: number, isLeader: boolean) => (isLeader ? `n${id}, leader` : `n${id}`),

  workbench: 'etcd terminals and store',
  terminal: (id: number) => `Terminal on n${id}`,
  input: (id: number) => `Command on n${id}`,
  first: 'Type a command, for example:',
  examples: ['etcdctl put city Berlin', 'etcdctl get --prefix ""', 'etcdctl watch city', 'etcdctl endpoint status --cluster -w table'],
  examplesWhileDown: ['etcd', 'etcd --help', 'ls'],
  inputHint: 'The running command reads this line. Enter also sends an empty line; Ctrl-C ends the command.',
  send: 'Send',
  hint: 'Tab completes, ↑ recalls earlier commands, Shift+Enter adds a line. Lines that start with < are standard input.',
  unfold: (hidden: number) => `Show ${hidden === 1 ? '1 more column' : `${hidden} more columns`} (the same in all rows)`,
  fold: 'Hide the columns that are the same in all rows',
  run: 'Run',
  interrupt: 'Ctrl-C',
  interruptMeans: 'Interrupt the running command',
  waitsForPlay: 'waits for Play',
  running: (count: number) => (count === 1 ? 'a command is running' : `${count} commands are running`),
  printedBy: (line: string) => `from ${line}:`,
  exit: (code: string) => `exit code ${code}`,
  restart: 'The node crashed, and its commands ended.',
  memberLog: {
    toggle: 'Log',
    title: (id: number) => `Server log of n${id}`,
    analyse: 'Analyse these logs',
    key: (pairs: readonly string[]) => `Member IDs: ${pairs.join(', ')}`,
    failed: 'Log analysis could not be loaded. Check the connection and reload the page.',
    empty: (id: number) => `No etcd has run on n${id} yet.`,
    older: (count: number) => `${count === 1 ? 'One older line is' : `${count} older lines are`} not shown. The analysis reads all.`,
  },

  store: (id: number, revision: number) => `Store of n${id} at revision ${revision}`,
  noStore: (id: number) => `No etcd runs on n${id}, so it has no store to show. Its terminal still works.`,
  storeMeans: 'Each write creates a revision. Each key gets a row.',
  noKeys: 'No keys yet.',
  older: (count: number) => (count === 1 ? 'One older revision is not shown.' : `${count} older revisions are not shown.`),
  moreKeys: (count: number) => (count === 1 ? 'One more key is not shown.' : `${count} more keys are not shown.`),
  revision: (revision: number) => `Revision ${revision}`,
  reads: (revision: number) => `Read at revision ${revision}:`,
  refused: (revision: number) => `A read at revision ${revision} fails: the revision has been compacted.`,
  empty: 'no keys',
  wrote: (key: string, value: string, revision: number) => `Revision ${revision}: put ${key} = ${value}`,
  deleted: (key: string, revision: number) => `Revision ${revision}: deleted ${key}`,
  forgotten: 'removed by compaction',
  compacted: 'compacted',
  revisions: 'revision',
  at: (ids: string) => `${ids} is at this revision`,
  watch: (id: number, key: string, revision: number) => `n${id} watches ${key === '' ? '' : `${key} `}from revision ${revision}`,
  canceled: (watch: string) => `${watch}: too old`,

  recovery: 'Recovery',
  recovered: {
    restore: (revision: number) => `Restored from a backup at revision ${revision}.`,
    'force-new-cluster': (revision: number) => `Forced into a new cluster at revision ${revision}.`,
  },
  lost: (count: number) =>
    count === 0
      ? 'No acknowledged write was lost.'
      : count === 1
        ? '1 acknowledged write was lost:'
        : `${count} acknowledged writes were lost:`,
  moreLost: (count: number) => `… and ${count} more`,
  lostMeans: 'This does not violate Raft. Its guarantees hold within one cluster, and the operator has started a new one.',

  database: 'Database file',
  size: (inUse: string, free: string, quota: string) => `${inUse} in use, ${free} reusable, quota ${quota}`,
  alarm: (names: string) => `Alarm ${names}: all members reject writes until it is disarmed.`,
  leases: 'Leases',
  lease: (id: string, ttl: number) => `Lease ${id}, TTL ${ttl} s`,
  left: (seconds: number, leader: number) => `${seconds} s left (leader n${leader})`,
  deadline: {
    ahead: (seconds: string) => `original deadline in ${seconds} s`,
    passed: (seconds: string) => `original deadline ${seconds} s ago`,
  },
  leaseFor: (ttl: number) => `${ttl} s lease:`,
  expired: 'expired',
  leaseExpired: 'lease expired',
  notCounted: 'no leader tracks its TTL',
  leaseOf: (keys: string) => (keys === '' ? 'No keys' : keys),
  real: 'Export to a real etcd',
  realMeans: 'The data directories of all members. etcd 3.4 or later starts from them with the same keys, values and revisions.',
  download: 'Download data directories',
  noReal: 'A real etcd cannot start from this log: it changes several members at once, or its beginning is missing.',
  commands: 'Extract the archive, change to its directory, and start the members:',
  leftOut: 'Not supported here: users and roles, TLS, the v2 API, make-mirror, downgrade, the gRPC proxy and etcdctl check.',
  /** The members that a client has tried, for screen readers. */
  way: (tries: readonly { readonly node: number; readonly number: number; readonly state: string }[], speaks: string, port: number) =>
    `Client using ${speaks} on port ${port}: ${tries.map(({ node, state }) => `node ${node} ${WAY[state] ?? ''}`).join(', ')}.`,
};

/** Bootstrapping a cluster. */
export const FOUNDING_EN = {
  title: 'Bootstrapping and sizing a cluster',
  list: 'Static: every member starts with the addresses of all members.',
  discovery:
    'Discovery: another etcd collects addresses until the expected cluster size is reached, then gives every member the same list.',
  join: 'Runtime reconfiguration: a member is first added through a log entry. It is then started and receives the log from the leader.',
  watch: { list: 'Show static bootstrap', discovery: 'Show discovery', join: 'Show a member joining' },
  even: 'Committing an entry needs a majority. An even cluster size raises the majority without tolerating more failures: 4 members tolerate one failure, as 3 do.',
  members: 'Members',
  majority: 'Majority',
  spare: 'Failures tolerated',
};

/** The opened log of a real etcd. */
export const REAL_LOG_EN = {
  title: 'WAL of a real etcd',
  open: 'Open the files of a real etcd',
  page: {
    title: 'etcd files',
    about: 'Step through the log of a real etcd member, and browse its keys at each revision.',
    drop: 'Drop a snapshot or a data directory',
    kinds: 'A snapshot file, or a member’s data directory as a folder or an archive.',
    limits: 'Formats and limits',
    opened: 'Opened files',
    examples: 'Or open an example',
    aboutExamples: 'A real etcd server wrote these files.',
    example: {
      title: 'A restored member',
      text: 'The data directory of a member that was restored from a snapshot, and then took more writes.',
    },
    namedExample: (title: string) => `Example: ${title}`,
    noExample: 'This example could not be loaded. Check the address and the network, and reload the page.',
  },
  choose: 'Choose files',
  chooseFolder: 'Choose a folder',
  close: 'Close the log',
  proposedBy: (member: string) => `Proposed by ${member}`,
  voted: (member: string, to: string, term: number) =>
    member === to ? `In term ${term} ${member} voted for itself.` : `In term ${term} ${member} voted for ${to}.`,
  noRoles: 'One member’s log does not record who was the leader or what the other members stored.',
  copyLink: 'Copy link',
  copied: 'The link contains the whole log.',
  notCopied: 'The browser did not allow copying.',
  tooLong: 'This log is too large for a link. Save it as a file.',
  save: 'Save as file',
  refusedHere: 'This log comes from a real cluster and is read-only.',

  member: (member: string, count: number) => `Member ${member}, ${count === 1 ? 'one entry' : `${count} entries`}`,
  entry: 'Entry',
  entryAt: (index: number, term: number) => `Entry ${index}, term ${term}`,
  entries: 'Entries',
  term: 'Term',
  asks: 'Request',
  first: 'First entry',
  previous: 'Previous entry',
  next: 'Next entry',
  last: 'Last entry',

  store: (index: number, revision: number) => `Store after entry ${index}, at revision ${revision}`,
  noChange: 'This entry changes no keys.',
  uncommitted: 'The log does not show that this entry was committed. It takes effect only if a later leader had it.',
  refused: (why: string) => `The request was rejected: ${why}`,
  hasRights:
    'This cluster has users and roles. Flotilla ignores them, so writes that were denied appear as successful when it replays the log. If authentication is on, the database’s own revision is shown first.',

  asked: {
    leader: 'No-op: a new leader starts its term',
    put: (key: string, value: string) => `Put ${key} = ${value}`,
    deleteOne: (key: string) => `Delete ${key}`,
    deletePrefix: (key: string) => `Delete all keys with prefix ${key}`,
    deleteFrom: (key: string) => `Delete all keys from ${key} onward`,
    deleteRange: (key: string, end: string) => `Delete the keys in [${key}, ${end})`,
    deleteAll: 'Delete all keys',
    txn: (conditions: number, operations: number) =>
      `Transaction: ${conditions === 1 ? '1 condition' : `${conditions} conditions`}, ${operations === 1 ? '1 operation' : `${operations} operations`}`,
    compact: (revision: number) => `Compact up to revision ${revision}`,
    grant: (id: string, seconds: number) => `Grant lease ${id} for ${seconds} s`,
    revoke: (id: string) => `Revoke lease ${id}`,
    alarm: { GET: 'List alarms', ACTIVATE: 'Raise an alarm', DEACTIVATE: 'Disarm an alarm' },
    read: 'Read keys',
    members: {
      add: (id: string, urls: string) => `Add member ${id}, ${urls}`,
      learner: (id: string, urls: string) => `Add member ${id} as a learner, ${urls}`,
      remove: (id: string) => `Remove member ${id}`,
      update: (id: string, urls: string) => `Update member ${id} to ${urls}`,
      promote: (id: string) => `Promote learner ${id} to voter`,
    },
    name: (id: string, name: string) => `Member ${id} is named ${name}`,
    version: (version: string) => `Set the cluster version to ${version}`,
    rights: 'Authentication request (users and roles)',
    other: 'Other request that changes no keys',
  },

  problem: {
    'no-segment': () =>
      'None of these files is an etcd WAL segment, database or snapshot. Segments have names like 0000000000000000-0000000000000000.wal.',
    'missing-segment': (file: string) => `The segment before ${file} is missing.`,
    'two-members': (file: string) => `${file} belongs to another member or snapshot. Open one at a time.`,
    damaged: (file: string, offset: number) => `${file} is truncated or corrupt at byte ${offset}.`,
    'bad-meta': (file: string) => `${file} is corrupt: neither of its two meta pages is valid.`,
    'bad-version': (file: string) => `${file} uses a version of the bbolt format that Flotilla cannot read.`,
    truncated: (file: string, offset: number) => `${file} is incomplete: it ends after ${offset} bytes. Copy it again.`,
    'bad-checksum': (file: string) => `${file} is corrupt: its content does not match its SHA-256 checksum.`,
    'not-etcd': (file: string) => `${file} is a bbolt database, but not one of etcd: it has no “key” or “meta” bucket.`,
    empty: () => 'This log has no entries yet.',
    unreadable: () => 'The files could not be read.',
    'bad-link': () => 'The link to this log is incomplete. Copy it again.',
  },
  until: (index: number) => `Entries up to ${index} are shown.`,
};
