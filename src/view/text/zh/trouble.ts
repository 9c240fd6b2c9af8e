/** Chinese: the short labels for faults and failures. */
import type { Words } from '../catalogue.ts';
import type { TROUBLE_EN } from '../en/trouble.ts';

export const TROUBLE_ZH: Words<typeof TROUBLE_EN> = {
  record: (record, offset) => `记录 ${record} 损坏，第 ${offset} 字节`,
  stopped: {
    'log-damaged': '日志损坏',
    'snapshot-unreadable': '快照无法读取',
    'disk-full': '磁盘已满',
    'flush-failed': '刷盘失败',
    'disk-lost': '磁盘丢失',
    'member-removed': '已被移除',
    'cannot-join': '无法加入',
    'foreign-disk': '磁盘不匹配',
    'program-failed': '程序出错',
    'assumption-broken': '发生 panic',
  },
  badge: (word, more) => (more === 0 ? word : `${word} +${more}`),
  word: {
    'clock-slow': '时钟偏慢',
    'clock-fast': '时钟偏快',
    slow: '慢磁盘',
    'fail-flush': '下次刷盘失败',
    full: '磁盘已满',
    limited: '磁盘空间受限',
    lying: '虚假 fsync',
    muted: '无快照状态报告',
    damaged: '比特翻转',
    lost: '磁盘丢失',
    'beyond-model': '超出故障模型',
  },
  chip: (text, expected) => (expected ? `${text}（符合预期）` : text),
};
