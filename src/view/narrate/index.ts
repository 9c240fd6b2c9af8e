/** A frame in plain sentences: who did what, because of which rule, and so what. */
export { entryText } from './entry.ts';
export { factSentences } from './facts.ts';
export type { NodeFailure } from './failure.ts';
export { failureText, problemText } from './failure.ts';
export { handlerName } from './handlers.ts';
export { narrate } from './narrate.ts';
export { recoverySteps } from './recovery.ts';
export type { ClientOp, ClientResult, Narration } from './scene.ts';
export { opText, resultText } from './scene.ts';
export { expectedText } from './violation.ts';
export type { Change, ChangedField, WhatIf } from './what-if.ts';
export { whatIf } from './what-if.ts';
