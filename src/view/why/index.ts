/** Why something happened (causes and rules), and why something else did not (conditions, the first that fails is the answer). */
export type { ChainLink, ChainRoot, Passage } from './chain.ts';
export { causeChain, foldChain } from './chain.ts';
export type { Ground } from './grounds.ts';
export { groundOfRule, groundsOf, paperGroundsOf } from './grounds.ts';
export { whyNot } from './not.ts';
export type { Check, CheckGroup, Question, WhyNot } from './not-checks.ts';
export { questionsFor, questionText } from './not-questions.ts';
export { type TimeSpent, timeSpentAt } from './time-spent.ts';
