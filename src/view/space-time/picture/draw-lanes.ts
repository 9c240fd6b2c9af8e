/** Draws the lanes: each state of a node as a stretch of its lane, with its name in the first room that the marks leave. */
import { rectangle, roundedRectangle } from '../../drawing/drawing.ts';
import { filled, type Shape } from '../../drawing/shapes.ts';
import { termLook } from '../../frame/looks.ts';
import type { Point } from '../../stage/index.ts';
import type { LaneState } from '../model/diagram.ts';
import { type Canvas, positionOf, type Span } from './canvas.ts';
import { BAND, boxAround, boxBetween, centreOf, clamp, LINE, label, laneCentre, pointAt, widthOf } from './grid.ts';
import { laneShapes } from './looks.ts';
import { STATE_PADDING, stateWordings } from './sizes.ts';

interface Stretch {
  readonly state: LaneState;
  readonly before: LaneState | undefined;
  readonly span: Span;
}

/** A leader's name is repeated after this distance. */
const REPEAT = 380;
/** A shorter name near the start of its stretch is better than a longer one beyond this distance. */
const NEAR = 130;
const SHARED: LaneState = { role: 'follower', term: 0, isPaused: false };

export function drawLanes(canvas: Canvas): readonly Shape[] {
  const { grid, window, diagram } = canvas;
  return Array.from({ length: grid.lanes }, (_, lane) => lane).flatMap((lane) => {
    const across = laneCentre(grid, lane);
    const node = diagram.lanes.own[lane];
    const all = node === undefined ? [{ state: SHARED, before: SHARED, span: [0, canvas.end] as const }] : stretchesOf(canvas, node);
    return all.flatMap((stretch) => {
      const [from, to] = [Math.max(stretch.span[0], window[0] - BAND), Math.min(stretch.span[1], window[1] + BAND)];
      if (from >= to) return [];
      nameStretch(canvas, lane, stretch);
      const box = boxBetween(grid, [from, to], [across - BAND / 2, across + BAND / 2]);
      canvas.space.take(box);
      return laneShapes(stretch.state, box, grid.isDown);
    });
  });
}

/** A stretch begins just before its event, so that the event's arrows end on it. */
function stretchesOf(canvas: Canvas, node: number): readonly Stretch[] {
  const { items, states } = canvas.diagram;
  const stretches: Stretch[] = [];
  let state = states[node - 1] ?? SHARED;
  let before: LaneState | undefined;
  let start = 0;
  for (const item of items) {
    const inBand = item.type === 'band' ? item.states?.[node - 1] : undefined;
    const next = item.type === 'event' && item.node === node ? item.state : inBand;
    if (next === undefined) continue;
    const position = Math.max(start, positionOf(canvas, item) - (next.role === 'down' ? 0 : 3));
    stretches.push({ state, before, span: [start, position] });
    before = state;
    state = next;
    start = position;
  }
  return [...stretches, { state, before, span: [start, canvas.end] }];
}

function nameStretch(canvas: Canvas, lane: number, { state, before, span }: Stretch): void {
  const { grid, window, text } = canvas;
  // Where time runs downwards, neighbours are often in the same state, and their names must not touch.
  const maxWidth = grid.pitch + (isActive(state) ? 6 : -4);
  const wordings = stateWordings(state, before, text).filter((each) => !grid.isDown || widthOf(each) <= maxWidth);
  const sizeOf = (words: string): number => (grid.isDown ? BAND : widthOf(words) + STATE_PADDING - 2);
  const start = Math.max(span[0] + (grid.isDown ? 3 : 1), window[0]);
  const gaps = gapsIn([start, Math.min(span[1], window[1])], canvas.covered[lane] ?? []);
  const fits = (words: string, [from, to]: Span): boolean => sizeOf(words) <= to - from;
  const across = laneCentre(grid, lane);
  const add = (words: string, at: number): void => addName(canvas, state, words, pointAt(grid, at + sizeOf(words) / 2, across));
  const [full = ''] = wordings;
  const near = gaps.filter(([from]) => from - start < NEAR);
  const words =
    wordings.find((each) => near.some((gap) => fits(each, gap))) ?? wordings.find((each) => gaps.some((gap) => fits(each, gap)));
  const first = words === undefined ? undefined : gaps.find((gap) => fits(words, gap));
  if (isActive(state) && words !== full && start < span[1] && !grid.isDown)
    canvas.unnamed.push({ role: state.role, span: [start, span[1]], across });
  if (words === undefined || first === undefined) return;
  add(words, first[0]);
  if (state.role !== 'leader') return;
  let next = first[0] + (words === full ? REPEAT : NEAR);
  for (const gap of gaps) {
    for (let at = Math.max(next, gap[0]); fits(full, [at, gap[1]]); at += REPEAT) {
      add(full, at);
      next = at + REPEAT;
    }
  }
}

function isActive({ role }: LaneState): boolean {
  return role === 'leader' || role === 'candidate' || role === 'pre-candidate';
}

/** Returns the parts of a span that nothing covers. */
function gapsIn([start, end]: Span, covered: readonly Span[]): readonly Span[] {
  const gaps: Span[] = [];
  let edge = start;
  for (const [from, to] of [...covered, [end, end] as const].sort((a, b) => a[0] - b[0])) {
    if (Math.min(from, end) > edge) gaps.push([edge, Math.min(from, end)]);
    edge = Math.max(edge, to);
  }
  return gaps;
}

/** A name has a ground of its own, so that arrows pass behind it. */
function addName({ labels, space, grid }: Canvas, { role, term, isPaused }: LaneState, words: string, centre: Point): void {
  const box = boxAround(centre, widthOf(words) + (grid.isDown ? 8 : 2), BAND - (grid.isDown ? 0 : 3));
  const ground = roundedRectangle(box, 4);
  space.take(box);
  const termInk = `term-${termLook(term).slot}` as const;
  if (role === 'leader' && !isPaused) labels.push(filled(ground, termInk), label(centre, words, `${termInk}-ink`, { bold: true }));
  else if (role === 'candidate' || role === 'pre-candidate') {
    const outline = grid.isDown ? { stroke: termInk, width: 1.2 } : {};
    labels.push(
      filled(ground, 'surface', outline),
      filled(ground, termInk, { opacity: 0.22 }),
      label(centre, words, 'ink', { bold: true }),
    );
  } else if (role === 'follower' && !isPaused) {
    const tint = laneShapes({ role, term, isPaused }, box, grid.isDown);
    labels.push(filled(rectangle(box), 'surface'), ...tint, label(centre, words, 'ink-muted'));
  } else labels.push(label(centre, words, 'ink-muted', { bold: true, rim: 'surface' }));
}

/** A leader or a candidate whose lane has room only for its term is named beside the lane. The name's centre stays within its stretch. */
export function nameRoles({ unnamed, space, labels, text }: Canvas): void {
  for (const {
    role,
    span: [start, end],
    across,
  } of [...unnamed].sort((a, b) => Number(b.role === 'leader') - Number(a.role === 'leader'))) {
    const words = text.screen.role[role];
    const width = widthOf(words);
    const offsets = [-1, 1].flatMap((side) => [BAND / 2 + 8, BAND / 2 + 14].map((offset) => side * offset));
    const centres = [start + width / 2, start + 22 - width / 2].map((x) => clamp(x, start, (start + end) / 2));
    const places = offsets.flatMap((offset) => centres.map((x) => boxAround({ x, y: across + offset }, width, LINE - 1)));
    const place = space.claim(places);
    if (place !== undefined) labels.push(label(centreOf(place), words, 'ink', { bold: true, rim: 'surface' }));
  }
}
