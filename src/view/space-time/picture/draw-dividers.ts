/** Draws what lies across the lanes: scenes, commands, partitions, bands and the time axis. */
import { rectangle, roundedRectangle } from '../../drawing/drawing.ts';
import { filled, type Shape, stroke } from '../../drawing/shapes.ts';
import type { Band, Groups, Item, Lanes } from '../model/diagram.ts';
import { type Canvas, isNear, positionOf, type Span, type Sprite } from './canvas.ts';
import { boxAround, boxBetween, fitted, LINE, label, laneCentre, laneExtent, linePath, pointAt, widthOf } from './grid.ts';
import { FOLD, TIME_MARGIN } from './layout.ts';
import { wallShape } from './looks.ts';
import { commandLines, widest, wrapped } from './sizes.ts';

function itemsOf<Type extends Item['type']>({ diagram }: Canvas, type: Type): readonly Extract<Item, { type: Type }>[] {
  return diagram.items.filter((item): item is Extract<Item, { type: Type }> => item.type === type);
}

function lineAcross({ grid }: Canvas, along: number, [near, far]: Span): string {
  return linePath(pointAt(grid, along, near), pointAt(grid, along, far));
}

/** Where time runs downwards, a scene or a command is a row of text across the lanes. In true time that needs free room. */
function addRow({ grid, space, labels, spacing, covered }: Canvas, along: number, wordings: readonly string[], isScene: boolean): void {
  const words = fitted(wordings, grid.size - 12);
  const box = boxAround({ x: grid.size / 2, y: along }, widthOf(words) + 8, LINE + 2);
  if (spacing.axis === 'time' && space.claim([box], Number.POSITIVE_INFINITY) === undefined) return;
  space.take(box);
  for (const spans of covered) spans.push([box.y, box.y + box.height]);
  labels.push(
    filled(roundedRectangle(box, 3), 'surface'),
    label({ x: grid.size / 2, y: along }, words, isScene ? 'ink' : 'accent', { bold: true }),
  );
}

/** A scene's name stands before its line, over the events that lead to it. */
export function drawScenes(canvas: Canvas): readonly Shape[] {
  const { grid, window, labels, spacing } = canvas;
  const scenes = itemsOf(canvas, 'scene');
  return scenes.flatMap((scene, position) => {
    const previous = scenes[position - 1];
    const start = Math.max(window[0], previous === undefined ? 0 : positionOf(canvas, previous)) + 2;
    const end = positionOf(canvas, scene);
    if (end < window[0] || start > window[1]) return [];
    if (grid.isDown) addRow(canvas, end, [scene.name], true);
    else if (spacing.axis === 'order' && grid.headingLines > 0) {
      const room = Math.min(end, window[1]) - start - 3;
      const lines = grid.headingLines === 1 ? [scene.name] : wrapped(scene.name, room);
      labels.push(
        ...lines.map((line, row) =>
          label({ x: start + room, y: 2 + (row + 0.5) * LINE }, fitted([line], room), 'ink', { anchor: 'end', bold: true }),
        ),
      );
    }
    const [near, far] = laneExtent(grid);
    return stroke(lineAcross(canvas, end, [spacing.axis === 'order' ? 0 : near, far]), 'line-strong', 1.2);
  });
}

/** A command is named under the lanes, from its line up to the next command's. */
export function drawCommands(canvas: Canvas): readonly Shape[] {
  const { grid, window, labels, diagram } = canvas;
  const dividers = itemsOf(canvas, 'divider');
  const starts = [0, ...dividers.map((divider) => positionOf(canvas, divider))];
  const endOf = (position: number): number => starts[position + 1] ?? canvas.end;
  const partitions = [diagram.groups, ...dividers.map(({ groups }) => groups)].flatMap((groups, position) =>
    partitionShapes(canvas, groups, [Math.max(window[0], starts[position] ?? 0), Math.min(window[1], endOf(position))]),
  );
  const lines = dividers.flatMap(({ wordings }, position) => {
    const start = starts[position + 1] ?? 0;
    if (!isNear(canvas, start)) return [];
    const room = Math.min(starts[position + 2] ?? canvas.length, window[1]) - start - 5;
    if (grid.isDown) addRow(canvas, start, wordings, false);
    else if (start >= window[0]) labels.push(...commandLabels(canvas, start + 3, wordings, room));
    const near = grid.isDown ? 0 : laneCentre(grid, -0.4);
    return stroke(lineAcross(canvas, start, [near, grid.size - 2]), 'accent', 1, { dash: '2 3', opacity: 0.7 });
  });
  return [...partitions, ...lines];
}

/** Writes the longest wording that fits the footer, or else cuts the shortest. */
function commandLabels({ grid }: Canvas, x: number, wordings: readonly string[], room: number): readonly Shape[] {
  const choices = wordings.map((wording) => commandLines(wording, room, grid));
  const lines = choices.find((each) => widest(each) <= room) ?? choices.at(-1) ?? [];
  const top = laneExtent(grid)[1] + 2.5;
  return lines.map((line, row) =>
    label({ x, y: top + (row + 0.5) * LINE }, fitted([line], room), 'accent', { anchor: 'start', bold: true }),
  );
}

