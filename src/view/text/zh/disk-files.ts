/** Chinese: a node's directory, downloaded and loaded. */

import type { Words } from '../catalogue.ts';
import type { DISK_FILES_EN } from '../en/disk-files.ts';
import { whole } from '../whole.ts';

const kilobytes = (bytes: number) => `${whole(Math.round(bytes / 1_024))} KB`;
const count = (files: number) => `${whole(files)} 个文件`;
const left = (files: number) => (files === 0 ? '' : `已跳过日志不需要的 ${count(files)}。`);

export const DISK_FILES_ZH: Words<typeof DISK_FILES_EN> = {
  title: '文件',
  download: '下载数据目录',
  downloaded: (name) => `已保存 ${name}。其中的 wal 目录采用 etcd 的文件格式。`,
  nothing: (id) => `节点 ${id} 尚未写入任何文件。`,
  loadDirectory: '加载目录…',
  loadFiles: '加载文件或归档…',
  drop: (id) => `也可拖放到此处，以替换节点 ${id} 的磁盘。`,
  mustBeDown: (id) => `请先让节点 ${id} 宕机：无法替换运行中节点的磁盘。`,
  isLost: (id) => `节点 ${id} 的磁盘已丢失。请改为添加新节点。`,
  reading: '读取中…',
  loaded: (id, files, leftOut) => `已加载 ${count(files)}作为节点 ${id} 的磁盘。${left(leftOut)}重启该节点即可从中恢复。`,
  loadedOne: (id, leftOut) => `已加载 1 个文件作为节点 ${id} 的磁盘。${left(leftOut)}重启该节点即可从中恢复。`,
  problem: {
    'no-log': () => '这些文件都不是 WAL 段。段文件名形如 0000000000000000-0000000000000000.wal。',
    'too-many': (detail, limits) => `共有 ${detail} 个段和快照，而一次运行最多容纳 ${limits.diskFiles} 个。`,
    twice: (detail) => `${detail} 出现了两次。请选择一个成员的目录。`,
    'bad-path': (detail) => `${detail} 的路径指向其目录之外，未加载任何文件。`,
    'file-too-large': (detail, limits) => `${detail} 超过了单个文件的上限 ${kilobytes(limits.diskFileBytes)}。`,
    'all-too-large': (_detail, limits) => `这些文件连同末尾的零合计大于 ${kilobytes(limits.diskFilesBytes)}。`,
    'too-much': (_detail, limits) => `这些文件合计超过了运行及其链接可容纳的上限 ${kilobytes(limits.loadedBytes)}。`,
    'bad-archive': (detail) => `${detail} 不是归档文件，或已损坏。`,
    unreadable: () => '浏览器无法读取这些文件。',
  },
};
