/** Chinese: work that the browser stores. */
import type { Words } from '../catalogue.ts';
import type { STORED_WORK_EN } from '../en/stored-work.ts';

export const STORED_WORK_ZH: Words<typeof STORED_WORK_EN> = {
  summary: '浏览器可能会删除已保存的内容，请保留备份。',
  about:
    '你的学习进度、未完成的挑战、课程、讲座、作业、答案、待评分的结果和程序只保存在此浏览器中。连续七天未访问时 Safari 会删除它们；其他浏览器在空间不足时也可能删除。',
  lacks: '备份包含以上全部内容，但不含设置和当前的运行。',
  lacksGrading: '此浏览器未能保存的结果和班级名单过大，没有包含在内。请保留它们的原文件。',
  unsaved: '此浏览器未能保存你的内容。关闭或刷新页面后，内容将会丢失。',
  editing: {
    undo: '撤销上一次编辑',
    redo: '重做编辑',
    deleted: (title) => `已删除“${title}”。`,
    undelete: '撤销',
    undeleteUntil: '关闭或刷新页面之前都可以撤销。',
    search: '搜索',
    noMatch: '没有匹配的内容。请减少关键词。',
    backToList: '返回列表',
  },
  download: '下载全部内容',
  restore: '从文件恢复……',
  restored: '文件中的内容已恢复到此浏览器。',
  restoredUnsaved: '此浏览器未能保存全部内容。请保留该文件。',
  restoredCopies: '与现有内容不同的课程、讲座、作业和程序已作为副本添加。',
  restoredAnswers: '文件中的答案或挑战进度与此浏览器中的不同时，保留了此浏览器中的版本。',
  empty: '文件中没有此版本能打开的内容。',
  problems: {
    'not-backup': '此文件不是由“下载全部内容”生成的。',
    'not-json': '文件不完整或已损坏：它不是有效的 JSON。',
    'later-version': '此文件由更新版本的 Flotilla 生成。',
  },
  damaged: (part) => `文件在“${part}”处已损坏。`,
  nothingRestored: '未恢复任何内容。',
  conflict: '另一个标签页先修改了此内容，现在显示的是它的版本。你的版本已保留为副本。',
  dismiss: '知道了',
  laterVersion: '更新版本的 Flotilla 在这里保存过内容，此版本不会改动它。请先下载全部内容，再加载新版本。',
};
