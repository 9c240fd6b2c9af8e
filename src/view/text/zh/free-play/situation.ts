/** Chinese: the set-up of a story. */

import type { NodeId } from '#raft';
import type { Words } from '../../catalogue.ts';
import { duration } from '../../duration.ts';
import type { SITUATION_EN } from '../../en/free-play/situation.ts';
import { whole } from '../../whole.ts';
import { nodes } from '../words.ts';

const ofNodes =
  (predicate: string) =>
  (ids: readonly NodeId[]): string =>
    `${nodes(ids)} ${predicate}。`;

const skipped = (steps: number, terms: number): string => `${whole(steps)} 步${terms < 2 ? '' : `，其间又经过 ${terms} 个任期`}`;

export const SITUATION_ZH: Words<typeof SITUATION_EN> = {
  question: '接下来会发生什么？',
  leads: (node, term) => `节点 ${node} 是任期 ${term} 的领导者。`,
  stillLeads: (node, term) => `节点 ${node} 仍以任期 ${term} 的领导者身份行事。`,
  bestLogs: ofNodes('的日志最新'),
  down: ofNodes('已宕机'),
  cutOff: ofNodes('与其他节点断开'),
  sides: (count) => `网络被分成 ${count} 组。`,
  amongRest: (shape) => `在其余节点之间，${shape}。`,
  joined: ofNodes('之间恢复了互通'),
  linkCut: (from, to) => `节点 ${from} 与节点 ${to} 之间的链路被切断。`,
  latency: (from, to, both, micros) => `节点 ${from} ${both ? `与节点 ${to} 之间` : `发往节点 ${to} `}的消息现在需要 ${duration(micros)}。`,
  healed: '网络恢复正常。',
  askedToCampaign: (node) => `${nodes([node])} 被要求发起选举。`,
  leaderCrashes: (node) => `领导者${nodes([node])} 宕机。`,
  atNodes: {
    crash: ofNodes('宕机'),
    restart: ofNodes('重启'),
    start: ofNodes('作为新节点启动'),
    pause: ofNodes('被暂停'),
    resume: ofNodes('恢复运行'),
    timeout: ofNodes('超时'),
    campaign: ofNodes('发起选举'),
  },
  write: (names, node) => `客户端向节点 ${node} 发送 ${names.length > 2 ? `${names.length} 次写入` : names.join(' 和 ')}。`,
  read: (key, node) => `客户端向节点 ${node} 读取 ${key}。`,
  readLocally: (key, node) => `客户端在节点 ${node} 本地读取 ${key}。`,
  dropped: (count) => `${count} 条消息被丢弃。`,
  more: (count) => `之后还有 ${count} 条命令。`,
  later: (told) => `在此期间，${told}`,
  start: '初始状态',
  situation: '当前情况',
  result: '结果',
  twoRuns: '同一情形的两次运行',
  whichDiffers: '两次运行的结果会不同吗？',
  next: (told) => `随后，${told}`,
  differ: '两次运行的不同之处',
  otherWay: '结果相同，过程不同',
  oneViolation: '只有一次运行违反了性质',
  insteadOf: (told, time) => `${told.slice(0, -1)}，而不是 ${duration(time)}`,
  alike: '两次运行的结果相同',
  inBoth: (told) => `在两次运行中，${told}`,
  skip: {
    going: (count, terms) => `正在跳过 ${skipped(count, terms)}…`,
    done: (count, terms) => `已跳过 ${skipped(count, terms)}。`,
  },
};
