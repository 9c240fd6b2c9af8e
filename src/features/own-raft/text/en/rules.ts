/** English: the referee's rules, and the other ways in which a run can fail. */
import type { RuleId } from '../../core/referee/rules.ts';

export const RULES_EN: Readonly<Record<RuleId, string>> = {
  'start-state': 'A node starts and restarts as a follower. Its commitIndex is 0, unless it has a snapshot.',
  restore: 'A node starts with the currentTerm, votedFor and log that it saved.',
  'persist-vote': 'A node saves currentTerm and votedFor before it sends a message that depends on them. Call persist().',
  'persist-log': 'A node saves entries before it acknowledges them or counts its own copy toward a majority. Call persist().',
  'term-monotonic': 'currentTerm never decreases.',
  'commit-monotonic': 'commitIndex never decreases while a node runs.',
  'vote-reset': 'votedFor belongs to one term, so a new term begins without a vote.',
  'progress-reset': 'A new leader sets each nextIndex to its last log index + 1, and each matchIndex to 0.',
  'match-index':
    'matchIndex is the highest entry that the follower has acknowledged in this term: prevLogIndex plus the number of entries of the answered request.',
  'apply-order':
    'A node applies every committed entry once and in order, no-op entries included. After a restart it begins again at index 1. To continue after a snapshot, call restore with it first.',
  'apply-committed': 'A node applies only committed entries, each with the command that its log has at that index.',
  'higher-term': 'A node that sees a higher term, in a request or in a reply, adopts it and becomes a follower.',
  'term-change': 'currentTerm changes only to a higher term from a message, or by 1 when a timeout starts an election.',
  'reply-term': 'A reply carries the currentTerm of the node that replies.',
  'stale-request': 'A request from an earlier term is rejected and changes nothing.',
  'vote-args': 'Only a candidate sends RequestVote, with its term, its id, and the index and term of its last entry.',
  'one-vote': 'A node votes for at most one candidate in a term, and keeps that vote until the term ends.',
  'record-vote': 'votedFor is set when a vote is granted, and only then.',
  'up-to-date':
    'A node votes only for a candidate whose log is at least as up-to-date as its own. The higher last term wins; length decides only if the last terms are equal.',
  'grant-vote':
    'A node grants its vote if it has voted for no other candidate in this term and the candidate’s log is at least as up-to-date as its own.',
  'append-args':
    'AppendEntries describes the leader’s own state: its term and id, an entry of its log, the entries after that one, and its commitIndex.',
  'log-check':
    'A follower rejects AppendEntries unless its log has an entry at prevLogIndex with prevLogTerm. This holds for heartbeats too.',
  'accept-entries': 'A follower accepts AppendEntries from the current leader if its log has an entry at prevLogIndex with prevLogTerm.',
  'keep-entries':
    'A follower deletes entries only from the first one that conflicts with the leader’s: same index, different term. A late request must not shorten its log.',
  'store-entries': 'A follower deletes a conflicting entry and all after it, and appends exactly the entries that it does not have.',
  'follower-commit':
    'A follower changes commitIndex only when it accepts AppendEntries with a higher leaderCommit: to the lower of leaderCommit and the index of the request’s last entry.',
  'election-timer':
    "A follower or candidate starts an election when its timeout elapses, so it always needs a running timer. Set one at the start, in each election and when a leader steps down: setTimer('election', 150, 300).",
  'reset-timer':
    'A request from the current leader and a granted vote restart the election timeout. This call did not restart it, and the old timer later started an election.',
  'keep-timer':
    'A denied vote or a request from a stale leader does not restart the election timeout. Otherwise a node that cannot win delays those that can.',
  'follower-log': 'The log of a follower or candidate changes only through requests from the current leader, or by taking a snapshot.',
  'start-election': 'To start an election, a node increments currentTerm, becomes a candidate and votes for itself.',
  'request-votes':
    'A new candidate sends RequestVote to every other node at once. The check tolerates a delay of a twelfth of the election timeout.',
  'needs-majority':
    'Only a candidate with votes from a majority becomes leader. Each node counts once, and only for the term in which its vote was requested.',
  'wins-election':
    'A candidate becomes leader once it has votes from a majority, its own included. In a cluster of one, its own vote is enough. The check tolerates a delay of a quarter of the election timeout.',
  'accept-leader':
    'A candidate that receives AppendEntries or InstallSnapshot of its own term becomes a follower, even if the log check fails.',
  'first-heartbeat':
    'A new leader sends AppendEntries to every other node at once. The check tolerates a delay of a twelfth of the election timeout.',
  'heartbeat-timer':
    'A leader repeats its heartbeats, so it always needs a running timer. A timer fires only once; set it again each time.',
  'leader-timeout': 'A leader does not start an election. Clear its election timer, or ignore it.',
  'leader-sends': 'Only a leader sends AppendEntries. A heartbeat timer may still fire after it has stepped down.',
  command: 'A leader accepts a client’s command, and every other node refuses it.',
  'append-only': 'A leader never overwrites or deletes entries of its own log.',
  'entry-term': 'A leader gives each new entry its currentTerm.',
  'commit-majority': 'A leader commits an entry only when a majority, itself included, has acknowledged it in this term.',
  'commit-term':
    'A leader commits by counting replicas only for an entry of its own term. An older entry on a majority can still be overwritten (Figure 8).',
  'request-rate':
    'An idle leader sends heartbeats at a steady rate. Here the rate kept growing. Do not answer a reply with another request unless there is something new to send.',
  'snapshot-last-entry':
    'A snapshot has the index and term of the last entry that it covers. They replace that entry in the log check and in elections.',
  'snapshot-trim':
    'A snapshot replaces exactly the entries up to its index. Afterwards, the entry with index i is log[i - snapshot.index].',
  'persist-snapshot':
    'A snapshot and the shortened log are saved together, and before InstallSnapshot is answered. Set both, then call persist().',
  'snapshot-restart':
    'A node that starts with a snapshot keeps it, passes it to restore(), and sets commitIndex and lastApplied to its index.',
  'snapshot-prefix':
    'AppendEntries may begin inside the follower’s snapshot. Skip the covered entries, or tell the leader where to continue. This follower rejected the same request again and again.',
  'send-snapshot':
    'A leader sends InstallSnapshot to a follower that needs an entry which the leader has discarded. None followed this call.',
  'snapshot-args': 'Only a leader sends InstallSnapshot, with its term and its id.',
  'snapshot-suffix': 'A follower that has the snapshot’s last entry retains the entries after it. It may have acknowledged them.',
  'snapshot-install': 'A follower that lacks the snapshot’s last entry takes the snapshot and discards its whole log.',
  'snapshot-rollback': 'The state machine never goes back. A late snapshot that ends before the last applied entry must not be restored.',
};

