/** English: the words of the catalogue of rules. catalogue.test.ts checks the sentences against the runs. */
import type { RuleId } from '../catalogue.ts';
import type { RuleWords } from '../rule.ts';

export const RULE_WORDS_EN: Readonly<Record<RuleId, RuleWords>> = {
  majority: {
    title: 'An election needs a majority',
    keywords: 'quorum, half, n/2+1, split brain, partition, minority, two leaders, overlap',
    sides: ['Raft', 'Half of the votes suffice'],
    situation: 'The network splits four nodes into two halves, and nodes 1 and 3 campaign.',
    consequence: 'Without this rule, term 1 has two leaders.',
    results: [
      'Two of four votes are not a majority, so neither candidate wins.',
      'Nodes 1 and 3 each won with the votes of their own half.',
    ],
  },
  'majority-suffices': {
    title: 'A majority is enough',
    keywords: 'all nodes, every vote, unanimous, everyone, wait for all, availability, fault tolerance',
    sides: ['Raft', 'A candidate needs every vote'],
    situation: 'Node 3 has crashed, and a client writes x=1.',
    consequence: 'Without this rule, one crash stops the whole cluster.',
    results: ['Node 1 won with two votes of three, and committed x=1.', 'No candidate has won in 4 terms, and the write was refused.'],
  },
  'odd-size': {
    title: 'A cluster should have an odd size',
    keywords: 'even, number of nodes, servers, members, three, four, five, 2f+1, fault tolerance, failures',
    sides: ['Five nodes', 'Four nodes'],
    situation: 'Nodes 3 and 4 crash, and a client writes x=1.',
    consequence: 'Four nodes survive only one crash, just as three do.',
    results: ['Three of five nodes are a majority, so x=1 is committed.', 'Two of four nodes are not a majority, so x=1 waits.'],
  },
  'one-vote': {
    title: 'A node votes once in a term',
    keywords: 'votedFor, twice, second vote, double vote, change its vote, first come, two leaders, split brain, election safety',
    sides: ['Raft', 'Nodes vote twice'],
    situation: 'Node 1 won term 1 with node 2’s vote. Then node 3 asked node 2 for its vote in the same term.',
    consequence: 'Without this rule, term 1 has two leaders.',
    results: ['Node 2 denied a second vote, so only node 1 leads.', 'Node 2 voted again, so nodes 1 and 3 both lead term 1.'],
  },
  'repeated-vote': {
    title: 'The same candidate gets the vote again',
    keywords:
      'votedFor is null or candidateId, already candidateId, grant a vote, already voted, repeated RequestVote, duplicate, retry, retransmit, lost reply, idempotent',
    sides: ['Raft', 'A repeated request is denied'],
    situation: 'Node 3 is down. Node 2 voted for node 1, but its reply was lost. Then the same request arrived again.',
    consequence: 'Without this rule, one lost reply wastes the election.',
    results: [
      'Node 2 repeated its vote, so node 1 won term 1 and committed x=1.',
      'Node 2 denied the repeated request. At 100 ms there is no leader to accept x=1.',
    ],
  },
  'random-timeouts': {
    title: 'Election timeouts are random',
    keywords: 'randomized, randomised, randomness, fixed, same, equal, timer, 150-300, split vote, tie, livelock',
    sides: ['Raft', 'Equal timeouts'],
    situation: 'Three nodes start together. No message is lost, and no node fails.',
    consequence: 'Without this rule, split votes can repeat without end.',
    results: [
      'Node 2 timed out first, and won term 1.',
      'Here all three time out together and vote for themselves: 6 terms, and no leader.',
    ],
  },
  'heartbeat-timer': {
    title: 'Heartbeats restart the election timeout',
    keywords: 'empty AppendEntries, reset, timer, idle, periodic, keep alive, authority',
    sides: ['Raft', 'The timeout ignores heartbeats'],
    situation: 'Node 1 won term 1, and nothing has failed. After an idle period, a client sends it x=1.',
    consequence: 'Without this rule, a follower deposes a healthy leader.',
    results: [
      'Heartbeats kept the followers waiting, so node 1 still leads and committed x=1.',
      'Node 2 timed out anyway and won term 2, so node 1 had to refuse x=1.',
    ],
  },
  heartbeats: {
    title: 'Heartbeats restart the election timeout',
    keywords: '',
    sides: ['Raft', 'The timeout ignores heartbeats'],
    situation: 'Node 1 won term 1. No client writes, and nothing fails.',
    consequence: 'Without this rule, followers keep deposing a healthy leader.',
    results: [
      'Its heartbeats keep the followers waiting, so node 1 still leads term 1.',
      'Followers time out anyway: the cluster is in term 4 within a second.',
    ],
  },
  'step-down': {
    title: 'A higher term deposes a leader',
    keywords:
      'step down, newer, larger, greater, adopt, update currentTerm, convert, revert to follower, old leader, stale leader, deposed, terms, logical clock, figure 4',
    sides: ['Raft', 'A leader ignores higher terms'],
    situation: 'Node 2 won term 2 while node 1 was cut off. The network healed, node 3 crashed, and a client wrote x=2.',
    consequence: 'Without this rule, a replaced leader never rejoins the cluster.',
    results: [
      'Node 1 stepped down and caught up, so node 2 could commit x=2.',
      'Node 1 still leads term 1 and rejects node 2’s entries, so x=2 waits.',
    ],
  },
  'higher-term': {
    title: 'A higher term deposes a leader',
    keywords: '',
    sides: ['Raft', 'A leader ignores higher terms'],
    situation: 'Node 2 won term 2 while node 1 was cut off. The network healed, and a client sent x=2 to node 1.',
    consequence: 'Without this rule, a replaced leader accepts writes that it cannot commit.',
    results: [
      'Node 1 saw term 2, stepped down and caught up. It refused x=2 at once.',
      'Node 1 still leads term 1. It lacks x=1, and its client waits in vain.',
    ],
  },
  'lower-term': {
    title: 'A node rejects a lower term',
    keywords: 'older, smaller, stale, outdated request, reply false, old leader, zombie, fencing, epoch, term number, terms',
    sides: ['Raft', 'Lower terms are accepted'],
    situation: 'Node 2 committed x=1 in term 2, and crashed. Then the old leader, node 1, sent x=2 in term 1.',
    consequence: 'Without this rule, an old leader overwrites the acknowledged x=1.',
    results: [
      'Node 3 rejected the request from term 1. It now leads, and has x=1.',
      'Node 3 replaced x=1 with x=2. It now leads, but lacks x=1.',
    ],
  },
  'election-restriction': {
    title: 'A voter denies an outdated log',
    keywords:
      'election restriction, up-to-date, RequestVote, lastLogIndex, compare logs, any node, behind, stale candidate, all committed entries, elected leader, leader completeness, figure 9, 5.4.1',
    sides: ['Raft', 'Logs are not compared'],
    situation: 'Node 3 was cut off while node 1 committed x=1. Node 1 crashed before announcing the commit, and node 3 campaigned.',
    consequence: 'Without this rule, the acknowledged write x=1 is lost.',
    results: ['Node 2 denied its vote, because node 3 lacks x=1. So x=1 survives.', 'Node 3 won without x=1, and overwrote node 2’s copy.'],
  },
  'last-term': {
    title: 'The last term counts before the length',
    keywords: 'longest log, longer log, most entries, lastLogTerm, up-to-date, compare logs',
    sides: ['Raft', 'The longer log wins'],
    situation: 'Nodes 2 and 3 committed x=3 in term 2. Node 1 campaigns with a longer log from term 1.',
    consequence: 'Without this rule, the committed x=3 is lost.',
    results: [
      'Both voters denied node 1, whose log ends in an older term. x=3 survives.',
      'Node 1 won with its longer log, and overwrote both copies of x=3.',
    ],
  },
  'commit-majority': {
    title: 'A write commits only on a majority',
    keywords:
      'quorum, acknowledge, respond, reply to the client, wait, replicate, apply early, uncommitted, minority, asynchronous replication, durable',
    sides: ['Raft', 'The leader commits alone'],
    situation: 'Node 1 was cut off, and a client sent it x=1. Node 2 won term 2 and committed x=2. Then the network healed.',
    consequence: 'Without this rule, the acknowledged write x=1 is lost.',
    results: [
      'Node 1 waited for a majority, so x=1 was never acknowledged.',
      'Node 1 acknowledged x=1 at once, and node 2 overwrote the only copy.',
    ],
  },
  'match-index': {
    title: 'A leader counts matchIndex, not nextIndex',
    keywords: 'matchIndex, nextIndex, match index, next index, both, difference, redundant, optimistic, guess, sent, confirmed, pipelining',
    sides: ['Raft', 'Sent entries count'],
    situation: 'Only matchIndex says what a follower has confirmed. Node 1 sent x=1, but it never arrived.',
    consequence: 'Without matchIndex, the acknowledged write x=1 is lost.',
    results: [
      'matchIndex stayed 0, so x=1 was never acknowledged.',
      'Node 1 committed x=1 on sending it, and node 2 overwrote the only copy.',
    ],
  },
  'consistency-check': {
    title: 'A follower checks the preceding entry',
    keywords:
      'consistency check, prevLogTerm, prevLogIndex, previous entry, log matching, AppendEntries, term in each entry, decrement nextIndex, diverge, figure 7',
    sides: ['Raft', 'Only the index is checked'],
    situation: 'Entry 1 is the committed x=2, but node 2 has an old x=1 there. The new leader sends a heartbeat.',
    consequence: 'Without this rule, nodes apply different commands as entry 1.',
    results: [
      'Node 2 saw that the terms differ, and got x=2 from the leader.',
      'Node 2 mistook its x=1 for the leader’s entry, and applied it.',
    ],
  },
  'append-only': {
    title: 'A leader only appends',
    keywords:
      'leader append-only, never overwrites, deletes its own entries, remove, discard uncommitted entries, strong leader, force followers, repair',
    sides: ['Raft', 'A leader deletes entries'],
    situation: 'Node 1 committed x=1, and crashed. The new leader, node 2, finds that node 3 lacks x=1.',
    consequence: 'Without this rule, a leader deletes the acknowledged x=1.',
    results: ['Node 2 kept its log, and copied x=1 to node 3.', 'Node 2 did not know that x=1 was committed, and deleted it.'],
  },
  'conflicts-only': {
    title: 'A follower deletes only on a conflict',
    keywords: 'truncate, truncation, conflicting entry, delayed, reordered, out of order, duplicate, old AppendEntries, extra entries',
    sides: ['Raft', 'Followers always truncate'],
    situation: 'Node 1 committed x=2. Then a late request with only x=1 reached node 2, and node 1 crashed.',
    consequence: 'Without this rule, a late message deletes the acknowledged x=2.',
    results: ['Node 2 found no conflict. It now leads, and still has x=2.', 'Node 2 cut its log after x=1. It now leads without x=2.'],
  },
  'commit-limit': {
    title: 'A follower commits only checked entries',
    keywords:
      'follower, min, minimum, leaderCommit, index of last new entry, commitIndex, commit index, heartbeat, last index, state machine safety',
    sides: ['Raft', 'Unchecked entries commit'],
    situation: 'Node 1 committed x=3 as entry 2, but node 2’s entry 2 is an old x=2. A heartbeat checks only entry 1.',
    consequence: 'Without this rule, a follower applies a write that was never committed.',
    results: [
      'Node 2 committed only entry 1, which the heartbeat checked.',
      'Node 2 committed entry 2 as well, and applied x=2 instead of x=3.',
    ],
  },
  'follower-commit': {
    title: 'A heartbeat commits only what matches',
    keywords: '',
    sides: ['etcd', 'Heartbeats carry the full commit index'],
    situation: 'Node 2 committed its no-op as entry 1. Node 1 still has an old x=1 there, and receives a heartbeat.',
    consequence: 'Without this rule, a follower applies a write that was never committed.',
    results: ['Node 2 sent commit index 0, so node 1 commits nothing.', 'Node 2 sent commit index 1, so node 1 applied its own x=1.'],
  },
  'own-term-commit': {
    title: 'A leader commits old entries only indirectly',
    keywords:
      'figure 8, previous term, earlier term, older term, old entries, current term, commit rule, counting replicas, stored on a majority, 5.4.2',
    sides: ['Raft', 'Old entries commit directly'],
    situation: 'In term 3, node 1 copied its x=1 of term 1 to a majority. Then node 3 won, because its log ends in term 2.',
    consequence: 'Without this rule, the committed x=1 is overwritten.',
    results: [
      'Node 1 did not commit x=1, so overwriting it on node 2 does no harm.',
      'Node 1 committed x=1, but node 3 won without x=1 and overwrote node 2’s copy.',
    ],
  },
  'no-op': {
    title: 'A new leader appends a no-op',
    keywords: 'noop, nop, empty entry, blank entry, dummy entry, start of its term, after election',
    sides: ['With a no-op', 'Without a no-op'],
    situation: 'Every node stored x=1, but node 1 crashed before committing it. Node 2 won term 2.',
    consequence: 'Without a no-op, x=1 stays uncommitted until the next write.',
    results: ['Node 2 committed its no-op, and x=1 with it.', 'Node 2 has no entry of term 2 to commit, so x=1 is not applied.'],
  },
  'saved-vote': {
    title: 'The vote is on disk before the reply',
    keywords: 'votedFor, persist, persistent state, stable storage, save, remember, forget, volatile, restart, reboot, crash, HardState',
    sides: ['Raft', 'The vote is only in memory'],
    situation: 'Node 1 won term 1 with node 2’s vote. Node 2 restarted, and node 3 asked for its vote in the same term.',
    consequence: 'Without this rule, a restart gives term 1 two leaders.',
    results: ['Node 2 read its vote from disk, and denied node 3.', 'Node 2 forgot its vote and voted again, so nodes 1 and 3 both lead.'],
  },
  'saved-term': {
    title: 'The term is on disk before the reply',
    keywords:
      'currentTerm, current term, persist, persistent state, stable storage, save, forget, volatile, restart, reboot, crash, HardState',
    sides: ['Raft', 'The term is only in memory'],
    situation: 'Node 1 won term 1 with node 2’s vote. Node 2 restarted, and node 3 asked for its vote in the same term.',
    consequence: 'Without this rule, a restart gives term 1 two leaders.',
    results: [
      'Node 2 knew that it had voted in term 1, and denied node 3.',
      'Node 2 mistook term 1 for a new term and voted again, so nodes 1 and 3 both lead.',
    ],
  },
  fsync: {
    title: 'Entries are on disk before the reply',
    keywords:
      'fsync, sync, flush, WAL, write-ahead log, persist the log, stable storage, durable, in memory, acknowledge, power failure, crash, log persistent, every entry, missing entries, records, rejoin, replicas diverge',
    sides: ['Raft', 'Replies before fsync'],
    situation: 'Node 2 received x=1, but lost power before fsync put it on disk. Node 1 crashed too, and node 3 won.',
    consequence: 'Without this rule, the acknowledged write x=1 is lost.',
    results: [
      'Node 2 never confirmed x=1, so the client was promised nothing.',
      'Node 2 confirmed x=1 too early, so the client got “ok”. The new leader lacks x=1.',
    ],
  },
  'snapshot-suffix': {
    title: 'Entries after a snapshot are kept',
    keywords:
      'InstallSnapshot, retain, following entries, discard the entire log, prefix, compaction, lastIncludedIndex, lastIncludedTerm, figure 13',
    sides: ['Raft', 'The whole log is discarded'],
    situation: 'Node 2 acknowledged x=2, and then got a snapshot up to entry 1. Node 1 committed x=2 and crashed.',
    consequence: 'Without this rule, the acknowledged write x=2 is lost.',
    results: [
      'Node 2 kept the entry after the snapshot. It now leads, and has x=2.',
      'Node 2 discarded its whole log. It now leads, but lacks x=2.',
    ],
  },
  'joint-consensus': {
    title: 'Members change through joint consensus',
    keywords:
      'membership change, configuration change, reconfiguration, add, remove servers, several at once, one at a time, switch directly, two phases, C_old,new, Cold, Cnew, disjoint majorities, figure 10',
    sides: ['Raft', 'Members switch directly'],
    situation: 'Nodes 4 and 5 join, but nodes 1 and 2 do not know it yet. Nodes 1 and 5 campaign.',
    consequence: 'Without this rule, term 2 has two leaders.',
    results: [
      'Node 5 also needs a majority of the old members, so only node 1 wins.',
      'Node 1 wins among the old members, and node 5 among the new.',
    ],
  },
  'join-as-learner': {
    title: 'A new node catches up before it votes',
    keywords:
      'learner, learners, new nodes join, non-voting member, nonvoter, observer, catch up, add a server, empty log, promote, availability',
    sides: ['Node 4 joins as a learner', 'Node 4 joins as a voter'],
    situation: 'Node 4 became a voter, so the majority is three. Then node 3 crashed, and a client wrote x=3.',
    consequence: 'Without this rule, writes can stall until the new node has caught up.',
    results: [
      'Node 4 had caught up as a learner, so x=3 was committed without delay.',
      'Node 4 is still copying old entries, so x=3 waits for its third copy.',
    ],
  },
  learners: {
    title: 'A learner does not count in a majority',
    keywords: '',
    sides: ['Node 4 is a learner', 'Node 4 is a voter'],
    situation: 'Node 4 has a slow link, so its log is still empty. Node 3 crashes, and a client writes x=1.',
    consequence: 'Without this rule, writes wait until the lagging node has caught up.',
    results: ['A learner does not count, so two of three voters commit x=1.', 'The majority is three of four, so x=1 waits for node 4.'],
  },
  'removed-servers': {
    title: 'A removed server cannot depose the leader',
    keywords:
      'removed servers, removed members, disruptive, disrupt the cluster, disconnected, force, revert to follower, disregard RequestVote, minimum election timeout, leader stickiness, sticky, lease',
    sides: ['The candidate is ignored', 'Every higher term counts'],
    situation: 'Node 3 was removed, but never learned of it. It gets no heartbeats, so it campaigns. Then a client writes x=1.',
    consequence: 'Without this rule, a removed server deposes a healthy leader.',
    results: [
      'Nodes 1 and 2 have a live leader, so they ignored node 3. x=1 is committed.',
      'Node 3’s term 2 made node 1 a follower. No leader could take x=1.',
    ],
  },
  'serial-numbers': {
    title: 'A repeated request executes once',
    keywords:
      'serial number, sequence number, unique id, client session, duplicate, deduplication, retry, twice, exactly once, idempotent, linearizable',
    sides: ['Raft', 'Every entry executes'],
    situation: 'The leader crashed before confirming x=1. Another client wrote x=2, and then x=1 was retried.',
    consequence: 'Without this rule, x=1 executes twice and undoes x=2.',
    results: ['Node 2 recognized the serial number and skipped the copy. x is 2.', 'Node 2 executed x=1 a second time. x is 1 again.'],
  },
  'read-index': {
    title: 'A leader confirms before it reads',
    keywords:
      'ReadIndex, read index, stale read, read-only, local read, directly, get, query, heartbeat round, quorum read, stale data, old leader, partition, lease, linearizable',
    sides: ['Raft', 'The leader reads at once'],
    situation: 'Node 1 is cut off, and node 2 has committed x=2. A client reads x at node 1.',
    consequence: 'Without this rule, a read returns the stale x=1.',
    results: ['Node 1 cannot reach a majority, so it does not answer.', 'Node 1 still believes that it leads, so it returned x=1.'],
  },
  'commit-before-read': {
    title: 'A new leader commits before it reads',
    keywords: 'ReadIndex, stale read, read-only, no-op, noop, first commit, current term, latest commit index, linearizable',
    sides: ['Raft', 'A new leader reads at once'],
    situation: 'Node 1 acknowledged x=1 and crashed. Node 2 won, but does not yet know that x=1 is committed.',
    consequence: 'Without this rule, a read misses the acknowledged x=1.',
    results: [
      'Node 2 holds the read until its no-op is committed.',
      'Node 2 read at its old commit index, and returned a stale “not found”.',
    ],
  },
  'pre-vote': {
    title: 'PreVote: ask before starting a term',
    keywords:
      'pre-vote, pre-candidate, disruptive server, rejoin, returns, partitioned node, isolated, term grows, inflation, unnecessary election',
    sides: ['With PreVote', 'Without PreVote'],
    situation: 'Node 3 was cut off, and timed out three times. Now it is back, and a client writes x=2.',
    consequence: 'Without PreVote, a returning node deposes a healthy leader.',
    results: [
      'Node 3 could not win, so it kept term 1. Node 1 committed x=2.',
      'Node 3’s term 4 made node 1 step down. No leader could take x=2.',
    ],
  },
  'check-quorum': {
    title: 'CheckQuorum: step down without replies',
    keywords:
      'check quorum, leader steps down, loses its majority, isolated leader, asymmetric, one-way, partial partition, cannot receive, liveness',
    sides: ['With CheckQuorum', 'Without CheckQuorum'],
    situation: 'The leader, node 1, can send but not receive. Later, a client writes x=1 at node 2.',
    consequence: 'Without CheckQuorum, a leader that gets no replies blocks the cluster.',
    results: ['Node 1 stepped down. Node 3 took over, and committed x=1.', 'Node 1’s heartbeats prevent an election, and x=1 waits.'],
  },
  'leadership-transfer': {
    title: 'Transfer leadership before a shutdown',
    keywords: 'TimeoutNow, move-leader, handover, maintenance, graceful shutdown, rolling restart, upgrade, downtime',
    sides: ['With a transfer', 'Without a transfer'],
    situation: 'The leader, node 1, is shut down for maintenance. Then a client writes x=1 at node 2.',
    consequence: 'Without a transfer, the cluster has no leader until a timeout elapses.',
    results: [
      'Node 1 first transferred leadership to node 2, which committed x=1 at once.',
      '96 ms after the shutdown there is still no leader, and x=1 waits.',
    ],
  },
  'inflight-limit': {
    title: 'A leader limits the entries in flight',
    keywords: 'MaxInflightMsgs, inflight, in-flight, flow control, window, pipeline, pipelining, backpressure, slow follower, buffer',
    sides: ['At most 2 requests in flight', 'At most 64 requests in flight'],
    situation: 'Node 3 is paused, and clients write four values.',
    consequence: 'Without a tight limit, requests pile up at a slow follower.',
    results: [
      'The leader stopped after 2 requests to node 3, and committed all four writes.',
      'The leader kept sending: 8 requests wait at node 3.',
    ],
  },
};
