/** The inside of a node as a view of the stage, and where each part of it is in the source. */
import type { Feature } from '#ui/feature.ts';

export const INSIDE_NODE = {
  id: 'inside-node',
  title: { en: 'Source', zh: '源代码' },
  about: { en: 'Where each part of a node is in the source code', zh: '节点的各个部分在源代码中的位置' },
  icon: 'M7 5 2 10l5 5M13 5l5 5-5 5',
  searchEntries: async () => (await import('./ui/search-entries.ts')).SEARCH_ENTRIES,
  dock: 'right',
  view: {
    name: 'inside',
    title: { en: 'Inside', zh: '节点内部' },
    icon: 'M8.500 3a5.500 5.500 0 1 0 .01 0ZM12.500 12.500 17 17M6.500 6.500h4v4h-4z',
    withLogs: false,
  },
} as const satisfies Feature;
