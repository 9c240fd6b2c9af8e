/** Chinese: what the calls of a Raft program received, returned and changed. */

import type { EntryId, Index } from '#raft';
import type { Words } from '../catalogue.ts';
import type { HANDLERS_EN } from '../en/handlers.ts';
import { referToEntries } from '../references.ts';
import { ref } from './names.ts';

const ROLES = { follower: '跟随者', candidate: '候选人', leader: '领导者' };
const entries = (from: Index, to: Index): string => (from === to ? ref.entry(from) : referToEntries(from, to, `条目 ${from} 至 ${to}`));
const end = ({ index, term }: EntryId): string => (index === 0 ? '为空' : `止于任期 ${term} 的${ref.entry(index)}`);

export const HANDLERS_ZH: Words<typeof HANDLERS_EN> = {
  problem: {
    exception: (detail) => `程序报告了错误：${detail}`,
    exceptionAt: (position, detail) => `程序在第 ${position} 行抛出了错误：${detail}`,
    badOutput: (field, found, expected) => `程序输出中的 ${field} 是 ${found}；应为：${expected}。`,
    'not-json': (detail) => `程序输出了一行不是 JSON 对象的内容；调试文字请写到 stderr。该行是：${detail}`,
    exited: (detail) => `程序的进程没有回答就结束了（${detail}）。`,
    time: '这次调用没有按时结束。请检查是否有死循环，或输出行是否没有刷新。',
    timeAt: (position) => `这次调用没有按时结束。请检查第 ${position} 行附近是否有死循环。`,
    memory: '程序耗尽了内存。',
    'output-size': '一次调用的输出超过了 1 MB。',
    effects: '一次调用产生了超过 1,000 个效果。请检查是否有不停发送、应用或打印的循环。',
    timers: '一个节点上有超过 100 个计时器在运行。',
    'extra-line': '程序对一行输入写出了不止一行。',
    'recording-ended': '录制中没有这次调用的回答。',
  },
  etcdOnly: '此面板描述的是 etcd 的 Raft。这次运行的节点使用的是另一个程序。',
  ownProgram: '你自己的程序',
  fails: (node, handler) => `${ref.node(node)} 在 ${handler} 中停止。`,
  starts: (node) => `${ref.node(node)} 启动。`,
  savedState: (term, vote, length) =>
    `它保存的状态是：任期 ${term}，${vote === null ? '未投票' : `已投票给${ref.node(vote)}`}，${length} 个条目。`,
  timerFires: (node, name) => `${ref.node(node)} 的计时器“${name}”触发。`,
  timerFired: (name) => `它的计时器“${name}”触发了。`,
  firesFirst: (name) => `它的计时器“${name}”先触发。`,
  noElectionTimer: () => '没有任何效果：它的计时器“election”没有在运行。',
  acceptsCommand: () => '它接受了该命令。',
  refusesCommand: (role) => `它是${ROLES[role]}，拒绝了该命令。`,
  terms: (message, own) => `消息的任期是 ${message}；节点原先处于任期 ${own}。`,
  answersTerm: (term) => `它回复的是任期 ${term} 的请求。`,
  hadVoted: (candidate) => `它在本任期已投票给${ref.node(candidate)}。`,
  logEnds: (theirs, own) => `候选人的日志${end(theirs)}；它自己的日志${end(own)}。`,
  previous: (index, term, own) =>
    `请求指明任期 ${term} 的${ref.entry(index)}；节点${own === undefined ? `没有${ref.entry(index)}` : `在该位置的任期是 ${own}`}。`,
  accepts: (node, leader, first, count) => `${ref.node(node)} 接受来自${ref.node(leader)} 的${entries(first, first + count - 1)}。`,
  withoutEntries: (name) => `${name}（无条目）`,
  empty: (name) => `空的 ${name}`,
  acceptsEmpty: (node, leader, name) => `${ref.node(node)} 接受来自${ref.node(leader)} 的空 ${name}。`,
  rejection: (node, from, index) => `${ref.node(node)} 得知${ref.node(from)} 拒绝了 prevLogIndex 为 ${index} 的请求。`,
  success: (node, from, index) =>
    `${ref.node(node)} 得知${ref.node(from)} 接受了它的请求${index === 0 ? '' : `，直到${ref.entry(index)}`}。`,
  noVisibleChange: () => '它没有发送请求，角色、任期、日志和各索引保持不变。',
  leads: (node, term) => `${ref.node(node)} 成为任期 ${term} 的领导者。`,
  isNow: (role, term) => `它现在是任期 ${term} 的${ROLES[role]}。`,
  deletes: (from, to) => `它删除${entries(from, to)}。`,
  appends: (from, to) => `它追加${entries(from, to)}。`,
  progress: (peer, next, match) => `${ref.node(peer)} 的 nextIndex 现在是 ${next}，matchIndex 是 ${match}。`,
  commitIndex: (from, to) => `它的 commitIndex 从 ${from} 变为 ${to}。`,
  applies: (count, index) => (count === 1 ? `它应用${ref.entry(index)}。` : `它应用 ${count} 个条目，最后一个是${ref.entry(index)}。`),
  sends: (name, ids) => `它向节点 ${ids.join('、')} 发送 ${name}。`,
  snapshots: {
    offered: (node, index) => `${ref.node(node)} 的状态机已保存截至${ref.entry(index)} 的状态。`,
    covers: (index) => `它的快照现在涵盖到${ref.entry(index)}。`,
    lastEntry: (index, term) => `快照止于任期 ${term} 的${ref.entry(index)}。`,
    restores: (index) => `它用截至${ref.entry(index)} 的快照重置状态机。`,
    restarts: (term, index) => `它从磁盘载入任期 ${term}、快照和日志。状态机和提交索引都从快照的最后一个${ref.entry(index)} 开始。`,
    compacts: () => '这些条目已经应用，因此快照在日志中取代它们。',
    needed: (node, next) => `它对${ref.node(node)} 的 nextIndex 是 ${next}，而该条目已被丢弃。`,
    notNewer: (index) => `它自己的快照已涵盖到${ref.entry(index)}。`,
    retains: (index, term) => `它有任期 ${term} 的${ref.entry(index)}，因此保留其后的条目。`,
    discards: (index, term) => `它没有任期 ${term} 的${ref.entry(index)}，因此丢弃整份日志。`,
    acknowledged: (node, from, index) => `${ref.node(node)} 得知${ref.node(from)} 已拥有截至${ref.entry(index)} 的全部内容。`,
    covered: (index) => `请求从它的快照内部开始；截至 ${index} 的条目都已提交，因此必然匹配。`,
    reply: (term) => `我收到了你的快照。我的任期是 ${term}。`,
  },
  setsElectionTimer: () => '它设置选举计时器。',
};
