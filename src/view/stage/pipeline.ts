/** The separate connection on which a snapshot travels. The ring draws it beside the link, towards the centre. */
import type { ClusterSetup, Flight, Frame } from '#sim';
import { codeWidth } from '../drawing/text-width.ts';
import { near } from './candidates.ts';
import { bandOf, linkLine, type Point, type StageLayout } from './layout.ts';
import type { Area, Space } from './space.ts';

export interface Pipeline {
  /** From the sender to the receiver. The snapshot moves between the two inner points. */
  readonly points: readonly [Point, Point, Point, Point];
  readonly labels: Readonly<Record<'stream' | 'pipeline', Point>>;
}

/** The distance between the two lines, in pixels. Even on a short link, a heartbeat must be able to pass the snapshot. */
const MIN_GAP = 22;
const MAX_GAP = 56;
/** On a shorter link, the nodes' badges leave no room for a name between them. */
const LONG_LINK = 110;

/** Returns undefined unless the message is a snapshot and bandwidth is limited: only then does a second connection matter. */
export function pipelineOf(
  layout: StageLayout,
  { message }: Flight,
  setup: Pick<ClusterSetup, 'bandwidth' | 'oneConnection'>,
): Pipeline | undefined {
  if (message.type !== 'MsgSnap' || setup.bandwidth === 0 || setup.oneConnection) return undefined;
  const { nodes, centre } = bandOf(layout, message.from);
  if (layout.isInset || layout.rows !== undefined || !nodes.includes(message.to)) return undefined;
  const { from, to } = linkLine(layout, message.from, message.to);
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = Math.hypot(dx, dy);
  if (length === 0) return undefined;
  const side = Math.sign((centre.y - from.y) * dx - (centre.x - from.x) * dy) || 1;
  const at = (part: number, inwards: number): Point => ({
    x: from.x + dx * part - (dy / length) * side * inwards,
    y: from.y + dy * part + (dx / length) * side * inwards,
  });
  const gap = Math.max(MIN_GAP, Math.min(MAX_GAP, length / 5));
  // Labels and messages are wider than high, so they need more room beside a steep link.
  const steepness = Math.abs(dy) / length;
  // On a long link, the stream's name is near the sender, which leaves room for the name of a heartbeat's reply.
  const stream = length < LONG_LINK ? at(0.5, -42 - 8 * steepness) : at(0.3, -26 - 24 * steepness);
  return {
    points: [at(0, 8), at(0.14, gap), at(0.86, gap), at(1, 8)],
    labels: { stream, pipeline: at(0.5, gap + 36 + 50 * steepness) },
  };
}

export interface PlacedPipelines {
  readonly lines: readonly Pipeline['points'][];
  readonly names: readonly (Area & { readonly text: string })[];
}

/** How far a connection's name may move to find room, in pixels. */
const NAME_REACH = 24;

/** Returns the frame's pipelines. The first one's two connections are named, and the names take their room in `space`. */
export function placePipelines(layout: StageLayout, { event, flights }: Frame, setup: ClusterSetup, space: Space): PlacedPipelines {
  const shown = event.type === 'deliver' ? [event.flight, ...flights] : flights;
  const pipelines = shown.flatMap((flight) => pipelineOf(layout, flight, setup) ?? []);
  const names = Object.entries(pipelines[0]?.labels ?? {}).flatMap(([text, point]) => {
    const area = space.place(near(layout.bounds, point, NAME_REACH, { width: codeWidth(text, 12), height: 14 }));
    return area === undefined ? [] : { ...area, text };
  });
  return { lines: pipelines.map(({ points }) => points), names };
}
