import type { Words } from '#view/text';
import type { OWN_EN } from './en.ts';

export const OWN_ZH: Words<typeof OWN_EN> = {
  call: {
    none: '这一步没有运行程序的处理函数。',
    title: (node, handler) => `节点 ${node}：${handler}`,
    arguments: '参数',
    result: '返回值',
    effects: '效果',
    printed: '打印',
    field: '状态',
    before: '之前',
    after: '之后',
  },
};
