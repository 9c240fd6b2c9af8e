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

/** From the client down to the disk. */
export const STATIONS = ['api', 'store', 'loop', 'core', 'transport', 'unstable', 'memory', 'disk'] as const;
export type Station = (typeof STATIONS)[number];
export type LogStation = 'unstable' | 'memory' | 'disk';

export interface Places {
  readonly roomy: boolean;
  readonly frame: Box;
  readonly stations: Readonly<Record<Station, Box>>;
  /** Of an etcd server, right of its store: watches and leases. A small stage has no room for them. */
  readonly server: readonly [Box, Box] | undefined;
  /** Where the client stands; on a phone only its way can be seen. */
  readonly client: Box;
  /** The other nodes, from top to bottom. */
  readonly peers: readonly Point[];
  readonly radius: number;
  /** Each peer has room for its role under it. */
  readonly hasRoles: boolean;
  /** The common line of indexes: left edge of the first place, width of one, and how many there are. */
  readonly columns: { readonly x: number; readonly width: number; readonly count: number };
  /** Two thin bars below the logs: committed, applied. None where it is low. */
  readonly bars: readonly Box[];
  /** The vertical line from the node loop to memory and disk. */
  readonly bus: number;
}

/** Pixels that things take, by the width of the stage: a phone, the middle of three columns, a slide, a screen of its own. */
const SIZES = [
  { from: 0, left: 8, right: 84, top: 17, pad: 12, high: 25, api: 78, core: 84, transport: 74, between: 14, names: 92, column: 30 },
  { from: 500, left: 12, right: 124, top: 22, pad: 18, high: 31, api: 96, core: 112, transport: 84, between: 34, names: 104, column: 46 },
  { from: 720, left: 108, right: 166, top: 26, pad: 24, high: 36, api: 96, core: 216, transport: 90, between: 40, names: 140, column: 50 },
  {
    from: 980,
    left: 118,
    right: 230,
    top: 34,
    pad: 24,
    high: 38,
    api: 150,
    core: 216,
    transport: 100,
    between: 56,
    names: 158,
    column: 72,
  },
] as const;

/** The least height of the picture. A lower stage scrolls. */
export const MIN_HEIGHT = 192;

/** Heights: from the first there is room for the two bars, below the second margins shrink, and above the third boxes grow. */
const WITH_BARS = 280;
const LOW = 370;
const TALL = 480;

/** From this height on, the three gaps and the indexes get enough pixels for the names of the channels. */
const WITH_NAMES = 230;
const NAMED_GAPS = 61;

/** Pixels between the parts of an etcd server. */
const BETWEEN = 7;

/** The least width for the store, the watches and the leases side by side. */
const SERVER_WIDTH = 330;

/** Pixels of height: the row of buttons, the role under a peer, and the distance between peers from which roles are written. */
const BUTTONS = 44;
const ROLE = 18;
const ROLE_FROM = 52;

export function placesIn(
  { width, height }: { readonly width: number; readonly height: number },
  peers: number,
  hasServer: boolean,
): Places {
  const size = SIZES.findLast(({ from }) => width >= from) ?? SIZES[0];
  const roomy = size.from >= 720;
  const isLow = height < LOW;
  const above = isLow ? 14 : size.top;
  const frame = { x: size.left, y: above, width: width - size.left - size.right, height: height - above - (isLow ? 4 : 14) };
  const [left, right] = [frame.x + size.pad, frame.x + frame.width - (isLow ? 10 : 20)];
  const inner = right - left;
  const barHigh = height < WITH_BARS ? 0 : isLow ? 15 : 17;
  const top = frame.y + (isLow ? 17 : 27);
  const free = frame.y + frame.height - (barHigh === 0 ? 8 : 2 * barHigh + 12) - top;
  // Three boxes and three rows share the height with the indexes and the gaps.
  const high = Math.min(
    size.high + Math.max(0, Math.min(14, (height - TALL) / 10)),
    isLow && height >= WITH_NAMES ? (free - NAMED_GAPS) / 6 : (free - 34) / (isLow ? 6.3 : 7),
  );
  // What is left of the height goes to the rows of the logs first, then between the boxes.
  const room = free - 3 * high;
  const row = Math.max(high, Math.min(66, (room - (height < WITH_NAMES ? 38 : isLow ? NAMED_GAPS : 78)) / 3));
  const gap = (room - 3 * row - 16) / 3;
  const loopEnd = right - size.transport - size.between;
  const y = (line: number) => top + line * (high + gap);
  const logs = y(3) + 16;
  const log = (line: number): Box => ({ x: left, y: logs + line * row, width: inner, height: row });
  const bar = (line: number): Box => ({ x: left, y: logs + 3 * row + 5 + line * barHigh, width: inner, height: barHigh });
  const storeLeft = left + size.api + (roomy ? 36 : 12);
  const part = hasServer && loopEnd - storeLeft >= SERVER_WIDTH && roomy ? Math.min(104, (loopEnd - storeLeft) * 0.26) : 0;
  const besideStore = (count: number): Box => ({ x: loopEnd - count * part - (count - 1) * BETWEEN, y: y(0), width: part, height: high });
  const storeEnd = part === 0 ? loopEnd : besideStore(2).x - BETWEEN;
  // The buttons are in the corner above the peers or, on a small stage, below them.
  const column = roomy ? { y: BUTTONS, height: height - BUTTONS - ROLE } : { y: 0, height: height - BUTTONS };
  const step = column.height / Math.max(2.6, peers);
  return {
    roomy,
    frame,
    server: part === 0 ? undefined : [besideStore(2), besideStore(1)],
    stations: {
      api: { x: left, y: y(0), width: size.api, height: high },
      store: { x: storeLeft, y: y(0), width: storeEnd - storeLeft, height: high },
      loop: { x: left, y: y(1), width: loopEnd - left, height: high },
      core: { x: left, y: y(2), width: size.core, height: high },
      transport: { x: right - size.transport, y: y(1) - 8, width: size.transport, height: high + 16 },
      unstable: log(0),
      memory: log(1),
      disk: log(2),
    },
    client: roomy ? { x: 12, y: y(0) + high / 2 - 16, width: 82, height: 32 } : { x: -70, y: y(0), width: 60, height: high },
    peers: Array.from({ length: peers }, (_, i) => ({
      x: width - (roomy ? 62 : 27),
      y: column.y + column.height / 2 + (i - (peers - 1) / 2) * step,
    })),
    radius: Math.max(9, Math.min(roomy ? 27 : 19, (step - (roomy && step >= ROLE_FROM ? ROLE + 4 : 5)) / 2)),
    hasRoles: roomy && step >= ROLE_FROM,
    columns: { x: left + size.names, width: size.column, count: Math.max(2, Math.floor((inner - size.names - 8) / size.column)) },
    bars: barHigh === 0 ? [] : [bar(0), bar(1)],
    bus: left - (roomy ? 11 : 7),
  };
}

export function middleOf({ x, y, width, height }: Box): Point {
  return { x: x + width / 2, y: y + height / 2 };
}
