/** The space-time diagram: a lane a node, an arrow a message, as pieces to draw. */

export type { Shape } from '../drawing/shapes.ts';
export type { Axis, AxisIndex, AxisMode } from './axis.ts';
export { axisLength, EMPTY_AXIS, extendAxis, framePosition, placeAt } from './axis.ts';
export type { Cone, ConePart } from './cone.ts';
export { coneOf, conePart, coneVeils, pathShapes, shortPath } from './cone.ts';
export type { LaneChoice } from './lanes.ts';
export { chooseLanes, laneIndex } from './lanes.ts';
export { arrowShapes, dotShapes, makePen } from './marks.ts';
export { mermaidText, spaceTimeDrawing } from './picture.ts';
export { currentSpan, scrollToShow } from './reveal.ts';
export type { ArrowItem, DiagramLabel, DotItem, SpaceTimePlan, SpaceTimeScene } from './scene.ts';
export { gutterOf, labelShapes, laneCentre, leastAcross, nothingDrawn, spaceTimeScene, visibleLabels } from './scene.ts';
export type { DotKind, MessageStory, SpaceTimeIndex } from './stories.ts';
export { extendSpaceTime, laneOf } from './stories.ts';
export type { Walk } from './walk.ts';
export { walk } from './walk.ts';
