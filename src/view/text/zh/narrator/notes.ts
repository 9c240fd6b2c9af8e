/** Chinese: a plain clause for each kind of notable fact, for one, for several, and for none. */
import type { NodeFailure } from '#node';
import type { HistoryFacts } from '../../../narrator/claims/history.ts';
import type { Names } from '../../../narrator/claims/wording.ts';
import type { NoteKind } from '../../../summary/notes.ts';
import { hasLostEntries, isGrantedVote, type Noted, type NoteWords, notedOf, type Tally } from '../../claim-parts.ts';
import { UNPROMOTABLE } from '../facts.ts';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';
import { tight } from '../words.ts';

const STOPS: Readonly<Record<NodeFailure['code'], string>> = {
  'flush-failed': '因 fsync 失败',
  'disk-full': '因磁盘已满',
  'log-damaged': '因 WAL 中的记录损坏',
  'foreign-disk': '因磁盘属于另一个成员',
  'snapshot-unreadable': '因快照无法读取',
  'disk-lost': '因磁盘丢失',
  'program-failed': '因程序出错',
  'member-removed': '因已被移出集群',
  'cannot-join': '因无法加入集群',
  'assumption-broken': '因出现了 Raft 不允许的状态',
};

const who = ({ nodes }: Tally): string => some(nodes);
const repeatedly = ({ count }: Tally): string => (count > 1 ? ` ${count} 次` : '');

function delivery(noted: Noted<'deliver'>, names: Names): string {
  const { count, last, arrival } = noted;
  const { type, from } = last.flight.message;
  const message = `${ref.node(from)} 发来的 ${names.message(type)}`;
  if (arrival === 'stand-in')
    return count > 1 ? `有 ${count} 个副本代替被丢弃的消息到达` : `${message} 的副本到达了${who(noted)}，因此丢弃原消息没有影响`;
  const effect = arrival === 'idle' ? '，但没有带来任何变化' : '';
  if (arrival === 'idle' && isGrantedVote(last.flight.message))
    return count > 1 ? `有 ${count} 张选票两次到达，但每张只计一次` : `${ref.node(from)} 的选票两次到达${who(noted)}，但只计一次`;
  if (count > 1) return `有 ${count} 条消息再次到达${effect}`;
  return `${who(noted)} 再次收到了${message}${effect}`;
}

