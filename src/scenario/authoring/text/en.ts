/**
 * The English questions that a run can answer, and their explanations. Earlier releases wrote these sentences into lessons, and
 * ../generated.ts recognises them there, so a new wording needs the old one kept for that.
 */
import { listed } from '#common';

export const QUESTIONS_EN = {
  premise: {
    opening: 'Suppose that ',
    suppose: (assumptions: readonly string[], question: string) => `Suppose that ${listed(assumptions)}. ${question}`,
    /** For a question that begins with `opening`. `rest` is what follows that. */
    supposeToo: (assumptions: readonly string[], rest: string) => `Suppose that ${listed(assumptions)}, and that ${rest}`,
    rules: 'Raft’s rules hold from now on',
    lost: 'the messages in flight are lost',
    heals: 'the network heals',
    resume: (nodes: string, count: number) => `${nodes} ${count === 1 ? 'resumes' : 'resume'}`,
    allResume: 'paused nodes resume',
    stayDown: (nodes: string, count: number) => `${nodes} ${count === 1 ? 'stays' : 'stay'} down`,
    allStayDown: 'crashed nodes stay down',
  },
  winner: {
    text: 'Which node will be the next leader?',
    explanation: (node: number, term: number) => `Node ${node} receives a majority of the votes and becomes the leader of term ${term}.`,
  },
  fate: (index: number, term: number, node: string) => `Which future leaders will have entry ${index} (term ${term}) of ${node}?`,
  vote: {
    text: (node: number, candidate: number, term: number) => `Will node ${node} vote for node ${candidate} in term ${term}?`,
    explanations: {
      granted: (node: number, candidate: number) =>
        `Node ${node} has not voted for another node in this term, and node ${candidate}’s log is at least as up-to-date as its own.`,
      'already-voted': (node: number, _candidate: number) => `Node ${node} has already voted in this term.`,
      'leader-known': (node: number, _candidate: number) => `Node ${node} already knows a leader.`,
      'log-behind': (node: number, candidate: number) => `Node ${node}’s log is more up-to-date than node ${candidate}’s.`,
      'lower-term': (node: number, candidate: number) => `Node ${node} is in a higher term than node ${candidate}.`,
    },
  },
  committed: {
    text: (index: number, term: number, node: number) => `Is entry ${index} (term ${term}) on node ${node} committed at this moment?`,
    yes: (node: number) => `Node ${node}’s commit index covers this entry, so every future leader will have it.`,
    yesWithChangedRules: (node: number) =>
      `Node ${node}’s commit index covers this entry. This run changes Raft’s rules, so a future leader is not guaranteed to have it.`,
    no: 'No leader has committed this entry. For that, a majority must store it, or a later entry, from the leader’s own term.',
  },
  log: {
    text: (node: number) => `What happens next to the log of node ${node}?`,
    explanations: {
      unchanged: (node: number) => `Node ${node} appends nothing while the other logs change.`,
      appended: (node: number) => `Node ${node} keeps all its entries and appends new ones.`,
      overwritten: (node: number) => `Entries of node ${node} conflict with the leader’s log, so the leader’s entries replace them.`,
    },
  },
};

export type QuestionWords = typeof QUESTIONS_EN;
