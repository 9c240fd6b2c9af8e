/** English: the safety proof. A choice is its text and, unless it is right, why it is wrong. */
export const PROOF_EN = {
  titles: ['Majorities overlap', 'Election Safety', 'Log Matching', 'Leader Completeness', 'State Machine Safety'],
  majorities: {
    a: 'majority A',
    b: 'majority B',
    elected: 'elected L in term T',
    rivalNeeds: 'votes that M needs in term T',
    stored: 'stored E in term T',
    needs: 'votes that L needs',
    voted: 'voted for L',
    storedLate: 'have E in term 4',
    storesLater: 'will have E in term 4',
    votedEarly: 'voted for L in term 3',
  },
  entry: (symbol: string, term: string) => `${symbol}, term ${term}`,
  vote: (node: number) => `voted for ${node}`,
  sentences: {
    firstMajority: 'Nodes 1, 2 and 3 have stored x = 5. Call this majority A.',
    secondMajority: 'Nodes 1 and 2 crash. The next decision needs a majority too. Call it B.',
    sharedNode:
      'Each has more than half of the nodes, so together they count more nodes than there are: here 3 + 3 of 5. Some node V is counted twice. It is in both.',

    elected: 'Node 1 leads term T = 1. Call it L. A majority voted for it in that term.',
    rival: 'Suppose that another node, M, also wins term T. It needs a majority too. By step 1, some node V is in both.',
    oneVote:
      'V has one vote per term, and gave it to L. Even after a restart, it denies M. Every majority has such a node, so L is the only leader of T.',

    created:
      'L, the leader of term T = 3, creates entry E. By step 2, no other node leads T, and L only appends. So an index and a term identify one command.',
    claim:
      'The claim: every entry follows the same entries as in its creator’s log. That holds for empty logs. Creating an entry keeps it true, and so does deleting a log’s end.',
    checked: 'That leaves copying. A follower F stores E only after an entry P that matches the sender’s in index and term.',
    extended:
      'The claim held until now, so both copies of P follow the same entries. F adds what follows P in the sender’s log, so it holds for E too.',
    matching: 'Node 3 had another entry 2, and rejected E until L replaced that entry. Every log with E is thus identical to L’s up to E.',

    committed:
      'The leader of term T = 2 creates entry E and commits it. It counted replies of term T, so a majority stored E in its own term, T.',
    suppose:
      'Suppose that a leader of a later term lacks E when it is elected. Let L be the first such leader. A majority must vote for L.',
    storedFirst:
      'By step 1, some node V is in both majorities: here node 3. V stored E before it voted for L, because in L’s term it would reject the leader of T.',
    kept: 'V still has E when it votes, even after a restart. Only a conflict with a leader deletes an entry, and from term T on, every leader before L had E.',
    denied:
      'So V’s log ends in term T or later, and L’s must be at least as up-to-date. Node 5’s is not, so V denies it. Two cases remain, each with another node as an example of L.',
    sameTerm:
      'Case 1, now with node 2 as L: its log ends in term T. Then so does V’s, and L’s is at least as long. By step 3, both are beginnings of the log of T’s leader. So L has E.',
    laterTerm:
      'Case 2, now with node 4 as L: its log ends in a term after T, here term 3. The leader M that created this last entry came after T and before L.',
    inherited:
      'M had E, because L is the first leader after T without it. M appended its entry after E. By step 3, L’s log equals M’s up to there. So L has E.',
    contradiction:
      'In both cases L has E, against our assumption. So every later leader has E. By step 3, it also has the entries before E, which were committed with it.',
    figure8:
      'Now try Figure 8. E is of term T = 2, but reached a majority only in term 4. The first later leader without E is node 5, in term 3.',
    votedFirst:
      '“V stored E before it voted” fails. Here, in term 3, V has voted for L, but it gets E only in term 4. So L wins without E.',
    overwritten:
      'L wins again in term 5, and overwrites E. The argument needs E, or an entry after it, stored on a majority in its own term. That is the commit rule.',

    applied:
      'Node A applies E. A node applies only up to a leader’s commit index, and only where its log matches that leader’s. So E was committed, in a term T.',
    otherEntry:
      'Suppose that node B applies an entry E′ at the same index. Then E′ was committed too, in a term U. Let U be T or later; otherwise swap the names.',
    sameEntry:
      'L, the leader of U, has E: by Leader Completeness, or because U is T. It also has E′, which it committed. A log has one entry at each index, so E′ can only be E.',
    sameStates:
      'So B never applies its x = 8. It replaces that entry, and applies E. All nodes apply in order, so they go through the same states.',
  },
  questions: {
    overlap: {
      text: 'Why must A and B share a node, in any cluster?',
      choices: [
        ['The number of nodes is odd', 'It may be even. Two majorities of four nodes have three each, and share at least two.'],
        ['Each has more than half', ''],
        ['Crashed nodes do not count', 'They do count. A majority is more than half of all nodes, running or not.'],
      ],
    },
    secondVote: {
      text: 'Which rule keeps V from voting for M?',
      choices: [
        ['Reject an older term', 'M asks in term T, which is V’s own term.'],
        ['Deny a log that is behind', 'All logs are empty here. The argument must also hold for equal logs.'],
        ['One vote per term', ''],
      ],
    },
    induction: {
      text: 'F compared only P. Why do the entries before P match too?',
      choices: [
        ['The claim already holds for P', ''],
        ['They are committed', 'They need not be. The check does not look at the commit index.'],
        ['The request carries them', 'It carries only P’s index and term, and the entries after P.'],
      ],
    },
    voter: {
      text: 'By step 1, some node V is in both majorities. Which node is V?',
      choices: [
        ['1', 'Node 1 stored E, but is not among these voters.'],
        ['2', 'Node 2 stored E, but is not among these voters.'],
        ['3', ''],
        ['4', 'Node 4 is among the voters, but did not store E.'],
        ['5', 'Node 5 votes for itself, but did not store E.'],
      ],
    },
    earlierLeader: {
      text: 'Why must M have had E?',
      choices: [
        ['L is the first leader after T without E', ''],
        ['Its voters sent E to it', 'A vote carries no entries. They go only from a leader to its followers.'],
        ['All nodes have a committed entry', 'Only a majority must have it. Node 5 still lacks E.'],
      ],
    },
    failingSentence: {
      text: 'Which sentence of the argument fails here?',
      choices: [
        ['V is in both majorities', 'That holds for any two majorities. Here V is node 3.'],
        ['V stored E before it voted', ''],
        ['L’s log was as up-to-date as V’s', 'That holds. When V voted in term 3, both had only entry 1.'],
      ],
    },
    laterLeader: {
      text: 'If U is later than T, why does the leader of U have E?',
      choices: [
        ['Election Safety', 'That allows one leader in a term, but says nothing about its log.'],
        ['Log Matching', 'That needs an entry which both logs have, at E’s index or later. We know of none yet.'],
        ['Leader Completeness', ''],
      ],
    },
  },
};
