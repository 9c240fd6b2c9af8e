/** Chinese: the copies of opened files. */
import type { Words } from '#view/text';
import type { KEPT_FILES_EN } from './en.ts';

export const KEPT_FILES_ZH: Words<typeof KEPT_FILES_EN> = {
  privacy: '任何内容都不会离开浏览器。',
  about: (mebibytes, sets, hours) =>
    `为便于重新加载，此浏览器会保留最近 ${sets} 组文件的副本，每组最多 ${mebibytes} MiB。副本会在 ${hours} 小时后你首次访问时删除。`,
  remove: '删除副本',
  removed: '副本已删除。',
  notKept: (mebibytes) =>
    `浏览器没有保留这些文件的副本，因为它们包含 etcd 的数据、超过 ${mebibytes} MiB，或者无法存储。重新加载后请再次打开它们。`,
};
