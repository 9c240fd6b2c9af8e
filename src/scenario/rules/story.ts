/** Tells a rule in scenes: the situation, a question, the decision and the harm. */
import type { Index, NodeId } from '#raft';
import type { FrameNumber, Pair, StoryTopic } from '#sim';
import type { CatalogueRule } from './catalogue.ts';
import type { RuleWords, SceneKind, StoryWords } from './rule.ts';
import { STORY_STEPS } from './story-steps.ts';
import { STORY_WORDS_EN } from './text/en/stories.ts';
import { STORY_WORDS_ZH } from './text/zh/stories.ts';

const SCENE_KINDS: readonly SceneKind[] = ['situation', 'question', 'decision', 'harm'];

interface SceneWords {
  readonly headline: string;
  readonly detail: string;
  readonly whatIf: string;
  /** A sentence under each run, from the decision on. */
  readonly captions?: Pair<string> | undefined;
}

export interface RuleScene {
  readonly kind: SceneKind;
  readonly frames: Pair<FrameNumber>;
  /** The node that the scene marks; 0 for none. */
  readonly node: NodeId;
  /** The indexes of the entries that the scene names, the most important first. */
  readonly entries: readonly Index[];
  /** One stage stands for both runs. */
  readonly isShared: boolean;
  readonly en: SceneWords;
  readonly zh: SceneWords;
}

export function scenesOfRule({ id, pair, en, zh }: CatalogueRule): readonly RuleScene[] {
  const steps = STORY_STEPS[id];
  const nodes = { situation: 0, question: steps.node, decision: steps.node, harm: pair.subject.node };
  return SCENE_KINDS.flatMap((kind) => {
    const frames = kind === 'harm' ? pair.harm : steps[kind];
    if (frames === undefined) return [];
    const isShared = !steps.differsFromStart && (kind === 'situation' || kind === 'question');
    const words = { en: wordsOf(kind, en, STORY_WORDS_EN[id]), zh: wordsOf(kind, zh, STORY_WORDS_ZH[id]) };
    return [{ kind, frames, node: nodes[kind], entries: steps.entries?.[kind] ?? [], isShared, ...words }];
  });
}

export function topicsOfRule({ id }: CatalogueRule): readonly StoryTopic[] {
  return STORY_STEPS[id].topics;
}

function wordsOf(kind: SceneKind, rule: RuleWords, story: StoryWords): SceneWords {
  return { ...sentencesOf(kind, rule, story), whatIf: story.whatIf };
}

function sentencesOf(kind: SceneKind, rule: RuleWords, story: StoryWords): Omit<SceneWords, 'whatIf'> {
  switch (kind) {
    case 'situation':
      return { headline: story.situation ?? '', detail: '' };
    case 'question':
      return { headline: story.question, detail: story.event };
    case 'decision':
      return { headline: rule.title, detail: story.question, captions: story.reactions };
    case 'harm':
      return { headline: rule.consequence, detail: rule.situation, captions: rule.results };
  }
}

/** Returns the first scene after the frames shown, or the last one before them. */
export function adjacentScene(scenes: readonly RuleScene[], shown: Pair<FrameNumber>, direction: 1 | -1): RuleScene | undefined {
  const isInDirection = ({ frames }: RuleScene): boolean => direction * (frames[0] + frames[1] - shown[0] - shown[1]) > 0;
  return direction === 1 ? scenes.find(isInDirection) : scenes.findLast(isInDirection);
}