const OUTCOMES = [
  'no-leader',
  'not-followed',
  'not-appended',
  'not-replicated',
  'not-committed',
  'not-applied',
  'no-stable-leader',
  'not-compacted',
  'unsteady',
  'unsteady-under-load',
  'too-busy',
  'not-deterministic',
  'not-linearizable',
] as const;

export type OutcomeTexts = Readonly<
  Record<(typeof OUTCOMES)[number], (values: { readonly node: number; readonly seconds: string }) => string>
>;

export const OUTCOMES_EN: OutcomeTexts = {
  'no-leader': ({ seconds }) =>
    `No leader was elected in ${seconds} s, although a majority was connected. Check that a timeout starts an election, and that timeouts are drawn from a range.`,
  'not-followed': ({ node, seconds }) =>
    `Node ${node} is the leader, but after ${seconds} s not all connected nodes follow it. Check that its heartbeats reach every node.`,
  'not-appended': ({ node, seconds }) => `The leader, node ${node}, was given a command, and did not append it to its log in ${seconds} s.`,
  'not-replicated': ({ node, seconds }) =>
    `Node ${node} did not get the leader’s log in ${seconds} s over healthy links. Check that the leader sends from nextIndex, lowers it after a rejection, and retries.`,
  'not-committed': ({ node, seconds }) =>
    `Every connected node has the leader’s last entry, but node ${node} did not commit it in ${seconds} s. Check how matchIndex, commitIndex and leaderCommit advance.`,
  'not-applied': ({ node, seconds }) =>
    `Node ${node} did not apply its committed entries in ${seconds} s. Call apply for each entry up to commitIndex, or restore for a snapshot that covers it.`,
  unsteady: ({ node }) =>
    `Node ${node} ended a term whose leader was healthy and connected. Heartbeats must come well within the shortest election timeout.`,
  'no-stable-leader': ({ seconds }) =>
    `In ${seconds} s over healthy links, no leader kept its term until the cluster had caught up. Check what restarts the election timeout.`,
  'not-compacted': ({ node }) =>
    `Node ${node} did not shorten its log in five calls of onSnapshot. Set snapshot, and discard the entries that it covers.`,
  'unsteady-under-load': ({ node }) =>
    `Under steady writes, node ${node} ended a term whose leader was healthy and connected. Commands must not put off the leader’s next AppendEntries.`,
  'too-busy': () =>
    'One run needed more than 60,000 steps that no timer accounts for, or had 5,000 messages in flight. Look for messages that answer each other without end.',
  'not-deterministic': ({ node }) =>
    `Node ${node} answered differently when the same run was repeated. A program must not use a clock, random numbers, the order of a hash map, or state that outlives a start.`,
  'not-linearizable': () => 'The answers that clients received are not linearizable.',
};

