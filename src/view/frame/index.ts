/** What all rooms ask of a frame: who leads, whose clock runs out, who counts, what a thing looks like, what belongs to the selection, what caused what. */
export type { Causality } from './causality.ts';
export { extendCausality, future, past } from './causality.ts';
export { leadersOf, supersedingTerm, timeoutMillis, timerMillis } from './election.ts';
export type { MessageShape, Role } from './looks.ts';
export { faceName, messageKind, messageShape, namedType, roleOf, roleWord, shownRole, termColour, termLook } from './looks.ts';
export type { Majority } from './majority.ts';
export { majorityOf } from './majority.ts';
export { messageLabel } from './message-label.ts';
export type { NodeNews, VoteLine } from './news.ts';
export { nodeNews, votesShown } from './news.ts';
export type { Lit } from './selection.ts';
export { concerns, isLit, litBy } from './selection.ts';
export { writtenKey } from './written-key.ts';
