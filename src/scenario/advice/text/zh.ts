/** Chinese: the advice that follows an error in a step. */
import type { AdviceWords } from './en.ts';

const quoted = (lines: readonly string[]): string => lines.map((line) => `“${line}”`).join('，然后');

export const ADVICE_ZH: AdviceWords = {
  guess: (lines) => (lines.length === 1 ? `是不是${quoted(lines)}？` : `是不是这 ${lines.length} 行：${quoted(lines)}？`),
  example: (lines) => `有效步骤的示例：${quoted(lines)}。`,
  separator: '',
  list: (items) => items.map((item) => `“${item}”`).join('、'),
  lists: {
    commands: (list) => `其他常用步骤有${list}。`,
    conditions: (list) => `常用条件有${list}。只有“nodes[1].term > 2”这样的表达式才能用“and”、“or”和“not”组合。`,
    types: (list) => `消息类型有${list}。要表示响应，请加上“reply”，例如“AppendEntries reply”。`,
    fields: (list) => `节点的字段有${list}。`,
  },
  notes: {
    combined: '只有表达式才能用“and”组合，因此这些条件要各写一步。',
    negated: '“value”条件不能取反，因此改为写出该键应有的值。',
    applied: '节点应用了已提交的写入之后才有这个值。',
    answered: '“answered 2”检查第二个请求是否已收到响应，拒绝也算响应。“pendingCalls > 0”检查是否还有请求在等待。',
    pending: '“pendingCalls”是正在等待响应的请求数。客户端默认在 1s 后放弃，所以检查的时间要比这更短。',
    read: '场景文件无法检查读请求返回的值。“value”检查节点存储的值；如果读到过期的值，“expect safe”会失败。要检查“get”是否收到响应，请写“expect answered within 1s”。',
    repeat: '每条消息各写一次这一行。',
    earlier: '要与之前的任期比较，请在那时写“let before = term”，再在这里写“expect term > before”或“expect term == before”。',
    log: '未提交的条目还没有对应的值。要检查日志，请用它的最后索引，例如“expect nodes[2].last == 2”。',
    timeout: '在计时模式下用“campaign”发起选举；在“manual on”之后请用“timeout”。',
    manual: '这条命令只在手动模式下有效，该模式持续到“manual off”。',
    join: '“add-machine”只启动节点，之后还要用“conf-change”让它成为成员。',
    heal: '“heal”会恢复整个网络。如果只恢复一条链路，请写“heal 1 <-> 2”。',
    name: '请把“let”写在该节点担任这个角色的位置。',
    restartAll: '只需保留相关节点的那几行。要知道是哪些节点，请在故障之前用“let”为它们命名。',
    oneMessage: '这只影响一条已在传输中的消息。“filter”则影响之后的所有消息。',
    filter: '过滤器影响之后的所有消息，直到“heal”为止。',
    perThousand: '这个数字以千分之一为单位。',
    oneLimit: '一个步骤只能有一个时限：“within”等待条件成立，“for”检查条件是否持续成立。',
    noLoops: '文件没有循环、分支和随机故障，请逐条写出步骤。',
  },
};
