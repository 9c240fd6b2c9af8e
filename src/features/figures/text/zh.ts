import type { FIGURES_EN } from './en.ts';

export const FIGURES_ZH: typeof FIGURES_EN = {
  machines: {
    client: '客户端',
    consensus: '共识',
    log: '日志',
    stateMachine: '状态机',
    empty: '空',
    applied: '已应用',
    stored: '仅存储',
    describe: (node, log, state) => `节点 ${node}。日志：${log}。状态机：${state}。`,
  },
  properties: {
    title: '五条性质',
    holds: '✓ 成立',
    checked: (node) => `✓ 刚在节点 ${node} 上检查`,
    violated: '✗ 被违反',
    statements: {
      'election-safety': '一个任期最多有一个领导者。',
      'leader-append-only': '领导者只向自己的日志添加条目。',
      'log-matching': '含有同一条目的日志，直到该条目为止完全相同。',
      'leader-completeness': '之后各任期的领导者都拥有已提交的条目。',
      'state-machine-safety': '任意两个节点不会在同一索引应用不同的条目。',
    },
  },
  roles: {
    names: { down: '宕机', follower: '跟随者', candidate: '候选人', leader: '领导者' },
    transitions: {
      start: '启动',
      timeout: '选举超时',
      retry: '再次\n超时',
      win: '获得\n多数选票',
      concede: '发现领导者\n或更高任期',
      stepDown: '更高\n任期',
    },
    describe: (node, role, term) => `节点 ${node}：${role}，任期 ${term}。`,
    last: (node, cause) => `最近一次转换发生在节点 ${node}：${cause}。`,
  },
  terms: {
    term: (term) => `任期 ${term}`,
    leader: (node) => `节点 ${node} 领导`,
    phases: { election: '选举', leader: '有领导者', none: '等待超时' },
    describe: (term, phase) => `任期 ${term}：${phase}。`,
    time: (milliseconds) => `${milliseconds} ms`,
  },
};
