/** Chinese: the headlines of what is changed on a node's disk, clock or transport, and in the network. */

import type { Message, MessageType } from '#raft';
import { type Filter, LIMITS, TICK_PER_MILLE } from '#sim';
import type { Words } from '../catalogue.ts';
import type { CHANGES_EN } from '../en/changes.ts';
import type { MessageNamer } from '../message-names.ts';
import { ref } from './names.ts';
import { tight } from './words.ts';

const ms = (micros: number): string => `${Math.round(micros / 100) / 10} ms`;
const way = ({ from, to, both }: { readonly from: number; readonly to: number; readonly both: boolean }): string =>
  from === 0 ? `发往${ref.node(to)} 的` : both ? `${ref.node(from)} 与 ${to} 之间的` : `${ref.node(from)} 发往 ${to} 的`;

const one = (message: Message | undefined, nameOf: MessageNamer, fate: string): string =>
  tight(`${message === undefined ? '一条消息' : `发往${ref.node(message.to)} 的 ${nameOf(message.type)}`} ${fate}`);
const many = ([type, ...others]: readonly MessageType[], nameOf: MessageNamer): string =>
  type === undefined || others.length > 0 ? '部分消息' : nameOf(type);
const filtered = ({ drop, hold }: Filter, where: string, nameOf: MessageNamer): string =>
  tight(
    drop.length > 0
      ? `${where} ${many(drop, nameOf)} 被丢弃`
      : hold.length > 0
        ? `${where} ${many(hold, nameOf)} 被拦截`
        : `${where}消息恢复正常投递`,
  );

export const CHANGES_ZH: Words<typeof CHANGES_EN> = {
  'flush-latency': ({ node, micros }) => `${ref.node(node)} 刷盘一次现在需要 ${ms(micros)}`,
  'tick-period': ({ node, perMille }) =>
    `${ref.node(node)} 的时钟${perMille === TICK_PER_MILLE.asSetUp ? '恢复正常' : perMille > TICK_PER_MILLE.asSetUp ? '变慢' : '变快'}`,
  'fail-flush': ({ node }) => `${ref.node(node)} 的下一次刷盘会失败`,
  'disk-capacity': ({ node, bytes }) =>
    `${ref.node(node)} 的磁盘${bytes === 0 ? '已满' : bytes < LIMITS.diskBytes ? `限为 ${bytes} 字节` : '恢复可用空间'}`,
  damage: ({ node }) => `${ref.node(node)} 的磁盘上有一个比特翻转`,
  'lying-disk': ({ node, on }) => (on ? `${ref.node(node)} 的刷盘不再真正写入` : `${ref.node(node)} 的刷盘恢复正常`),
  'stale-disk': ({ node }) => `${ref.node(node)} 的磁盘恢复为旧备份`,
  'lose-disk': ({ node }) => `${ref.node(node)} 的磁盘丢失`,
  'load-disk': ({ node }) => `${ref.node(node)} 的磁盘被替换`,
  'mute-feedback': ({ node, on }) => (on ? `${ref.node(node)} 不再收到快照状态报告` : `${ref.node(node)} 恢复接收快照状态报告`),
  link: (link) => {
    const { hold, loss, latency, duplicate, reorder } = link;
    const messages = `${way(link)}消息`;
    if (hold !== undefined) return `${messages}${hold ? '被拦截' : '被放行'}`;
    if (loss !== undefined) return `${messages}${loss > 0 ? '可能丢失' : '不再丢失'}`;
    if (latency !== undefined) return `${messages}延迟为 ${ms(latency)}`;
    if (duplicate !== undefined) return `${messages}${duplicate > 0 ? '可能重复到达' : '不再重复'}`;
    if (reorder !== undefined) return `${messages}${reorder ? '可能乱序' : '保持顺序'}`;
    return `${messages}延迟出现抖动`;
  },
  filter: (link, _, nameOf) => filtered(link, way(link), nameOf),
  'filter-all': (filter, _, nameOf) => filtered(filter, '所有节点之间的', nameOf),
  manual: ({ on }) => (on ? '消息和计时器等待你的操作' : '消息和计时器继续运行'),
  'write-every': ({ micros }) => (micros > 0 ? '客户端开始持续写入' : '客户端停止持续写入'),
  'drop-all': () => '丢弃所有等待中的消息',
  'hold-all': ({ on }) => (on ? '从现在起拦截所有消息' : '放行所有被拦截的消息'),
  drop: (_, message, nameOf) => one(message, nameOf, '被丢弃'),
  hold: (_, message, nameOf) => one(message, nameOf, '被拦截'),
  release: (_, message, nameOf) => one(message, nameOf, '被放行'),
  deliver: (_, message, nameOf) => one(message, nameOf, '立即送达'),
  delay: (_, message, nameOf) => one(message, nameOf, '被延迟'),
  duplicate: (_, message, nameOf) => one(message, nameOf, '被复制'),
};
