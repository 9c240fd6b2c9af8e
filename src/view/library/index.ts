/** The small pictures of scenarios. */
export type { Ring, RingMoment, RingNode, RingOf } from './ring.ts';
export { ringOf } from './ring.ts';
