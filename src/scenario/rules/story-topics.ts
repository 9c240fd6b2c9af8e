/** The parts of the picture that each rule's story needs. Nodes and clients are always drawn, and the rest gives its room to them. */
import type { RuleId } from './catalogue.ts';

export type StoryTopic =
  | 'logs'
  /** The columns of applied values, and of nextIndex and matchIndex. */
  | 'values'
  | 'numbers'
  /** The configuration that each node uses. */
  | 'voters'
  /** The consistency check, and the leader's progress along each follower's log. */
  | 'progress'
  | 'timers'
  /** Heartbeats and other messages without a command, up to the decision. */
  | 'heartbeats'
  /** The messages to and from the node that the harm marks, at the harm. */
  | 'messages';

export const STORY_TOPICS: Readonly<Record<RuleId, readonly StoryTopic[]>> = {
  majority: [],
  'majority-suffices': [],
  'odd-size': ['logs'],
  'one-vote': [],
  'repeated-vote': [],
  'random-timeouts': ['timers'],
  'heartbeat-timer': ['timers', 'heartbeats'],
  heartbeats: ['timers', 'heartbeats'],
  'step-down': ['logs', 'messages'],
  'higher-term': ['logs'],
  'lower-term': ['logs'],
  'election-restriction': ['logs'],
  'last-term': ['logs'],
  'commit-majority': ['logs'],
  'match-index': ['logs', 'progress', 'numbers'],
  'consistency-check': ['logs', 'values', 'progress'],
  'append-only': ['logs'],
  'conflicts-only': ['logs'],
  'commit-limit': ['logs', 'values'],
  'follower-commit': ['logs', 'values', 'progress', 'heartbeats'],
  'own-term-commit': ['logs'],
  'no-op': ['logs', 'values'],
  'saved-vote': [],
  'saved-term': [],
  fsync: ['logs'],
  'snapshot-suffix': ['logs'],
  'joint-consensus': ['voters'],
  'join-as-learner': ['logs'],
  learners: ['logs'],
  'removed-servers': ['voters'],
  'serial-numbers': ['logs', 'values'],
  'read-index': ['logs', 'messages'],
  'commit-before-read': ['logs', 'heartbeats'],
  'pre-vote': [],
  'check-quorum': ['heartbeats', 'messages'],
  'leadership-transfer': [],
  'inflight-limit': ['messages'],
};
