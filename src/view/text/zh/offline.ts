/** Chinese: a newer version of the page. */

import type { Words } from '../catalogue.ts';
import type { OFFLINE_EN } from '../en/offline.ts';

export const OFFLINE_ZH: Words<typeof OFFLINE_EN> = {
  updateReady: '有新版本可用。',
  updateWayOn: '只有在你选择后才会加载，当前运行会保留。',
  loadUpdate: '加载新版本',
  later: '以后再说',
};
