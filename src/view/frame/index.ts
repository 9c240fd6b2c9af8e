/** What all rooms ask of a frame: who leads, whose clock runs out, who counts, what a thing looks like, what belongs to the selection, what caused what. */
export type { Causality, Cause, CauseKind } from './causality.ts';
export { causesOf, effectsOf, extendCausality, future, machineOf, past } from './causality.ts';
export type { Timing } from './election.ts';
export { leadersOf, quorumLeft, supersedingTerm, timeoutMillis, timerLeft, timerMillis } from './election.ts';
export type { MessageKind, MessageShape, Role, TermLook } from './looks.ts';
export {
  faceName,
  isFigure2Message,
  messageKind,
  messageShape,
  namedType,
  roleOf,
  shownRole,
  TERM_SLOTS,
  termColour,
  termLook,
} from './looks.ts';
export type { Majority } from './majority.ts';
export { majorityOf } from './majority.ts';
export { messageLabel } from './message-label.ts';
export type { NodeNews, VoteLine } from './news.ts';
export { nodeNews, voteLines, votesShown, waitsForDisk } from './news.ts';
export type { Lit, Selected } from './selection.ts';
export { concerns, isLit, litBy } from './selection.ts';
