/** English: the safety proof. A line's `text` is for chapters and handouts, and its `brief` form for slides and the summary. */
import type { ProofTexts } from '../figures.ts';

export const PROOF_EN: ProofTexts = {
  'proof-overlap': {
    title: 'Majorities overlap',
    claim: 'Any two majorities of the same nodes have a node in common.',
    method:
      'Take a cluster of n nodes. One decision was made by a group of nodes A, and another by a group B. We use proof by contradiction: we assume the opposite of what we want to show, and find that the assumption is impossible.',
    groups: ['group A', 'group B'],
    lines: [
      {
        text: 'Suppose that A and B have no node in common. Then adding their sizes counts no node twice, so the sum is at most n.',
        brief: 'Suppose that two deciding groups, A and B, share none of the n nodes. Then their sizes add up to at most n.',
        note: 'Separate groups: at most 5 nodes in all',
      },
      {
        text: 'Each group was large enough to make a decision, so each contains more than half of the n nodes.',
        brief: 'Each group made a decision, so each has more than half of the nodes.',
        note: 'Each group needs at least 3 of the 5 nodes',
      },
      {
        text: 'The sizes of A and B therefore add up to more than n.',
        brief: 'So their sizes add up to more than n.',
        note: '3 + 3 is more than 5',
      },
      {
        text: 'This contradicts line 1. So the assumption was false, and at least one node, V, belongs to both groups.',
        brief: 'This contradicts line 1, so some node V is in both groups.',
        note: 'V took part in both decisions',
      },
    ],
    questions: [
      {
        text: 'Suppose that two nodes were enough to make a decision in a cluster of four.',
        explanation:
          'Two of four is exactly half, not more than half. The cluster could split into two pairs, and each pair could make a different decision.',
      },
    ],
  },
  'proof-election-safety': {
    title: 'Election Safety',
    claim: 'At most one leader is elected in a term.',
    method: 'We prove this by contradiction.',
    groups: ['voted for L', 'voted for M'],
    lines: [
      {
        text: 'Suppose that two different nodes, L and M, are both elected in the same term, T.',
        brief: 'Suppose that two nodes, L and M, are both elected in term T.',
        note: 'Assumption: L and M both win term T',
      },
      {
        text: 'A candidate wins only with the votes of a majority, and counts only votes from its current term. So a majority voted for L in term T, and a majority voted for M in term T.',
        brief: 'Each of them received the votes of a majority in term T.',
        note: 'Each winner needs a majority',
      },
      {
        text: 'Any two majorities overlap, so at least one node voted for both L and M in term T. Call it V.',
        brief: 'Majorities overlap, so some node V voted for both.',
        note: 'V would have voted twice',
      },
      {
        text: 'But once V has voted for one candidate in term T, it remembers that vote, and denies every other candidate in that term.',
        brief: 'But V remembers its vote, and denies every other candidate in term T.',
        note: 'V has only one vote in term T',
      },
      {
        text: 'Lines 3 and 4 contradict each other, so L and M cannot both have been elected.',
        brief: 'Lines 3 and 4 contradict each other.',
        note: 'Without V, the second candidate has no majority',
      },
    ],
    questions: [
      {
        text: 'Suppose that nodes saved their term to disk, but not their vote.',
        explanation: 'V could vote for L, crash, and restart with no record of that vote. It could then vote for M in the same term.',
      },
    ],
  },
  'proof-log-matching': {
    title: 'Log Matching',
    claim: 'If two logs have an entry with the same index and term, they are identical up to and including that entry.',
    method:
      'We show an invariant, which is a statement that is true at every moment. When a leader creates an entry, we call the leader’s own copy the original. That node’s log may be overwritten later, so we always mean the log as it was at that moment. Our invariant is that every copy of an entry has the same entries before it as the original. The proof is by induction, which means that we check that the invariant is true at the start, and that each of the three ways to change a log keeps it true.',
    lines: [
      {
        text: 'First, an index and a term identify a single entry. Only a leader creates entries, and by Election Safety a term has at most one leader. That leader only appends, so it never uses an index twice.',
        brief: 'An index and a term identify one entry, because a term has at most one leader, which only appends.',
        note: 'Only one entry has the index and term of E',
      },
      {
        text: 'At the start, all logs are empty, so the invariant is true.',
        brief: 'At the start, this invariant is true: every copy of an entry has the same entries before it as the original.',
        note: 'Empty logs cannot disagree',
      },
      {
        text: 'A log changes when a leader L creates an entry E. The only copy of E is then in its creator’s log, so the invariant stays true.',
        brief: 'Creating an entry keeps the invariant true.',
        note: 'L appends E to its own log',
      },
      {
        text: 'A log also changes when a follower F deletes an entry and everything after it. Each remaining entry still has the same entries before it, so the invariant stays true.',
        brief: 'So does deleting the end of a log.',
        note: 'F deletes X, and nothing before X changes',
      },
      {
        text: 'Finally, F may copy an entry E from a leader L. If E is at index 1, there is nothing to show. Otherwise, let P be the entry just before E in L’s log when L sent the request. F stores E only if the preceding entry in its own log has P’s index and term. By line 1, that entry is P. (If a request has several entries, take them one at a time.)',
        brief: 'A follower copies an entry E only directly after P, the entry that precedes E in the leader’s log.',
        note: 'F has P, but has not compared earlier entries',
      },
      {
        text: 'The invariant was true at all times before this change, so both copies of P have the same entries before them. F’s new copy of E therefore has the same entries before it as L’s copy, and the invariant stays true.',
        brief: 'By induction, both logs agree up to P. So copying E keeps the invariant true.',
        note: 'The logs are identical up to P',
      },
      {
        text: 'So the invariant is always true. If two logs contain E, both copies have the same entries before them as the original. So the two logs are identical up to E.',
        brief: 'So all logs that contain E are identical up to E.',
        note: 'The logs are identical up to E',
      },
    ],
    questions: [
      {
        text: 'Suppose that a follower checked only that it has some entry at prevLogIndex, and ignored prevLogTerm.',
        explanation:
          'F could store E after an entry that has P’s index but a different term. Both logs would contain E, yet differ before it.',
      },
      {
        text: 'Suppose that a node could vote for two candidates in the same term.',
        explanation: 'One term could have two leaders, and they could create different entries with the same index and term.',
      },
    ],
  },
  'proof-leader-completeness': {
    title: 'Leader Completeness',
    claim: 'If a majority stores an entry E during E’s own term, T, then every leader of a later term has E.',
    method:
      'Suppose that the leader of term T creates an entry E, and that a majority of the nodes store E while they are still in E’s own term, T. We prove by contradiction that every leader of a later term has E.',
    groups: ['stored E', 'voted for L'],
    lines: [
      {
        text: 'Suppose that some leader of a later term does not have E when it is elected. Take the earliest such term, and call its leader L. The leaders of all the terms between T and L’s term were elected with E, and a leader never deletes entries from its own log.',
        brief: 'Suppose that L is the first leader after term T to be elected without E.',
        note: 'Assumption: L is elected without E',
      },
      {
        text: 'A majority stored E, and the votes of a majority elected L. Any two majorities overlap, so at least one node did both. Call it V.',
        brief: 'Majorities overlap, so some node V stored E and voted for L.',
        note: 'V is in both majorities',
      },
      {
        text: 'V stored E before it voted for L. It stored E in term T, it voted in a later term, and a node’s term never decreases.',
        brief: 'V stored E in term T, and therefore before it voted for L.',
        note: 'V stores E first, and votes later',
      },
      {
        text: 'V still had E when it voted. Its log is on disk, so a crash did not erase E. A follower deletes entries only when they conflict with its leader’s log. Between storing E and voting, V could follow only E’s creator and the leaders of the terms between T and L’s term. By line 1, they all had E. By Log Matching, those leaders’ logs matched V’s log up to E.',
        brief: 'V kept E until it voted, because every leader in between had E.',
        note: 'V’s log may grow, but it keeps E',
      },
      {
        text: 'V granted its vote, so by the election restriction L’s log was at least as up-to-date as V’s. V’s log contains E, so its last entry is from term T or later. The same must then be true of L’s last entry, which we call Z. That leaves two cases.',
        brief: 'By the election restriction, L’s log is at least as up-to-date as V’s. So L’s last entry, Z, is from term T or later.',
        note: 'L’s last entry, Z, is from term T or later',
      },
      {
        text: 'In the first case, Z is from term T. Then V’s last entry is also from term T, and L’s log is at least as long as V’s. By Log Matching, both logs are prefixes of the log of term T’s leader. So V’s log is a prefix of L’s, and L has E. (The two logs may be equal, and Z may be E itself.)',
        brief: 'If Z is from term T, then by Log Matching V’s log is a prefix of L’s. So L has E.',
        note: 'Z is from term T: L has all of V’s log',
      },
      {
        text: 'In the second case, Z is from a later term. Let M be the leader that created Z. M’s term is later than T, but earlier than L’s term, because Z was in L’s log before L was elected. So by line 1, M already had E, and it appended Z after E. By Log Matching, L’s log is identical to M’s up to Z, and L has E.',
        brief: 'If Z is from a later term, its creator M led before L, and so had E. By Log Matching, L has E too.',
        note: 'Z is from a later term: L matches M up to Z',
      },
      {
        text: 'In both cases L has E, which contradicts line 1. So there is no such leader L.',
        brief: 'Both cases contradict line 1, so there is no such leader.',
        note: 'L must have E, so the assumption was false',
      },
    ],
    questions: [
      {
        text: 'Suppose that a node gave its vote to the first candidate that asked, whatever that candidate’s log.',
        explanation:
          'V would still have E, but its vote would tell us nothing about L’s log. L could win without E, and then overwrite it.',
      },
      {
        text: 'Suppose that a follower always cut off its log after the last entry of a request that it accepted.',
        explanation:
          'A delayed request that ends before E would make V delete E, although nothing conflicts. V could then vote for a node without E.',
      },
      {
        text: 'In Figure 8, x = 2 is from term 2, but reaches a majority only in term 4. Try the proof with that entry as E, and with node 5 in term 3 as L.',
        explanation:
          'V is node 3, which voted for node 5 in term 3 and stored x = 2 only in term 4. This is why a leader counts copies only of entries from its own term.',
      },
    ],
  },
  'proof-state-machine-safety': {
    title: 'State Machine Safety',
    claim: 'No two nodes apply different entries at the same index.',
    method: 'We take any two entries that are applied at the same index, and show that one leader’s log contains both.',
    lines: [
      {
        text: 'Suppose that node A applies an entry E, and that node B applies an entry E′ at the same index.',
        brief: 'Suppose that node A applies E, and node B applies E′ at the same index.',
        note: 'Can E and E′ be different?',
      },
      {
        text: 'Each of the two entries was committed by a leader. This is because a node applies entries only up to its commit index. A follower raises its commit index to include an entry only if its leader has committed that same entry.',
        brief: 'Nodes apply only entries that a leader has committed.',
        note: 'Both entries were committed',
      },
      {
        text: 'Say that E was committed in term T and E′ in term U, where U is not earlier than T. (Otherwise, swap the names.) Let L be the leader of term U. It committed E′, so its log contains E′.',
        brief: 'Say that E was committed in term T, and E′ by a leader L in term T or later. Then L has E′.',
        note: 'L committed E′, so L has E′',
      },
      {
        text: 'L’s log also contains E. If U is later than T, this follows from Leader Completeness. If U equals T, then by Election Safety L is the very leader that committed E.',
        brief:
          'L also has E, by Leader Completeness or because L itself committed E. (If a later entry committed E, L has that entry, and so E by Log Matching.)',
        note: 'L also has E at that index',
      },
      {
        text: 'A log has only one entry at each index, and a leader never replaces its entries. So E and E′ are the same entry.',
        brief: 'L’s log has one entry at that index, so E and E′ are the same.',
        note: 'A and B applied the same entry',
      },
    ],
    questions: [
      {
        text: 'Suppose that a follower copied leaderCommit from every heartbeat, without knowing how far its log matches the leader’s.',
        explanation:
          'The follower might hold a leftover entry from an old leader at that index. It would apply an entry that no leader ever committed.',
      },
    ],
  },
};
