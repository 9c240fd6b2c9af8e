/** English: the questions in which a student decides for a node. */
import type { ProgramRole } from '#node';
import type { DecisionKind, NodeAction } from '../decision.ts';

/** The values of a run that a rule is stated with. */
export interface RuleValues {
  readonly from: number;
  /** The term of the message. */
  readonly sentTerm: number;
  readonly before: NodeAction;
  readonly after: NodeAction;
  /** The entry that a request names: the previous one, or a candidate's last. */
  readonly index: number;
  readonly indexTerm: number;
  /** The last index that an AppendEntries request covers. */
  readonly end: number;
  readonly leaderCommit: number;
  /** The node's own last entry. */
  readonly last: number;
  readonly lastTerm: number;
  readonly ownTermAt: (index: number) => number;
  readonly sentTermAt: (index: number) => number;
  /** The highest index that is on a majority. */
  readonly onMajority: number;
  readonly votes: number;
  readonly requestTerm: number;
  /** After a reply that raises matchIndex: the nodes known to have that entry, with the leader and the sender. */
  readonly copies: number;
  readonly clusterSize: number;
}

type Rule = (values: RuleValues) => string;

const entries = (first: number, last: number): string => (first === last ? `entry ${first}` : `entries ${first}–${last}`);

const comparison: Rule = (v) =>
  v.last + v.index === 0
    ? 'both logs are empty'
    : v.indexTerm === v.lastTerm
      ? `both last entries are from term ${v.lastTerm}; its log ends at index ${v.index} and yours at ${v.last}`
      : `its last log term is ${v.indexTerm}, and yours is ${v.lastTerm}`;

const followCommit: Rule = (v) =>
  `Set the commit index to ${v.after.commit}. The leader has committed up to index ${v.leaderCommit} (leaderCommit), and the request shows that the logs match up to index ${v.end}. Take the minimum.`;

