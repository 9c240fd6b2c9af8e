/** Fits the picture of a rule's story to its stage. */

import { useMemo } from 'react';
import { type CatalogueRule, type PlayedRun, type RuleScene, topicsOfRule } from '#scenario';
import { type Frame, mapPair, type Pair } from '#sim';
import { type StoryPicture, storyPicture } from '#view/compare';
import { roomyRowsSize, type Size, tightRowsSize } from '#view/stage';
import type { OpenComparison } from '../state/comparison/comparison.ts';
import { useStageScene } from '../state/stage-scene.ts';

interface StoryLayout extends StoryPicture {
  /** The least size of one side in pixels, and the same on a slide, where large labels matter more than room around them. */
  readonly size: Size;
  readonly sizeOnSlide: Size;
}

/** The labels of the picture must stay smaller than the headline. */
const MAX_MAGNIFICATION = 1.5;

export function storyLayout(rule: CatalogueRule, story: readonly RuleScene[], runs: Pair<PlayedRun>): StoryLayout {
  const frames = story.flatMap((scene) => mapPair(runs, (run, side) => run.frames[scene.frames[side]] as Frame));
  const named = story.flatMap(({ entries }) => entries);
  const picture = storyPicture(frames, named, topicsOfRule(rule));
  const nodes = Math.max(...frames.map((frame) => frame.nodes.length));
  const isDivided = frames.some(({ links }) => links.some(({ cut }) => cut));
  return {
    ...picture,
    size: roomyRowsSize(nodes, picture.logsWidth),
    sizeOnSlide: tightRowsSize(nodes, picture.logsWidth, isDivided),
  };
}

/** Returns undefined without a story, and in a user's lesson, whose text may describe what a story leaves out. */
export function useStoryLayout({ rule, story, storyRuns }: OpenComparison): StoryLayout | undefined {
  const { isLesson } = useStageScene();
  return useMemo(
    () => (story && rule && storyRuns && !isLesson ? storyLayout(rule, story, storyRuns) : undefined),
    [rule, story, storyRuns, isLesson],
  );
}

/** The width that two entries need beside the heads of the rows, on a slide without a story. */
const FREE_LOGS_WIDTH = 122;

/** Returns the factor by which a slide enlarges one side of a comparison without a story. There is always room for a partition. */
export function freeMagnification(nodes: number, box: Size, slideFactor: number): number {
  const { width, height } = tightRowsSize(nodes, FREE_LOGS_WIDTH, true);
  return Math.max(1, Math.min(slideFactor, box.width / width, box.height / height));
}

/** Returns the factor by which the picture is enlarged to fill its box. On a slide, `slideFactor` gives its labels the size of any slide's. */
export function magnification(layout: StoryLayout, box: Size, slideFactor?: number): number {
  const { width, height } = slideFactor === undefined ? layout.size : layout.sizeOnSlide;
  return Math.max(1, Math.min(slideFactor ?? MAX_MAGNIFICATION, box.width / width, box.height / height));
}
