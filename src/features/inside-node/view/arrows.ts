/** Computes which parts of a node (its stations) a substep highlights, and the arrows between them. */
import type { Message, NodeId } from '#raft';
import { isExitOfRaftexample, isFirstStart, type Substep } from '../core/index.ts';
import { bottomOf, type LogStation, middleOf, type Places, type Point, rightOf, type Station } from './places.ts';

export interface StationArrow {
  /** An SVG path. */
  readonly path: string;
  /** The peer at the arrow's other end, or 0 if the arrow stays inside the node or leads to the client. */
  readonly peer: NodeId;
}

/** Returns the stations that a substep highlights, in the order in which it passes through them. */
export function stationsOf({ kind, flights, facts }: Substep): readonly Station[] {
  if (facts.some(({ type }) => type === 'ConfApplied')) return ['loop', 'core'];
  if (kind === 'arrive' && isCall(flights)) return ['transport', 'api'];
  if (facts.some(isFirstStart)) return ['core'];
  if (facts.some(isExitOfRaftexample)) return ['loop', 'store'];
  if (facts[0]?.type === 'ProposalHeld') return [kind === 'arrive' ? 'transport' : 'api', 'loop'];
  if (facts[0]?.type === 'ProposalsReleased') return ['loop', 'core'];
  switch (kind) {
    case 'ask':
    case 'refuse':
    case 'answer':
    case 'print':
      return ['api'];
    case 'call':
      return ['api', 'transport'];
    case 'watch':
      return ['store', 'api'];
    case 'propose':
      return ['api', 'core'];
    case 'arrive':
    case 'report':
      return ['transport', 'core'];
    case 'tick':
    case 'core':
    case 'commit':
      return ['core'];
    case 'order':
    case 'hand':
      return ['loop'];
    case 'append':
      return ['core', 'unstable'];
    case 'ready':
    case 'advance':
      return kind === 'ready' ? ['core', 'loop'] : ['loop', 'core'];
    case 'send':
      return flights.length === 0 ? ['loop'] : ['loop', 'transport'];
    case 'write':
      return ['loop', 'memory', 'disk'];
    case 'flush':
      return ['disk'];
    case 'flushed':
      return ['disk', 'loop'];
    case 'install':
    case 'apply':
      return ['loop', 'store'];
    case 'read':
      return ['store', 'api'];
    case 'snapshot':
      return ['store', 'disk'];
    case 'compact':
      return ['memory'];
    case 'start':
      return ['disk', 'memory', 'core'];
    default:
      return ['disk'];
  }
}

/**
 * Returns the arrows of a substep, apart from those that stand for Go channels. `logEnd` is the right edge of the entries, and `lineOf`
 * returns the line of a message's connection. `isServer` is true for an etcd server, whose proposals do not pass through the store.
 */
export function arrowsOf(
  step: Substep,
  places: Places,
  logEnd: number,
  lineOf: (message: Message) => readonly Point[] | undefined,
  isServer: boolean,
): readonly StationArrow[] {
  const { core, unstable } = places.stations;
  const { fromClient, toStore, toTransport } = fixedArrows(places);
  const inside = (points: readonly Point[]): StationArrow => ({ path: rounded(points), peer: 0 });
  const toDisk = logArrowPoints(places, 'disk', logEnd);
  const arrives = step.kind === 'arrive';
  const messageArrows = step.flights.flatMap(({ message }): readonly StationArrow[] => {
    const line = lineOf(message);
    return line === undefined ? [] : [{ path: rounded(arrives ? line.toReversed() : line), peer: arrives ? message.from : message.to }];
  });
  const peerArrows = [...new Map(messageArrows.map((arrow) => [arrow.path, arrow])).values()];
  if (step.facts.some((fact) => isFirstStart(fact) || fact.type === 'ProposalsReleased')) return [];
  switch (step.kind) {
    case 'ask':
      return [inside(fromClient)];
    case 'refuse':
    case 'answer':
    case 'print':
      return [inside(fromClient.toReversed())];
    case 'call':
      return peerArrows;
    case 'propose':
      return isServer ? [] : [inside(toStore)];
    case 'arrive':
    case 'report':
      return isCall(step.flights) ? peerArrows : [...peerArrows, inside(toTransport.toReversed())];
    case 'append':
      return [inside([bottomOf(core), unstable.y].map((y) => ({ x: core.x + 40, y })))];
    case 'send':
      return [inside(toTransport), ...peerArrows];
    case 'write':
      return [inside(logArrowPoints(places, 'memory', logEnd)), inside(toDisk)];
    case 'snapshot':
      return [inside(toDisk)];
    case 'flushed':
    case 'start':
      return [inside(toDisk.toReversed())];
    case 'read':
    case 'watch':
      return [inside(toStore.toReversed())];
    default:
      return [];
  }
}

/** Returns true if the messages are gRPC calls between etcd servers, and not Raft messages. */
export function isCall(flights: Substep['flights']): boolean {
  return flights[0]?.message.type === 'gRPC';
}

/** Returns the arrows that are always drawn, apart from those that stand for Go channels. */
export function fixedArrows({ stations }: Places): Readonly<Record<'fromClient' | 'toStore' | 'toTransport', readonly Point[]>> {
  const { api, store, loop, transport } = stations;
  const across = (from: number, to: number, y: number) => [from, to].map((x) => ({ x, y }));
  return {
    fromClient: across(1, api.x, middleOf(api).y),
    toStore: across(rightOf(api), store.x, middleOf(api).y),
    toTransport: across(rightOf(loop), transport.x, middleOf(loop).y),
  };
}

/**
 * Returns the points of the arrow from the node loop to the end of a log's row. In the stacked layout, it passes the core and ends at the
 * row's start.
 */
export function logArrowPoints({ stations, isStacked }: Places, row: LogStation, logEnd: number): readonly Point[] {
  const { loop } = stations;
  const { y } = middleOf(stations[row]);
  const top = bottomOf(loop);
  if (isStacked)
    return [
      { x: loop.x, y: top - 12 },
      { x: loop.x - 5, y: top - 12 },
      { x: loop.x - 5, y },
      { x: loop.x + 9, y },
    ];
  const x = Math.max(logEnd + 26, loop.x + 26);
  const exit = Math.min(x, rightOf(loop) - 12);
  const detour = exit < x ? [exit, x].map((each) => ({ x: each, y: top + 4 })) : [];
  return [{ x: exit, y: top }, ...detour, { x, y }, { x: logEnd + 2, y }];
}

const CORNER_RADIUS = 7;

/** Returns an SVG path with rounded corners through points whose segments meet at right angles. */
export function rounded(points: readonly Point[]): string {
  return points
    .map((point, i) => {
      const [before, after] = [points[i - 1], points[i + 1]];
      if (before === undefined) return `M${point.x} ${point.y}`;
      if (after === undefined) return `L${point.x} ${point.y}`;
      const from = towards(point, before);
      const to = towards(point, after);
      return `L${from.x} ${from.y}Q${point.x} ${point.y} ${to.x} ${to.y}`;
    })
    .join('');
}

/** Returns the point where a rounded corner at `from` meets the segment that leads to `to`. */
function towards(from: Point, to: Point): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const part = length === 0 ? 0 : Math.min(CORNER_RADIUS, length / 2) / length;
  return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
}
