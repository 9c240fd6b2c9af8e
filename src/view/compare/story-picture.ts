/** Finds what the picture of a rule's story must hold. It is the same in all scenes, so that the picture keeps its size. */

import { range, sum } from 'd3';
import type { Entry, Index, NodeId } from '#raft';
import { entryAt, type Frame, type FrameNumber, lastIndexOf, type Pair, type Side, type StoryTopic } from '#sim';
import { NUMBER_COLUMN } from '../log/geometry.ts';
import { noOpIndexes } from '../log/no-ops.ts';
import type { HarmSubject } from './harm.ts';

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

function entriesOf(frames: readonly Frame[]): readonly Entry[] {
  const logs = frames.flatMap(({ nodes }) => nodes.map(({ log }) => log));
  return logs.flatMap((log) => range(1, lastIndexOf(log) + 1).flatMap((index) => entryAt(log, index) ?? []));
}
