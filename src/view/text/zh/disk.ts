/** Chinese: a disk's operations and records. */

import type { Words } from '../catalogue.ts';
import type { DISK_EN } from '../en/disk.ts';
import { entry } from './words.ts';

export const DISK_ZH: Words<typeof DISK_EN> = {
  stateText: (term, vote) => `任期 ${term}，${vote === 0 ? '未投票' : `投给 ${vote}`}`,
  unsyncedText: (ops, bytes) => (ops === 0 ? '无' : `${ops} 次写入，${bytes} 字节`),
  of: (id) => `节点 ${id} 的磁盘`,
  op: {
    create: (path) => `创建 ${path}`,
    write: (path, bytes) => `向 ${path} 写入 ${bytes} 字节`,
    truncate: (path) => `截断 ${path}`,
    rename: (path) => `重命名为 ${path}`,
    remove: (path) => `删除 ${path}`,
  },
  entry: (id, what) => `${entry(id)}：${what}`,
  state: (term, vote, commit) => `任期 ${term}，${vote === 0 ? '未投票' : `投给 ${vote}`}，提交 ${commit}`,
  snapshot: (id) => (id.index === 0 ? '日志开头' : `截至${entry(id)}`),
  ofRegion: (region, what) => `Region ${region}：${what}。`,
  hex: (offset, bytes) => `${offset} 处的 ${bytes} 字节`,
  field: { length: '长度与填充', type: '类型', crc: '累计 crc', data: '数据', padding: '填充' },
};
