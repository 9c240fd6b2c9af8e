/** The Disk view: the records of one node's write-ahead log. Its panel offers the faults of that disk. */
import type { Feature } from '#ui/feature.ts';

const ICON = 'M4 5c0-2.700 12-2.700 12 0s-12 2.700-12 0v10c0 2.700 12 2.700 12 0V5M4 10c0 2.700 12 2.700 12 0';

export const DISK_VIEW = {
  id: 'disk-view',
  title: { en: 'Disk faults', zh: '磁盘故障' },
  about: { en: 'Tear a write, flip a bit, or make fsync fail', zh: '制造不完整写入、比特翻转或 fsync 失败' },
  icon: ICON,
  dock: 'right',
  view: { name: 'disk', title: { en: 'Disk', zh: '磁盘' }, icon: ICON, withLogs: false },
} as const satisfies Feature;