const NOTES: NoteWords = {
  HupIgnored: [(noted) => `${who(noted)} 已经是领导者，因此没有发起选举`, '没有领导者被要求发起选举'],
  Unpromotable: [(noted) => `${who(noted)} 没有发起选举，因为${UNPROMOTABLE[noted.last.reason]}`, '没有节点被禁止发起选举'],
  CampaignBlocked: [(noted) => `${who(noted)} 无法发起选举，因为还有成员变更尚未应用`, '没有选举因成员变更而推迟'],
  VoteIgnored: [
    (noted) => `${ref.node(noted.last.candidate)} 不在配置中，${who(noted)} 忽略了它的投票请求`,
    '没有节点忽略配置之外的投票请求',
  ],
  HigherTermReceived: [
    (noted) => `${ref.node(noted.last.from)} 不在配置中，它发起的选举却抬高了${who(noted)} 的任期`,
    '配置之外的节点没有抬高任何任期',
  ],
  TimeoutNowIgnored: [(noted) => `${who(noted)} 忽略了${repeatedly(noted)} TimeoutNow，没有因此发起选举`, '没有节点忽略 TimeoutNow'],
  TimeoutNowReceived: [(noted) => `${who(noted)} 收到${repeatedly(noted)} TimeoutNow 后发起了选举`, '没有节点因 TimeoutNow 发起选举'],
  ForgetLeaderRefused: [(noted) => `${who(noted)} 拒绝忘记领导者，因为读取依赖租约`, '没有节点拒绝忘记领导者'],
  ProposalDroppedNoLeader: [(noted) => `${who(noted)} 在不知道领导者时丢弃了 ${noted.count} 个提案`, '没有提案因缺少领导者而被丢弃'],
  ProposalNotForwarded: [(noted) => `${who(noted)} 丢弃了 ${noted.count} 个提案，因为跟随者不转发提案`, '没有跟随者拒绝转发提案'],
  ProposalDroppedInTransfer: [(noted) => `${who(noted)} 在转移领导权期间拒绝了 ${noted.count} 个提案`, '没有提案在转移期间被拒绝'],
  ProposalOverLimit: [(noted) => `${who(noted)} 拒绝了 ${noted.count} 个提案，因为未提交的字节过多`, '没有提案超出未提交字节的上限'],
  ConfChangeIgnored: [(noted) => `${who(noted)} 当时无法接受另外 ${noted.count} 次成员变更`, '没有领导者忽略成员变更'],
  AutoLeaveRefused: [(noted) => `${who(noted)} 暂时无法提议退出联合共识的条目`, '联合共识的结束没有被推迟'],
  TransferRepeated: [(noted) => `${who(noted)} 忽略了对同一次转移的重复请求`, '没有转移被重复请求'],
  ReadDroppedNoLeader: [(noted) => `${who(noted)} 在不知道领导者时丢弃了 ${noted.count} 次读取`, '没有读取因缺少领导者而被丢弃'],
  ReadAnswerMalformed: [(noted) => `${who(noted)} 忽略了格式错误的 ReadIndex 响应`, '没有格式错误的 ReadIndex 响应'],
  AppendRejected: [
    (noted) => `${who(noted)} 拒绝了 ${noted.count} 条抢在更早的消息之前到达的 AppendEntries`,
    '没有 AppendEntries 因乱序而被拒绝',
  ],
  SnapshotIgnored: [(noted) => `${who(noted)} 忽略了 ${noted.count} 个不需要或无法使用的快照`, '没有节点忽略快照'],
  Recovered: [
    (noted) =>
      noted.last.setAside.length > 0
        ? `${who(noted)} 跳过了损坏的快照，用${noted.last.snapshot.index > 0 ? '更早的快照和' : ''} WAL 重建了状态`
        : `${who(noted)} 重启时丢弃了 WAL 末尾写了一半的记录`,
    '没有节点在重启时需要修复文件',
  ],
  Stopped: [
    (noted) => {
      const { failure } = noted.last;
      const cause = hasLostEntries(failure) ? '因丢失了已确认的条目' : STOPS[failure.code];
      return `${who(noted)} ${cause}而${noted.isRestart ? '无法重启' : `${noted.isAgain ? '再次' : ''}停止`}`;
    },
    '没有节点自行停止',
  ],
  DiskLost: [(noted) => `${who(noted)} 的磁盘已丢失，只能作为新成员重新加入`, '没有节点丢失磁盘'],
  NothingToDamage: [(noted) => `${who(noted)} 的磁盘上没有这样的数据，因此没有任何东西被损坏`, '没有落空的损坏操作'],
  RequestRepeated: [
    ({ count, last }, names) =>
      count > 1
        ? `有 ${count} 个条目重复了更早的请求，没有再次执行`
        : `${ref.entry(last.index)} 重复了${ref.entry(last.first)} 中的 ${names.op(last.op)}，因此没有再次执行`,
    '没有重复的请求被跳过',
  ],
  RequestTooOld: [
    ({ count, last }, names) =>
      count > 1
        ? `有 ${count} 个已提交的请求早于会话的记忆范围，因此没有执行`
        : `${names.op(last.op)} 早于其会话的记忆范围，因此${ref.entry(last.index)} 没有执行`,
    '没有请求早于其会话的记忆范围',
  ],
  SnapshotTaken: [
    (noted) => {
      const { compactedTo } = noted.last;
      return `${who(noted)} ${noted.nodes.length > 1 ? '共' : ''}生成了 ${noted.count} 个快照${compactedTo > 0 ? `，最近一次把日志压缩到了${ref.entry(compactedTo)}` : ''}`;
    },
    '没有节点自行生成快照',
  ],
  ProposalHeld: [(noted) => `${who(noted)} 在不知道领导者时暂存了 ${noted.count} 个提案`, '没有节点暂存提案'],
  retry: [({ total, nodes }) => (total > 1 ? `客户端总共重试了 ${total} 次` : `有一个请求被重发给了${some(nodes)}`), '没有客户端重试'],
  deliver: [delivery, '没有消息到达两次'],
};

export function notesText({ kind, parts, total, isEarlier }: HistoryFacts['notes'], names: Names): string {
  const [word, none] = NOTES[kind] as NoteWords[NoteKind] & readonly [(noted: Noted<NoteKind>, names: Names) => string, string];
  return parts.length === 0 ? none : tight(`${isEarlier ? '此前，' : ''}${word(notedOf(parts, total), names)}`);
}
