/** Chinese: what a part of a latency or of an outage was spent on. Each phrase follows a time. */
import type { Share } from '../../../summary/shares.ts';
import type { TIME_PARTS_EN } from '../../en/free-play/time-parts.ts';
import { linkNames } from '../../link-names.ts';

type Places = Share['places'];

const nodes = (places: Places): string =>
  `节点 ${places
    .flat()
    .sort((a, b) => a - b)
    .join('、')}`;
const links = (places: Places): string =>
  linkNames(
    places.flatMap(
      ([from = 0, to = 0]) =>
        [
          [from, to],
          [to, from],
        ] as const,
    ),
  ).join('、');

export const TIME_PARTS_ZH: typeof TIME_PARTS_EN = {
  network: (places) => (places.length > 2 ? '用于网络传输' : `用于链路 ${links(places)} 上的传输`),
  disk: (places) => `用于等待${nodes(places)} 的磁盘`,
  apply: () => '用于应用条目',
  paused: (places) => `用于等待暂停的${nodes(places)}`,
  unsent: (places) => `用于等待领导者发出最终送达${nodes(places)} 的副本`,
  retry: () => '发生在客户端最后一次尝试之前',
  outage: () => '处于服务中断期间',
  waiting: () => '用于等待',
  'no-majority': () => '没有可用的多数派',
  transfer: () => '用于转移领导权',
  stall: () => '用于等待领导者的磁盘',
  'still-heard': () => '发生在无法提交的领导者仍在发送心跳期间',
  timeout: () => '用于等待选举超时',
  election: () => '用于选举',
  'first-commit': () => '用于首次提交',
};
