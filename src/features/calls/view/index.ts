/** The calls of all clients, drawn as in the papers on linearizability, and the verdict of the checker in words. */

export { xAt } from './axis.ts';
export { answerText, callSentence, callsByKey, extendClientHistory } from './calls.ts';
export { callsDrawing } from './picture.ts';
export type { HistoryBar, HistoryScene } from './scene.ts';
export { capsPath, historyScene, RULER, spanPath } from './scene.ts';
export type { KeyLine, KeyVerdict } from './verdict.ts';
export { keyLines, verdictText } from './verdict.ts';
