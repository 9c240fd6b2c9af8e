/** Chinese: what holds in a run that has settled, and what would change it. */

import type { Index, NodeId } from '#raft';
import type { Half } from '#sim';
import type { Repair } from '../../../step/outcome/outcome.ts';
import type { Words } from '../../catalogue.ts';
import type { OUTCOME_EN } from '../../en/free-play/outcome.ts';
import { idRanges } from '../../id-ranges.ts';
import { refer } from '../../references.ts';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';
import { logEnd, tight } from '../words.ts';

const subject = (index: Index, write: string | undefined): string => (write ? refer('entry', [index], write) : ref.entry(index));
export const share = (halves: readonly Half[]): string =>
  halves
    .map(
      ({ have, voters }, place) =>
        `${voters.length} 个${halves.length === 1 ? '' : place === 0 ? '新' : '旧'}投票成员中的 ${have.length} 个`,
    )
    .join('、');
export const majority = (halves: readonly Half[]): string =>
  halves.length > 1 ? '两边都需要多数派' : `多数派为 ${halves[0]?.needed ?? 0} 个`;
function ownCopy(halves: readonly Half[], leader: NodeId): string {
  const counts = halves.map(({ voters }) => voters.includes(leader));
  if (!counts.includes(true)) return '';
  if (!counts.includes(false)) return '算上自己，';
  return `把自己计入${counts[0] ? '新' : '旧'}配置后，`;
}

const GOALS = { commit: '要恢复提交', stepDown: '要让旧领导者退位', catchUp: '要补齐日志' };
const LAGS = { down: '已宕机，', paused: '已暂停，', cut: '与领导者不通，', unsent: '可以连通，但', unknown: '' };

function repairSteps({ restart, resume, heals }: Repair): readonly string[] {
  return [restart.length > 0 && `重启${some(restart)}`, resume.length > 0 && `恢复${some(resume)}`, heals && '恢复网络'].filter(
    (step) => step !== false,
  );
}

