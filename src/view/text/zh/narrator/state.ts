/** Chinese: the claims about what holds at the end of a range, and what would change it. */
import type { LinkFault } from '../../../faults/link-faults.ts';
import type { MachineState } from '../../../faults/node-faults.ts';
import type { NamedEntry, Rule, StateFacts, Statement } from '../../../narrator/claims/state.ts';
import type { Clauses, Names } from '../../../narrator/claims/wording.ts';
import type { Repair } from '../../../narrator/range/outcome.ts';
import type { FaultKind } from '../../../summary/facts.ts';
import { MOST_NAMED_LINKS } from '../../claim-parts.ts';
import { idRanges } from '../../id-ranges.ts';
import { refer } from '../../references.ts';
import { sites } from '../free-play/sites.ts';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';
import { logEnd, tight } from '../words.ts';
import { majority, share } from './majorities.ts';

const STATEMENTS: Readonly<Record<Statement, string>> = {
  'no-running-leader': '运行中的节点都不是领导者',
  'no-node-leads': '没有领导者',
  'majority-down': '没有领导者：运行中的节点太少',
  'majority-cut': '没有领导者：没有节点能连通多数派',
  'not-started': '各节点尚未加载配置',
  joint: '成员变更停留在联合共识阶段',
  'majority-gone': '此后，多数派已不再可用',
  'between-leaders': '在下一次选举获胜之前，没有领导者能够提交',
  interrupted: '结果尚未确定，下一条命令就到了',
  'no-election': '任何选举都无法成功',
  'no-vote-left': '没有其他选票在途中，因此需要有节点再次超时',
  'no-commit': '它无法提交新的写入',
  'lacks-acknowledgements': '领导者缺少提交它所需的确认',
  'leader-stays': '若不加干预，它会一直担任领导者',
  'old-heartbeats-ignored': '未启用 CheckQuorum 或 PreVote 时，etcd 不响应旧任期的心跳',
  'heartbeat-helps': '要继续推进，请让领导者再发送心跳，并投递它们',
  'write-commits': '新的写入完成复制后，该条目也会随之提交',
  'write-replaces': '下一次写入完成复制后就会覆盖它',
  'write-confirms': '领导者提交新的写入时就会得知',
};

const RULES: Readonly<Record<Rule, string>> = {
  'one-vote': '每个节点在一个任期内只投一票，因此需要再次超时，进入新的任期',
  'better-log': '需要由日志较新的节点发起选举',
  'needs-timeout': '只有节点超时，才会发起选举',
  'awaits-timeout': '只有在整个选举超时内都收不到领导者的消息，跟随者才会发起选举',
  'stale-until': '收到新领导者的消息后，旧领导者就会退位',
  'own-term-only': '旧任期的条目只能随领导者当前任期的条目一并提交',
  'joint-stays': '在下一次变更退出联合配置之前，每个决定都需要两个多数派',
  'replays-log': '重启的节点先加载快照，然后只应用快照之后的条目',
  'joins-by-change': '在成员变更把新节点加入集群之前，它收不到条目，也没有投票权',
  'commit-beyond-log': '如果领导者发来的提交索引超出了节点日志的末尾，该节点就会停止',
  'sends-snapshot': '日志中已没有需要发送的条目时，领导者会改为发送快照',
};

const SERVICES = { serving: '领导者能联系到多数派', 'no-leader': '没有领导者能提交新的写入', 'no-majority': '没有可用的多数派' };
const GOALS = { commit: '要恢复提交', stepDown: '要让旧领导者退位', catchUp: '要补齐日志' };
const LAGS = { down: '已宕机，', paused: '已暂停，', cut: '与领导者不通，', unsent: '可以连通，但', unknown: '' };
const NODE_FAULTS: Readonly<Record<string, string>> = {
  down: '已宕机',
  stopped: '已停止',
  paused: '已暂停',
  'beyond-model': '已超出故障模型',
};

const LINK_FAULTS: Readonly<Record<LinkFault, string>> = {
  cut: '已切断',
  loss: '消息丢失',
  drops: '部分类型的消息被丢弃',
  holds: '部分类型的消息暂缓投递',
  hold: '消息暂缓投递',
  delay: '高延迟',
  duplicate: '消息重复',
  reorder: '消息可能乱序',
};

function faultText(fault: FaultKind, names: Names): string {
  if ('groups' in fault) return `分区 ${fault.groups.map((group) => idRanges(group).join('、')).join(' | ')}`;
  if ('ways' in fault) {
    const links = names.links(fault.ways);
    return `${LINK_FAULTS[fault.type]}：${links.length > MOST_NAMED_LINKS ? `${links.length} 条链路` : links.join('、') || '所有链路'}`;
  }
  const { type, nodes } = fault;
  return type in NODE_FAULTS ? tight(`${some(nodes)} ${NODE_FAULTS[type]}`) : `${some(nodes)}：${names.fault(type as MachineState)}`;
}

function entryName({ index, write }: NamedEntry, names: Names): string {
  const name = names.write(write);
  return name === undefined ? ref.entry(index) : refer('entry', [index], name);
}

export function repairSteps({ restart, resume, heals }: Repair): readonly string[] {
  return [restart.length > 0 && `重启${some(restart)}`, resume.length > 0 && `恢复${some(resume)}`, heals && '恢复网络'].filter(
    (step) => step !== false,
  );
}

