/** Finds what the picture of a rule's story must hold. It is the same in all scenes, so that the picture keeps its size. */

import { range, sum } from 'd3';
import type { Entry, Index, NodeId } from '#raft';
import { entryAt, type Frame, type FrameNumber, lastIndexOf, type Pair, type Side } from '#sim';
import { entryName } from '../log/cell-text.ts';
import { NUMBER_COLUMN } from '../log/geometry.ts';
import { noOpIndexes } from '../log/no-ops.ts';
import type { Catalogue } from '../text/catalogue.ts';
import type { HarmSubject } from './harm.ts';

/** A part of the picture that is drawn only if the story is about it. */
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
  /** The vote of the node that the harm marks, even after the election. */
  | 'vote'
  /** Heartbeats and other messages without a command, up to the decision. */
  | 'heartbeats'
  /** The messages to and from the node that the harm marks, from the decision on. */
  | 'messages';

export interface StoryPicture {
  readonly topics: readonly StoryTopic[];
  /** The number of columns in the logs; 0 if the story is not about the logs. */
  readonly columns: number;
  readonly hasValues: boolean;
  /** The widths in pixels that the entries need, and that the logs need with everything beside the entries. */
  readonly entriesWidth: number;
  readonly logsWidth: number;
}

interface StoryScene {
  readonly kind: 'situation' | 'question' | 'decision' | 'harm';
  readonly frames: Pair<FrameNumber>;
  /** The node that the scene marks; 0 for none. */
  readonly node: NodeId;
}

/** One run of a story at one of its scenes. */
export interface StorySide {
  readonly story: readonly StoryScene[];
  readonly scene: StoryScene;
  readonly side: Side;
  readonly picture: StoryPicture;
  readonly subject: HarmSubject;
  /** The side's frames up to the harm. */
  readonly frames: readonly Frame[];
}

/** In pixels. */
const WIDTH = {
  margins: 15,
  entry: 48,
  foldedEntry: 17,
  values: 46,
  check: 42,
  tallyPerNode: 24,
  numbers: 2 * NUMBER_COLUMN,
};
/** Logs with at most this many commands show them all. Longer logs need room only for those that the story names. */
const FEW_COMMANDS = 2;

/** `frames` are those of both runs in all scenes, and `named` are the indexes that any scene names. */
export function storyPicture(frames: readonly Frame[], named: readonly Index[], topics: readonly StoryTopic[]): StoryPicture {
  const entries = topics.includes('logs') ? entriesOf(frames) : [];
  const last = Math.max(0, ...entries.map(({ index }) => index));
  const commands = last - noOpIndexes(frames, last).filter((index) => !named.includes(index)).length;
  if (commands === 0) return { topics, columns: 0, hasValues: false, entriesWidth: 0, logsWidth: 0 };
  const whole = commands <= FEW_COMMANDS ? commands : Math.max(1, new Set(named).size);
  const hasValues = topics.includes('values');
  const entriesWidth = WIDTH.margins + (last - whole) * WIDTH.foldedEntry + whole * WIDTH.entry;
  const progressWidth = topics.includes('numbers') ? WIDTH.numbers : WIDTH.check;
  const besideEntries = [hasValues ? WIDTH.values : 0, topics.includes('progress') ? progressWidth : 0];
  // One column is wide enough for the tally of three nodes.
  const nodes = Math.max(...frames.map((frame) => frame.nodes.length));
  const tallyWidth = nodes > 3 ? nodes * WIDTH.tallyPerNode : 0;
  return { topics, columns: last, hasValues, entriesWidth, logsWidth: Math.max(tallyWidth, entriesWidth + sum(besideEntries)) };
}

/** Returns the indexes of the entries whose commands occur in the sentences, newest first. "No-op" stands for the newest no-op. */
export function mentionedIndexes(frames: readonly Frame[], sentences: string, text: Catalogue): readonly Index[] {
  const mentioned = entriesOf(frames)
    .filter((entry) => entry.type === 'EntryNormal' && sentences.includes(entryName(text, entry)))
    .sort((a, b) => b.index - a.index);
  const noOp = mentioned.find(({ data }) => !data?.length);
  return [...new Set(mentioned.filter((entry) => entry.data?.length || entry === noOp).map(({ index }) => index))];
}

function entriesOf(frames: readonly Frame[]): readonly Entry[] {
  const logs = frames.flatMap(({ nodes }) => nodes.map(({ log }) => log));
  return logs.flatMap((log) => range(1, lastIndexOf(log) + 1).flatMap((index) => entryAt(log, index) ?? []));
}
