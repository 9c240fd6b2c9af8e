/** The state that the parts of a picture share while one window of a layout is drawn. */
import type { Role } from '#sim';
import type { Box } from '../../drawing/drawing.ts';
import type { Shape } from '../../drawing/shapes.ts';
import type { Arrow, Band, DiagramEvent, Item } from '../model/diagram.ts';
import type { Layout } from './layout.ts';
import type { Space } from './space.ts';

/** A range along the lanes. */
export type Span = readonly [from: number, to: number];

/** The shapes of something that the user can point at. */
export interface Sprite<Subject extends DiagramEvent | Arrow | Band> {
  readonly subject: Subject;
  readonly shapes: readonly Shape[];
  readonly box: Box;
}

export interface Canvas extends Layout {
  readonly window: Span;
  readonly space: Space;
  /** The words that lie over everything else. */
  readonly labels: Shape[];
  /** For each lane, the spans that its marks cover, ascending. */
  readonly covered: readonly Span[][];
  /** The stretches of leaders and candidates whose names have not fitted on their lanes. */
  readonly unnamed: { readonly role: Role; readonly span: Span; readonly across: number }[];
  /** The distances from the lane's centre at which an event's arrows end: towards the first lane, and towards the last. */
  readonly radii: Map<DiagramEvent, readonly [near: number, far: number]>;
  /** For an event that responds to a write, the position of that write's entry among its marks. */
  readonly answered: Map<DiagramEvent, number>;
}

/** How far the label of a position can reach back, and forwards. */
const REACH = { back: 50, forwards: 70 } as const;

export function positionOf({ positions }: Layout, item: Item): number {
  return positions.get(item) ?? 0;
}

export function isNear({ window: [from, to] }: Canvas, start: number, end: number = start): boolean {
  return end >= from - REACH.forwards && start <= to + REACH.back;
}
