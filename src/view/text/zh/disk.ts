/** Chinese: the disk panel. */

import type { Words } from '../catalogue.ts';
import type { DISK_EN } from '../en/disk.ts';
import { whole } from '../whole.ts';
import { entry } from './words.ts';

export const DISK_ZH: Words<typeof DISK_EN> = {
  stateText: (term, vote) => `任期 ${term}，${vote === 0 ? '未投票' : `投给 ${vote}`}`,
  unsyncedText: (ops, bytes) => (ops === 0 ? '无' : `${ops} 次写入，${bytes} 字节`),
  title: '磁盘',
  node: '节点',
  of: (id) => `节点 ${id} 的磁盘`,
  never: '该节点尚未启动，磁盘为空。',
  whilePaused: '暂停后可查看磁盘内容。',
  safe: '所有写入均已持久化：此时断电不会丢失数据。',
  atRisk: (ops) => `此刻断电会丢失页缓存中的 ${ops} 次写入：`,
  op: {
    create: (path) => `创建 ${path}`,
    write: (path, bytes) => `向 ${path} 写入 ${bytes} 字节`,
    truncate: (path) => `截断 ${path}`,
    rename: (path) => `重命名为 ${path}`,
    remove: (path) => `删除 ${path}`,
  },
  bytes: (size) => `${whole(size)} 字节`,
  onlyCached: '仅在页缓存',
  broken: (why) => `无法继续读取：${why}`,
  columns: { place: '偏移', record: '记录', says: '内容', where: '存储位置' },
  durable: '已落盘',
  cached: '缓存中',
  record: { metadata: '元数据', entry: '条目', state: '状态', crc: 'crc', snapshot: '快照', batch: '批次' },
  entry: (id, what) => `${entry(id)}：${what}`,
  state: (term, vote, commit) => `任期 ${term}，${vote === 0 ? '未投票' : `投给 ${vote}`}，提交 ${commit}`,
  snapshot: (id) => (id.index === 0 ? '日志开头' : `截至${entry(id)}`),
  ofRegion: (region, what) => `Region ${region}：${what}。`,
  metadata: '节点 ID 和集群 ID',
  crcOf: '上一段的校验和',
  hex: (offset, bytes) => `${offset} 处的 ${bytes} 字节`,
  field: { length: '长度与填充', type: '类型', crc: '累计 crc', data: '数据', padding: '填充' },
};
