/** Chinese: the claims about requests. */
import type { RefusalCause, Request, RequestFacts, Verdict } from '../../../narrator/claims/requests.ts';
import type { Clauses, Names } from '../../../narrator/claims/wording.ts';
import type { RefusalReason } from '../../../summary/facts.ts';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';
import { tight } from '../words.ts';
import { majority, share } from './majorities.ts';

const VERDICTS: Readonly<Record<Verdict, string>> = {
  committed: '已提交',
  acknowledged: '已提交，客户端也得到了响应',
  awaited: '已提交，但客户端仍在等待',
  unconfirmed: '已提交，但客户端没有得到响应',
  uncommitted: '未提交',
  doomed: '无法提交',
  discarded: '已被丢弃',
  refused: '被拒绝',
  unsent: '没有发出',
  mismatch: '的比较未通过',
  waiting: '仍在等待',
  unanswered: '没有得到响应',
  transferred: '成功了',
  transferring: '尚未完成',
  'transfer-failed': '失败了',
};

const REFUSALS: Readonly<Record<RefusalReason, (node: string) => string>> = {
  'not-running': (node) => `${node} 当时没有运行`,
  paused: (node) => `${node} 当时已暂停`,
  'no-leader': (node) => `${node} 当时不知道领导者`,
  'not-leader': (node) => `${node} 当时不是领导者`,
  transferring: (node) => `${node} 当时正在转移领导权`,
  'over-limit': (node) => `${node} 当时未提交的字节过多`,
  'not-member': (node) => `${node} 已不是成员`,
  other: (node) => `${node} 没有接受它`,
  'change-pending': () => '当时还有未完成的变更',
  'still-joint': () => '当时仍处于联合配置',
  'not-joint': () => '当时不处于联合配置',
  'new-leader': (node) => `${node} 当时尚未在本任期提交任何条目`,
  impossible: () => '该变更无法执行，已被取消',
  learner: () => '学习者不能担任领导者',
  'already-leader': () => '目标节点当时已是领导者',
  replaced: () => '被后来的转移请求取代',
  'not-voter': () => '目标节点当时不是投票成员',
  'timed-out': () => '目标节点未能在一个选举超时内接任',
  'target-not-running': () => '转移超时，目标节点当时没有运行',
  'target-behind': () => '目标节点未能在一个选举超时内追上日志',
  'other-winner': (node) => `当选的是${node}`,
  'own-election': (node) => `${node} 未经移交就赢得了选举`,
};

const CLIENTS = {
  acknowledged: '但客户端收到了 ok',
  waiting: '客户端仍在等待',
  'timed-out': '客户端在超时前没有得到响应',
  unanswered: '客户端没有得到响应',
};

const RESPONSES = { none: '', ok: '，并已确认', mismatch: '，但比较未通过' };

export const refusal = ({ reason, node }: RefusalCause): string => REFUSALS[reason](ref.node(node));
const valueText = (value: string | null, isStale: boolean): string =>
  `${isStale ? '过期的' : ''}${value === null ? '“未找到”' : `值 ${value}`}`;

function verdictOn(requests: readonly Request[], verdict: Verdict, names: Names): string {
  const noun = requests.every(({ kind }) => kind.type === 'write') ? '次写入' : '个请求';
  return tight(`${requests.length > 2 ? `${requests.length} ${noun}` : requests.map(names.request).join(' 和 ')} ${VERDICTS[verdict]}`);
}

