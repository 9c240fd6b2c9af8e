/** The Chinese questions that a run can answer, and their explanations. */
import type { QuestionWords } from './en.ts';

export const QUESTIONS_ZH: QuestionWords = {
  premise: {
    opening: '假设',
    suppose: (assumptions, question) => `假设${assumptions.join('，')}。${question}`,
    supposeToo: (assumptions, rest) => `假设${assumptions.join('，')}，${rest}`,
    rules: '今后 Raft 的规则都得到遵守',
    lost: '传输中的消息全部丢失',
    heals: '网络恢复',
    resume: (nodes) => `${nodes} 继续运行`,
    allResume: '暂停的节点继续运行',
    stayDown: (nodes) => `${nodes} 一直宕机`,
    allStayDown: '崩溃的节点一直宕机',
  },
  winner: { text: '哪个节点会成为下一任领导者？', explanation: (node, term) => `节点 ${node} 获得多数选票，成为任期 ${term} 的领导者。` },
  fate: (index, term, node) => `未来的领导者是否会有${node} 的条目 ${index}（任期 ${term}）？`,
  vote: {
    text: (node, candidate, term) => `节点 ${node} 是否会在任期 ${term} 投票给节点 ${candidate}？`,
    explanations: {
      granted: (node, candidate) => `节点 ${node} 在本任期还没有投给其他节点，且节点 ${candidate} 的日志至少和它的一样新。`,
      'already-voted': (node) => `节点 ${node} 在本任期已经投过票。`,
      'leader-known': (node) => `节点 ${node} 已经知道一个领导者。`,
      'log-behind': (node, candidate) => `节点 ${node} 的日志比节点 ${candidate} 的更新。`,
      'lower-term': (node, candidate) => `节点 ${node} 的任期高于节点 ${candidate}。`,
    },
  },
  committed: {
    text: (index, term, node) => `节点 ${node} 上的条目 ${index}（任期 ${term}）此刻是否已提交？`,
    yes: (node) => `节点 ${node} 的提交索引已覆盖该条目，因此以后的每一任领导者都会有它。`,
    yesWithChangedRules: (node) => `节点 ${node} 的提交索引已覆盖该条目。本次运行更改了 Raft 的规则，因此不能保证以后的领导者都有它。`,
    no: '还没有领导者提交该条目。要提交它，多数派必须存有领导者本任期的该条目或其后的条目。',
  },
  log: {
    text: (node) => `节点 ${node} 的日志接下来会怎样？`,
    explanations: {
      unchanged: (node) => `其他日志发生变化时，节点 ${node} 没有追加任何条目。`,
      appended: (node) => `节点 ${node} 保留了全部条目，并追加了新条目。`,
      overwritten: (node) => `节点 ${node} 的条目与领导者的日志冲突，因此被领导者的条目替换。`,
    },
  },
};
