/** Fits the picture of a rule's story to its stage. */

import type { Index } from '#raft';
import type { CatalogueRule, PlayedRun, RuleScene } from '#scenario';
import { type Frame, mapPair, type Pair } from '#sim';
import { mentionedIndexes, type StoryPicture, storyPicture } from '#view/compare';
import { roomyRowsSize, type Size, tightRowsSize } from '#view/stage';
import type { Catalogue } from '#view/text';
import { STORY_TOPICS } from './story-topics.ts';

export interface StoryLayout extends StoryPicture {
  /** The indexes that each scene names, the most important first. */
  readonly named: ReadonlyMap<RuleScene, readonly Index[]>;
  /** The least size of one side in pixels, and the same on a slide, where large labels matter more than room around them. */
  readonly size: Size;
  readonly sizeOnSlide: Size;
}

/** The least size of a stage that stands for both runs, which is about that of a slide before it is magnified. */
const SHARED_SIZE: Size = { width: 770, height: 330 };
/** The labels of the picture must stay smaller than the headline. */
const MAX_MAGNIFICATION = 1.5;

export function storyLayout(rule: CatalogueRule, story: readonly RuleScene[], runs: Pair<PlayedRun>, text: Catalogue): StoryLayout {
  const framesOf = (scene: RuleScene): Pair<Frame> => mapPair(runs, ({ frames }, side) => frames[scene.frames[side]] as Frame);
  const namedIn = (scene: RuleScene): readonly Index[] => {
    const { headline, detail, captions = [] } = scene[text.language];
    const mentioned = mentionedIndexes(framesOf(scene), [headline, detail, ...captions].join(' '), text);
    const { index } = rule.pair.subject;
    return scene.kind === 'harm' && index !== undefined ? [...new Set([index, ...mentioned])] : mentioned;
  };
  const named = new Map(story.map((scene) => [scene, namedIn(scene)]));
  const frames = story.flatMap(framesOf);
  const picture = storyPicture(frames, [...named.values()].flat(), STORY_TOPICS[rule.id]);
  const nodes = Math.max(...frames.map((frame) => frame.nodes.length));
  const isDivided = frames.some(({ links }) => links.some(({ cut }) => cut));
  return {
    ...picture,
    named,
    size: roomyRowsSize(nodes, picture.logsWidth),
    sizeOnSlide: tightRowsSize(nodes, picture.logsWidth, isDivided),
  };
}

/** The width that two entries need beside the heads of the rows, on a slide without a story. */
const FREE_LOGS_WIDTH = 170;

/** Returns the factor by which a slide enlarges one side of a comparison without a story. There is always room for a partition. */
export function freeMagnification(nodes: number, box: Size, slideFactor: number): number {
  const { width, height } = tightRowsSize(nodes, FREE_LOGS_WIDTH, true);
  return Math.max(1, Math.min(slideFactor, box.width / width, box.height / height));
}

/** Returns the factor by which the picture is enlarged to fill its box. On a slide, `slideFactor` gives its labels the size of any slide's. */
export function magnification(layout: StoryLayout, box: Size, isShared: boolean, slideFactor?: number): number {
  const sideSize = slideFactor === undefined ? layout.size : layout.sizeOnSlide;
  const { width, height } = isShared ? SHARED_SIZE : sideSize;
  return Math.max(1, Math.min(slideFactor ?? MAX_MAGNIFICATION, box.width / width, box.height / height));
}
