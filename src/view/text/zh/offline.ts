/** Chinese: the offline copy, and a newer version of the page. */

import type { Words } from '../catalogue.ts';
import type { OFFLINE_EN } from '../en/offline.ts';

export const OFFLINE_ZH: Words<typeof OFFLINE_EN> = {
  updateReady: '有新版本可用。',
  updateWayOn: '只有在你选择后才会加载，当前运行会保留。',
  loadUpdate: '加载新版本',
  search: {
    looking: '正在查找新版本…',
    none: '此站点没有更新的版本。',
    failed: '未能检查新版本，请检查网络连接。',
    uncached: '如果此站点有新版本，重新加载即可获取。',
  },
  later: '以后再说',
  saving: '正在保存以供离线使用…',
  ready: '已可离线使用。',
  notReady: '无法离线使用。',
  olderOnly: '只有之前保存的版本可以离线使用。',
  causes: {
    insecure: '浏览器只允许通过 HTTPS 或 localhost 打开的页面离线使用。',
    refused: '浏览器禁用了此页面的 Service Worker，或无法加载它。',
    storage: '浏览器的存储空间已满或被禁用。',
    network: '下载已中断，下次访问时会继续。',
  },
  hostCause: (file) => `服务器缺少或修改了文件 ${file}。`,
};
