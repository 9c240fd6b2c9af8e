/** Chinese: the claims about configurations, the history of a request, snapshots, and how a violation came about. */

import type { ConfState, NodeId } from '#raft';
import { majoritySize } from '#sim';
import type { HistoryFacts, RetryCause } from '../../../narrator/claims/history.ts';
import type { Clauses } from '../../../narrator/claims/wording.ts';
import { changeOf } from '../../claim-parts.ts';
import { idRanges } from '../../id-ranges.ts';
import { refer } from '../../references.ts';
import { duration } from '../free-play/phrases.ts';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';
import { tight } from '../words.ts';
import { notesText } from './notes.ts';
import { refusal } from './requests.ts';

const set = (ids: readonly NodeId[]): string => refer('node', ids, `{${idRanges(ids).join(', ')}}`);
const majority = (ids: readonly NodeId[]): string => `${ids.length} 个中的 ${majoritySize(ids.length)} 个`;

function voters({ voters: ids, learners }: ConfState, when: string): string {
  const others = learners.length === 0 ? '' : `，学习者是${some(learners)}`;
  return ids.length === 1
    ? `唯一的投票成员${when}是${some(ids)}${others}`
    : `投票成员${when}是${some(ids)}${others}，因此多数派是 ${majority(ids)}`;
}

function configuration(facts: HistoryFacts['configuration']): string {
  const { before, after, count, wasJoint } = facts;
  const learners = after.learners.filter((id) => !before.learners.includes(id));
  switch (changeOf(facts)) {
    case 'joint':
      return `集群处于联合共识阶段：旧投票成员 ${set(after.votersOutgoing)} 和新投票成员 ${set(after.voters)} 各自都需要多数派`;
    case 'left-joint':
      return `集群已退出联合共识：${voters(after, '现在')}`;
    case 'none':
      return count > 1 ? `经过 ${count} 次变更，${voters(after, '又')}` : `这没有带来任何变化：${voters(after, '仍然')}`;
    case 'learners':
      return learners.length === 0
        ? voters(after, '仍然')
        : tight(`${some(learners)} 是学习者，不参与投票，因此多数派仍是 ${majority(after.voters)}`);
    case 'voters':
      return `${wasJoint ? '经过联合共识阶段，' : ''}${voters(after, '现在')}`;
  }
}

function retryCause(cause: RetryCause): string {
  if (cause.type === 'unanswered') return '没有及时得到响应';
  if (cause.type === 'refused') return refusal(cause.refusal);
  return `${ref.node(cause.node)} ${{ lost: '转发请求的消息丢失了', down: '已经宕机', paused: '当时已暂停' }[cause.type]}`;
}

const EFFECTS = { deposes: '由于收不到心跳而发起选举，迫使领导者退位', ignored: '请求过投票，但领导者没有更换' };

