/** Chinese: the claims about leaders and elections. */
import type { NodeId } from '#raft';
import type { LeaderFacts, SilenceCause } from '../../../narrator/claims/leaders.ts';
import type { Clauses } from '../../../narrator/claims/wording.ts';
import type { Leadership, LeadershipEnd } from '../../../summary/facts.ts';
import { MOST_LISTED_TERMS, MOST_NAMED_WINS } from '../../claim-parts.ts';
import { duration, oneOf } from '../free-play/phrases.ts';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';
import { tight } from '../words.ts';

const SILENCES: Readonly<Record<SilenceCause, (leader: string) => string>> = {
  cut: (leader) => `从${leader} 到它的链路被切断了`,
  dropped: (leader) => `${leader} 发来的心跳被丢弃了`,
  lost: (leader) => `${leader} 发来的心跳丢失了`,
  held: (leader) => `${leader} 发来的心跳被拦截了`,
  late: (leader) => `${leader} 发来的心跳没有及时到达`,
  'behind-snapshot': (leader) => `${leader} 的心跳排在快照之后`,
  'clock-skew': (leader) => `它的时钟比${leader} 的快`,
  'slow-disk': (leader) => `${leader} 的磁盘太慢，耽误了心跳`,
};

export const ENDS: Readonly<Record<LeadershipEnd['cause'], (end: LeadershipEnd) => string>> = {
  crash: () => '宕机',
  stop: () => '自行停止',
  'later-term': ({ term, by }) => `${by === 0 ? '' : `从${ref.node(by)} `}得知任期 ${term} 后退位`,
  transfer: () => '已移交',
  'no-quorum': () => '因失去多数派退位',
  removed: () => '不再是投票成员',
  other: () => '退位',
};

const DENIALS = { 'outdated-log': '因日志过旧被拒绝', 'has-leader': '其他节点已有领导者', 'already-voted': '其他节点已投过票' };
const SLOWNESS = { latency: '由于延迟很高，', disks: '由于磁盘很慢，' };

const fallSubject = (node: NodeId, isLatest: boolean): string => `${isLatest ? '最近一次，' : ''}${ref.node(node)}`;
const leadership = ({ node, term, end }: Leadership): string =>
  `${ref.node(node)}（任期 ${term}${end === undefined ? '' : `，${ENDS[end.cause](end)}`}）`;
export const winCount = (count: number): string => `有 ${count} 次选举选出了领导者`;

