/** Finds what the picture of a rule's story must hold. It is the same in all scenes, so that the picture keeps its size. */
import { range, sum } from 'd3';
import type { Entry, Index } from '#raft';
import { entryAt, type Frame, lastIndexOf } from '#sim';
import { entryName } from '../log/cell-text.ts';
import { NUMBER_COLUMN } from '../log/geometry.ts';
import { noOpIndexes } from '../log/no-ops.ts';
import type { Catalogue } from '../text/catalogue.ts';

export interface StoryPicture {
  /** The number of columns in the logs; 0 if the story is not about the logs. */
  readonly columns: number;
  readonly hasValues: boolean;
  /** The widths in pixels that the entries need, and that the logs need with everything beside the entries. */
  readonly entriesWidth: number;
  readonly logsWidth: number;
}

/** In pixels. */
const WIDTH = { margins: 15, entry: 48, noOp: 17, values: 46, members: 110, numbers: 3 * NUMBER_COLUMN };

/** `frames` are those of both runs in all scenes, and `named` are the indexes that any scene names. */
export function storyPicture(frames: readonly Frame[], named: readonly Index[], isAboutProgress: boolean): StoryPicture {
  const entries = entriesOf(frames);
  const last = Math.max(0, ...entries.map(({ index }) => index));
  const noOps = noOpIndexes(frames, last).filter((index) => !named.includes(index));
  if (noOps.length === last) return { columns: 0, hasValues: false, entriesWidth: 0, logsWidth: 0 };
  const hasValues = frames.some(({ nodes }) => nodes.some(({ health, pairs }) => health === 'up' && pairs.size > 0));
  const hasMembers = entries.some(({ type }) => type !== 'EntryNormal');
  const entriesWidth = WIDTH.margins + noOps.length * WIDTH.noOp + (last - noOps.length) * WIDTH.entry;
  const besideEntries = [hasValues ? WIDTH.values : 0, hasMembers ? WIDTH.members : 0, isAboutProgress ? WIDTH.numbers : 0];
  return { columns: last, hasValues, entriesWidth, logsWidth: entriesWidth + sum(besideEntries) };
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
