/** Draws one window of a layout, so that the cost does not grow with the length of a diagram. */
import type { Shape } from '../../drawing/shapes.ts';
import type { Band, DiagramEvent } from '../model/diagram.ts';
import type { Canvas, Span, Sprite } from './canvas.ts';
import { type ArrowSprite, drawArrows, nameArrows } from './draw-arrows.ts';
import { decidingShapes } from './draw-deciding.ts';
import { drawAxis, drawBands, drawCommands, drawScenes } from './draw-dividers.ts';
import { clientLane, drawCalls, drawEvents, drawNotes } from './draw-events.ts';
import { drawLanes, nameRoles } from './draw-lanes.ts';
import { boxBetween, laneExtent } from './grid.ts';
import type { Layout } from './layout.ts';
import { Space } from './space.ts';

/** The layers, from back to front. */
interface Picture {
  readonly ground: readonly Shape[];
  readonly arrows: readonly ArrowSprite[];
  readonly bands: readonly Sprite<Band>[];
  readonly events: readonly Sprite<DiagramEvent>[];
  readonly labels: readonly Shape[];
}

/** Marks take their room first. Then come the labels, in the order of their importance. */
export function pictureOf(layout: Layout, window: Span = [0, layout.length]): Picture {
  const { grid } = layout;
  const space = new Space(boxBetween(grid, [window[0], Math.min(window[1], layout.length)], laneExtent(grid)));
  const canvas: Canvas = {
    ...layout,
    window,
    space,
    labels: [],
    unnamed: [],
    covered: Array.from({ length: grid.lanes }, () => []),
    radii: new Map(),
    answered: new Map(),
  };
  const events = drawEvents(canvas);
  const bands = drawBands(canvas);
  const calls = drawCalls(canvas, events);
  const dividers = [...drawAxis(canvas), ...drawCommands(canvas), ...drawScenes(canvas)];
  const arrows = drawArrows(canvas);
  const lanes = drawLanes(canvas);
  drawNotes(canvas, events, true);
  nameRoles(canvas);
  nameArrows(canvas, arrows);
  drawNotes(canvas, events, false);
  return {
    ground: [...dividers, ...clientLane(canvas), ...lanes, ...decidingShapes(canvas), ...calls],
    bands,
    arrows,
    events,
    labels: canvas.labels,
  };
}

export function shapesOf({ ground, bands, arrows, events, labels }: Picture): readonly Shape[] {
  const sprites = [...arrows, ...bands, ...events].flatMap(({ shapes }) => shapes);
  return [...ground, ...sprites, ...labels, ...arrows.flatMap(({ ticket }) => ticket)];
}