/** The mistake by which a node breaks each rule. Each follows the node's name in the title of a problem. */
export const MISTAKES_EN: Readonly<Record<RuleId, string>> = {
  'start-state': 'starts in the wrong state',
  restore: 'does not restore its saved state',
  'persist-vote': 'does not save its term or vote in time',
  'persist-log': 'does not save its entries in time',
  'term-monotonic': 'lowers its term',
  'commit-monotonic': 'lowers its commit index',
  'vote-reset': 'keeps its vote from an earlier term',
  'progress-reset': 'does not reset nextIndex or matchIndex',
  'match-index': 'has a wrong matchIndex',
  'apply-order': 'applies entries out of order',
  'apply-committed': 'applies something that is not committed',
  'higher-term': 'does not give way to a higher term',
  'term-change': 'changes its term incorrectly',
  'reply-term': 'replies with the wrong term',
  'stale-request': 'acts on a request from an earlier term',
  'vote-args': 'sends an incorrect RequestVote',
  'one-vote': 'does not keep to one vote in a term',
  'record-vote': 'records its vote incorrectly',
  'up-to-date': 'votes for a candidate with an outdated log',
  'grant-vote': 'denies a vote that it should grant',
  'append-args': 'sends an incorrect AppendEntries',
  'log-check': 'accepts a request that does not match its log',
  'accept-entries': 'rejects a request that matches its log',
  'keep-entries': 'does not keep its log intact',
  'store-entries': 'does not store the leader’s entries correctly',
  'follower-commit': 'has a wrong commit index',
  'election-timer': 'is left without an election timer',
  'reset-timer': 'does not restart its election timer',
  'keep-timer': 'restarts its election timer when it should not',
  'follower-log': 'changes its log without a leader’s request',
  'start-election': 'does not start its election correctly',
  'request-votes': 'does not ask every node for its vote in time',
  'needs-majority': 'becomes leader without winning an election',
  'wins-election': 'has a majority, but does not become leader',
  'accept-leader': 'does not follow the leader of its term',
  'first-heartbeat': 'does not send its first heartbeats in time',
  'heartbeat-timer': 'has no heartbeat timer',
  'leader-timeout': 'starts an election while it is the leader',
  'leader-sends': 'sends AppendEntries without being the leader',
  command: 'answers a client’s command incorrectly',
  'append-only': 'changes its existing entries as the leader',
  'entry-term': 'gives a new entry the wrong term',
  'commit-majority': 'commits an entry without a majority',
  'commit-term': 'commits an older term’s entry by counting',
  'request-rate': 'sends more and more requests',
  'snapshot-last-entry': 'gets its snapshot’s last entry wrong',
  'snapshot-trim': 'shortens its log incorrectly',
  'persist-snapshot': 'does not save its snapshot correctly',
  'snapshot-restart': 'does not restart from its snapshot correctly',
  'snapshot-prefix': 'keeps rejecting a request that overlaps its snapshot',
  'send-snapshot': 'does not send a snapshot that a follower needs',
  'snapshot-args': 'sends an incorrect InstallSnapshot',
  'snapshot-suffix': 'does not keep the entries after a snapshot',
  'snapshot-install': 'does not install a snapshot correctly',
  'snapshot-rollback': 'restores an outdated snapshot',
};
