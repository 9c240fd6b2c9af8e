/** Computes everything that the Inside view draws for one node at one substep. */
import type { Entry, Index, Message, NodeId } from '#raft';
import { entryAt, type Flight, type Frame, lastIndexOf, leaderOf, type NodeView, nodeIn } from '#sim';
import type { PeerMessage, Substep } from '../core/index.ts';
import { arrowsOf, type StationArrow, stationsOf } from './arrows.ts';
import { entryIn, hasUnsavedSnapshot, internalsAfter, internalsOf, type NodeInternals, type NodeTransition } from './internals.ts';
import { type Connection, connectionLine, type LogStation, type Places, type Point, placesIn, type Station } from './places.ts';
import { type Tally, tallyOf } from './tally.ts';

/** An entry in one of the three log rows: unstable, MemoryStorage or the disk. */
export interface Cell {
  readonly row: LogStation;
  readonly index: Index;
  readonly entry: Entry;
  readonly x: number;
  /** True if the cell is in the disk's row and its entry is durable. */
  readonly onDisk: boolean;
  readonly committed: boolean;
  /** True if this substep has added the entry to the row, or has made it durable. */
  readonly fresh: boolean;
}

/** A message that is drawn on the connection between this node and a peer. */
export interface Travelling {
  readonly flight: Flight;
  readonly peer: NodeId;
  readonly connection: Connection;
  readonly at: Point;
}

export interface InsideScene {
  /** The term, the vote and the commit index that are synced to disk. */
  readonly synced: Pick<NodeView['durable'], 'term' | 'vote' | 'commit'>;
  readonly places: Places;
  readonly internals: NodeInternals;
  /** True if this substep has changed the term, the vote or the commit index. */
  readonly isStateNew: boolean;
  /** The logs that end before the first visible index. */
  readonly outOfSight: readonly { readonly row: LogStation; readonly last: Index }[];
  readonly tally: Tally;
  /** The cut links from and to this node. */
  readonly cuts: Frame['links'];
  /** The streams from and to this node that do not exist, because their receiver cannot dial their sender. */
  readonly missingStreams: readonly { readonly from: NodeId; readonly to: NodeId }[];
  readonly isUp: boolean;
  /** The parts of the node that the substep highlights. */
  readonly lit: readonly Station[];
  readonly arrows: readonly StationArrow[];
  readonly cells: readonly Cell[];
  /** The snapshot bar of each row, which reaches from the left edge to the x coordinate `to`. */
  readonly snapshots: readonly { readonly row: LogStation; readonly to: number; readonly index: Index; readonly onDisk: boolean }[];
  /** The x coordinate of the right edge of the last entry. */
  readonly filledTo: number;
  /** The visible log indexes, from left to right. */
  readonly indexes: readonly Index[];
  /** The x coordinate at which the entries begin that a power failure would lose. */
  readonly lostFrom: number;
  /** The x coordinates at which the bars for the commit index and the applied index end. */
  readonly ends: readonly [number, number];
  readonly peers: readonly { readonly node: NodeView; readonly at: Point }[];
  /** The number of peers that are not drawn for lack of space. */
  readonly more: number;
  readonly connections: readonly Connection[];
  readonly travelling: readonly Travelling[];
  readonly step: Substep | undefined;
  /** The bit that this event has flipped on the node's disk. */
  readonly flipped: { readonly offset: number; readonly bit: number } | undefined;
}

/** The maximum number of peers that are drawn. */
const MAX_PEERS = 6;

interface SceneInput {
  readonly frame: Frame;
  readonly previous: Frame;
  readonly node: NodeId;
  /** The event's substeps. The list is empty if the event happens in another node. */
  readonly steps: readonly Substep[];
  /** The index of the shown substep. */
  readonly at: number;
  /** The index of the last entry that had been passed to the storage before the first substep. */
  readonly written: Index;
  readonly replaced?: NodeTransition['replaced'];
  /** The latest snapshot that the node has taken, which may not be synced yet. */
  readonly snapshot?: Index;
  /** True if snapshots use the stream, and have no pipeline connection of their own. */
  readonly oneConnection?: boolean;
  readonly size: { readonly width: number; readonly height: number };
}

