/** Chinese: sharing a moment, and putting it into another page. */

import type { Words } from '../catalogue.ts';
import type { SHARE_EN } from '../en/share.ts';

export const SHARE_ZH: Words<typeof SHARE_EN> = {
  title: '分享当前步骤',
  text: '该链接会打开同一次运行的同一步。',
  link: '链接',
  copy: '复制',
  copied: '已复制到剪贴板。',
  copyByHand: '请从此文本框复制链接。',
  qr: '二维码',
  qrLabel: '当前步骤的二维码',
  qrTooLong: (length, most) => `此链接有 ${length} 个字符，而手机可识别的二维码最多容纳 ${most} 个。请改为发送链接或文件。`,
  send: '发送……',
  preview: '在聊天应用中显示场景标题和预览图',
  file: '保存为文件',
  fileName: (scenario, step) => `${scenario}-${step}.flotilla.txt`,
  open: '打开文件……',
  files: {
    here: '拖入链接文件、场景文件、轨迹文件或服务器日志',
    one: '一次只能打开一个场景或轨迹。',
    unknown: 'Flotilla 无法打开此文件。支持链接、场景、轨迹和服务器日志。',
    allUnknown: (count) => `Flotilla 无法打开这 ${count} 个文件中的任何一个。支持链接、场景、轨迹和服务器日志。`,
    none: '此文件夹或归档中没有文件。',
    reading: (percent) => `正在读取……${percent}%`,
    skipped: (paths) => `已跳过：${paths.slice(0, 10).join('、')}${paths.length > 10 ? ` 等 ${paths.length} 个文件` : ''}。`,
  },
  long: (length) => `${length} 个字符：部分邮件和聊天应用会截断这么长的链接。请改为发送文件。`,
  panel: (name) => `打开时显示“${name}”面板`,
  language: (name) => `以${name}打开，忽略浏览器的语言设置`,
  notes: '包含演讲者备注',
  tooLong: (length, most) => `此次运行需要 ${length} 个字符，而链接最多容纳 ${most} 个。请改在“文件与导出”中保存为轨迹。`,
  embed: '嵌入',
  embedText: '将当前步骤嵌入其他网页。嵌入的页面不保存任何数据，也不会自动播放。',
  embedCode: 'HTML 代码',
  oembed: 'oEmbed',
  oembedCode: 'oEmbed 响应（JSON）',
  embedTitle: (scenario) => `Flotilla：${scenario}`,
  kept: '当前运行未受影响。',
  frame: { open: '在 Flotilla 中打开', label: 'Flotilla 的一次运行', step: '步骤' },
};
