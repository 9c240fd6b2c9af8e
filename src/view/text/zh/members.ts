/** Chinese: who is in the cluster, and how that is changed. */

import type { Words } from '../catalogue.ts';
import type { MEMBERS_EN, PROGRESS_EN } from '../en/members.ts';
import { list } from './words.ts';

export const MEMBERS_ZH: Words<typeof MEMBERS_EN> = {
  title: '成员变更',
  noLeader: '成员变更需要领导者。',
  voters: (ids) => `投票成员：${list(ids)}`,
  joint: (incoming, outgoing) => `联合共识：决定既需要 ${list(incoming)} 的多数派，也需要 ${list(outgoing)} 的多数派`,
  learners: (ids) => `学习者：${list(ids)}`,
  addMachine: '添加节点',
  pickFirst: '请先在上表中选择节点，再变更其成员身份。新节点要经过添加或提升才会成为成员。',
  toVoters: '提升为投票成员',
  toLearners: '添加为学习者',
  remove: '移除',
  leaveJoint: '退出联合共识',
  how: '过渡方式',
  transition: {
    ConfChangeTransitionAuto: '自动（仅在必要时使用联合共识）',
    ConfChangeTransitionJointImplicit: '联合共识，自动退出',
    ConfChangeTransitionJointExplicit: '联合共识，手动退出',
  },
};

/** Texts for the leader's view of its followers' logs. */
export const PROGRESS_ZH: Words<typeof PROGRESS_EN> = {
  of: (id) => `节点 ${id} 记录的跟随者进度`,
  stale: '过期的领导者：更高的任期已有其他领导者。',
  paused: '已暂停',
  inactive: '不活跃',
  learner: '学习者',
  inFlight: (used, limit) => `${used} 个请求在传输中，上限为 ${limit} 个`,
  sending: (index) => `快照 ${index}`,
};
