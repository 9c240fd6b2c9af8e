/** The parts of the ring that features reuse: the shapes of nodes and messages, the client's route, and the node that is looked into. */
export { pill } from '../stage/ring/flight/flight-shape.ts';
export { useShowClientRoute } from '../stage/ring/labels/client-route.ts';
export { NodeShape } from '../stage/ring/node/node-shape.tsx';
export { termStyle } from '../stage/ring/node/term-style.ts';
export { NodeChooser } from '../stage/views/node-chooser.tsx';
export {
  leaveInside,
  lookInside,
  useCountsSubsteps,
  useInside,
  useIsWatched,
  useLed,
  walkInside,
  walkWith,
} from '../state/steps/inside.ts';
