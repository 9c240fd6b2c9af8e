/** The inside of a node: where everything stands, what moves, what there is to say, and where it is in the source. */

export { fixedArrows, logArrowPoints, rounded, stationsOf } from './arrows.ts';
export { CHANNELS, type ChannelArrow, channelArrows } from './channels.ts';
export { clipped, labelWidth, type PlacedChip, placeChips, titleBeside } from './chips.ts';
export { type Contents, contentsOf, type SubstepPosition } from './contents.ts';
export { describeInside } from './description.ts';
export { cellLabel } from './entry-label.ts';
export { pairsLabel } from './pairs-label.ts';
export { connectionLine, middleOf, minHeight, type Places } from './places.ts';
export { type NamedPart, PART_NAMES, programOf } from './program.ts';
export { STATUS_TONES } from './ready-rows.ts';
export { type Cell, type InsideScene, insideScene, type Travelling } from './scene.ts';
export { stepSentence } from './sentence.ts';
export { LIBRARY, PROJECTS, type Project, SOURCE, SOURCE_ROWS } from './source.ts';
export { describeTally, tallyCount, tallyName } from './tally.ts';
