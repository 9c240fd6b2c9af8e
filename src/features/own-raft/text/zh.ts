import type { Words } from '#view/text';
import type { OWN_EN } from './en.ts';
import { OUTCOMES_ZH, RULES_ZH } from './rules-zh.ts';

export const OWN_ZH: Words<typeof OWN_EN> = {
  rules: RULES_ZH,
  outcomes: OUTCOMES_ZH,
  stages: { 1: '选举', 2: '复制', 3: '不可靠的网络', 4: '崩溃', 5: '全部故障' },
  stage: (stage, name) => `第 ${stage} 阶段，${name}`,
  passed: (runs) => `${runs} 次运行中没有违规`,
  failed: (run) => `第 ${run} 次运行失败`,
  running: (run, of) => `第 ${run} 次运行，共 ${of} 次`,
  shrinking: (steps) => `失败；正在缩短运行（${steps} 步）`,
  sourceProblem: (line, text) => (line === undefined ? text : `第 ${line} 行：${text}`),
  verdict: {
    departs: (node, step) => `节点 ${node} 在第 ${step} 步偏离了图 2`,
    stops: (node, step) => `节点 ${node} 在第 ${step} 步停止`,
    violates: (property, step) => `第 ${step} 步违反了${property}`,
    stalls: '集群没有进展',
    fails: (step) => `运行在第 ${step} 步失败`,
    source: (box, section) => `图 2，${box}；第 ${section} 节`,
    values: (field, found, expected) => `${field}：实际为 ${found}，应为 ${expected}`,
  },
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
