/** The state of the cluster in words, and what to try next. */
export type { StageAct, Suggestion } from './suggest.ts';
export { actText, isDown, stateText, suggestion } from './suggest.ts';
export { readCommand, writeCommand } from './write-command.ts';
