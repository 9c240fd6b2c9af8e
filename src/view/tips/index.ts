/** What the marks of the picture mean, for whoever points at them. */
export type { Tip } from './marks.ts';
export { flightTip, flightTitle, tipOf } from './marks.ts';