export const HISTORY_ZH: Clauses<HistoryFacts> = {
  configuration,
  'joint-blocked': ({ half: { have, voters: all, needed }, isNew }) =>
    `${isNew ? '新' : '旧'}投票成员中只有 ${have.length} 个能够参与，而 ${all.length} 个中需要 ${needed} 个，因此集群卡住了`,
  'change-repeated': ({ request, index }, names) =>
    tight(`${names.request(request)} 有一个迟到的副本，作为${ref.entry(index)} 再次被提交，因为重复的成员变更不会被过滤`),
  unaware: ({ nodes, campaigners, effect }) => {
    const subject = campaigners.length === nodes.length ? '' : `其中${some(campaigners)} `;
    return tight(`${some(nodes)} 不知道自己已被移除${effect === 'none' ? '' : `，${subject}${EFFECTS[effect]}`}`);
  },
  'change-unknown': ({ nodes }) => tight(`${some(nodes)} 一直不知道变更已提交，因此仍需要旧配置的多数派，而其中运行的节点太少`),
  'left-out': ({ node, leader }) => `${ref.node(node)} 不是成员，因此领导者${ref.node(leader)} 不向它发送条目和心跳`,
  'no-machine': ({ nodes }) => tight(`${some(nodes)} 是成员，却从未启动过`),
  'removed-still-leads': ({ node }) => `${ref.node(node)} 已不是成员，却仍是领导者，它的心跳使其他节点无法选出新的领导者`,

  retried: ({ request, nodes, cause }, names) =>
    nodes.length === 1
      ? tight(`客户端在${some(nodes)} 重试了 ${names.request(request)}，因为${retryCause(cause)}`)
      : tight(
          `客户端把 ${names.request(request)} 重试了 ${nodes.length} 次，最后一次在${some(nodes.slice(-1))}。第一次尝试失败是因为${retryCause(cause)}`,
        ),
  repeated: ({ request, indexes, isRetry }, names) => {
    const [name, entry] = [names.request(request), ref.entry(indexes[0] ?? 0)];
    if (indexes.length > 1) return tight(`${name} 在日志中出现了 ${indexes.length + 1} 次，但只执行了一次`);
    if (isRetry) return tight(`${name} 在日志中出现了两次，但${entry} 只得到已保存的响应，没有被执行`);
    return tight(`${name} 的副本成为了${entry}，但没有再次执行`);
  },
  'read-served': ({ service: { way, node, leader }, isRaftexample }) => {
    if (isRaftexample) return `raftexample 直接读取${ref.node(node)} 自己的存储，不询问其他节点`;
    if (way === 'local') return `${ref.node(node)} 用自己的状态机作答，没有询问其他节点`;
    if (way === 'lease' && leader === node) return `${ref.node(node)} 凭租约作答，没有发送一轮心跳`;
    if (way === 'lease') return `${ref.node(node)} 询问了${ref.node(leader)}，后者凭租约作答，没有发送一轮心跳`;
    if (leader === node) return `${ref.node(node)} 先向多数派确认了自己仍是领导者`;
    return `${ref.node(node)} 先询问了${ref.node(leader)}，后者向多数派确认了自己仍是领导者`;
  },
  'read-waited': ({ node, waitsFor, index, isOver }) => {
    const need = waitsFor === 'commit' ? '提交一个自己任期的条目' : `应用到读索引，即${ref.entry(index)}`;
    return `${waitsFor === 'commit' ? '作为新的领导者，' : ''}${ref.node(node)} ${isOver ? '当时' : ''}必须先${need}`;
  },
  'read-forgotten': ({ node }) => `${ref.node(node)} 未能确认自己仍是领导者，退位时丢弃了这次读取`,
  'read-was-earlier': ({ write, value }, names) =>
    tight(`返回 ${value ?? '“未找到”'} 的那次读取开始于 ${names.request(write)} 提交之前，因此可以返回较旧的值`),
  'late-handover': ({ node, to }) => `${ref.node(node)} 已经放弃了转移，但迟到的 TimeoutNow 仍使${ref.node(to)} 发起了选举`,
  'slow-copy': ({ node, time }) => `发给${ref.node(node)} 的副本用了 ${duration(time)}，因为它的链路很慢`,

  'awaited-newcomer': ({ request, node, time }, names) =>
    tight(`${names.request(request)} 等待了 ${duration(time)}，因为新加入的${ref.node(node)} 仍在追赶`),
  'on-learners': ({ request, nodes }, names) => tight(`${some(nodes)} 也有 ${names.request(request)}，但学习者不计入多数派`),
  'configuration-in-use': ({ nodes }) => tight(`${some(nodes)} 已经在使用新配置，因为配置一写入日志就生效`),
  'configuration-undone': () => '曾有该条目的节点已退回到先前的配置',
  'target-caught-up': ({ node, to }) => `${ref.node(node)} 先让${ref.node(to)} 的日志追上，然后才向它发送 TimeoutNow`,
  'read-timed-out': ({ node }) => `先前在${ref.node(node)} 的那次读取已超时，没有得到响应`,
  'sent-as-new': ({ request }, names) => tight(`${names.request(request)} 作为新请求再次发送，因此被执行了两次`),

  recovered: ({ nodes, snapshot }) =>
    tight(
      snapshot > 0 ? `${some(nodes)} 用截至${ref.entry(snapshot)} 的快照完成了重启` : `${some(nodes)} 用已保存的任期、投票和日志完成了重启`,
    ),
  'vote-remembered': ({ node, term, candidate }) =>
    `${ref.node(node)} 重启后仍记得自己在任期 ${term} 的投票，因此拒绝了${ref.node(candidate)}`,
  'snapshot-resent': ({ node }) => `先前发给${ref.node(node)} 的快照丢失了，因此领导者又发送了一次`,
  'snapshots-taken': ({ nodes, index }) => tight(`${some(nodes)} 各自生成了截至${ref.entry(index)} 的快照`),
  outrun: ({ node, count }) => `${ref.node(node)} 已接连安装了 ${count} 个快照，因为每个快照到达之前，领导者又压缩了日志`,
  'keeps-tail': ({ node, index }) => `${ref.node(node)} 保留着未提交的${ref.entry(index)}，因为不带条目的 AppendEntries 不会删除任何条目`,
  'forgot-leader': ({ node, winner }) => `${ref.node(node)} 已忘记自己的领导者，因此不再忽略${ref.node(winner)} 的投票请求`,
  'rival-ignored': ({ node, leader }) => `仍能收到${ref.node(leader)} 消息的投票成员忽略了${ref.node(node)} 的投票请求`,

  notes: notesText,

  'disjoint-majorities': ({ winner, term, votes, other, majority: earlier, index }) => {
    const first = index === undefined ? `赢得了任期 ${term}` : `提交了${ref.entry(index)}`;
    return `两个多数派没有共同的节点：${ref.node(other)} 凭 ${set(earlier)} ${first}，而${ref.node(winner)} 凭 ${set(votes)} 赢得了任期 ${term}`;
  },
  'voted-for-both': ({ node, term, winners }) =>
    `在任期 ${term}，${ref.node(node)} 既投票给了${winners.map(ref.node).join('，又投票给了')}`,
  'voted-despite-entry': ({ node, winner, index, isOlderTerm }) =>
    `${ref.node(node)} 有${ref.entry(index)}，却投票给了${ref.node(winner)}，${isOlderTerm ? '因为后者的最后一个条目来自更高的任期' : '尽管后者的日志较旧'}`,
  'lost-entry-voted': ({ node, winner, index }) =>
    `提交${ref.entry(index)} 时计入了${ref.node(node)}，但它投票给${ref.node(winner)} 时并没有该条目`,
  'read-outdated': ({ node, hasLease, readIndex, other, index }) =>
    `${ref.node(node)} ${hasLease ? '凭租约' : `按截至${ref.entry(readIndex)} 的状态`}作答，而${ref.node(other)} 已经提交了${ref.entry(index)}`,
  'executed-twice': ({ request, isRetry, effect }, names) =>
    tight(
      `${names.request(request)} ${isRetry ? '被客户端重试' : '被网络复制'}后执行了两次${effect ? `，因此 ${effect.key} 变成了 ${effect.value}，而不是 ${effect.instead}` : ''}`,
    ),
  'logged-twice': ({ request, isRetry }, names) =>
    tight(`${names.request(request)} 在日志中出现了两次，因为${isRetry ? '客户端重试了' : '网络复制了它的提案'}`),
};