const RULES: Readonly<Record<DecisionKind, Rule>> = {
  grant: (v) =>
    `Grant: you have not voted for another node in term ${v.sentTerm}, and node ${v.from}’s log is at least as up-to-date (${comparison(v)}).`,
  'grant-shorter': (v) =>
    `Grant: node ${v.from}’s log is shorter but more up-to-date, because ${comparison(v)}. Length counts only if the last terms are equal.`,
  'deny-old-term': (v) => `Deny: the request is for term ${v.sentTerm}, and you are already in term ${v.before.term}.`,
  'deny-voted': (v) =>
    `Deny: you have already voted for node ${v.before.vote} in term ${v.sentTerm}. A node votes for at most one candidate in a term.`,
  'deny-behind': (v) => `Deny: node ${v.from}’s log is less up-to-date than yours (${comparison(v)}).`,
  'deny-longer': (v) =>
    `Deny: node ${v.from}’s log is longer but less up-to-date, because ${comparison(v)}. Length counts only if the last terms are equal.`,
  restart: (v) =>
    `Keep term ${v.after.term}${v.after.vote === 0 ? ', in which you have not voted,' : `, your vote for node ${v.after.vote}`} and your whole log: they are on disk. The crash erased everything else, so you start as a follower with commit index 0.`,
  append: (v) =>
    `Append ${entries(v.last + 1, v.end)}: the consistency check passes, and your log ${v.last === 0 ? 'was empty' : `ended at index ${v.last}`}.`,
  'follow-commit': followCommit,
  conflict: (v) =>
    `Delete your ${entries(v.after.kept + 1, v.last)}, and store the leader’s entries. Your entry ${v.after.kept + 1} has term ${v.ownTermAt(v.after.kept + 1)}, but the leader’s has term ${v.sentTermAt(v.after.kept + 1)}. A conflicting entry is deleted with everything after it.`,
  'keep-heartbeat': (v) =>
    `Keep your whole log, including ${entries(v.end + 1, v.last)}. You delete entries only if they conflict with an entry in the request, and a heartbeat has no entries.`,
  'keep-late': (v) =>
    `Keep your whole log, including ${entries(v.end + 1, v.last)}: nothing in the request conflicts with it. A request can arrive late, after you have acknowledged more entries.`,
  'reject-old-term': (v) =>
    `Reject: the request is from term ${v.sentTerm}, and you are already in term ${v.before.term}. Your reply tells node ${v.from} the newer term.`,
  'reject-missing': (v) => `Reject: you have no entry at prevLogIndex ${v.index}. The leader will try again from an earlier entry.`,
  'reject-other-term': (v) =>
    `Reject: your entry ${v.index} has term ${v.ownTermAt(v.index)}, but prevLogTerm is ${v.indexTerm}. Both the index and the term must match.`,
  timeout: (v) => `Start an election: become a candidate, increment your term to ${v.after.term} and vote for yourself.`,
  win: (v) => `Become the leader of term ${v.after.term}: with node ${v.from}’s vote you have ${v.votes} of ${v.clusterSize}, a majority.`,
  commit: (v) =>
    `Commit up to entry ${v.after.commit}: a majority has it, including you, and the entry is from your current term, ${v.after.term}.`,
  'wait-for-own-term': (v) =>
    `Keep commit index ${v.after.commit}: entry ${v.onMajority} is on a majority, but it is from term ${v.ownTermAt(v.onMajority)}. You can commit it only together with an entry from your current term, ${v.after.term}.`,
  'lower-next': (v) => `Lower nextIndex to ${v.after.next} and retry: node ${v.from} has no entry ${v.index} of term ${v.indexTerm}.`,
  'wait-for-votes': (v) =>
    `Stay a candidate: ${v.votes} of ${v.clusterSize} votes are not a majority yet. Node ${v.from}’s vote counts only once, even if its reply arrives twice.`,
  'vote-denied': (v) =>
    `Stay a candidate: node ${v.from} denied its vote, so you still have ${v.votes} of ${v.clusterSize}. A denial does not end the election.`,
  'wait-for-majority': (v) =>
    `Keep commit index ${v.after.commit}: as far as you know, only ${v.copies} of ${v.clusterSize} nodes have entry ${v.after.match}, including you. That is not a majority yet.`,
  'ignore-old-reply': (v) =>
    `Change nothing: this is a late reply to a request that you sent in term ${v.requestTerm}, and you are now in term ${v.before.term}.`,
  'follow-leader': (v) => `Become a follower and reply success: node ${v.from} has won term ${v.sentTerm}, which is not older than yours.`,
  'step-down': (v) => `Become a follower in term ${v.sentTerm}: the reply’s term is newer than your term ${v.before.term}.`,
};

const SIDE_RULES = {
  newerTerm: (v) =>
    `The message is from term ${v.sentTerm} and you are in term ${v.before.term}, so first move to term ${v.sentTerm} and ${v.before.role === 'follower' ? 'stay' : 'become'} a follower. Do this even if you refuse a request.`,
  sameTerm: (v) => `Stay in term ${v.before.term}: the message is from term ${v.sentTerm}, and only a higher term changes yours.`,
  sameRole: (v) => `Stay a ${v.before.role}: the message’s term is not higher than yours, and nothing else in it changes your role.`,
  followLeader: (v) => `Become a follower: node ${v.from} has won term ${v.sentTerm}.`,
  matches: (v) =>
    `Reply success: the request’s term is not older than yours, and ${v.index === 0 ? 'prevLogIndex 0 matches any log' : `your entry ${v.index} has term ${v.indexTerm}, which equals prevLogTerm`}.`,
  rejected: (v) => `You must reject this request, so your log does not change and your commit index stays at ${v.before.commit}.`,
  noConflict: (v) => `Keep ${entries(1, v.after.kept)}: you delete entries only from the first one that conflicts with the request.`,
  followCommit,
  sameCommit: (v) =>
    `Keep commit index ${v.before.commit}: the request’s leaderCommit is ${v.leaderCommit}, so it tells you of no newly committed entry.`,
  progress: (v) =>
    `Set matchIndex to ${v.after.match} and nextIndex to ${v.after.next}: node ${v.from} accepted a request that ended at index ${v.end}.`,
  noProgress: (v) =>
    `Node ${v.from} rejected the request, so it has acknowledged nothing new. Leave matchIndex and the commit index unchanged.`,
} satisfies Record<string, Rule>;

