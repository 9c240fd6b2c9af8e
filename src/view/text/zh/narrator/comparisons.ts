/** Chinese: the claims that only a comparison makes. */
import type { ComparisonFacts } from '../../../narrator/claims/comparisons.ts';
import type { Clauses } from '../../../narrator/claims/wording.ts';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';
import { tight } from '../words.ts';
import { ENDS, winCount } from './leaders.ts';

const STATUSES = { running: '正在运行', paused: '已暂停', down: '已宕机', stopped: '已停止' };

export const COMPARISONS_ZH: Clauses<ComparisonFacts> = {
  'any-violation': ({ isViolated }) => (isViolated ? '有性质被违反' : '没有性质被违反'),
  'won-term': ({ node, term }) => `${ref.node(node)} 赢得了任期 ${term}`,
  leadership: ({ leadership: { node, term, end } }) =>
    end === undefined
      ? `${ref.node(node)} 一直是任期 ${term} 的领导者`
      : `${ref.node(node)} ${end.cause === 'transfer' ? '移交了领导权' : ENDS[end.cause](end)}`,
  'win-count': ({ count }) => winCount(count),
  term: ({ nodes, term }) => tight(`${some(nodes)} 处于任期 ${term}`),
  'first-attempt': ({ request, wasRetried }, names) =>
    tight(`${names.request(request)} ${wasRetried ? '没有被重试' : '没有在日志中重复出现'}`),
  status: ({ nodes, status }) => tight(`${some(nodes)} ${STATUSES[status]}`),
  'has-committed': ({ nodes }) => tight(`${some(nodes)} 拥有所有已提交的条目`),
  'kept-up': ({ nodes }) => tight(`${some(nodes)} 没有落后很多`),
  'no-snapshot': ({ nodes }) => tight(`${some(nodes)} 没有安装快照`),
  'committed-entry': ({ index, term }) => `已提交的条目 ${index} 属于任期 ${term}`,
  value: ({ key, value }) => (value === undefined ? `${key} 没有值` : `${key} 的值是 ${value}`),
  'too-early': ({ request }, names) => tight(`${names.request(request)} 到达时，第一位领导者尚未选出`),
  'commit-order': ({ request, later, hasWaited }, names) =>
    tight(
      `${names.request(request)} ${hasWaited ? `等到 ${names.request(later)} 提交时才一并提交` : `在 ${names.request(later)} 到达之前就已提交`}`,
    ),
  'not-requested': ({ request, isRepeat }, names) =>
    tight(isRepeat ? `请求 ${names.request(request)} 的次数较少` : `没有请求 ${names.request(request)}`),
};
