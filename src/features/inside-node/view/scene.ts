/** All that is drawn of the inside of one node at one small step. */
import type { Entry, Index, NodeId } from '#raft';
import { type Flight, type Frame, lastIndexOf, leaderOf, type NodeView, nodeIn } from '#sim';
import type { SmallStep } from '../core/index.ts';
import { entryIn, type Inner, innerAfter, innerOf, type Moment } from './inner.ts';
import { type LogStation, type Places, type Point, placesIn, type Station } from './places.ts';
import { stationsOf, type Way, waysOf } from './ways.ts';

export interface Cell {
  readonly row: LogStation;
  readonly index: Index;
  readonly entry: Entry;
  readonly x: number;
  /** What it looks like, as in the logs of the page. */
  readonly onDisk: boolean;
  readonly committed: boolean;
  /** This step has put it there. */
  readonly fresh: boolean;
}

/** A message between this node and another, somewhere on the line. */
export interface Travelling {
  readonly flight: Flight;
  readonly at: Point;
}

export interface InsideScene {
  /** The term and the vote that are synced to disk. */
  readonly synced: Pick<NodeView['durable'], 'term' | 'vote'>;
  readonly places: Places;
  readonly inner: Inner;
  readonly isUp: boolean;
  readonly lit: readonly Station[];
  readonly ways: readonly Way[];
  readonly cells: readonly Cell[];
  /** What only a snapshot has, from the left edge to here. */
  readonly snapshots: readonly { readonly row: LogStation; readonly to: number; readonly onDisk: boolean }[];
  /** Right end of all entries. */
  readonly filledTo: number;
  /** Indexes in sight, from the left. */
  readonly indexes: readonly Index[];
  /** Left edge of what a power failure would take. */
  readonly lostFrom: number;
  /** Right ends of the bars of what is committed and applied. */
  readonly ends: readonly [number, number];
  readonly peers: readonly { readonly node: NodeView; readonly at: Point }[];
  /** How many have no place here. */
  readonly more: number;
  readonly travelling: readonly Travelling[];
  readonly step: SmallStep | undefined;
  /** The bit that this event has flipped on the node's disk. */
  readonly flipped: { readonly offset: number; readonly bit: number } | undefined;
}

/** Places for other nodes. */
const PEERS = 6;

export interface Looked {
  readonly frame: Frame;
  readonly previous: Frame;
  readonly node: NodeId;
  /** Of the event, if it is this node's. */
  readonly steps: readonly SmallStep[];
  /** Which of them is shown, from 0. */
  readonly at: number;
  readonly written: Index;
  readonly size: { readonly width: number; readonly height: number };
}

export function insideScene({ frame, previous, node, steps, at, written, size }: Looked): InsideScene | undefined {
  const now = frame.nodes[node - 1];
  if (now === undefined) return undefined;
  const was = previous.nodes[node - 1] ?? now;
  const moment: Moment = { was, now, steps, written };
  const step = steps[at];
  const inner = step === undefined ? innerOf(now, written) : innerAfter(moment, at + 1);
  const before = step === undefined ? inner : innerAfter(moment, at);
  const others = peersOf(frame, node);
  const places = placesIn(size, others.length, now.server !== undefined);
  const peers = others.map((other, i) => ({ node: other, at: places.peers[i] ?? { x: 0, y: 0 } }));
  const { columns } = places;
  // One more than there is, so that the next entry has a place to go to.
  const end = Math.max(lastIndexOf(was.log), lastIndexOf(now.log)) + 1;
  const first = Math.max(1, end - columns.count + 1);
  const xOf = (index: Index) => columns.x + (index - first) * columns.width;
  const peerAt = (id: NodeId) => peers.find((peer) => peer.node.id === id)?.at;
  const cells = cellsOf(moment, inner, before, first, xOf);
  // A disk fault does not start a node that is down.
  const isUp = step === undefined || step.kind === 'disk' ? now.health === 'up' : step.kind !== 'stop';
  const [from, to] = [xOf(first), columns.x + columns.count * columns.width];
  const within = (x: number) => Math.max(from, Math.min(to, x));
  return {
    places,
    inner,
    synced: now.durable,
    isUp,
    lit: step === undefined ? [] : stationsOf(step),
    ways: step === undefined ? [] : waysOf(step, places, (index) => within(xOf(index)), peerAt),
    cells,
    snapshots: inner.compacted < first ? [] : snapshotsOf(inner, isUp, within(xOf(inner.compacted + 1))),
    filledTo: within(xOf(end)),
    indexes: Array.from({ length: columns.count }, (_, i) => first + i).filter((index) => index < end),
    lostFrom: within(xOf(inner.durable + 1)),
    ends: [within(xOf(inner.commit + 1)), within(xOf(inner.applied + 1))],
    peers,
    more: frame.nodes.length - 1 - peers.length,
    travelling: travellingOf(frame, node, steps, at, places, peerAt),
    step,
    flipped: nodeIn(frame) === node ? frame.facts.find((fact) => fact.type === 'Damaged') : undefined,
  };
}