const KINDS: Readonly<Record<DecisionKind, string>> = {
  grant: 'Grant a vote',
  'grant-shorter': 'Grant to a shorter, newer log',
  'deny-old-term': 'Deny an old term',
  'deny-voted': 'Deny a second candidate',
  'deny-behind': 'Deny a log that is behind',
  'deny-longer': 'Deny a longer, older log',
  restart: 'Restart from disk',
  append: 'Append entries',
  'follow-commit': 'Advance the commit index',
  conflict: 'Delete a conflict',
  'keep-heartbeat': 'Keep entries at a heartbeat',
  'keep-late': 'Keep entries at a late request',
  'reject-old-term': 'Reject an old term',
  'reject-missing': 'Reject: previous entry missing',
  'reject-other-term': 'Reject: previous term differs',
  timeout: 'Start an election',
  win: 'Win an election',
  commit: 'Commit an entry',
  'wait-for-own-term': 'Do not commit an earlier term',
  'lower-next': 'Lower nextIndex',
  'wait-for-votes': 'Wait for more votes',
  'vote-denied': 'Do not count a denial',
  'wait-for-majority': 'Wait for more copies',
  'ignore-old-reply': 'Ignore an old reply',
  'follow-leader': 'Follow the winner',
  'step-down': 'Step down',
};

