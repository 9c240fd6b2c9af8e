/** The Chinese sentences of `Explainer`. */
import type { EntryId } from '#raft';
import { GIVEN_LIMITS } from '#sim';
import type { GivenWords } from './en.ts';

const list = (items: readonly (string | number)[]): string => items.join('、');
const entry = ({ index, term }: EntryId): string => `条目 ${index}（任期 ${term}）`;

export const GIVEN_ZH: GivenWords = {
  list,
  nodes: (nodes) => `节点 ${list(nodes)}`,
  paragraph: (sentences) => sentences.join(''),

  electable: (winners) => `${winners} 可以赢得下一次选举。`,
  electableInTerm: (winners, term) => `按照现有的任期和投票，${winners} 可以赢得任期 ${term}。`,
  nobodyInTerm: (term) => `按照现有的任期和投票，没有节点能赢得任期 ${term}。`,
  noQuorum: (running, quorum) => `不会再有领导者：当选需要 ${quorum} 票，而只有 ${running} 个节点在运行。`,
  isDown: (node) => `${node} 已宕机。`,
  votes: (canWin, node, voters, count, quorum) =>
    `${node} ${canWin ? '可以' : '无法'}当选：需要 ${quorum} 票，可得 ${count} 票，来自${voters}。`,
  refuses: {
    'later-term': (nodes) => `${nodes} 最后一个条目的任期更高。`,
    'longer-log': (nodes) => `${nodes} 最后一个条目的任期相同，但日志更长。`,
  },

  fate: {
    safe: (id) => `${entry(id)}是安全的：今后的每个领导者都有它。`,
    open: (id) => `${entry(id)}尚无定论：既可能被提交，也可能被覆盖。`,
    lost: (id) => `${entry(id)}必将丢失：今后的领导者都没有它。`,
  },
  allWinners: {
    safe: (winners) => `今后领导者的日志只能源自${winners} 的日志，其中都有该条目。`,
    lost: (winners) => `今后领导者的日志只能源自${winners} 的日志，其中都没有该条目。`,
  },
  winsNow: (nodes, holds) => `${nodes} ${holds ? '有' : '没有'}该条目，且可以赢得下一次选举。`,
  winsLater: (nodes, holds) =>
    `${nodes} ${holds ? '有' : '没有'}该条目；某个领导者用较旧的条目覆盖其他日志的末尾后，便可在之后的选举中当选。`,
  noFate: {
    'no-entry': '该日志在此索引处没有条目。',
    'stale-leader': '无法判断：有节点正担任领导者，但凭它的日志无法赢得选举。',
    malformed: '无法判断：任期递减或违反日志匹配，索引和任期无法唯一确定一个条目。',
  },

  possible: (leaders) => (leaders === 0 ? '这些日志可能出现：不需要任何领导者。' : `这些日志可能出现：经过 ${leaders} 任领导者即可得到。`),
  reachesTerm: (term) => `这段历史到达任期 ${term}；未写明任期的行允许这一点。`,
  impossible: '这些日志不可能出现。',
  possibleIf: (nodes, _count, term) => `唯一的障碍是写明的任期：如果${nodes} 已到达任期 ${term}，这些日志就可能出现。`,
  cannotTell: {
    budget: (budget) => `无法判断：搜索已达到 ${budget.toLocaleString('en')} 步的上限，既未找到历史，也未发现违反规则之处。`,
    unconfirmed: () => '无法判断：搜索未找到历史，但无法排除含有已被完全覆盖的条目的历史。',
  },
  narrowSearch: '写明各节点的任期（“; term 8”）或领导者（“; leader”）可以缩小搜索范围，也许就能判定。',
  flaws: {
    fallingTerms: (node, id) => `日志中的任期不会递减，但${node} 的${entry(id)}排在任期更高的条目之后。`,
    logMatching: (nodes, id, differsAt) =>
      `违反日志匹配：${nodes} 都有${entry(id)}，但${differsAt === id.index ? '命令不同' : `在索引 ${differsAt} 处不同`}。`,
    twoLeaders: (nodes, term) => `任期 ${term} 只有一个领导者，但该任期的条目在${nodes} 上的起始索引不同。`,
    leaderTwice: (nodes, term) => `违反选举安全性：${nodes} 都是任期 ${term} 的领导者。`,
    leaderLacksEntry: (leader, other, id) => `${other} 有${entry(id)}，但该任期的领导者${leader} 没有。领导者持有它创建的每个条目。`,
    termBehindLog: (node, term) => `${node} 有任期 ${term} 的条目，其当前任期不可能更低。`,
    voteWithoutCandidate: (node, candidate, term) => `${node} 在任期 ${term} 投票给${candidate}，但后者不是该任期的候选人。`,
    winnerLacksCommitted: (node, id, winner) =>
      `违反领导者完整性：${node} 已提交${entry(id)}，但${winner} 没有该条目，其日志却能获得多数派的选票。`,
    neverCommitted: (node, id) =>
      `${node} 不可能得知${entry(id)}已提交。必须有一个任期不高于该节点的领导者，把它和本任期的一个条目都复制到多数派，且此后的每个领导者都有这两个条目。`,
    tooFewVoters: (term, last, refusers, most, quorum) =>
      `任期 ${term} 的领导者不可能当选。它当时的日志${last.index === 0 ? '为空' : `止于${entry(last)}`}，不如${refusers} 的日志新，因此会被拒绝。它最多得 ${most} 票，但需要 ${quorum} 票。`,
    leaderNotElectable: (term, last, newer, most, quorum) =>
      `任期 ${term} 的领导者不可能当选。它当时的日志${last.index === 0 ? '为空' : `止于${entry(last)}`}，而${list(newer.map(entry))}已分别位于其他节点上，这些节点会拒绝投票。它最多得 ${most} 票，但需要 ${quorum} 票。`,
    noHistory: (term) => `从任期 ${term} 起的选举不可能都发生：无论如何选择领导者和投票者，都得不到这些日志。`,
  },

  noLogs: {
    'not-plain': '给定日志只描述普通的 Raft 集群，不适用于 etcd 服务器、Region 或录制的运行。',
    members: '给定日志要求每个节点都是投票者，且成员从未变更。',
    compacted: '给定日志从索引 1 开始，而此集群有日志已被压缩。',
    'too-large': `给定日志最多有 ${GIVEN_LIMITS.nodes} 个节点、${GIVEN_LIMITS.entries} 个条目，任期最大为 ${GIVEN_LIMITS.term}。`,
  },

  elected: (term, leader, voters) => `任期 ${term}：${leader} 获得${voters} 的选票而当选。`,
  appended: (count) => `它追加 ${count} 个条目。`,
  sent: (nodes, index) => `${nodes} 收到它截至索引 ${index} 的条目。`,
  committed: (index) => `它提交索引 ${index}。`,
  crashed: (index) => `它在自己的写入落盘前崩溃，丢失索引 ${index} 之后的条目。`,
};
