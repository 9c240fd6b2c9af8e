/** The inside of a node: where everything stands, what moves, what there is to say, and where it is in the source. */
export { CHANNELS, channelLabels } from './channel-labels.ts';
export type { Inner } from './inner.ts';
export { pairsLabel } from './pairs-label.ts';
export { type Box, MIN_HEIGHT, middleOf, STATIONS, type Station } from './places.ts';
export { type Cell, type InsideScene, insideScene, type Travelling } from './scene.ts';
export { type Said, stepSentence } from './sentence.ts';
export { LIBRARY, PROJECTS, type Project, SOURCE, SOURCE_ROWS } from './source.ts';
export { channelsOf, curve, stationsOf } from './ways.ts';