export const DECISION_EN = {
  rules: RULES,
  sideRules: SIDE_RULES,
  kinds: KINDS,
  comma: ', ',
  sentence: (text: string): string => `${text}.`,
  sentences: (all: readonly string[]): string => all.join(' '),
  titles: {
    pitfalls: 'Be the node: common mistakes',
    elections: 'Be the node: elections',
    votes: 'Be the node: old and new votes',
    replication: 'Be the node: replication',
    terms: 'Be the node: terms and delays',
    repair: 'Be the node: log repair',
    'extra-entries': 'Be the node: extra entries',
    restriction: 'Be the node: the election restriction',
    'commit-rule': 'Be the node: the commit rule',
    persistence: 'Be the node: restarts',
    voter: 'Be the node: a voter',
    follower: 'Be the node: a follower',
    candidate: 'Be the node: a candidate',
    leader: 'Be the node: a leader',
  },
  about: {
    pitfalls: 'Count majorities among five nodes, and handle late and repeated messages.',
    elections: 'Grant or deny votes, and start and win an election.',
    votes: 'Answer vote requests from different terms, before and after you have voted.',
    replication: 'Append entries, update your commit index, and compare terms.',
    terms: 'Handle messages that arrive late or come from another term.',
    repair: 'Make the consistency check, and keep or delete entries.',
    'extra-entries': 'Decide what to keep when your log has more entries than the leader has sent.',
    restriction: 'Compare a candidate’s log with your own.',
    'commit-rule': 'Decide whether an entry on a majority is committed.',
    persistence: 'Decide what survives a crash.',
    voter: 'Grant or deny votes, and restart after a crash.',
    follower: 'Accept or reject entries, and repair your log.',
    candidate: 'Count votes, and answer rivals and new leaders.',
    leader: 'Win elections, track followers, and commit.',
  },
  mastered: (count: number, of: number): string => `Right at the first try: ${count} of ${of} kinds.`,
  isMastered: 'right at the first try',
  opening: (node: number): string => `You are node ${node}`,
  intro: (count: number): string =>
    `The run stops ${count} times for you to decide by the rules of Figure 2 of the Raft paper. Your node does the rest by itself.`,
  restarts: 'It also crashes and restarts, which resets its commit index to 0.',
  lateVotes: 'A vote is valid for one term only. If the candidate that you voted for repeats its request, grant it again.',
  question: 'What do you do?',
  questionAbout: (node: number): string => `You are node ${node}. What do you do?`,
  place: (place: number, of: number): string => `Decision ${place} of ${of}`,
  youAre: (node: number, role: ProgramRole, term: number, commit: number): string =>
    `You are node ${node}: a ${role} in term ${term}, with commit index ${commit}.`,
  youWere: (node: number, role: ProgramRole, term: number, commit: number): string =>
    `You are node ${node}. You were a ${role} in term ${term}, with commit index ${commit}.`,
  voted: (node: number, isSelf: boolean): string =>
    node === 0 ? 'You have not voted in this term.' : `You voted for ${isSelf ? 'yourself' : `node ${node}`} in this term.`,
  votes: (nodes: readonly number[]): string =>
    nodes.length === 1 ? 'You have only your own vote so far.' : `You have the votes of nodes ${nodes.join(', ')}.`,
  cluster: (size: number): string => `The cluster has ${size} node${size === 1 ? '' : 's'}.`,
  inputs: {
    requestVote: (from: number): string => `RequestVote from node ${from}`,
    requestVoteReply: (from: number): string => `Node ${from} replies to your RequestVote`,
    appendEntries: (from: number): string => `AppendEntries from node ${from}`,
    appendEntriesReply: (from: number): string => `Node ${from} replies to your AppendEntries`,
    timeout: 'Your election timeout elapses',
    restart: 'You crashed, and now restart',
  },
  yourRequest: (fields: string): string => `You sent: ${fields}`,
  entryCount: (count: number): string => (count === 1 ? '1\u00a0entry' : `${count || 'no'}\u00a0entries`),
  entry: (index: number, term: number): string => `entry ${index} of term ${term}`,
  logIs: (list: string): string => (list === '' ? 'Your log is empty.' : `Your log has ${list}.`),
  progress: (node: number, match: number, next: number): string => `Node ${node}: matchIndex ${match}, nextIndex ${next}.`,
  rows: { index: 'index', request: 'request', sent: 'you sent', log: 'your log', empty: 'empty', previous: 'prev', last: 'last' },
  node: (node: number): string => (node === 0 ? 'none' : `node ${node}`),
  roles: { follower: 'follower', candidate: 'candidate', leader: 'leader' },
  parts: {
    accepts: 'reply',
    term: 'term',
    role: 'role',
    vote: 'vote',
    log: 'log',
    commit: 'commit index',
    match: 'matchIndex',
    next: 'nextIndex',
  },
  replies: { vote: { yes: 'Grant', no: 'Deny' }, append: { yes: 'Reply success', no: 'Reject' } },
  action: {
    role: (role: ProgramRole, isSame: boolean): string => `${isSame ? 'stay' : 'become'} ${role}`,
    vote: (node: number): string => (node === 0 ? 'no vote' : `vote for node ${node}`),
    remove: (first: number, last: number): string => `delete ${entries(first, last)}`,
    store: (first: number, last: number): string => `store ${entries(first, last)}`,
    keep: 'keep the log',
  },
  storeEntry: (entry: string): string => `Store ${entry}`,
  deleteEntry: (entry: string): string => `Delete ${entry} and those after it`,
  unstoreEntry: (entry: string): string => `Undo storing ${entry}`,
  lower: (name: string): string => `Lower ${name}`,
  raise: (name: string): string => `Raise ${name}`,
  hints: {
    store: 'Tap an entry in the request to store it. Tap an entry in your log to delete from there on. Tap again to undo.',
    remove: 'Tap an entry to delete it and those after it. Tap again to undo.',
  },
  steps: { log: 'Change your log, if needed', state: 'Set your state', reply: 'Reply', finish: 'Finish' },
  yourState: (node: number): string => `Your state and log (node ${node})`,
  formerState: (node: number): string => `Before your crash (node ${node})`,
  done: 'Done',
  wrong: 'Not quite.',
  wrongPart: (name: string): string => `✗ ${name}`,
  logMistakes: { deleted: 'you deleted this', missing: 'not stored', kept: 'you kept this', stored: 'you stored this' },
  tryAgain: 'Try again',
  showHarm: 'Show a run where this mistake does harm',
  backToQuestion: 'Back to the question',
  youDo: (action: string): string => `The right action: ${action}.`,
  roundDone: 'Round complete.',
  score: (right: number, of: number): string => `Right at the first try: ${right} of ${of}.`,
  missed: (kinds: readonly string[]): string => `Decisions with a mistake: ${kinds.join('; ')}.`,
  mistake: (kind: string, parts: readonly string[]): string => (parts.length === 0 ? kind : `${kind} (wrong ${parts.join(', ')})`),
  showRules: 'The rules of Figure 2',
  halfDone: 'Continue the round that you began.',
  nextCell: 'next',
  nextRound: 'Next round',
};

export type DecisionWords = typeof DECISION_EN;
