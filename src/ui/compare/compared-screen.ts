/** The components of an open comparison, which load together. */

export { ComparedStage } from './compared-stage.tsx';
export { ComparedWords } from './compared-words.tsx';
export { ComparisonLoader } from './loader.tsx';
export { openLinkedRule } from './open-rule.ts';
export { StoryPlayer } from './story-player.tsx';
export { ComparedSummaries } from './summaries.tsx';
