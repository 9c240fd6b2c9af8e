/** Chinese: the copies of opened files. */
import type { Words } from '#view/text';
import type { KEPT_FILES_EN } from './en.ts';

export const KEPT_FILES_ZH: Words<typeof KEPT_FILES_EN> = {
  privacy: '任何内容都不会离开浏览器。',
  about: (mebibytes, sets, hours) => `为便于重新加载，此浏览器会将最近 ${sets} 组文件的副本保留 ${hours} 小时，每组最多 ${mebibytes} MiB。`,
  remove: '删除副本',
  removed: '副本已删除。',
  notKept: (mebibytes) => `这些文件超过 ${mebibytes} MiB，或浏览器拒绝保留副本。重新加载后请再次打开它们。`,
};
