/** Chinese: the store in a real etcd's database or snapshot file. */
import type { Words } from '#view/text';
import { count, type STORE_FILES_EN } from '../en/store-files.ts';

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
  compactedRevisions: '更早的修订版本已被压缩。',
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
