/** A whole etcd on every node: a terminal at each, and the picture of its store. */
import type { Feature } from '#ui/feature.ts';

const ICON = 'M3 4.500h14v11H3zM5.500 8l2.500 2-2.500 2M10 12.500h4';

export const ETCD = {
  id: 'etcd',
  title: { en: 'etcd terminal', zh: 'etcd 终端' },
  icon: ICON,
  opensFiles: { en: 'Open etcd files', zh: '打开 etcd 文件' },
  screens: [
    {
      name: 'etcd-files',
      manual: 'etcd',
      title: { en: 'etcd files', zh: 'etcd 文件' },
      showsRun: false,
      listedAs: { en: 'Open the snapshot or WAL of a real etcd', zh: '打开真实 etcd 的快照或 WAL' },
      isListedLast: true,
      linkParameter: 'etcd',
      load: async () => (await import('./ui/files-screen.tsx')).FilesScreen,
    },
  ],
  dock: 'right',
  isViewOnly: true,
  exportJob: {
    title: { en: 'Data for a real etcd', zh: '用于真实 etcd 的数据' },
    load: async () => (await import('./ui/real-etcd.tsx')).RealEtcd,
  },
  option: 'etcd',
  view: { name: 'etcd', title: { en: 'etcd', zh: 'etcd' }, icon: ICON, withLogs: true },
  entry: {
    title: { en: 'etcd', zh: 'etcd' },
    about: { en: 'A cluster of etcd servers, each with a terminal', zh: '由 etcd 服务器组成的集群，每个节点都有终端' },
    preset: 'etcd-put',
  },
  forClients: { en: 'Run etcdctl and view the store', zh: '运行 etcdctl 并查看存储' },
} as const satisfies Feature;
