/** Chinese: where play stops, in words, and what can be wrong with a condition of a person's own. */

import type { MessageType } from '#raft';
import type { Words } from '../catalogue.ts';
import type { BREAKPOINTS_EN } from '../en/breakpoints.ts';
import type { MessageNamer } from '../message-names.ts';
import { MESSAGE_NAME_ZH } from './messages.ts';
import { SCREEN_ZH } from './screen.ts';
import { tight } from './words.ts';

const some = (node: string, any: string): string => (node === '0' ? any : `节点 ${node} `);
const message = (type: string, nameOf: MessageNamer): string => (type === '' ? '一条消息' : ` ${nameOf(type as MessageType)}`);
const way = (from: string, to: string): string => `${from === '0' ? '' : `从节点 ${from} `}${to === '0' ? '' : `到节点 ${to} `}`;

const BECOMES: Record<string, string> = { down: '宕机', stopped: '自行停止', off: '未启动' };

/** By the first word of the written form; the rest of it are the arguments. */
const NAMES: Record<string, (a: string, b: string, c: string, nameOf: MessageNamer) => string> = {
  election: () => '选举开始',
  'split-vote': () => '选票被瓜分',
  role: (role, node) => {
    if (role === 'leader' && node === '0') return '选出领导者';
    const becomes = Object.hasOwn(SCREEN_ZH.role, role) ? `成为${SCREEN_ZH.role[role as keyof typeof SCREEN_ZH.role]}` : role;
    return `${some(node, '任一节点')}${BECOMES[role] ?? becomes}`;
  },
  term: (term) => `任期 ${term} 或更高的任期开始`,
  committed: (index) => `条目 ${index} 被提交`,
  applied: (index) => `条目 ${index} 被应用`,
  overwritten: (index) => `条目 ${index} 被覆盖`,
  commit: (node) => `${some(node, '任一节点')}的提交索引推进`,
  probe: (node) => `${some(node, '某个跟随者')}退回 Probe`,
  snapshot: (node) => `${some(node, '某个跟随者')}需要快照`,
  sent: (type, from, to, nameOf) => tight(`${way(from, to)}发出${message(type, nameOf)}`),
  delivered: (type, from, to, nameOf) => tight(`${way(from, to)}送达${message(type, nameOf)}`),
  heal: () => '分区恢复',
  violation: () => '某项性质被违反',
  'two-leaders': () => '同时存在两个领导者',
};

/** A breakpoint in words, from the form in which a link carries it: `role:leader:2`. */
export function breakpointNameZh(written: string, nameOf: MessageNamer = MESSAGE_NAME_ZH): string {
  const [type = '', a = '', b = '', c = ''] = written.split(':');
  if (type === 'when') return `当 ${written.slice('when:'.length)}`;
  return Object.hasOwn(NAMES, type) ? (NAMES[type]?.(a, b, c, nameOf) ?? written) : written;
}

type Problem = Parameters<typeof BREAKPOINTS_EN.problem>[0];

const PROBLEMS: Record<Problem, (found: string) => string> = {
  empty: () => '请输入条件。',
  'too-long': () => '条件太长。',
  'too-deep': () => '括号嵌套过深。',
  'unknown-sign': (found) => (found === '=' ? '比较请用 ==，不用 =。' : `${found} 在此处无效。`),
  'unknown-name': (found) => `${found} 不存在。`,
  'unknown-word': (found) => `“${found}”既不是角色，也不是消息类型。`,
  'unknown-field': (found) => `节点没有字段 ${found}。`,
  expected: (found) => `这里应为 ${found}。`,
  unexpected: (found) => `这里不能出现 ${found}。`,
  'not-finished': () => '条件不完整。',
  'too-many': () => '参数过多。',
  'not-number': () => '这里应为数字。',
  'not-text': () => '这里应为带引号的字符串。',
  'not-condition': () => '这不是条件；请把它与某个值比较。',
  'needs-numbers': (found) => `${found} 两边都应为数字。`,
  'needs-conditions': (found) => `“${found}”两边都应为条件。`,
  'differing-kinds': (found) => `${found} 两边应为相同类型的值。`,
};

const CONDITION_HELP: Words<(typeof BREAKPOINTS_EN)['help']> = {
  title: '如何编写条件',
  signs: '用 == != < <= > >= 比较，用 + - * 计算，用 and、or、not 连接。字符串需加引号。',
  names: '集群：',
  fields: '单个节点（按编号）：',
  functions: '函数：',
  calls:
    'inflight(1, 3) 计算从节点 1 到节点 3 传输中的消息；0 表示任一节点；第三个参数是消息类型，如 "MsgApp"。count("leader") 计算具有该角色的节点数。termAt(2, 5) 是节点 2 上条目 5 的任期。',
  missing: '不存在的节点所有字段均为 0，up 为 false。时间单位为毫秒。',
};

export const BREAKPOINTS_ZH: Words<typeof BREAKPOINTS_EN> = {
  name: breakpointNameZh,
  help: CONDITION_HELP,
  title: '断点',
  note: '播放和搜索会在使任一条件成立的事件处暂停。',
  add: '添加断点',
  kind: '暂停条件',
  kinds: {
    role: '某节点成为……',
    election: '选举开始',
    'split-vote': '选票被瓜分',
    'two-leaders': '同时存在两个领导者',
    term: '某任期开始',
    committed: '某条目被提交',
    applied: '某条目被应用',
    overwritten: '某条目被覆盖',
    commit: '某节点的提交索引推进',
    probe: '某个跟随者退回 Probe',
    snapshot: '某个跟随者需要快照',
    sent: '发出一条消息',
    delivered: '送达一条消息',
    heal: '分区恢复',
    violation: '某项性质被违反',
    when: '自定义条件',
  },
  fields: {
    role: '成为',
    node: '节点',
    from: '来自',
    to: '发往',
    term: '任期（或更高）',
    index: '索引',
    message: '消息',
    condition: '条件',
    example: 'nodes[1].term > 4 and inflight(1, 3) == 0',
  },
  anyNode: '任一',
  anyMessage: '任一',
  hits: (count) => (count === 0 ? '' : `命中 ${count} 次`),
  once: '仅一次',
  onceOf: (name) => `仅暂停一次：${name}`,
  removeOf: (name) => `删除断点：${name}`,
  reason: (code, found) => PROBLEMS[code](found),
  problem: (code, at, found) => `第 ${at} 个字符：${PROBLEMS[code](found)}`,
};
