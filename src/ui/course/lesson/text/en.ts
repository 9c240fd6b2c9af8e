/** English: what the slides of a run add for a student who knows only the basic algorithm. */
import type { NodeId, Term } from '#raft';

export const STORY_EN = {
  preVote: 'With PreVote, a node first asks for pre-votes, and starts an election only if a majority would vote for it.',
  checkQuorum: 'With CheckQuorum, a leader steps down if it does not hear from a majority.',
  changedRule: (title: string): string => `One of the two runs does not follow Raft. ${title}.`,
  campaigned: (node: NodeId, term: Term, hasTimedOut: boolean): string =>
    `Node ${node} ${hasTimedOut ? 'timed out and ' : ''}started an election in term ${term}.`,
  passedOn: (node: NodeId, leader: NodeId): string => `Node ${node} adopted that term, and its message has now reached node ${leader}.`,
  stepsDown: 'A leader that sees a higher term becomes a follower.',
};
