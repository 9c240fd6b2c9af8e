/**
 * English: each violation in plain words. The texts are headlines, without a final period.
 * An outcome shows them long after the violation, so they are in the past tense and predict nothing.
 */
import type { Index, NodeId, Term } from '#raft';
import type { PropertyName } from '#sim';
import { ref } from '../names.ts';

const OF_PROPERTY: Readonly<Record<PropertyName, (node: NodeId, index: Index, term: Term) => string>> = {
  'leader-append-only': (node, index) => `${ref.Node(node)} removed ${ref.entry(index)} from its own log while it led`,
  'log-matching': (node, index) => `${ref.Node(node)}’s log differed from another log with the same ${ref.entry(index)}`,
  'leader-completeness': (node, index) => `${ref.Node(node)} won without the committed ${ref.entry(index)}`,
  'state-machine-safety': (node, index) => `Up to ${ref.entry(index)}, ${ref.node(node)} applied other commands than were applied before`,
  'election-safety': (node, _index, term) => `${ref.Node(node)} was one of two leaders in term ${term}`,
  'term-monotone': (node, _index, term) => `${ref.Node(node)} went back to term ${term}`,
  'one-vote': (node, _index, term) => `${ref.Node(node)} voted twice in term ${term}`,
  'write-ahead': (node) => `${ref.Node(node)} sent a term or a vote before saving it`,
  'durable-quorum': (node, index) => `${ref.Node(node)} committed ${ref.entry(index)} while no majority had it on disk`,
  'committed-kept': (node, index) => `${ref.Node(node)} overwrote the committed ${ref.entry(index)}`,
  'apply-order': (node, index) => `${ref.Node(node)} applied ${ref.entry(index)} out of order`,
  'elected-by-quorum': (node, _index, term) => `${ref.Node(node)} won term ${term} without a majority`,
  'pre-vote-binds-nobody': (node, _index, term) => `A pre-vote moved ${ref.node(node)} to term ${term}`,
  'timeouts-vary': (node) => `${ref.Node(node)} used the same election timeout many times in a row`,
  'same-members': (node, index) => `At ${ref.entry(index)}, ${ref.node(node)} disagreed with another node about the members`,
  'quorums-meet': (node, index) => `After ${ref.entry(index)} on ${ref.node(node)}, an old and a new majority could decide separately`,
  'one-change-at-a-time': (node, index) => `${ref.Node(node)} proposed ${ref.entry(index)} during another membership change`,
  'true-progress': (node) => `${ref.Node(node)} recorded the wrong progress for a follower`,
  'well-formed': (node) => `${ref.Node(node)} sent a malformed message`,
  'commit-proved': (node, index) => `${ref.Node(node)} committed ${ref.entry(index)} without checking it against the leader’s log`,
  'quorum-heard': (node) => `${ref.Node(node)} kept leading without hearing from a majority`,
  'transfer-is-quiet': (node) => `${ref.Node(node)} accepted a write during a transfer`,
  'joint-is-left': (node) => `${ref.Node(node)} did not leave joint consensus when it should have`,
  'answers-are-heeded': (node) => `${ref.Node(node)} did not resend unacknowledged entries after a follower’s reply`,
  'indexes-ordered': (node) => `${ref.Node(node)}’s snapshot, commit index and log became inconsistent`,
  recovered: (node) => `${ref.Node(node)} lost stored data in a restart`,
  'no-panic': (node) => `${ref.Node(node)} stopped in a state that Raft rules out`,
  'fresh-reads': (node, index) => `${ref.Node(node)} served a read at the outdated index ${index}`,
  'exactly-once': (node, index) => `${ref.Node(node)} executed a write a second time, as ${ref.entry(index)}`,
  'same-table': (node, index) => `After ${ref.entry(index)}, ${ref.node(node)} held other values than a node had held there before`,
  'one-owner': (node) => `On ${ref.node(node)}, a key did not belong to exactly one region`,
  'epochs-ordered': (node) => `An epoch on ${ref.node(node)} did not identify its region’s keys and members`,
  'removed-is-gone': (node) => `A removed replica took part in its region again, at ${ref.node(node)}`,
  'campaigns-after-split': (node) => `${ref.Node(node)} did not campaign right after a split`,
  'sleeps-complete': (node) => `${ref.Node(node)} hibernated while a replica lacked entries`,
  'careful-placement': () => 'The placement driver exceeded a limit or endangered a majority',
};

export const HARM_EN = {
  ofProperty: OF_PROPERTY,
  twoLeaders: (other: NodeId, node: NodeId, term: Term): string => `Two leaders in term ${term}: ${ref.node(other)} and ${ref.node(node)}`,
  wonWithout: (node: NodeId, what: string): string => `${ref.Node(node)} won without the committed ${what}`,
  appliedOther: (node: NodeId, what: string, index: Index, other: NodeId, word: string): string =>
    `${ref.Node(node)} applied ${what} as ${ref.entry(index)}, but ${ref.node(other)} applied ${word}`,
  staleRead: (node: NodeId): string => `A read returned a stale value at ${ref.node(node)}`,
  nonVoterWon: (node: NodeId, term: Term): string => `${ref.Node(node)} won term ${term} although it was not a voter`,
  earlyAcknowledgement: (node: NodeId, index: Index): string => `${ref.Node(node)} acknowledged ${ref.entry(index)} before saving it`,
};
