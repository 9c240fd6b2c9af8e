/** Chinese: the claims about time. */
import type { DividedTime, TimeFacts } from '../../../narrator/claims/time.ts';
import type { Clauses, Names } from '../../../narrator/claims/wording.ts';
import type { Share } from '../../../summary/shares.ts';
import { listedParts } from '../../rounded-parts.ts';
import { duration, oneOf } from '../free-play/phrases.ts';
import { TIME_PARTS_ZH } from '../free-play/time-parts.ts';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';
import { allAbsent } from './followers.ts';

function betweenSites(places: Share['places'], names: Names): string | undefined {
  const [pair, other] = new Set(places.map((ends) => [...new Set(ends.flatMap((node) => names.site(node) ?? []))].sort().join(' 与 ')));
  return pair && other === undefined ? `用于 ${pair} ${pair.includes(' ') ? '之间' : '内部'}的传输` : undefined;
}

function where({ time, shares: all }: DividedTime, names: Names): string {
  const { parts: shares, isWhole, isNearlyAll } = listedParts(time, all);
  const parts = shares.map(
    ({ kind, length, places }) =>
      `${isNearlyAll ? '全程' : `${duration(length)} `}${(kind === 'network' && betweenSites(places, names)) || TIME_PARTS_ZH[kind](places)}`,
  );
  if (isNearlyAll) return `，${isWhole ? '' : '几乎'}${parts[0]}`;
  return parts.length === 0 ? '' : `${isWhole ? '：' : '，其中 '}${parts.join('，')}`;
}

export const TIME_CLAIMS_ZH: Clauses<TimeFacts> = {
  took: (claim, names) =>
    `${names.request(claim.request)}${claim.request.kind.type === 'read' ? '' : ' '}耗时 ${duration(claim.time)}${where(claim, names)}`,
  'site-commit': ({ request, time, site: { name, roundTrip }, forwardedFrom: from }, names) => {
    const forwarding = from && `它从往返 ${duration(from.roundTrip ?? 0)} 的 ${from.name} 转发而来，而且`;
    const majority =
      roundTrip === undefined
        ? `它的多数派全部位于领导者所在的站点 ${name}`
        : `它的多数派包含 ${name} 的节点，到那里往返需要 ${duration(roundTrip)}`;
    return `${names.request(request)} 耗时 ${duration(time)}，因为${forwarding ?? ''}${majority}`;
  },
  'fate-took': ({ time }) => `响应在 ${duration(time)} 后到达`,
  'writes-take': (claim, names) => {
    const { time, before, isUnchanged, isApproximate } = claim;
    const figure = `${isUnchanged || isApproximate ? '约' : ''} ${duration(time)}`;
    if (before !== undefined) return `一次写入的耗时从 ${duration(before)} 变为${figure}${where(claim, names)}`;
    return `一次写入${isUnchanged ? '仍然' : ''}耗时${figure}${where(claim, names)}`;
  },
  'writes-go-on': ({ absences, wereStuck }) =>
    `${absences.length === 0 ? '' : `虽然少了${allAbsent(absences)}，`}持续写入${wereStuck ? '恢复了提交' : '照常进行'}`,
  outages: (claim, names) => {
    const { count, time, isOver } = claim;
    if (count === 0) return '没有发生服务中断';
    return `${count === 1 ? '' : `${count} 次`}服务中断${count === 1 ? '' : '共'}${isOver ? '持续了' : '已持续'} ${duration(time)}${where(claim, names)}`;
  },
  'client-stalled': ({ node, time }) =>
    time === undefined
      ? `持续写入的客户端仍在等待旧领导者${ref.node(node)}`
      : `持续写入的客户端为等待旧领导者${ref.node(node)} 花了 ${duration(time)}`,
  'own-disk-last': ({ node, commit, time }) =>
    `提交用了 ${duration(commit)}，但响应要等${ref.node(node)} 自己刷盘，在 ${duration(time)} 后才到达`,
  'first-leader': ({ time }) => `第一个领导者在 ${duration(time)} 后当选`,
  'heartbeats-in-time': ({ leader }) => `${ref.node(leader)} 的心跳依然能在跟随者超时之前到达，因此没有发生选举`,
  'slow-voters': ({ nodes, areNeeded }) =>
    areNeeded ? `不算慢节点就凑不够多数派，因此每次提交都必须等待${oneOf(nodes)}` : `提交不必等待${some(nodes)}，因为其余节点已构成多数派`,
};
