/** English: the scenes that lead to each rule's harm. story.test.ts checks the sentences against the runs. */
import type { RuleId } from '../../catalogue.ts';
import type { StoryWords } from '../../rule.ts';

const HEARTBEAT_TIMER: StoryWords = {
  situation: 'Node 1 times out first, and requests votes.',
  event: 'Node 1 has won. No client writes, so it sends only heartbeats.',
  question: 'What should node 2 do with a message that has no entries?',
  reactions: ['Node 2 restarts its election timeout at each heartbeat.', 'Node 2’s timeout keeps running, and is about to elapse.'],
};

const STEP_DOWN: StoryWords = {
  situation: 'While node 1 is cut off, node 2 wins term 2 and commits x=1.',
  event: 'The network heals. Node 1, the leader of term 1, gets a reply from term 2.',
  question: 'What should node 1 do?',
  reactions: ['Node 1 adopts term 2, and becomes a follower.', 'Node 1 remains the leader of term 1.'],
};

export const STORY_WORDS_EN: Readonly<Record<RuleId, StoryWords>> = {
  majority: {
    situation: 'The network splits four nodes into two halves.',
    event: 'Nodes 1 and 3 campaign, and each gets the two votes of its half.',
    question: 'May node 1 lead with two votes of four?',
    reactions: ['Node 1 remains a candidate.', 'Node 1 becomes the leader.'],
  },
  'majority-suffices': {
    situation: 'Node 3 has crashed, and there is no leader yet.',
    event: 'Node 1 campaigns and gets node 2’s vote. It has heard nothing from node 3.',
    question: 'Should node 1 wait for node 3?',
    reactions: ['Node 1 becomes the leader with two votes.', 'Node 1 waits for the third vote.'],
  },
  'odd-size': {
    situation: 'One cluster has five nodes, and the other has four.',
    event: 'Nodes 3 and 4 crash, and a client writes x=1.',
    question: 'Can both clusters still commit x=1?',
  },
  'one-vote': {
    situation: 'Node 1 has won term 1 with node 2’s vote.',
    event: 'Node 3 missed that election, and requests votes in term 1 too.',
    question: 'Should node 2 vote for node 3?',
    reactions: ['Node 2 has already voted, and denies node 3.', 'Node 2 votes again, for node 3.'],
  },
  'repeated-vote': {
    situation: 'Node 2 votes for node 1, but its reply is lost.',
    event: 'Node 3 is down. A copy of node 1’s request reaches node 2.',
    question: 'Node 2 has already voted. What should it reply?',
    reactions: ['Node 2 repeats its vote for node 1.', 'Node 2 denies the candidate that it voted for.'],
  },
  'random-timeouts': {
    situation: 'Three nodes start together, without a leader.',
    event: 'In cluster A, no node has timed out yet. In cluster B, all three time out at once and campaign.',
    question: 'Which cluster gets a leader first?',
    reactions: ['Node 2 times out alone, and gets every vote.', 'Each node has voted for itself, so no candidate wins.'],
  },
  'heartbeat-timer': HEARTBEAT_TIMER,
  heartbeats: HEARTBEAT_TIMER,
  'step-down': STEP_DOWN,
  'higher-term': STEP_DOWN,
  'lower-term': {
    situation: 'While node 1 is cut off, node 2 wins term 2 and commits x=1.',
    event: 'Node 2 crashes. Node 1 is back, and sends x=2 as the leader of term 1.',
    question: 'Should node 3 store x=2?',
    reactions: ['Node 3 rejects the request, and keeps x=1.', 'Node 3 replaces x=1 with x=2.'],
  },
  'election-restriction': {
    situation: 'Node 1 commits x=1 while node 3 is cut off.',
    event: 'Node 1 crashes. Node 3 is back, and requests votes in term 2.',
    question: 'Should node 2 vote for node 3?',
    reactions: ['Node 2 denies its vote, because node 3 lacks x=1.', 'Node 2 votes for node 3.'],
  },
  'last-term': {
    situation: 'Nodes 2 and 3 have committed x=3 in term 2.',
    event: 'Node 1 requests votes. It has the longest log, with two entries of term 1.',
    question: 'Should node 2 vote for node 1?',
    reactions: ['Node 2 denies its vote, because its own log ends in a later term.', 'Node 2 votes for the longer log.'],
  },
  'commit-majority': {
    situation: 'Node 1 leads term 1, and all logs are empty.',
    event: 'Node 1 is cut off just before a client sends it x=1.',
    question: 'When should node 1 answer the client?',
    reactions: ['Node 1 stores x=1, and waits for a second copy.', 'Node 1 commits x=1, and answers “ok” at once.'],
  },
  'match-index': {
    situation: 'Node 1 leads term 1, and all logs are empty.',
    event: 'Node 1 is cut off just before it sends x=1 to its followers.',
    question: 'When should node 1 count a follower’s copy?',
    reactions: ['No follower has confirmed x=1, so node 1 waits.', 'Node 1 counts what it has sent, and commits x=1.'],
  },
  'consistency-check': {
    situation: 'Entry 1 is the committed x=2, but node 2 has an old x=1 there.',
    event: 'Node 1 has won. Its heartbeat says that entry 1 is committed.',
    question: 'Should node 2 accept the heartbeat with “commit 1”?',
    reactions: ['Node 2 rejects it, because its entry 1 has another term.', 'Node 2 accepts it, and commits its own x=1.'],
  },
  'append-only': {
    situation: 'Node 1 commits x=1 while node 3 is cut off.',
    event: 'Node 1 has crashed, and node 2 leads. Node 3 replies that it lacks entry 1.',
    question: 'How should node 2 make the two logs equal?',
    reactions: ['Node 2 sends x=1 to node 3.', 'Node 2 deletes its own x=1.'],
  },
  'conflicts-only': {
    situation: 'Node 1 commits x=1 and x=2, but its first request is delayed.',
    event: 'Node 2 got both entries from the second request. Now the first arrives, with only x=1.',
    question: 'What should node 2 do with x=2?',
    reactions: ['Nothing conflicts, so node 2 keeps x=2.', 'Node 2 deletes everything after x=1.'],
  },
  'commit-limit': {
    situation: 'Node 1 leads term 2. Node 2 still has an uncommitted x=2 from term 1.',
    event: 'Node 2 missed x=3. A heartbeat now checks only entry 1, and says that entry 2 is committed.',
    question: 'How far should node 2 commit?',
  },
  'follower-commit': {
    situation: 'Only node 1 has x=1, which was never committed.',
    event: 'Node 2 leads, and has committed a no-op as entry 1. Only its heartbeats reach node 1.',
    question: 'Which commit index should node 2 send to node 1?',
    reactions: ['Node 2 sends 0, because node 1 has confirmed nothing.', 'Node 2 sends its own commit index, 1.'],
  },
  'own-term-commit': {
    situation: 'Node 1 has x=1 from term 1, and node 3 has x=2 from term 2.',
    event: 'Node 1 leads term 3, and has copied x=1 to node 2. A majority stores it, but node 3 still has x=2.',
    question: 'May node 1 commit x=1?',
    reactions: ['Node 1 does not commit x=1, which is from an earlier term.', 'Node 1 counts two copies, and commits x=1.'],
  },
  'no-op': {
    situation: 'Every node stores x=1, but node 1 crashes before committing it.',
    event: 'Node 2 gets the deciding vote of term 2. No client writes.',
    question: 'How can node 2 get x=1 committed?',
    reactions: ['Node 2 appends an empty entry of its own term.', 'Node 2 appends nothing.'],
  },
  'saved-vote': {
    situation: 'Node 1 has won term 1 with node 2’s vote.',
    event: 'Node 1 is cut off, and node 2 is about to restart. Node 3 missed the election, and may campaign.',
    question: 'The election is over. Must node 2 remember its vote?',
    reactions: ['Node 2 reads its vote for node 1 from disk.', 'Node 2 restarts in term 1, with no record of its vote.'],
  },
  'saved-term': {
    situation: 'Node 1 has won term 1 with node 2’s vote.',
    event: 'Node 1 is cut off, and node 2 is about to restart. Node 3 missed the election, and may campaign.',
    question: 'Node 2 has saved its vote. Must it save its term too?',
    reactions: ['Node 2 also reads term 1 from disk.', 'Node 2 restarts in term 0.'],
  },
  fsync: {
    situation: 'A client writes x=1 while node 3 is cut off.',
    event: 'Node 1 sends x=1 to node 2, whose disk is slow.',
    question: 'When should node 2 confirm x=1?',
    reactions: ['Node 2 does not reply until x=1 is on its disk.', 'Node 2 confirms x=1 at once, while it is only in memory.'],
  },
  'snapshot-suffix': {
    situation: 'Node 2 has confirmed x=1 and x=2, but its replies are delayed.',
    event: 'Node 1 has no confirmation from node 2, and sends it a snapshot up to entry 1.',
    question: 'What should node 2 do with x=2?',
    reactions: ['Node 2 installs the snapshot, and keeps x=2.', 'Node 2 discards its whole log, including x=2.'],
  },
  'joint-consensus': {
    situation: 'Node 3 leads a cluster of three, and nodes 4 and 5 are about to join.',
    event: 'Nodes 1 and 2 are cut off just before the change, so they do not learn of it.',
    question: 'May node 3 switch straight to five members?',
    reactions: [
      'Node 3 first requires majorities of both the old and the new members.',
      'Node 3 switches at once, so any three of the five are a majority.',
    ],
  },
  'join-as-learner': {
    situation: 'Node 1 leads a cluster of three nodes with identical logs.',
    event: 'Node 4 is about to join with an empty log. Copying is slow, and another node may crash meanwhile.',
    question: 'When should node 4 begin to count in the majority?',
    reactions: [
      'Node 4 first copies the log as a learner (L4), and then becomes a voter.',
      'Node 4 becomes a voter while its log is still empty.',
    ],
  },
  learners: {
    situation: 'Node 4 has a slow link, so its log is still empty.',
    event: 'Node 3 crashes, and a client writes x=1. Nodes 1 and 2 store it.',
    question: 'Can node 1 commit x=1 with two copies?',
  },
  'removed-servers': {
    situation: 'Node 3 is removed while it is cut off, so it never learns of that.',
    event: 'The network heals. Node 3 gets no heartbeats, and requests votes in term 2.',
    question: 'Should node 1 adopt the higher term and step down?',
    reactions: ['Node 1 ignores the request, and keeps leading.', 'Node 1 adopts term 2, and steps down.'],
  },
  'serial-numbers': {
    situation: 'Node 1 replicates x=1, but crashes before it answers the client.',
    event: 'Node 2 has executed x=1 and then x=2. The first client retries, so x=1 is also entry 5.',
    question: 'Should node 2 execute entry 5?',
  },
  'read-index': {
    situation: 'Node 1 has committed x=1, and is then cut off.',
    event: 'Unknown to node 1, node 2 leads and has committed x=2. A client is about to read x at node 1.',
    question: 'When may node 1 answer the read?',
  },
  'commit-before-read': {
    situation: 'Node 1 has committed x=1, but its followers do not know that yet.',
    event: 'Node 1 has crashed, and node 2 has just won. A client is about to read x there.',
    question: 'When may node 2 answer the read?',
  },
  'pre-vote': {
    situation: 'Node 1 leads term 1, and node 3 is cut off.',
    event: 'Node 1 has committed x=1. Node 3 hears no leader, and wants to campaign.',
    question: 'Should node 3 start a new term?',
    reactions: ['Node 3 first asks whether it could win, and stays in term 1.', 'Node 3 starts term 2, although it cannot win.'],
  },
  'check-quorum': {
    situation: 'From now on, node 1 can send but not receive.',
    event: 'Node 1’s heartbeats arrive, but it has had no reply for a whole election timeout.',
    question: 'Should node 1 keep leading?',
    reactions: ['Node 1 steps down, so its heartbeats stop.', 'Node 1 sends the next heartbeats.'],
  },
  'leadership-transfer': {
    situation: 'Node 1 wins term 1.',
    event: 'Node 1 must soon be shut down, but clients need a leader at all times.',
    question: 'What should node 1 do before it stops?',
    reactions: ['Node 1 tells node 2 to campaign at once.', 'Node 1 keeps leading until it stops.'],
  },
  'inflight-limit': {
    situation: 'Node 1 leads, and node 3 is paused.',
    event: 'Clients write four values, and node 1 has sent the first. A request takes up memory until it is read.',
    question: 'Should node 1 send node 3 the other three values too?',
    reactions: ['Node 1 stops after two requests to node 3.', 'Node 1 sends all four requests to node 3.'],
  },
};