function snapshotsOf({ compacted, held, snapshot }: Inner, isUp: boolean, to: number): InsideScene['snapshots'] {
  // One that has arrived goes to disk and memory later.
  if (held < compacted) return [{ row: 'unstable', to, onDisk: false }];
  const disk = { row: 'disk', to, onDisk: snapshot >= compacted } as const;
  return isUp ? [{ row: 'memory', to, onDisk: false }, disk] : [disk];
}

function cellsOf(moment: Moment, inner: Inner, before: Inner, first: Index, xOf: (index: Index) => number): readonly Cell[] {
  const row = (name: LogStation, from: Index, to: Index, had: Index): readonly Cell[] => {
    const cells: Cell[] = [];
    for (let index = Math.max(first, from); index <= to; index++) {
      const entry = entryIn(moment, index);
      if (entry === undefined) continue;
      const onDisk = name === 'disk' && index <= inner.durable;
      const fresh = index > had || (onDisk && index > before.durable);
      cells.push({ row: name, index, entry, x: xOf(index), onDisk, committed: index <= inner.commit, fresh });
    }
    return cells;
  };
  return [
    ...row('unstable', inner.stable + 1, inner.last, before.last),
    ...row('memory', inner.compacted + 1, Math.min(inner.written, inner.last), before.written),
    ...row(
      'disk',
      inner.compacted + 1,
      Math.max(inner.durable, Math.min(inner.written, inner.last)),
      Math.max(before.durable, before.written),
    ),
  ];
}

/** All others in their order; of many, those who matter most now. */
function peersOf(frame: Frame, node: NodeId): readonly NodeView[] {
  const others = frame.nodes.filter(({ id }) => id !== node);
  if (others.length <= PEERS) return others;
  const { event } = frame;
  const sender = event.type === 'deliver' ? event.flight.message.from : 0;
  const leader = leaderOf(frame)?.id;
  const weight = ({ id, state }: NodeView) => (id === sender ? 3 : id === leader ? 2 : state === 'StateCandidate' ? 1 : 0);
  const chosen = others.toSorted((a, b) => weight(b) - weight(a) || a.id - b.id).slice(0, PEERS - 1);
  return chosen.sort((a, b) => a.id - b.id);
}

/** Pixels between two messages that meet. */
const BELOW = 24;
/** The width that a message label needs, in pixels. */
const LABEL_WIDTH = 64;

/** Messages between this node and the others; those of this event once they have left, and heartbeats only then. A small stage has these alone. */
function travellingOf(
  { flights, number, time }: Frame,
  node: NodeId,
  steps: readonly SmallStep[],
  at: number,
  places: Places,
  peerAt: (id: NodeId) => Point | undefined,
): readonly Travelling[] {
  const left = new Set(steps.slice(0, at + 1).flatMap(({ kind, flights }) => (kind === 'send' ? flights.map(({ id }) => id) : [])));
  const found: Travelling[] = [];
  const taken = new Map<string, number>();
  for (const flight of flights.toReversed()) {
    const { from, to, type } = flight.message;
    if ((from !== node && to !== node) || flight.status === 'lost') continue;
    const isNew = flight.sentIn === number;
    if (isNew ? steps.length > 0 && !left.has(flight.id) : !places.roomy || type.startsWith('MsgHeartbeat')) continue;
    const peer = peerAt(from === node ? to : from);
    const place = taken.get(`${from} ${to}`) ?? 0;
    // One a line and way can be read.
    if (peer === undefined || place > 0) continue;
    taken.set(`${from} ${to}`, place + 1);
    const done = flight.due > flight.sentAt ? (time - flight.sentAt) / (flight.due - flight.sentAt) : 0;
    const part = places.roomy ? 0.42 + 0.3 * Math.min(1, done) : 0.5;
    const at = onLine(peer, places, from === node ? part : 1 - part);
    // A label moves below or above a newer one. An older message without a free place is left out.
    const free = [0, BELOW, -BELOW]
      .map((shift) => ({ ...at, y: at.y + shift }))
      .find(({ x, y }) => found.every((other) => Math.abs(other.at.x - x) >= LABEL_WIDTH || Math.abs(other.at.y - y) >= BELOW - 1));
    if (free !== undefined || isNew) found.push({ flight, at: free ?? at });
  }
  return found.reverse();
}

/** A place on the line from the transport to another node. */
function onLine(peer: Point, { stations: { transport, loop }, radius }: Places, part: number): Point {
  const near = { x: transport.x + transport.width, y: loop.y + loop.height / 2 };
  const far = { x: peer.x - radius - 4, y: peer.y };
  const middle = (near.x + far.x) / 2;
  const [a, b] = [1 - part, part];
  const [first, second, third, fourth] = [a * a * a, 3 * a * a * b, 3 * a * b * b, b * b * b];
  return { x: first * near.x + (second + third) * middle + fourth * far.x, y: (first + second) * near.y + (third + fourth) * far.y };
}