export function insideScene(input: SceneInput): InsideScene | undefined {
  const { frame, previous, node, steps, at, written, replaced, size, snapshot = 0 } = input;
  const now = frame.nodes[node - 1];
  if (now === undefined) return undefined;
  const was = previous.nodes[node - 1] ?? now;
  const transition: NodeTransition = { was, now, steps, written, replaced };
  const step = steps[at];
  const internals = step === undefined ? internalsOf(now, written, replaced) : internalsAfter(transition, at + 1);
  const before = step === undefined ? internals : internalsAfter(transition, at);
  const others = peersOf(frame, node);
  const places = placesIn(size, others.length, lastIndexOf(now.log));
  const peers = others.map((other, i) => ({ node: other, at: places.peers[i] ?? { x: 0, y: 0 } }));
  const { columns } = places;
  // Keep one column free for the next entry.
  const end = Math.max(lastIndexOf(was.log), lastIndexOf(now.log)) + 1;
  const first = Math.max(1, end - columns.count + 1);
  const xOf = (index: Index) => columns.x + (index - first) * columns.width;
  const peerAt = (id: NodeId) => peers.find((peer) => peer.node.id === id)?.at;
  const lineOf = (message: Message) => {
    const peer = peerAt(message.from === node ? message.to : message.from);
    return peer && connectionLine(places, peer, connectionOf(message, input));
  };
  const cells = cellsOf(transition, internals, before, first, xOf);
  // A disk fault does not start a node that is down.
  const isUp = step === undefined || step.kind === 'disk' ? now.health === 'up' : step.kind !== 'stop';
  const [from, to] = [xOf(first), columns.x + columns.count * columns.width];
  const missingStreams = missingStreamsOf(now, others);
  const within = (x: number) => Math.max(from, Math.min(to, x));
  return {
    places,
    internals,
    isStateNew: internals.term !== before.term || internals.vote !== before.vote || internals.commit !== before.commit,
    outOfSight: isUp ? endingBefore(first, internals) : [],
    tally: tallyOf(transition, internals, at),
    cuts: frame.links.filter((link) => link.cut && (link.from === node || link.to === node)),
    missingStreams,
    synced: now.durable,
    isUp,
    lit: step === undefined ? [] : stationsOf(step),
    arrows: step === undefined ? [] : arrowsOf(step, places, within(xOf(end)), lineOf, now.server !== undefined),
    cells,
    snapshots: snapshotsOf(internals, snapshot, isUp, (index) => within(xOf(index + 1))).filter((each) => each.to > from),
    filledTo: within(xOf(end)),
    indexes: Array.from({ length: columns.count }, (_, i) => first + i).filter((index) => index < end),
    lostFrom: within(xOf(internals.durable + 1)),
    ends: [within(xOf(internals.commit + 1)), within(xOf(internals.applied + 1))],
    peers,
    more: frame.nodes.length - 1 - peers.length,
    connections: input.oneConnection && missingStreams.length === 0 ? ['stream'] : ['stream', 'pipeline'],
    travelling: travellingOf(input, lineOf),
    step,
    flipped: nodeIn(frame) === node ? frame.facts.find((fact) => fact.type === 'Damaged') : undefined,
  };
}

function endingBefore(first: Index, { held, written, durable }: NodeInternals): InsideScene['outOfSight'] {
  const ends = [
    { row: 'memory', last: Math.max(held, written) },
    { row: 'disk', last: Math.max(held, written, durable) },
  ] as const;
  return ends.filter(({ last }) => last > 0 && last < first);
}

function snapshotsOf(internals: NodeInternals, taken: Index, isUp: boolean, endOf: (index: Index) => number): InsideScene['snapshots'] {
  const { held, snapshot, unstableSnapshot } = internals;
  // The log keeps some entries that its snapshot covers too.
  const index = Math.max(held, snapshot, taken);
  const disk = { row: 'disk', to: endOf(held), index, onDisk: snapshot >= index } as const;
  const received = { row: 'unstable', to: endOf(unstableSnapshot), index: unstableSnapshot, onDisk: false } as const;
  return isUp ? [received, { ...disk, row: 'memory', onDisk: false }, disk] : [disk];
}

