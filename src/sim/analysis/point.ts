/** The things that a scene can name as its subject. Files and links use these words, so they are never removed. */
import type { Index, NodeId } from '#raft';

export const POINTED_PARTS = ['log', 'messages', 'progress', 'client', 'values', 'votes', 'members', 'quorum-check'] as const;
export type PointedPart = (typeof POINTED_PARTS)[number];

/** Panels that a lesson can show. */
export const POINTED_PANELS = ['why', 'events', 'cluster', 'leader', 'disk', 'space-time', 'rules'] as const;

type PointedPanel = (typeof POINTED_PANELS)[number];

/** `Node` is how a node is named: by its id, or in a file by any reference. An entry without a node is meant in every log. */
export type Point<Node = NodeId> =
  | Node
  | PointedPart
  | { readonly entry: Index; readonly at?: Node }
  | { readonly link: readonly [Node, Node] }
  | { readonly panel: PointedPanel };

/** A part of the picture that is drawn only if a rule's story is about it. */
export type StoryTopic =
  | 'logs'
  /** The columns of applied values, and of nextIndex and matchIndex. */
  | 'values'
  | 'numbers'
  /** A note at each node with the members that it knows. */
  | 'voters'
  /** The consistency check, and the leader's progress along each follower's log. */
  | 'progress'
  | 'timers'
  /** The filters on links, and the messages that they drop. Most stories use filters only to arrange their situation. */
  | 'filters'
  /** The vote of the node that the harm marks, even after the election. */
  | 'vote'
  /** Heartbeats and other messages without a command, up to the decision. */
  | 'heartbeats'
  /** The messages to and from the node that the harm marks, from the decision on. */
  | 'messages';
