/** Where nodes, links, messages and walls stand in the picture of the cluster, in pixels. */

export type { ArcOrder } from './arc.ts';
export { arcLayout } from './arc.ts';
export type { ClientLeg } from './client.ts';
export { clientDelay, clientLegs, clientPlace, delayOf } from './client.ts';
export type { Bundle } from './crowd.ts';
export { bundlesOf, CANVAS_ABOVE, flightsOf, linkCounts } from './crowd.ts';
export type { Drawn } from './drawn-line.ts';
export { drawingCommand, drawnOn } from './drawn-line.ts';
export type { Room } from './fan.ts';
export { messageCurve } from './fan.ts';
export type { FlightPose } from './flight.ts';
export { flightPose } from './flight.ts';
export type { QueuePlace } from './flight-queue.ts';
export { flightQueues, isBead, queuePlace } from './flight-queue.ts';
export type { Detail, LinkCurve, LinkPair, PlacedSector, Point, StageLayout, WordsPlace } from './layout.ts';
export {
  curvePath,
  curvePoint,
  detailOf,
  insetLayout,
  LETTER,
  letterAt,
  linkCurve,
  linkLine,
  linkOf,
  linkPairs,
  movedLayout,
  nodesInside,
  placeOf,
  radiusOf,
  ringLayout,
  wayBetween,
  wordsAnchor,
  wordsPlace,
} from './layout.ts';
export type { LogClass, Sector, StageLevel } from './level.ts';
export { FOCUS_ABOVE, FOCUS_MOST, focusOf, levelOf, sectorsOf } from './level.ts';
export { messageWords } from './message-words.ts';
export type { BadgePlace, BadgeWidths } from './partition-words.ts';
export { badgePlaces, isTight, labelPlaces } from './partition-words.ts';
export { ringPoint } from './ring-point.ts';
export type { Wall, WallLabel } from './walls.ts';
export { partitionWalls, wallPart } from './walls.ts';
