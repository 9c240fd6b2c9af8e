/** The parts of the ring that features reuse: the shapes of nodes and messages, the client's route, and the node that is looked into. */
export { pill } from '../stage/flight/flight-shape.ts';
export { useShowClientRoute } from '../stage/labels/client-route.ts';
export { NodeShape } from '../stage/node/node-shape.tsx';
export { termStyle } from '../stage/node/term-style.ts';
export { leaveInside, lookInside, useInside, useLed, walkInside, walkWith } from '../stage/zoom/inside.ts';
