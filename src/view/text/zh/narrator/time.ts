/** Chinese: the claims about time. */
import type { DividedTime, TimeFacts } from '../../../narrator/claims/time.ts';
import type { Clauses } from '../../../narrator/claims/wording.ts';
import { listedParts } from '../../rounded-parts.ts';
import { duration, oneOf } from '../free-play/phrases.ts';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';
import { TIME_PARTS_ZH } from '../time-parts.ts';

function where({ time, shares: all }: DividedTime): string {
  const { parts: shares, isWhole, isNearlyAll } = listedParts(time, all);
  const parts = shares.map(({ kind, length, places }) => `${isNearlyAll ? '全程' : `${duration(length)} `}${TIME_PARTS_ZH[kind](places)}`);
  if (isNearlyAll) return `，${isWhole ? '' : '几乎'}${parts[0]}`;
  return parts.length === 0 ? '' : `${isWhole ? '：' : '，其中 '}${parts.join('，')}`;
}

export const TIME_CLAIMS_ZH: Clauses<TimeFacts> = {
  took: (claim, names) =>
    `${names.request(claim.request)}${claim.request.kind.type === 'read' ? '' : ' '}耗时 ${duration(claim.time)}${where(claim)}`,
  'fate-took': ({ time }) => `响应在 ${duration(time)} 后到达`,
  'writes-take': (claim) => {
    const { time, before, isUnchanged } = claim;
    if (before !== undefined) return `一次写入的耗时从 ${duration(before)} 变为 ${duration(time)}${where(claim)}`;
    return `一次写入${isUnchanged ? '仍然耗时约' : '耗时'} ${duration(time)}${where(claim)}`;
  },
  'writes-go-on': () => '持续写入照常进行',
  outages: (claim) => {
    const { count, time, isOver } = claim;
    if (count === 0) return '没有发生服务中断';
    return `${count === 1 ? '' : `${count} 次`}服务中断${count === 1 ? '' : '共'}${isOver ? '持续了' : '已持续'} ${duration(time)}${where(claim)}`;
  },
  'first-leader': ({ time }) => `第一个领导者在 ${duration(time)} 后当选`,
  'heartbeats-in-time': ({ leader }) => `${ref.node(leader)} 仍是领导者，因为它的心跳依然能在跟随者超时之前到达`,
  'slow-voters': ({ nodes, areNeeded }) =>
    areNeeded ? `不算慢节点就凑不够多数派，因此每次提交都必须等待${oneOf(nodes)}` : `提交不必等待${some(nodes)}，因为其余节点已构成多数派`,
};