/**
 * The lanes outside the largest group are shaded. Walls stand between the groups only if each group's lanes are neighbours: otherwise
 * delivered messages would cross them.
 */
function partitionShapes({ grid, diagram }: Canvas, groups: Groups, span: Span): readonly Shape[] {
  if (groups.length === 0 || span[0] >= span[1]) return [];
  const sides = sidesOf(diagram.lanes, groups);
  const largest = groups.reduce((best, group, position) => (group.length > (groups[best]?.length ?? 0) ? position : best), 0);
  const borders = sides.flatMap((side, lane) => (lane > 0 && side !== sides[lane - 1] ? lane - 0.5 : []));
  const hasWalls = !sides.includes(MIXED) && borders.length === new Set(sides).size - 1;
  const [near, far] = laneExtent(grid);
  const shades = sides.flatMap((side, lane) => {
    const across = [Math.max(near, laneCentre(grid, lane - 0.5)), Math.min(far, laneCentre(grid, lane + 0.5))] as const;
    return side === largest || side === MIXED ? [] : filled(rectangle(boxBetween(grid, span, across)), 'wall', { opacity: 0.13 });
  });
  const wallAt = (lane: number): Shape =>
    wallShape(pointAt(grid, span[0], laneCentre(grid, lane)), pointAt(grid, span[1], laneCentre(grid, lane)));
  return [...shades, ...(hasWalls ? borders.map(wallAt) : [])];
}

/** The shared lane has nodes of several groups. */
const MIXED = -1;

function sidesOf({ own, shared }: Lanes, groups: Groups): readonly number[] {
  const sideOf = (node: number): number => groups.findIndex((group) => group.includes(node));
  const others = [...new Set(shared.map(sideOf))];
  return [...own.map(sideOf), ...(others.length > 1 ? [MIXED] : others)];
}

export function drawBands(canvas: Canvas): readonly Sprite<Band>[] {
  const { grid, space, covered } = canvas;
  return itemsOf(canvas, 'band').flatMap((band) => {
    // In true time, the earlier steps stand in the margin.
    const along = canvas.spacing.axis === 'time' ? FOLD / 2 + 1 : positionOf(canvas, band);
    if (!isNear(canvas, along)) return [];
    const span = [along - FOLD / 2, along + FOLD / 2] as const;
    const [near, far] = grid.isDown ? [2, grid.size - 2] : [laneCentre(grid, -0.4), laneExtent(grid)[1]];
    const box = boxBetween(grid, span, [near, far]);
    const words = fitted(band.wordings, far - near - 6);
    const centre = pointAt(grid, along, (near + far) / 2);
    const isStrong = band.kind !== 'routine';
    const place = grid.isDown ? centre : { x: centre.x + 4.3, y: centre.y - 4.3 };
    space.take(box);
    for (const spans of covered) spans.push(span);
    const ground = filled(roundedRectangle(box, 5), 'surface-sunk', { stroke: 'line-strong', width: 1 });
    return {
      subject: band,
      box,
      shapes: [ground, label(place, words, isStrong ? 'ink' : 'ink-muted', { turned: !grid.isDown, bold: isStrong })],
    };
  });
}

/** The least distance between two ticks of the time axis. */
const TICK = 90;

export function drawAxis(canvas: Canvas): readonly Shape[] {
  const { spacing, diagram, grid, window, text, labels, space } = canvas;
  if (spacing.axis !== 'time') return [];
  const wanted = Math.max(1_000, TICK / spacing.pixelsPerMicro);
  const power = Number(`1e${Math.floor(Math.log10(wanted))}`);
  const interval = power * ([1, 2, 5].find((factor) => factor * power >= wanted) ?? 10);
  const timeAt = (along: number): number => diagram.from.time + (along - TIME_MARGIN) / spacing.pixelsPerMicro;
  const last = Math.min(diagram.to.time, timeAt(window[1]));
  const shapes: Shape[] = [];
  for (let time = Math.ceil(Math.max(diagram.from.time, timeAt(window[0])) / interval) * interval; time <= last; time += interval) {
    const along = TIME_MARGIN + (time - diagram.from.time) * spacing.pixelsPerMicro;
    const words = (diagram.setup.logs ?? text.spaceTime).tick(time);
    const centre = grid.isDown ? { x: widthOf(words) / 2 + 1, y: along } : { x: along, y: LINE / 2 + 2 };
    const box = boxAround(centre, widthOf(words), LINE);
    if (!grid.isDown || space.claim([box], Number.POSITIVE_INFINITY)) labels.push(label(centre, words, 'ink-muted', { rim: 'surface' }));
    shapes.push(stroke(lineAcross(canvas, along, laneExtent(grid)), 'line', 1));
  }
  return shapes;
}
