/** Chinese: looking at every behaviour of three members up to a bound. */

import type { Words } from '../catalogue.ts';
import type { BoundCounts, EVERY_BEHAVIOUR_EN } from '../en/every-behaviour.ts';
import { whole } from '../whole.ts';

function bound({ campaigns, requests, crashes, flights }: BoundCounts): string {
  const messages = flights === undefined ? '传输中的消息数不限' : `同时最多 ${flights} 条消息在传输`;
  return `${campaigns} 次选举超时、${requests} 个请求、${crashes} 次宕机、${messages}`;
}

export const EVERY_BEHAVIOUR_ZH: Words<typeof EVERY_BEHAVIOUR_EN> = {
  how: '方式',
  byChance: '随机故障',
  title: '有界穷举',
  intro:
    '三个节点。从最短的运行开始，探索所有可能的下一个事件：消息送达或丢失，节点超时、收到请求，或宕机后重启。没有时钟，因此也没有心跳。',
  timeouts: '选举超时',
  requests: '请求',
  crashes: '宕机',
  flights: '传输中的消息数',
  anyFlights: '不限',
  states: '最多',
  stateCount: (count) => `${whole(count)} 个状态`,
  effort: (states, depth, rate) => `${whole(states)} 个状态，深度 ${depth}，每秒 ${whole(rate)} 个状态`,
  found: (choices, states) => `已找到，最少需要 ${choices} 次选择。已探索 ${whole(states)} 个状态。`,
  none: (most, states) => `在以下界限内，没有运行违反任何性质：${bound(most)}。已探索 ${whole(states)} 个状态。`,
  noneSymmetric: '仅节点编号不同的状态只计一次。',
  limit: (states) => `${whole(states)} 个状态中未发现违反。已达到上限，未能探索全部状态。`,
  whole: (choices) => `已探索不超过 ${choices} 次选择的所有运行。`,
};