function cellsOf(
  transition: NodeTransition,
  internals: NodeInternals,
  before: NodeInternals,
  first: Index,
  xOf: (index: Index) => number,
): readonly Cell[] {
  // Until a received snapshot is saved, MemoryStorage and the disk still show the log that it replaces.
  const old = hasUnsavedSnapshot(internals) ? (transition.replaced?.node ?? transition.was) : undefined;
  const written = old ? internals.written : Math.min(internals.written, internals.last);
  const row = (name: LogStation, from: Index, to: Index, previousEnd: Index): readonly Cell[] => {
    const cells: Cell[] = [];
    const source = name === 'unstable' ? undefined : old;
    const { commit } = source ?? internals;
    for (let index = Math.max(first, from); index <= to; index++) {
      const entry = source ? entryAt(source.log, index) : entryIn(transition, index);
      if (entry === undefined) continue;
      const onDisk = name === 'disk' && index <= internals.durable;
      const fresh = index > previousEnd || (onDisk && index > before.durable);
      cells.push({ row: name, index, entry, x: xOf(index), onDisk, committed: index <= commit, fresh });
    }
    return cells;
  };
  return [
    ...row('unstable', internals.stable + 1, internals.last, before.last),
    ...row('memory', internals.held + 1, written, before.written),
    ...row('disk', internals.held + 1, Math.max(internals.durable, written), Math.max(before.durable, before.written)),
  ];
}

/**
 * Returns the peers to draw, ordered by ID. If there are too many, it prefers the sender of the event's message, then the leader, then
 * candidates.
 */
function peersOf(frame: Frame, node: NodeId): readonly NodeView[] {
  const others = frame.nodes.filter(({ id }) => id !== node);
  if (others.length <= MAX_PEERS) return others;
  const { event } = frame;
  const sender = event.type === 'deliver' ? event.flight.message.from : 0;
  const leader = leaderOf(frame)?.id;
  const weight = ({ id, state }: NodeView) => (id === sender ? 3 : id === leader ? 2 : state === 'StateCandidate' ? 1 : 0);
  const chosen = others.toSorted((a, b) => weight(b) - weight(a) || a.id - b.id).slice(0, MAX_PEERS - 1);
  return chosen.sort((a, b) => a.id - b.id);
}

function missingStreamsOf(node: NodeView, peers: readonly NodeView[]): InsideScene['missingStreams'] {
  const directions = peers.flatMap((peer) => [[node, peer] as const, [peer, node] as const]);
  return directions.filter(([from]) => from.server?.isUnreachable).map(([from, to]) => ({ from: from.id, to: to.id }));
}

function connectionOf({ type, isFromUnreachable }: PeerMessage, { oneConnection }: SceneInput): Connection {
  return isFromUnreachable || (type === 'MsgSnap' && !oneConnection) ? 'pipeline' : 'stream';
}

/** Returns one message for each connection: the one that arrives, else a snapshot, else the newest that has left. */
function travellingOf(input: SceneInput, lineOf: (message: Message) => readonly [Point, Point] | undefined): readonly Travelling[] {
  const { frame, node, steps, at } = input;
  const unsent = new Set(steps.slice(at + 1).flatMap(({ flights }) => flights.map(({ id }) => id)));
  const receivers = new Set(steps.flatMap(({ kind, flights }) => (kind === 'send' ? flights.map(({ message }) => message.to) : [])));
  // An earlier heartbeat, or an earlier message to the same peer, would be mistaken for one that this Ready still holds back.
  const isUnrelated = ({ message: { type, to, context }, sentIn }: Flight): boolean => {
    if (steps.length === 0 || sentIn === frame.number || type === 'MsgSnap') return false;
    // A message that is still on its way in would be mistaken for this event's input.
    if (to === node && (steps[0]?.kind === 'arrive' || steps[0]?.kind === 'report')) return true;
    return receivers.has(to) || (type.startsWith('MsgHeartbeat') && context === undefined);
  };
  const flying = frame.flights.filter((flight) => flight.status !== 'lost' && !unsent.has(flight.id) && !isUnrelated(flight));
  const found = new Map<string, Travelling>();
  for (const flight of [...flying, ...flying.filter(({ message }) => message.type === 'MsgSnap'), ...(steps[at]?.flights ?? [])]) {
    const { from, to } = flight.message;
    const line = from === node || to === node ? lineOf(flight.message) : undefined;
    if (line === undefined) continue;
    const peer = from === node ? to : from;
    const connection = connectionOf(flight.message, input);
    found.set(`${peer} ${connection}`, {
      flight,
      peer,
      connection,
      at: { x: (line[0].x + line[1].x) / 2 + (from === node ? -4 : 4), y: line[0].y },
    });
  }
  return [...found.values()];
}
