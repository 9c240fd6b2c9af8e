/** The components of an open comparison, which load together. */

export { ComparedStage } from './compared-stage.tsx';
export { ComparedWords } from './compared-words.tsx';
export { ComparisonLoader } from './loader.tsx';
export { openLinkedRule } from './open-rule.ts';
export { ComparedSummaries } from './summaries.tsx';
