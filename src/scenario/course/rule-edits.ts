/** The edits that make each prepared change from the source of the built-in program. The build reads this file, so it imports only types. */
import type { ChangeId } from '#sim';

type Edit = readonly [old: string, replacement: string];

/** A heartbeat has no entries even if the follower lacks some, as Figure 2 allows. The leader sends them when the follower replies. */
const EMPTY_HEARTBEATS: readonly Edit[] = [
  ["Number(name.replace('heartbeat ', '')));", "Number(name.replace('heartbeat ', '')), true);"],
  ['sendAppendEntries(peer: number): void {', 'sendAppendEntries(peer: number, isHeartbeat = false): void {'],
  ['entries: this.log.slice(prevLogIndex + 1),', 'entries: isHeartbeat ? [] : this.log.slice(prevLogIndex + 1),'],
  [
    '      this.nextIndex[from] = match + 1;\n      this.advanceCommitIndex();\n',
    '      this.nextIndex[from] = match + 1;\n      this.advanceCommitIndex();\n      if (args.entries.length === 0 && match < this.lastIndex()) this.sendAppendEntries(from);\n',
  ],
];

/** Each old text occurs exactly once in the source. */
export const RULE_EDITS: Readonly<Record<ChangeId, readonly Edit[]>> = {
  'commit-any-term': [[' && this.termAt(index) === this.currentTerm)', ')']],
  'retry-from-start': [['this.nextIndex[from] = args.prevLogIndex;', 'this.nextIndex[from] = 1;']],
  'longer-log-wins': [
    [
      'args.lastLogTerm > lastTerm || (args.lastLogTerm === lastTerm && args.lastLogIndex >= this.lastIndex())',
      'args.lastLogIndex >= this.lastIndex()',
    ],
  ],
  'unanimous-election': [['if (!this.isMajority(this.votes.size)) return;', 'if (this.votes.size <= this.env.peers.length) return;']],
  'check-index-only': [['this.termAt(args.prevLogIndex) !== args.prevLogTerm', 'args.prevLogIndex > this.lastIndex()']],
  'no-op-on-election': [
    [
      "    this.env.clearTimer('election');\n",
      "    this.env.clearTimer('election');\n    this.log.push({ term: this.currentTerm, command: null });\n    this.env.persist();\n",
    ],
  ],
  'vote-in-memory': [['this.votedFor = saved.votedFor;', 'this.votedFor = null;']],
  'announce-commit': [
    [
      '      this.nextIndex[from] = match + 1;\n      this.advanceCommitIndex();\n',
      '      this.nextIndex[from] = match + 1;\n      const before = this.commitIndex;\n      this.advanceCommitIndex();\n      if (this.commitIndex > before) for (const peer of this.env.peers) this.sendAppendEntries(peer);\n',
    ],
  ],
  'always-truncate': [['    let index = args.prevLogIndex;\n', '    let index = args.prevLogIndex;\n    this.log.length = index + 1;\n']],
  'ignore-heartbeats': [
    [
      '    this.becomeFollower();\n    this.resetElectionTimer();\n',
      '    this.becomeFollower();\n    if (args.entries.length > 0) this.resetElectionTimer();\n',
    ],
  ],
  'snapshot-on-rejection': [
    ['this.nextIndex[from] = args.prevLogIndex;', 'this.nextIndex[from] = this.snapshot?.index ?? args.prevLogIndex;'],
  ],
  'snapshot-discards-log': [
    ['this.saveSnapshot(snapshot, this.log.slice(this.positionOf(snapshot.index) + 1));', 'this.saveSnapshot(snapshot, []);'],
  ],
  'vote-for-any-log': [['!isFree || !isUpToDate', '!isFree']],
  'vote-twice': [['!isFree || !isUpToDate', '!isUpToDate']],
  'ignore-higher-term': [
    ['if (term <= this.currentTerm) return;', "if (term <= this.currentTerm || this.role === 'leader') return;"],
    [
      'if (args.term < this.currentTerm) return { term: this.currentTerm, success: false };',
      'if (args.term !== this.currentTerm) return { term: this.currentTerm, success: false };',
    ],
    [
      "this.role !== 'leader' || args.term !== this.currentTerm",
      "this.role !== 'leader' || args.term !== this.currentTerm || reply.term !== args.term",
    ],
  ],
  'accept-lower-term': [
    [
      'if (args.term < this.currentTerm) return { term: this.currentTerm, success: false };',
      "if (args.term < this.currentTerm && this.role !== 'follower') return { term: this.currentTerm, success: false };",
    ],
  ],
  'commit-alone': [['this.isMajority(copies) && ', 'copies > 0 && ']],
  'count-next-index': [
    ['(this.matchIndex[peer] ?? 0) >= index', '(this.nextIndex[peer] ?? 0) > index'],
    [
      '    this.advanceCommitIndex();\n    return true;\n',
      '    for (const peer of this.env.peers) this.nextIndex[peer] = this.lastIndex() + 1;\n    this.advanceCommitIndex();\n    return true;\n',
    ],
  ],
  'deny-repeated-vote': [[' || this.votedFor === args.candidateId', '']],
  'empty-heartbeats': EMPTY_HEARTBEATS,
  // The follower's limit matters only if a request can end before the leader's log does.
  'commit-past-request': [...EMPTY_HEARTBEATS, ['Math.min(args.leaderCommit, index)', 'Math.min(args.leaderCommit, this.lastIndex())']],
  'leader-deletes': [
    [
      '      this.nextIndex[from] = args.prevLogIndex;\n',
      '      this.nextIndex[from] = args.prevLogIndex;\n      if (args.prevLogIndex > this.commitIndex) this.log.splice(args.prevLogIndex);\n      this.env.persist();\n',
    ],
    [
      '    const prevLogIndex = (this.nextIndex[peer] ?? 1) - 1;\n',
      '    const prevLogIndex = Math.min(this.lastIndex(), (this.nextIndex[peer] ?? 1) - 1);\n    this.nextIndex[peer] = prevLogIndex + 1;\n',
    ],
  ],
};