export const LEADERS_ZH: Clauses<LeaderFacts> = {
  elected: ({ node, term }) => `${ref.node(node)} 赢得了任期 ${term}`,
  reelected: ({ node }) => `${ref.node(node)} 失去领导权后再次当选`,
  'took-over': ({ node }) => `${ref.node(node)} 已接任`,
  'many-leaders': ({ count, time }) => `${duration(time)} 内换了 ${count} 任领导者`,
  wins: ({ parts, count, lastTerm }) => {
    if (parts.length > MOST_NAMED_WINS) return winCount(count);
    return `${parts.at(-1)?.term === lastTerm ? '' : '其间，'}${parts.map(({ node, term }) => `${ref.node(node)} 赢得了任期 ${term}`).join('，')}`;
  },
  'stepped-down': ({ node }) => `${ref.node(node)} 已退位`,

  'led-throughout': ({ node }) => `${ref.node(node)} 始终是领导者`,
  leads: ({ node }) => `${ref.node(node)} 是领导者`,
  stayed: ({ node, rivals, wereCandidates }) =>
    tight(`${some(rivals)} ${wereCandidates ? '发起了选举' : '请求了预投票'}，但${ref.node(node)} 仍是领导者`),
  'not-elected': ({ nodes }) => tight(`${some(nodes)} 竞选失败`),

  rejoined: ({ nodes, leader }) => tight(`${some(nodes)} 已回到集群，没有干扰${ref.node(leader)}`),
  'kept-term': ({ nodes }) => tight(`由于启用了 PreVote，${some(nodes)} 的预投票失败后，任期没有增加`),
  'raised-term': ({ node }) => `${ref.node(node)} 此前每发起一次失败的选举，任期就增加一次`,

  'no-leader-after': ({ failures }) => `${failures} 次选举失败，仍没有领导者`,
  'failed-elections': ({ count }) => `已有 ${count} 次选举失败`,
  'none-elected': ({ term }) => `${term === 0 ? '' : `任期 ${term} 之后`}没有节点当选`,
  'late-votes': ({ slowness, least, longestTimeout }) =>
    `${slowness === undefined ? '' : SLOWNESS[slowness]}获得多数派的选票至少需要 ${Math.floor(least / 1_000)} ms，而选举超时最长只有 ${Math.ceil(longestTimeout / 1_000)} ms`,

  'timed-out': ({ follower, leader, cause, isLatest }) =>
    `${fallSubject(follower, isLatest)} 选举超时：${SILENCES[cause](ref.node(leader))}`,
  'heard-nothing': ({ follower, leader, isLatest }) =>
    `${fallSubject(follower, isLatest)} 在整个选举超时内都没有收到${ref.node(leader)} 的消息`,
  'leader-stopped': ({ leader, isDiskFull, isLatest }) =>
    `${fallSubject(leader, isLatest)} 因${isDiskFull ? '磁盘已满' : ' fsync 失败'}而停止`,
  'learned-term': ({ node, sender, term, isTold }) =>
    `${ref.node(node)} 从${ref.node(sender)} 得知任期 ${term}${isTold ? '，而领导者发现更高的任期就会成为跟随者' : ' 后退位'}`,
  'handed-over': ({ node, to }) => `${ref.node(node)} 让${ref.node(to)} 立即发起选举`,
  'lost-quorum': ({ node, isTold }) => `${ref.node(node)} 没有收到多数派的消息，因此${isTold ? ' CheckQuorum 结束了它的领导' : '退位'}`,
  'left-voters': ({ node }) => `${ref.node(node)} 一直领导到变更提交，随后因不再是投票成员而退位`,

  'voted-for': ({ node, term }) => `多数派在任期 ${term} 投票给了${ref.node(node)}`,
  'requests-dropped': ({ candidate, isPreVote, areAll }) =>
    `${ref.node(candidate)} 发起了选举，但它${areAll ? '的' : '有太多'}${isPreVote ? '预投票' : '投票'}请求被丢弃了`,
  'leader-in-between': ({ node, term, winner }) =>
    `在此之前，${ref.node(node)} 曾是任期 ${term} 的领导者，并把${ref.node(winner)} 缺少的条目发给了它`,
  'only-holder-wins': ({ request }, names) => tight(`由于 ${names.request(request)} 已提交，只有拥有它的节点才能当选`),
  'power-failure': ({ request }, names) => tight(`所有节点都曾宕机，但多数派的磁盘上有 ${names.request(request)}`),
  'commit-forgotten': ({ request, node }, names) =>
    tight(`${ref.node(node)} 还不知道 ${names.request(request)} 已提交，因为它尚未提交自己任期的条目`),
  'cut-off-leader': ({ node, term }) => `在分区的另一侧，${ref.node(node)} 仍以任期 ${term} 的领导者身份行事`,
  'paused-leader': ({ node, term }) => `${ref.node(node)} 已暂停，仍认为自己是任期 ${term} 的领导者`,

  'will-fall': ({ leader, deaf, isCertain }) =>
    isCertain
      ? tight(`${ref.node(leader)} 无法长久在任：${some(deaf)} 收不到它的消息，会超时并引发选举`)
      : tight(`${ref.node(leader)} 未必能长久在任：${some(deaf)} 收不到它的消息，可能引发选举`),
  duel: ({ nodes }) => tight(`${some(nodes)} 收不到彼此的消息，因此轮流超时，迫使对方退位`),
  'deposed-again': ({ deaf }) => tight(`${oneOf(deaf)} 一再因收不到领导者的消息而超时，并引发选举`),

  'leaders-listed': ({ leaders }) => {
    if (leaders.length === 0) return '没有';
    return [...leaders.map(leadership), ...(leaders.every(({ end }) => end !== undefined) ? ['空缺'] : [])].join('，然后是');
  },
  'leaders-counted': ({ first, count, nodes, last }) =>
    `${ref.node(first.node)}（任期 ${first.term}），之后又有 ${count} 任，来自${some(nodes)}。最近的是${leadership(last)}`,
  campaigned: ({ campaigns: { node, terms, preVotes, denial } }) => {
    const campaigns = terms.length === 1 ? `在任期 ${terms[0]} 竞选` : `到任期 ${terms.at(-1)} 为止竞选了 ${terms.length} 次`;
    const attempts = [...(terms.length > 0 ? [campaigns] : []), ...(preVotes > 0 ? [`请求了 ${preVotes} 次预投票`] : [])];
    return `${ref.node(node)} ${attempts.join('，')}，没有成功${denial === undefined ? '' : `：${DENIALS[denial]}`}`;
  },
  'several-campaigned': ({ nodes, count }) => tight(`${some(nodes)} 竞选了 ${count} 次，没有成功`),
  'failed-terms': ({ terms }) =>
    terms.length > MOST_LISTED_TERMS ? `有 ${terms.length} 个任期没有领导者` : `任期 ${terms.join('、')} 没有领导者`,
};
