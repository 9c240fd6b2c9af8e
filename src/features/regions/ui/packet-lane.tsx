/** The packets under the columns. Each travels along an arrow from its sender to its receiver, and lists its regions. */

import type { CSSProperties } from 'react';
import type { NodeId } from '#raft';
import type { Flight, Frame } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { useCauseFlight } from '#ui/kit/run.ts';
import { useSession, useSessionState, useSetup, useShownTime } from '#ui/session-context.tsx';
import { averageWidth } from '#view/drawing';
import { termColour } from '#view/frame';
import { pointsAt, type Scene } from '#view/step';
import { REGIONS_WORDS } from '../text/index.ts';
import { type GridLayout, isRoutine, type NodeColumn, onTracks, type Packet, packetsAt, packetTitle } from '../view/index.ts';
import styles from './regions-view.module.css';

/** Regions that a packet lists before it counts the rest. */
const LISTED_REGIONS = 4;
/** The most packets that are considered for the tracks. */
const MAX_PACKETS = 24;
/** Pixels between the vertical lines of two tracks. */
const STAGGER = 9;

interface LaneProps {
  readonly frame: Frame;
  readonly columns: readonly NodeColumn[];
  readonly layout: GridLayout;
  readonly packets: readonly Packet[];
  /** A scene that is not about messages only counts the routine packets. */
  readonly scene: Scene | undefined;
}

/** A scene about messages adds the packets of the last heartbeat interval to those under way. */
export function usePackets(frame: Frame, scene: Scene | undefined): readonly Packet[] {
  const session = useSession();
  const shown = useSessionState((state) => state.region);
  const { tick, heartbeatTick } = useSetup();
  return packetsAt((number) => session.frame(number), frame, shown, pointsAt(scene, 'messages') ? tick * heartbeatTick : 0);
}

export function PacketLane({ frame, packets, columns, layout, scene }: LaneProps) {
  const text = useWords(REGIONS_WORDS);
  const { overview: words, regions: names } = text;
  const now = useShownTime(frame);
  const { track: height, tracks, packetFont: font } = layout;
  const centerOf = (id: NodeId): number => layout.label + (columns.findIndex(({ node }) => node === id) + 0.5) * layout.column;
  const drawn = scene === undefined || pointsAt(scene, 'messages') ? packets : packets.filter((packet) => !isRoutine(packet));
  const candidates = drawn.slice(0, MAX_PACKETS).map((packet) => {
    const { regions } = packet;
    const title = packetTitle(packet, text);
    const rest = regions.length - LISTED_REGIONS;
    const chips = [...regions.slice(0, LISTED_REGIONS).map(names.short), ...(rest > 0 ? [`+${rest}`] : [])];
    const width = font * (1 + averageWidth(title, 1) + chips.reduce((sum, chip) => sum + averageWidth(chip, 1) + 0.8, 0));
    const [from, to] = [centerOf(packet.from), centerOf(packet.to)];
    const travel = Math.max(0, Math.abs(to - from) - width - 2 * STAGGER * (tracks + 1));
    const center = (from + to) / 2 + Math.sign(to - from) * travel * (progressOf(packet, now) - 0.5);
    const x = Math.max(0, Math.min(layout.width - width, center - width / 2));
    return { packet, title, chips, width, from, to, x, left: Math.min(from, to, x), right: Math.max(from, to, x + width) };
  });
  const placed = onTracks(candidates, tracks);
  const hidden = packets.filter((each) => each.status !== 'delivered' && placed.every(({ packet }) => packet !== each)).length;
  const cause = useCauseFlight();
  const hasRoomToCount = placed.every(({ left, track }) => track > 0 || left >= layout.label);
  return (
    <div className={styles.lane} style={{ height: layout.lane, fontSize: font }}>
      <svg width={layout.width} height={layout.lane} aria-hidden="true">
        {placed.map(({ packet, from, to, track }) => {
          const inset = Math.sign(to - from) * STAGGER * (tracks - track - 0.4);
          return (
            <g key={packet.id} style={toneOf(packet, cause)} data-status={packet.status}>
              <path d={`M${from + inset} 0V${layout.lane - (tracks - track - 0.5) * height}H${to - inset}V6`} fill="none" />
              {packet.status === 'lost' ? (
                <path d={`M${to - inset - 4} 1l8 8m0-8l-8 8`} />
              ) : (
                <path d={`M${to - inset} 0l-5 9h10Z`} stroke="none" />
              )}
            </g>
          );
        })}
      </svg>
      {placed.map(({ packet, title, chips, width, x, track }) => (
        <p
          key={packet.id}
          className={styles.packet}
          style={{ ...toneOf(packet, cause), left: x, bottom: (tracks - track - 1) * height + 1, width, height: height - 3 }}
          title={words.packet(packet.from, packet.to, packet.regions.map(names.short).join(', ') || title)}
          data-packet={packet.status}
        >
          {title}
          {chips.map((chip) => (
            <b key={chip}>{chip}</b>
          ))}
        </p>
      ))}
      {hidden > 0 && hasRoomToCount && (
        <p className={styles.more}>{layout.isNarrow && placed.length > 0 ? `+${hidden}` : words.morePackets(hidden)}</p>
      )}
    </div>
  );
}

function progressOf({ status, sentAt, due }: Packet, now: number): number {
  if (status === 'held' || status === 'lost' || due === sentAt) return 0.5;
  return status === 'flying' ? Math.max(0, Math.min(1, (now - sentAt) / (due - sentAt))) : 1;
}

/** The packet that caused the step is amber, and the others have the colour of their term. */
function toneOf({ from, to, term, status }: Packet, cause: Flight | undefined): CSSProperties {
  const hasFailed = status === 'lost' || status === 'ignored' || status === 'rejected';
  const isCause = status === 'delivered' && from === cause?.message.from && to === cause.message.to;
  const colour = hasFailed ? 'violation' : isCause ? 'subject' : termColour(term);
  return { '--tone': `var(--${colour})` } as CSSProperties;
}
