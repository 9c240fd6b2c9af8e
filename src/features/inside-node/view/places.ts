/** Where everything inside a node stands, in pixels of the stage. Laid out anew for each size. */

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

export type Station = 'api' | 'store' | 'loop' | 'core' | 'transport' | LogStation;
export type LogStation = 'unstable' | 'memory' | 'disk';

export interface Places {
  readonly roomy: boolean;
  /** The core stands below the node loop instead of beside it. */
  readonly isStacked: boolean;
  readonly fontSize: number;
  /** The height of a box's title. */
  readonly heading: number;
  readonly frame: Box;
  readonly stations: Readonly<Record<Station, Box>>;
  /** The distance between the two connections to a peer. */
  readonly connectionGap: number;
  /** The other nodes, from top to bottom. */
  readonly peers: readonly Point[];
  readonly radius: number;
  /** Each peer has room for its role under it. */
  readonly hasRoles: boolean;
  /** Where a peer's term is written. */
  readonly peerTerm: 'inside' | 'below' | 'none';
  /** The common line of indexes: left edge of the first place, width of one, and how many there are. */
  readonly columns: { readonly x: number; readonly width: number; readonly count: number };
  /** Two thin bars below the logs: committed, applied. None where it is low. */
  readonly bars: readonly Box[];
}

/** Widths in pixels, by the width of the stage: a phone, a narrow slide, a wide slide, beside a panel, a whole screen. */
const SIZES = [
  { from: 0, left: 3, right: 50, pad: 9, core: 0, channels: 0, between: 9, transport: 64, names: 92, column: 65 },
  { from: 590, left: 3, right: 50, pad: 7, core: 164, channels: 64, between: 10, transport: 64, names: 92, column: 65 },
  { from: 720, left: 8, right: 104, pad: 9, core: 168, channels: 66, between: 14, transport: 66, names: 190, column: 65 },
  { from: 880, left: 14, right: 150, pad: 12, core: 184, channels: 72, between: 20, transport: 70, names: 190, column: 65 },
  { from: 1_240, left: 30, right: 210, pad: 18, core: 270, channels: 100, between: 36, transport: 170, names: 220, column: 76 },
] as const;

/** Returns the least height of the picture, which fits a phone's window of 390 by 664 pixels. A lower stage scrolls. */
export function minHeight(width: number): number {
  return width < SIZES[1].from ? 337 : 256;
}

/** The height above the minimum from which the bars are drawn, and at which the parts stop growing. */
const WITH_BARS = 80;
const FULL = 300;

/** The height of the role under a peer, and the distance between peers from which it is written. */
const ROLE = 18;
const ROLE_FROM = 60;

/** On a phone, a log that does not fit has cells of this width, which show only their terms. */
const NARROW_COLUMN = 30;

export function placesIn(
  { width, height }: { readonly width: number; readonly height: number },
  peers: number,
  entries: number = 0,
): Places {
  const spare = height - minHeight(width);
  const size = SIZES.findLast(({ from }, i) => width >= from && (i < 4 || spare >= 130)) ?? SIZES[0];
  const roomy = size === SIZES[4];
  const isStacked = size === SIZES[0];
  const barHeight = spare < WITH_BARS ? 0 : 15;
  /** Each height has a minimum and a share of the spare pixels. The shares add up to at most 1. */
  const grown = (least: number, share: number) => least + share * Math.min(FULL, spare - 2 * barHeight);
  const left = size.left + size.pad;
  const right = width - size.right - (isStacked ? 5 : size.pad);
  const top = grown(29, 0.03);
  const transportX = right - size.transport;
  const loopX = left + size.core + size.channels;
  const api = { x: left, y: top, width: size.core || (width < 385 ? 84 : 100), height: grown(20, 0.15) };
  const loop = {
    x: loopX,
    y: bottomOf(api) + grown(16, 0.07),
    width: transportX - size.between - loopX,
    height: grown(111, isStacked ? 0.35 : 0.46),
  };
  const core = isStacked
    ? { x: left, y: bottomOf(loop) + grown(18, 0.02), width: right - left, height: grown(67, 0.08) }
    : { ...loop, x: left, width: size.core };
  const storeX = isStacked ? rightOf(api) + 11 : loopX;
  const transportY = roomy && peers <= 2 ? loop.y : top;
  const transport = { x: transportX, y: transportY, width: size.transport, height: bottomOf(loop) - transportY };
  const logs = bottomOf(core) + grown(isStacked ? 17 : 19, 0.04);
  const row = grown(18, 0.07);
  const log = (line: number): Box => ({ x: left, y: logs + line * row, width: right - left, height: row });
  const bar = (line: number): Box => ({ ...log(0), y: logs + 3 * row + 2 + line * barHeight, height: barHeight });
  const heading = roomy ? 28 : grown(18, 0.03);
  const pitch = (transport.height - heading) / Math.max(1, peers);
  const hasRoles = size.right >= 150 && pitch >= ROLE_FROM;
  const radius = Math.min(size.right < 100 ? 13 : size.right / 7, (pitch - (hasRoles ? ROLE + 6 : 3)) / 2);
  const logWidth = right - left - size.names - 8;
  const column = isStacked && (entries + 1) * size.column > logWidth ? NARROW_COLUMN : size.column;
  return {
    roomy,
    isStacked,
    fontSize: roomy ? 14 : 12,
    heading,
    frame: {
      x: size.left,
      y: 14,
      width: width - size.left - size.right,
      height: logs + 3 * row + 2 * barHeight + grown(isStacked ? 4 : 5, 0.03) - 14,
    },
    stations: {
      api,
      store: { ...api, x: storeX, width: rightOf(loop) - storeX },
      loop,
      core,
      transport,
      unstable: log(0),
      memory: log(1),
      disk: log(2),
    },
    connectionGap: Math.min(radius * 1.4, pitch / 2, 26),
    peers: Array.from({ length: peers }, (_, i) => ({
      x: width - (hasRoles ? 42 : radius + 4),
      y: transport.y + heading + (i + 0.5) * pitch,
    })),
    radius,
    hasRoles,
    peerTerm: radius >= 18 ? 'inside' : pitch - 2 * radius >= 13 ? 'below' : 'none',
    columns: { x: left + size.names, width: column, count: Math.max(2, Math.floor(logWidth / column)) },
    bars: barHeight === 0 ? [] : [bar(0), bar(1)],
  };
}

export type Connection = 'stream' | 'pipeline';

/** Returns the ends of a connection: at the transport, and at the peer. */
export function connectionLine({ stations, connectionGap, radius }: Places, peer: Point, connection: Connection): readonly [Point, Point] {
  const y = peer.y + (connection === 'stream' ? -connectionGap : connectionGap) / 2;
  return [
    { x: rightOf(stations.transport), y },
    { x: peer.x - radius, y },
  ];
}

export const rightOf = ({ x, width }: Box): number => x + width;
export const bottomOf = ({ y, height }: Box): number => y + height;

export function middleOf({ x, y, width, height }: Box): Point {
  return { x: x + width / 2, y: y + height / 2 };
}
