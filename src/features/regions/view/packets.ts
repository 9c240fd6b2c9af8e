/** The packets between the nodes, each with the regions whose messages it carries. */
import type { MessageType, NodeId, Term } from '#raft';
import { type Flight, type Frame, type FrameNumber, isBlocked, linkBetween, type VirtualTime } from '#sim';
import { together } from './together.ts';

export interface Packet {
  readonly id: string;
  readonly from: NodeId;
  readonly to: NodeId;
  /** `mixed`: its messages have several types. */
  readonly type: MessageType | 'mixed' | 'liveness';
  /** 0 if its messages have different terms, as those of different regions may. */
  readonly term: Term;
  /** Ascending. A liveness message belongs to no region. */
  readonly regions: readonly number[];
  readonly status: Flight['status'] | 'delivered' | 'ignored' | 'rejected';
  readonly sentAt: VirtualTime;
  readonly due: VirtualTime;
}

interface Carried {
  readonly region: number;
  readonly flight: Flight;
  readonly status: Packet['status'];
}

/** The most frames that are searched for delivered messages. */
const MAX_FRAMES_BACK = 200;

/** Returns the packets under way, and those delivered in the last `period`. The most notable come first; `region` is the one shown. */
export function packetsAt(
  frameAt: (number: FrameNumber) => Frame,
  frame: Frame,
  region: number,
  period: VirtualTime = 0,
): readonly Packet[] {
  const carried = (frame.regions ?? []).flatMap(({ flights }, position) =>
    flights.map((flight): Carried => ({ region: position + 1, flight, status: flight.status })),
  );
  // The messages of one packet are delivered in consecutive frames of the same time.
  const first = Math.max(1, frame.number - MAX_FRAMES_BACK);
  for (let number = frame.number; number >= first && frameAt(number).time >= frame.time - period; number -= 1)
    carried.push(...deliveredIn(frameAt(number)));
  const packets = [
    ...together(
      carried,
      ({ flight: { bundle, message }, status }) => `${bundle} ${message.to} ${status === 'lost' || status === 'held' ? status : ''}`,
    ),
  ].map(([id, messages]): Packet => {
    const { flight, status } = messages.at(-1) as Carried;
    const { from, to, type, term } = flight.message;
    const regions = [...new Set(messages.map((each) => each.region))].sort((a, b) => a - b);
    const isUniform = messages.every((each) => each.flight.message.type === type);
    const hasOneTerm = messages.every((each) => each.flight.message.term === term);
    return {
      id,
      from,
      to,
      type: isUniform ? type : 'mixed',
      term: hasOneTerm ? term : 0,
      regions,
      status,
      sentAt: flight.sentAt,
      due: flight.due,
    };
  });
  const rank = ({ status, type, regions, due }: Packet): number =>
    (isRoutine({ status, type }) ? 0 : 8) +
    (type === 'MsgHeartbeat' ? 0.5 : type === 'MsgHeartbeatResp' ? 0 : 2) +
    (regions.includes(region) ? (due === frame.time ? 6 : 1) : 0) +
    3 * Math.min(4, regions.length);
  return [...packets.sort((a, b) => rank(b) - rank(a)), ...livenessPackets(frame)];
}

/** True for heartbeats and AppendEntries, and their replies, to which nothing has happened. */
export function isRoutine({ status, type }: Pick<Packet, 'status' | 'type'>): boolean {
  return (status === 'flying' || status === 'delivered') && /^(MsgApp|MsgHeartbeat|mixed)/.test(type);
}

function deliveredIn({ regions = [], number }: Frame): readonly Carried[] {
  const position = regions.findIndex((own) => own.number === number);
  const own = regions[position];
  if (own?.event.type !== 'deliver') return [];
  const isIgnored = own.facts.some(({ type }) => type === 'LetterIgnored');
  return [
    {
      region: position + 1,
      flight: own.event.flight,
      status: isIgnored ? 'ignored' : own.event.flight.message.reject ? 'rejected' : 'delivered',
    },
  ];
}

/** Returns one request of the latest round for each pair of nodes. A node that sent nothing in that round was not running. */
function livenessPackets({ support, nodes, links, time }: Frame): readonly Packet[] {
  const running = new Set(support?.sent);
  return [...running].flatMap((from) =>
    nodes.flatMap(({ id: to }): readonly Packet[] => {
      if (to <= from && running.has(to)) return [];
      const isLost = !running.has(to) || isBlocked(linkBetween(links, from, to));
      return [
        {
          id: `liveness ${from} ${to}`,
          from,
          to,
          type: 'liveness',
          term: 0,
          regions: [],
          status: isLost ? 'lost' : 'flying',
          sentAt: time,
          due: time,
        },
      ];
    }),
  );
}

/** Gives each item the first track on which its span is free. Items for which no track is left are dropped. */
export function onTracks<Item extends { readonly left: number; readonly right: number }>(
  items: readonly Item[],
  tracks: number,
): readonly (Item & { readonly track: number })[] {
  const placed: (Item & { readonly track: number })[] = [];
  for (const item of items) {
    let track = 0;
    while (placed.some((other) => other.track === track && other.left < item.right && item.left < other.right)) track += 1;
    if (track < tracks) placed.push({ ...item, track });
  }
  return placed;
}