export const REQUESTS_ZH: Clauses<RequestFacts> = {
  verdict: ({ requests, verdict }, names) => verdictOn(requests, verdict, names),
  'read-returned': ({ request, value, isStale }, names) => `${names.request(request)}返回了${valueText(value, isStale)}`,
  survives: ({ request }, names) => tight(`${names.request(request)} 得以保留`),
  'write-lost': ({ request, isAcknowledged }, names) => `${isAcknowledged ? '已确认' : '已提交'}的写入丢失了：${names.request(request)}`,
  'won-without': ({ request, node }, names) => tight(`${ref.node(node)} 缺少已确认的 ${names.request(request)}，却当选了`),
  'steady-acknowledged': ({ count }) => `${count} 次持续写入已确认`,
  'steady-total': ({ count, isOver }) => `${isOver ? '总共' : '到目前为止，已'}有 ${count} 次持续写入得到确认`,
  'steady-discarded': ({ count }) => `${count} 次未提交的写入已被丢弃`,

  'committed-by': ({ request, node, majority: ids, isJoint }, names) =>
    tight(
      `${isJoint ? '新旧两组投票成员各自的' : ''}多数派${ids.length === 0 ? '' : `（${some(ids)}）`}存储了 ${names.request(request)} 之后，${ref.node(node)} 提交了它`,
    ),
  'each-committed': ({ node }) => `每次写入被多数派存储之后，${ref.node(node)} 就提交了它`,
  inherited: ({ request, node }, names) => tight(`${ref.node(node)} 当选时已有 ${names.request(request)}，并随自己任期的条目一起提交了它`),
  forwarded: ({ request, node, leader }, names) => tight(`${ref.node(node)} 把 ${names.request(request)} 转发给了${ref.node(leader)}`),
  'copies-resent': ({ nodes, wereDropped, entry }, names) =>
    tight(`发给${some(nodes)} 的${entry === undefined ? '' : ` ${names.write(entry)} `}副本${wereDropped ? '被丢弃' : '丢失'}后又重发了`),
  'copies-lost': ({ nodes, wereDropped }) => tight(`发给${some(nodes)} 的副本${wereDropped ? '被丢弃' : '丢失'}了`),
  'replies-dropped': ({ nodes }) => tight(`${some(nodes)} 的确认被丢弃了`),
  'crashed-before-reply': ({ request, node }, names) =>
    tight(`${ref.node(node)} 还没来得及响应发送 ${names.request(request)} 的客户端就宕机了`),
  'no-response': ({ request, hadGivenUp }, names) =>
    tight(`发送 ${names.request(request)} 的客户端${hadGivenUp ? '此前已经超时，因此' : ''}没有得到响应`),
  'client-waits': ({ request }, names) => tight(`发送 ${names.request(request)} 的客户端仍在等待`),

  'too-few-copies': ({ request, copies }, names) => tight(`${share(copies)}有 ${names.request(request)}；${majority(copies)}`),
  holders: ({ request, nodes }, names) => tight(`${some(nodes)} 的日志中有 ${names.request(request)}`),
  'in-no-log': ({ request, node }, names) => tight(`${names.request(request)} 发给了${ref.node(node)}，但任何日志中都没有它`),
  'compared-value': ({ key, expected, value }) =>
    `比较并交换要求 ${key} ${expected === null ? '不存在' : `的值为 ${expected}`}，但它${value === null ? '不存在' : `的值是 ${value}`}`,
  'still-saving': ({ nodes }) => tight(`${some(nodes)} 的磁盘很慢，写入磁盘之前无法确认它`),
  unacknowledged: ({ node }) => `${ref.node(node)} 还没有收到多数派的确认`,
  'leader-lacks': ({ request, node }, names) => tight(`领导者${ref.node(node)} 没有 ${names.request(request)}`),
  'forwarding-lost': ({ request, node, leader, wasDown }, names) =>
    tight(`${ref.node(node)} 把 ${names.request(request)} 转发给了${ref.node(leader)}，但${wasDown ? '后者已宕机' : '这条消息丢失了'}`),
  'forwarding-queued': ({ request, node, leader }, names) =>
    tight(`${ref.node(node)} 把 ${names.request(request)} 转发给了${ref.node(leader)}，但后者已暂停`),
  superseded: ({ request, isFirst, isAtIndex }, names) =>
    tight(
      `后来的领导者提交了与${isFirst && isAtIndex ? '其中最早的' : ''} ${names.request(request)} ${isAtIndex ? '' : '之前的条目'}冲突的条目`,
    ),
  replaced: ({ request, entry }, names) => {
    const other =
      names.write(entry) ?? `任期 ${entry.term} 的${entry.data?.length || entry.type !== 'EntryNormal' ? '一个条目' : '空条目'}`;
    return tight(`后来的领导者用 ${other} 替换了 ${names.request(request)}`);
  },
  unsaved: ({ request, nodes }, names) => tight(`${some(nodes)} 在把 ${names.request(request)} 写入磁盘之前宕机了`),
  'safely-discarded': ({ requests }, names) =>
    tight(`这是安全的，因为 ${requests.length > 1 ? '它们都' : requests.map(names.request).join('')} 从未提交`),
  'refused-because': ({ requests, cause, naming }, names) => {
    const verdict = cause.reason === 'paused' ? 'unsent' : requests[0]?.kind.type === 'transfer' ? 'transfer-failed' : 'refused';
    if (naming === 'names') return `${verdictOn(requests, verdict, names)}，因为${refusal(cause)}`;
    if (naming === 'only' && verdict === 'transfer-failed') return `失败的原因是${refusal(cause)}`;
    return `${{ only: '请求', write: '写入', read: '读取', change: '成员变更', transfer: '转移' }[naming]}${verdict === 'unsent' ? VERDICTS.unsent : '失败'}，因为${refusal(cause)}`;
  },

  'never-written': ({ key }) => tight(`在这次读取之前，没有任何对 ${key} 的写入被提交`),

  'fate-asked': ({ node }) => `已发给${ref.node(node)}`,
  'fate-committed': ({ node, response }) => `由${ref.node(node)} 提交${RESPONSES[response]}`,
  'fate-returned': ({ node, value, isStale }) => `发给${ref.node(node)}，返回了${valueText(value, isStale)}`,
  'fate-refused': ({ request, cause }) =>
    `${cause.reason === 'paused' ? '未发出' : request.kind.type === 'transfer' ? '失败' : '被拒绝'}：${refusal(cause)}`,
  'fate-transferred': ({ node }) => `${ref.node(node)} 成为了领导者`,
  'fate-transferring': () => '尚未完成',
  'fate-lost': ({ isAcknowledged }) => `${isAcknowledged ? '已确认' : '已提交'}，随后丢失`,
  'fate-missed': ({ node, isAcknowledged }) => `${isAcknowledged ? '已确认' : '已提交'}，但没有它的${ref.node(node)} 当选了`,
  'fate-kept': ({ node }) => `现任领导者${ref.node(node)} 有它`,
  'fate-discarded': () => '从未提交，现已被丢弃',
  'fate-not-appended': ({ node }) => `已发给${ref.node(node)}，但不在任何日志中`,
  'fate-stored': ({ nodes, isMinority, isDoomed }) => {
    const place = nodes.length === 0 ? '只在一条消息中' : tight(`${isMinority ? '只在' : '在'}${some(nodes)} 上`);
    return `${place}，${isDoomed ? '永远无法提交' : '未提交'}`;
  },
  'fate-client': ({ state }) => CLIENTS[state],
  'fate-crashed': ({ node }) => `客户端没有得到响应，因为${ref.node(node)} 在回复之前宕机了`,

  'write-count': ({ count, committed, acknowledged, lost, isSafe }) =>
    `共 ${count} 次：${committed} 次已提交，${acknowledged} 次已确认${lost > 0 ? `，丢失 ${lost} 次` : isSafe ? '，无一丢失' : ''}`,
  'read-count': ({ count, answered, stale }) => `共 ${count} 次：${answered} 次得到响应${stale === 0 ? '' : `，${stale} 次过期`}`,
  'steady-count': ({ acknowledged, missed, isSafe }) =>
    `${acknowledged} 次写入得到确认${missed > 0 ? `，后来的领导者缺少其中 ${missed} 次` : isSafe ? '，无一丢失' : ''}`,
  'steady-unacknowledged': ({ count }) => `${count} 次未确认的写入被丢弃`,
};
