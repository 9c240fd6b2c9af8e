/** The store in a real etcd's database or snapshot file, in English and Chinese. */
import type { Words } from '#view/text';

const count = (number: number) => number.toLocaleString('en-US');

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

export const STORE_FILES_ZH: Words<typeof STORE_FILES_EN> = {
  snapshot: '真实 etcd 的快照',
  database: '真实 etcd 的数据库',
  close: '关闭文件',
  cancel: '取消',
  stage: { unpacking: '正在解包…', database: '正在读取数据库…', log: '正在读取日志…', replay: '正在应用条目…' },
  skipped: (names) => `未读取：${names}。`,

  facts: '数据库文件',
  size: '大小',
  revision: '修订版本',
  compacted: '已压缩到',
  never: '从未压缩',
  records: '保存的变更数',
  consistentIndex: '一致性索引',
  version: '集群版本',
  checksum: 'SHA-256 校验和',
  verified: '已验证',
  noChecksum: '此文件不含校验和',
  members: '成员',
  learner: '学习者',
  alarms: '告警',
  leases: (number) => `租约：${count(number)} 个`,
  lease: (id, ttl) => `${id}，TTL ${ttl} 秒`,
  moreLeases: (number) => `还有 ${count(number)} 个`,

  keys: (revision) => `修订版本 ${revision} 的键`,
  prefix: '前缀',
  badRevision: (oldest, newest) => `请输入 ${oldest} 到 ${newest} 之间的修订版本。${oldest > 1 ? '更早的修订版本已被压缩。' : ''}`,
  searching: '正在读取键…',
  noKeys: '没有键。',
  shown: (from, to, total) =>
    to - from + 1 === total ? `${count(total)} 个键` : `第 ${count(from)} 至 ${count(to)} 个键，共 ${count(total)} 个`,
  previous: '上一页',
  next: '下一页',
  columns: { key: '键', value: '值', created: '创建于', modified: '修改于', version: '版本', lease: '租约' },
  cut: (shown, size) => `仅显示前 ${shown}，共 ${size}。`,

  replayed: (index) => `数据库包含到条目 ${index} 为止的内容，之后的条目已在其上重放。`,
  applied: (index) => `数据库已包含到条目 ${index} 为止的所有条目。`,
  unknownAt: (index) => `无法确定条目 ${index} 之后的存储：数据库不记录哪个条目产生了哪个修订版本。这里显示最新的键。`,
  shortened: (index) => `为节省内存，已略去条目 ${index} 之前的条目。`,
  damagedMeta: '数据库的两个元数据页中有一个已损坏。与 etcd 一样，这里使用另一个；最后一个事务可能缺失。',
  linkWithoutDatabase: '链接包含日志，但不包含数据库。',
  limitation: {
    middle: (first) => `这份日志从条目 ${first} 开始，因此无法确定存储。请连同 member/snap/db 一起打开。`,
    restored: () => '该成员是从快照恢复的，仅凭日志无法确定存储。请连同 member/snap/db 一起打开。',
    gap: (first, _last, index) => `数据库止于条目 ${index}，而日志从条目 ${first} 开始，因此无法确定最新的存储。这里显示数据库中的键。`,
    ahead: (_first, last, index) => `数据库包含到条目 ${index} 为止的内容，而日志止于条目 ${last}。这里显示数据库中的键。`,
    foreign: () => '该数据库不属于这份日志。这里显示数据库中的键。',
    'too-many-keys': (_first, _last, index) => `条目 ${index} 之后的条目涉及的键过多，无法重放。这里显示数据库中的键，不含这些条目的效果。`,
  },
};