export const STATE_ZH: Clauses<StateFacts> = {
  statement: ({ statement }) => STATEMENTS[statement],
  rule: ({ rule }) => RULES[rule],

  'no-winner': ({ term, isSplit }) => `${isSplit ? '选票被瓜分：无人' : '没有候选人'}赢得任期 ${term}`,
  votes: ({ nodes, votes, needed }) =>
    tight(
      `${some(nodes)} ${votes.length > 4 ? `各自最多得到 ${Math.max(...votes)}` : `分别得到 ${votes.join('、')}`} 票，而多数派需要 ${needed} 票`,
    ),
  'not-won': ({ node, term }) => `${ref.node(node)} 未能赢得任期 ${term}`,
  'votes-received': ({ votes }) => `${share(votes)}投票给了它；${majority(votes)}`,
  'cannot-win': ({ node }) => `${ref.node(node)} 凭现有日志无法当选`,
  'logs-ahead': ({ node, last, ahead, unreached }) =>
    tight(
      `${ref.node(node)} 的日志${logEnd(last)}。${some(ahead)} 的日志更新${unreached.length === 0 ? '' : `，而${ref.node(node)} 无法连通${some(unreached)}`}`,
    ),
  running: ({ running, downSites }) => `${downSites ? `失去${sites(downSites)} 之后，` : ''}${share(running)}在运行；${majority(running)}`,
  divided: ({ sides, voters, sideSites = [] }) => {
    if (sideSites.length > 1) return `网络分区把${sideSites.map(sites).join(' 与')} 隔开，任何一侧运行中的投票成员都不够多数派`;
    const groups = sides.length > 3 ? `${sides.length} 组` : sides.map((side) => `{${idRanges(side).join(', ')}}`).join(' 与 ');
    const cause = sides.length > 1 ? `网络分区把运行中的投票成员分成了 ${groups}` : '链路故障使运行中的投票成员无法互通';
    return `${cause}；${majority(voters)}`;
  },

  healthy: ({ node, hasSteadyWrites }) => `${ref.node(node)} 是领导者，${hasSteadyWrites ? '正在不断提交写入' : '没有待提交的条目'}`,
  'leads-term': ({ node, term }) => `${ref.node(node)} 是任期 ${term} 的领导者`,
  stale: ({ node, term }) => `${ref.node(node)} 是过期的领导者，仍在任期 ${term}`,
  'later-term': ({ nodes }) => tight(`${some(nodes)} 的任期更高`),
  'can-commit': ({ node }) => `${ref.node(node)} 可以提交`,
  alone: ({ node }) => `${ref.node(node)} 是领导者，但无法复制到多数派`,
  'removed-leader': ({ node }) => `${ref.node(node)} 已被移除，却仍在充当领导者`,
  unreached: ({ nodes }) => `领导者联系不上${some(nodes)}`,

  'entry-uncommitted': (entry, names) => `${entryName(entry, names)} 尚未提交`,
  'entry-on-majority': (entry, names) => `${entryName(entry, names)} 已在多数派上，但领导者尚未提交它`,
  'commit-unknown': (entry, names) => tight(`${ref.node(entry.leader)} 还不知道 ${entryName(entry, names)} 已提交`),
  'change-stuck': ({ index }) => `成员变更卡在${ref.entry(index)}`,
  'entry-copies': ({ copies }) => `${share(copies)}有该条目；${majority(copies)}`,
  'entry-term': ({ term, leaderTerm }) => `该条目来自任期 ${term}，而领导者处于任期 ${leaderTerm}`,
  'extra-entry': ({ nodes, index }) => tight(`${some(nodes)} 在${refer('entry', [index], `索引 ${index}`)} 处保留着一个领导者没有的条目`),
  'extra-stays': ({ index }) => `该条目未提交，会一直保留，直到领导者发来索引 ${index} 上的另一个条目`,
  'followers-behind': ({ leader, nodes }) => tight(`${ref.node(leader)} 是领导者，${some(nodes)} 落后`),
  lag: ({ nodes, cause, lacksEntries, first, commit }) =>
    tight(
      `${some(nodes)} ${LAGS[cause]}${lacksEntries ? `缺少已提交的${first < commit ? `条目 ${first} 至 ${commit}` : ref.entry(commit)}` : `还不知道${ref.entry(commit)} 已提交`}`,
    ),
  'committed-up-to': ({ index }) => ['没有条目被提交', '条目 1 已提交'][index] ?? `条目 1 至 ${index} 已提交`,

  service: ({ service }) => SERVICES[service],
  'serves-again': ({ node }) => `${ref.node(node)} 又能联系到多数派了`,

  violated: ({ properties, isExpected }, names) =>
    `已违反：${properties.map(names.property).join('、')}${isExpected ? '。Raft 在这种情况下不作此保证' : ''}`,
  fault: ({ fault }, names) => faultText(fault, names),
  remedy: ({ repair, isManual, goal }) => `${GOALS[goal]}，请${[...repairSteps(repair), ...(isManual ? ['让时间继续'] : [])].join('，并')}`,
  'remedy-discards': ({ request }, names) => tight(`这会丢弃 ${names.request(request)}`),
};
