/** Decides which steps have an outcome, and which range each one tells. It has no words, and loads with the page. */
export { type CommandScene, type CommandScenes, commandScenesOf } from './command-scenes.ts';
export { outcomeAt, recentOutcomeStep } from './outcome-at.ts';
export { toldOutcomeAt } from './scene-outcome.ts';
export { hasEnded, outcomeSearch } from './search.ts';
