/** The small pictures of scenarios. */
export type { Ring, RingMoment, RingNode } from './ring.ts';
export { ringOf } from './ring.ts';
