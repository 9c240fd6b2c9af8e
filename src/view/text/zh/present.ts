/** Chinese: presenting to a room, and the window of who presents. */

import type { Words } from '../catalogue.ts';
import type { PRESENT_EN } from '../en/present.ts';

export const PRESENT_ZH: Words<typeof PRESENT_EN> = {
  label: '演示',
  controls: '演示控制',
  leave: '退出（Esc）',
  next: '下一场景（→，Page down）',
  previous: '上一场景（←，Page up）',
  event: '下一个事件（↓）',
  first: '从第一个场景开始（F5）',
  reset: '重置当前场景（R）',
  blank: '黑屏（.）',
  ink: '画笔（I）',
  inkLabel: '屏幕批注',
  qr: '当前步骤的二维码（Q）',
  contrast: '投影配色（O）',
  speaker: '演讲者窗口（N）',
  laser: '按住 Ctrl 使用激光笔。',
  beat: (number, all) => `场景 ${number}/${all}`,
  part: (number, all) => `第 ${number} 部分，共 ${all} 部分`,
  unnamed: (step) => `第 ${step} 步`,
  dark: '已黑屏。按 . 继续。',
  noFullScreen: '浏览器不允许全屏。请尝试浏览器自带的全屏命令（F11）。',
  noPopup: '浏览器拦截了演讲者窗口。',

  fingers: '是哪个节点？请用手指比出它的编号。',
  answer: '答案：',
  nodes: (numbers) => `节点 ${numbers}`,
  nextLesson: (title) => `下一课：${title}`,
  lessonEnd: '本课结束',
  card: {
    title: '投票卡',
    choose: '请点选答案。',
    hold: '请举起手机。再次点击可重新选择。',
    offer: '扫码后点选答案，再举起手机。',
    notCollected: '不会收集任何答案。',
    localLink: '该地址只能在本机打开。请在“分享”中设置供学生访问的地址。',
    ownMachine: '手机无法打开本机上的页面。请改用举手表决。',
  },

  window: {
    title: '演讲者视图',
    clock: '时间',
    since: '已用时',
    now: '当前幻灯片',
    notes: '备注',
    noNotes: '暂无备注。可将书签命名为“名称 | 备注”，或打开带有备注的场景文件。',
    question: '问题',
    nextBeat: '下一张幻灯片',
    noNext: '已是最后一张幻灯片。',
    step: (step, head) => `第 ${step} 步，共 ${head} 步`,
    alone: '演示模式已关闭。请在打开此窗口的页面中按 P。',
    buttons: { next: '下一场景', previous: '上一场景', event: '下一个事件', reset: '重置场景', blank: '黑屏' },
  },
};
