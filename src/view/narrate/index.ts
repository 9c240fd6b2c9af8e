/** Entries, requests, facts and failures in words. */

export { entryText } from './entry.ts';
export { factSentences } from './facts.ts';
export type { NodeFailure } from './failure.ts';
export { failureText, handlerName, problemText } from './failure.ts';
export { recoverySteps } from './recovery.ts';
export { type ClientOp, type ClientResult, opText, resultText } from './request.ts';
export { expectedText } from './violation.ts';
