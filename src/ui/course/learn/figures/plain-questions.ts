/** Where a lecture's run asks for a node's whole decision on the decision board, its chapter asks one plain question at the same step. */
import type { DecisionKind, Question } from '#scenario';
import type { Language } from '#view/text';

export type FigureQuestion = Pick<Question, 'text' | 'choices'>;

interface Wording {
  readonly text: string;
  /** A wrong choice has a reply that says why it is wrong. The right choice has none. */
  readonly choices: readonly { readonly text: string; readonly reply?: string }[];
}

/** `kind` is the decision that the right choice describes. A test compares it with the run. */
type PlainQuestion = { readonly kind: DecisionKind } & Readonly<Record<Language, Wording>>;

/** By the id of the run. No run has more than one decision. */
export const PLAIN_QUESTIONS: Readonly<Record<string, PlainQuestion>> = {
  'unit-election': {
    kind: 'grant',
    en: {
      text: 'Node 2 is in term 0. What does it do with the request from term 1?',
      choices: [
        { text: 'Votes, and stays in term 0', reply: 'A node always adopts a higher term.' },
        { text: 'Moves to term 1, and votes' },
        { text: 'Moves to term 1, and denies', reply: 'It has not voted in term 1 yet.' },
      ],
    },
    zh: {
      text: '节点 2 处于任期 0。它如何处理来自任期 1 的请求？',
      choices: [
        { text: '投票，并留在任期 0', reply: '节点总会采用更高的任期。' },
        { text: '进入任期 1 并投票' },
        { text: '进入任期 1 并拒绝', reply: '它在任期 1 还没有投过票。' },
      ],
    },
  },
  'unit-split-vote': {
    kind: 'deny-voted',
    en: {
      text: 'Node 3 has voted for node 2. What does it do when node 1’s request arrives?',
      choices: [
        { text: 'Denies the vote' },
        { text: 'Votes for node 1 as well', reply: 'Both candidates could then win term 1.' },
        { text: 'Starts term 2', reply: 'Only a timeout starts a new election.' },
      ],
    },
    zh: {
      text: '节点 3 已投给节点 2。节点 1 的请求到达时，它会怎么做？',
      choices: [
        { text: '拒绝投票' },
        { text: '也投给节点 1', reply: '那样两个候选人都可能在任期 1 当选。' },
        { text: '开始任期 2', reply: '只有超时才会引发新的选举。' },
      ],
    },
  },
  'unit-write': {
    kind: 'commit',
    en: {
      text: 'Node 2 will acknowledge entry 2 first. What does the leader do then?',
      choices: [
        { text: 'Waits for node 3', reply: 'The leader’s own copy counts too.' },
        { text: 'Waits until node 2 applies it', reply: 'An entry is applied only after it is committed.' },
        { text: 'Commits entry 2' },
      ],
    },
    zh: {
      text: '节点 2 将最先确认条目 2。那时领导者会怎么做？',
      choices: [
        { text: '等待节点 3', reply: '领导者自己的副本也算数。' },
        { text: '等节点 2 应用它', reply: '条目要先提交，才能应用。' },
        { text: '提交条目 2' },
      ],
    },
  },
  'unit-partition': {
    kind: 'conflict',
    en: {
      text: 'Once the network heals, node 4 sends x = 9 to node 2. What does node 2 do?',
      choices: [
        { text: 'Appends it after x = 7', reply: 'Both entries have index 2, so they conflict.' },
        { text: 'Replaces x = 7 with it' },
        { text: 'Rejects the request', reply: 'Entry 1 matches, so the check passes.' },
      ],
    },
    zh: {
      text: '网络恢复之后，节点 4 把 x = 9 发给节点 2。节点 2 会怎么做？',
      choices: [
        { text: '追加在 x = 7 之后', reply: '两个条目的索引都是 2，互相冲突。' },
        { text: '用它替换 x = 7' },
        { text: '拒绝请求', reply: '条目 1 匹配，所以检查通过。' },
      ],
    },
  },
  'unit-repair': {
    kind: 'reject-other-term',
    en: {
      text: 'The first heartbeat has prevLogIndex 10 and prevLogTerm 6. What does node 7 do?',
      choices: [
        { text: 'Rejects it' },
        { text: 'Accepts it', reply: 'Look at the term of its entry 10.' },
        { text: 'Accepts it, and deletes entry 11', reply: 'It must first check its entry 10.' },
      ],
    },
    zh: {
      text: '第一次心跳的 prevLogIndex 是 10，prevLogTerm 是 6。节点 7 会怎么做？',
      choices: [
        { text: '拒绝' },
        { text: '接受', reply: '请看它的条目 10 属于哪个任期。' },
        { text: '接受，并删除条目 11', reply: '它必须先检查自己的条目 10。' },
      ],
    },
  },
  'unit-restriction': {
    kind: 'deny-longer',
    en: {
      text: 'Does node 2 vote for node 5?',
      choices: [
        { text: 'Yes: node 5’s log is longer', reply: 'Length matters only if the last terms are equal.' },
        { text: 'Yes: node 5 is in a higher term', reply: 'Node 2 adopts that term, but still compares the logs.' },
        { text: 'No: node 5’s log is behind' },
      ],
    },
    zh: {
      text: '节点 2 会投票给节点 5 吗？',
      choices: [
        { text: '会：节点 5 的日志更长', reply: '只有最后的任期相同时才比较长度。' },
        { text: '会：节点 5 的任期更高', reply: '节点 2 会采用该任期，但仍要比较日志。' },
        { text: '不会：节点 5 的日志落后' },
      ],
    },
  },
  'unit-figure-8e': {
    kind: 'wait-for-own-term',
    en: {
      text: 'Node 3 acknowledges x = 2. Does node 1 now commit that entry?',
      choices: [
        { text: 'Yes: a majority has it', reply: 'Compare its term with the leader’s term, 4.' },
        { text: 'No: its term is too old' },
        { text: 'No: it needs a fourth copy', reply: 'No number of copies would commit it.' },
      ],
    },
    zh: {
      text: '节点 3 确认了 x = 2。节点 1 现在会提交这个条目吗？',
      choices: [
        { text: '会：多数派已有它', reply: '请比较它的任期和领导者的任期 4。' },
        { text: '不会：它的任期太早' },
        { text: '不会：还需要第四个副本', reply: '副本再多也不能直接提交它。' },
      ],
    },
  },
  'unit-restart': {
    kind: 'restart',
    en: {
      text: 'Node 2 crashes and restarts. Which of these has it forgotten?',
      choices: [
        { text: 'Its vote', reply: 'It saved its vote, or it could vote twice in one term.' },
        { text: 'Its last log entry', reply: 'It saved that entry before acknowledging it.' },
        { text: 'Its commit index' },
      ],
    },
    zh: {
      text: '节点 2 宕机后重启。它忘记了下面哪一项？',
      choices: [
        { text: '它的投票', reply: '投票已存盘，否则它可能在一个任期内投两次票。' },
        { text: '最后一个日志条目', reply: '它在确认之前已把该条目存盘。' },
        { text: '它的提交索引' },
      ],
    },
  },
};

export function plainQuestion(run: string, language: Language): FigureQuestion | undefined {
  const wording = PLAIN_QUESTIONS[run]?.[language];
  if (wording === undefined) return undefined;
  const choices = wording.choices.map(({ text, reply = '' }) => ({ text, reply, node: 0, isRight: reply === '' }));
  return { text: wording.text, choices };
}
