/** English: the plain questions of the chapters, by the id of the run. */
export const QUESTIONS_EN = {
  'unit-election': {
    replaces: 'How does node 2 reply, and with which term?',
    text: 'Node 2 is in term 0. What does it do with the request from term 1?',
    choices: [
      { text: 'Votes, and stays in term 0', reply: 'A node always adopts a higher term.' },
      { text: 'Moves to term 1, and votes' },
      { text: 'Moves to term 1, and refuses', reply: 'It has not voted in term 1 yet.' },
    ],
  },
  'unit-split-vote': {
    replaces: 'The second request reaches node 3. What does it do?',
    text: 'Node 3 has voted for node 2. What does it do when node 1’s request arrives?',
    choices: [
      { text: 'Denies the vote' },
      { text: 'Votes for node 1 as well', reply: 'Both candidates could then win term 1.' },
      { text: 'Starts term 2', reply: 'Only a timeout starts a new election.' },
    ],
  },
  'unit-write': {
    replaces: 'Node 2 replies first. What does the leader do?',
    text: 'Node 2 will acknowledge entry 2 first. What does the leader do then?',
    choices: [
      { text: 'Waits for node 3', reply: 'The leader’s own copy counts too.' },
      { text: 'Waits until node 2 applies it', reply: 'An entry is applied only after it is committed.' },
      { text: 'Commits entry 2' },
    ],
  },
  'unit-partition': {
    replaces: 'The network heals. Node 2 has x = 7, and gets x = 9. What does it do?',
    text: 'When the network heals, what will node 2 do with node 4’s x = 9?',
    earlierTexts: { '1.6': 'Once the network heals, node 4 sends x = 9 to node 2. What does node 2 do?' },
    choices: [
      { text: 'Appends it after x = 7', reply: 'Both entries have index 2, so they conflict.' },
      { text: 'Replaces x = 7 with it' },
      { text: 'Rejects the request', reply: 'Entry 1 matches, so the check passes.' },
    ],
  },
  'unit-repair': {
    replaces: 'What does node 7 do with the first heartbeat?',
    text: 'The first heartbeat has prevLogIndex 10 and prevLogTerm 6. What does node 7 do?',
    choices: [
      { text: 'Rejects it' },
      { text: 'Accepts it', reply: 'Look at the term of its entry 10.' },
      { text: 'Accepts it, and deletes entry 11', reply: 'It must first check its entry 10.' },
    ],
  },
  'unit-restriction': {
    replaces: 'What does node 2 do with this request?',
    text: 'Does node 2 vote for node 5?',
    choices: [
      { text: 'Yes: node 5’s log is longer', reply: 'Length matters only if the last terms are equal.' },
      { text: 'Yes: node 5 is in a higher term', reply: 'Node 2 adopts that term, but still compares the logs.' },
      { text: 'No: node 5’s log is behind' },
    ],
  },
  'unit-figure-8e': {
    replaces: 'What does the leader do with this reply?',
    text: 'Node 3 acknowledges x = 2. Which entries can node 1 now commit?',
    choices: [
      { text: 'Entries 1 and 2', reply: 'Compare their terms with the leader’s term, 4.' },
      { text: 'Neither entry' },
      { text: 'Only entry 1', reply: 'Every node has it, but more copies do not help. Look at its term.' },
    ],
  },
  'unit-restart': {
    replaces: 'Node 2 crashes and restarts. What is its state then?',
    text: 'Node 2 has applied x = 3. What is its value of x just after a restart?',
    choices: [
      { text: '3, because the entry is in its log', reply: 'The log survives, but node 2 must apply it again.' },
      { text: '3, because the entry is committed', reply: 'It is committed, but node 2 no longer knows that.' },
      { text: 'It has none yet' },
    ],
  },
};
