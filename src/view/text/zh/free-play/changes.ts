/** Chinese: the plain clause for each change or difference that no specific sentence has told. */
import type { Hindrance } from '../../../step/outcome/lag-text.ts';
import type { Overwrite } from '../../../summary/conditions.ts';
import type { Words } from '../../catalogue.ts';
import type { CHANGES_EN } from '../../en/free-play/changes.ts';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';
import { tight } from '../words.ts';
import { duration } from './summary.ts';

const STOPS = { 'flush-failed': '因 fsync 失败而停止', 'disk-full': '因磁盘已满而停止' };
const STATUSES = { running: '正在运行', paused: '已暂停', down: '已宕机', stopped: '已停止' };
const HINDRANCES = { 'slow-link': '与领导者之间的链路很慢', 'lossy-link': '与领导者之间的链路丢失消息', 'slow-disk': '磁盘很慢' };

function span(lost: Overwrite | undefined): string {
  if (lost === undefined) return '条目';
  const { from, to, wasOnMajority } = lost;
  return `条目 ${from === to ? from : `${from} 至 ${to}`}${wasOnMajority ? '，而多数派曾存储过它' : ''}${wasOnMajority && to > from ? '们' : ''}`;
}

const because = (cause: Hindrance | undefined): string =>
  cause === undefined ? '' : `，因为${cause.isOver ? '此前' : ''}其${HINDRANCES[cause.type]}`;

export const CHANGES_ZH: Words<typeof CHANGES_EN> = {
  label: {
    also: '此外',
    service: '多数派',
    'no-majority': '中断',
    'no-leader': '无法提交',
    members: '成员',
    overwrites: '覆盖',
    behind: '当前落后',
    'past-lag': '曾经落后',
    snapshot: '快照',
    commit: '提交',
    values: '值',
  },
  violation: (isViolated) => (isViolated ? '有性质被违反' : '没有性质被违反'),
  service: { serving: '领导者能联系到多数派', 'no-leader': '没有领导者能提交新的写入', 'no-majority': '没有可用的多数派' },
  servesAgain: (node) => `${ref.node(node)} 又能联系到多数派了`,
  noMajority: (micros) => (micros === 0 ? '始终有可用的多数派' : `有 ${duration(micros)} 没有可用的多数派`),
  noLeader: (micros) => `有 ${duration(micros)} 没有领导者能够提交`,
  won: (wins, isInBetween) =>
    `${isInBetween ? '其间，' : ''}${wins.map(({ node, term }) => `${ref.node(node)} 赢得了任期 ${term}`).join('，')}`,
  wins: (count) => `有 ${count} 次选举选出了领导者`,
  members: (voters, learners) => `投票者是${some(voters)}${learners.length === 0 ? '' : `，学习者是${some(learners)}`}`,
  status: (node, status) => `${ref.node(node)} ${STATUSES[status]}`,
  stopped: (ids, cause) => tight(`${some(ids)} ${cause === undefined ? '已自行停止' : STOPS[cause]}`),
  noOverwrite: '没有节点覆盖条目',
  overwrote: (ids, lost) => tight(`${some(ids)} 覆盖了冲突的${span(lost)}`),
  deleted: (ids, lost) => tight(`${some(ids)} 删除了${span(lost)}`),
  behind: (ids, count, isExact, cause) => tight(`${some(ids)} ${isExact ? '' : '最多'}落后 ${count} 个条目${because(cause)}`),
  staysBehind: (ids, cause) => tight(`${some(ids)} 仍然落后${because(cause)}`),
  fellBehind: (ids, count, cause) => tight(`${some(ids)} 一度落后多达 ${count} 个条目${because(cause)}`),
  keptUp: (ids) => tight(`${some(ids)} 没有落后很多`),
  installed: (ids) => tight(`${some(ids)} 安装了快照`),
  noSnapshot: (ids) => tight(`${some(ids)} 没有安装快照`),
  value: (key, value) => (value === undefined ? `${key} 没有值` : `${key} 的值是 ${value}`),
  onlyInThisRun: (clause) => `只有在本次运行中，${clause}`,
  notRequested: (name, isRepeat) => tight(isRepeat ? `请求 ${name} 的次数较少` : `没有请求 ${name}`),
};