export const OUTCOME_ZH: Words<typeof OUTCOME_EN> = {
  lastEvent: (sentence) => `最后的事件：${sentence}`,
  split: (term) => `选票被瓜分：无人赢得任期 ${term}。`,
  noWinner: (term) => `没有候选人赢得任期 ${term}。`,
  votes: (ids, votes, needed) =>
    tight(
      `${some(ids)} ${votes.length > 4 ? `各自最多得到 ${Math.max(...votes)}` : `分别得到 ${votes.join('、')}`} 票，而多数派需要 ${needed} 票。`,
    ),
  nextTerm: '每个节点在一个任期内只投一票，因此需要再次超时，进入新的任期。',
  cannotWin: (node) => `${ref.node(node)} 凭现有日志无法当选。`,
  logsAhead: (node, last, ahead, unreached) =>
    tight(
      `${ref.node(node)} 的日志${logEnd(last)}。${some(ahead)} 的日志更新${unreached.length === 0 ? '' : `，而${ref.node(node)} 无法连通${some(unreached)}`}。`,
    ),
  notWon: (node, term) => `${ref.node(node)} 未能赢得任期 ${term}。`,
  votesReceived: (halves) => `${share(halves)}投票给了它；${majority(halves)}。`,
  noVoteLeft: '没有其他选票在途中，因此需要有节点再次超时。',
  notStarted: '各节点尚未加载配置。',
  betterLog: '需要由日志较新的节点发起选举。',
  majorityDown: '没有领导者：运行中的节点太少。',
  running: (halves) => `${share(halves)}在运行；${majority(halves)}。`,
  majorityCut: '没有领导者：没有节点能连通多数派。',
  divided: (sides, halves) => {
    const groups = sides.length > 3 ? `${sides.length} 组` : sides.map((side) => `{${idRanges(side).join(', ')}}`).join(' 与 ');
    const cause = sides.length > 1 ? `网络分区把运行中的投票成员分成了 ${groups}` : '链路故障使运行中的投票成员无法互通';
    return `${cause}；${majority(halves)}。`;
  },
  noElection: '任何选举都无法成功。',
  noLeader: '运行中的节点都不是领导者。',
  needsTimeout: '只有节点超时，才会发起选举。',
  stale: (node, term) => `${ref.node(node)} 是过期的领导者，仍在任期 ${term}。`,
  laterTerm: (ids) => tight(`${some(ids)} 的任期更高。`),
  commits: (node) => `${ref.node(node)} 可以提交。`,
  ignored: '未启用 CheckQuorum 或 PreVote 时，etcd 不响应旧任期的心跳。',
  staleUntil: '收到新领导者的消息后，旧领导者就会退位。',
  uncommitted: (index, write) => `${subject(index, write)} 尚未提交。`,
  changeStuck: (index) => `成员变更卡在${ref.entry(index)}。`,
  copies: (halves) => `${share(halves)}有该条目；${majority(halves)}。`,
  unreached: (ids) => `领导者联系不上${some(ids)}。`,
  unacknowledged: '领导者缺少提交它所需的确认。',
  older: (index, write) => `${subject(index, write)} 已在多数派上，但领导者尚未提交它。`,
  commitUnknown: (leader, index, write) => tight(`${ref.node(leader)} 还不知道 ${subject(index, write)} 已提交。`),
  terms: (entry, leader) => `该条目来自任期 ${entry}，而领导者处于任期 ${leader}。`,
  ownTermOnly: '旧任期的条目只能随领导者当前任期的条目一并提交。',
  alone: (node) => `${ref.node(node)} 是领导者，但无法复制到多数派。`,
  replicates: (halves, leader) => `${ownCopy(halves, leader)}领导者能得到 ${share(halves)}的确认；${majority(halves)}。`,
  noCommit: '它无法提交新的写入。',
  leads: (node, term) => `${ref.node(node)} 是任期 ${term} 的领导者。`,
  extra: (ids, index) => tight(`${some(ids)} 在${refer('entry', [index], `索引 ${index}`)} 处保留着一个领导者没有的条目。`),
  extraStays: (index) => `该条目未提交，会一直保留，直到领导者发来索引 ${index} 上的另一个条目。`,
  behind: (leader, ids) => tight(`${ref.node(leader)} 是领导者，${some(ids)} 落后。`),
  lag: (ids, cause, lacksEntries, commit) =>
    tight(`${some(ids)} ${LAGS[cause]}${lacksEntries ? `缺少已提交的${ref.entry(commit)}` : `还不知道${ref.entry(commit)} 已提交`}。`),
  stalled: {
    dropsEntries: (leader, id) => `从${ref.node(leader)} 到${ref.node(id)} 的链路会丢弃 AppendEntries。`,
    holdsEntries: (leader, id) => `从${ref.node(leader)} 到${ref.node(id)} 的链路会拦截 AppendEntries。`,
    dropsSnapshots: (_leader, id) => `${ref.node(id)} 需要快照，但它的链路会丢弃快照。`,
    holdsSnapshots: (_leader, id) => `${ref.node(id)} 需要快照，但它的链路会拦截快照。`,
    snapshot: (leader, id) => `得知快照的结果之前，${ref.node(leader)} 不会向${ref.node(id)} 发送条目。`,
    window: (_leader, id) => `${ref.node(id)} 的窗口已满，所以它收不到条目。`,
    probe: (leader, id) => `${ref.node(leader)} 正在探测${ref.node(id)}，收到它的响应之前不再发送条目。`,
  },
  joint: '成员变更停留在联合共识阶段。',
  jointStays: '在下一次变更退出联合配置之前，每个决定都需要两个多数派。',
  removed: (node) => `${ref.node(node)} 已被移除，却仍在充当领导者。`,
  healthy: (node) => `${ref.node(node)} 是领导者，没有待提交的条目。`,
  stays: '若不加干预，它会一直担任领导者。',
  heartbeatHelps: '要继续推进，请让领导者再发送心跳，并投递它们。',
  writeCommits: '新的写入完成复制后，该条目也会随之提交。',
  writeReplaces: '下一次写入完成复制后就会覆盖它。',
  writeConfirms: '领导者提交新的写入时就会得知。',
  discards: (write) => tight(`这会丢弃 ${write}。`),
  repair: (repair, isManual, goal) => `${GOALS[goal]}，请${[...repairSteps(repair), ...(isManual ? ['让时间继续'] : [])].join('，并')}。`,
  repairButton: (repair) => repairSteps(repair).join('，并'),
  heartbeatButton: '发送心跳',
};
