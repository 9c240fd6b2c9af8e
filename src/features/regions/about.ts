/** Many Raft groups on the same nodes: who leads where, and what they share. */
import type { Feature } from '#ui/feature.ts';

const ICON = 'M3 4h14v12H3zM3 8h14M3 12h14M8 4v12M13 4v12';

export const REGIONS = {
  id: 'regions',
  title: { en: 'Regions', zh: 'Region' },
  about: { en: 'Split, move and inspect the regions of Multi-Raft', zh: '分裂、迁移和查看 Multi-Raft 的 Region' },
  icon: ICON,
  dock: 'right',
  selects: true,
  view: { name: 'regions', title: { en: 'Regions', zh: 'Region' }, icon: ICON, withLogs: true },
  entry: {
    title: { en: 'Multi-Raft', zh: 'Multi-Raft' },
    about: { en: 'Many Raft groups on the same nodes', zh: '同一批节点上的多个 Raft 组' },
    preset: 'two-regions',
  },
} as const satisfies Feature;
