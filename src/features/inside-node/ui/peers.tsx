/** The other nodes at the edge, as they look on the stage, and messages between them and this one. */
import { useWords } from '#ui/feature-text.ts';
import { lookInside, NodeShape, pill } from '#ui/kit/ring.ts';
import { useSession } from '#ui/session-context.tsx';
import { messageKind, messageShape, roleOf } from '#view/frame';
import { INSIDE_WORDS } from '../text/index.ts';
import { type InsideScene, labelWidth, type Travelling } from '../view/index.ts';
import styles from './inside.module.css';
import { Loads } from './ways.tsx';

export function Peers({ scene, turn }: { readonly scene: InsideScene; readonly turn: string }) {
  const session = useSession();
  const { inside: words, screen } = useWords(INSIDE_WORDS);
  const { peers, places, more, travelling } = scene;
  const { transport } = places.stations;
  const room = (peers[0]?.at.x ?? 0) - places.radius - transport.x - transport.width;
  const last = peers.at(-1)?.at;
  return (
    <>
      {peers.map(({ node, at }) => {
        const role = roleOf(node);
        return (
          // biome-ignore lint/a11y/useSemanticElements: there is no button element in SVG.
          <g
            key={node.id}
            className={styles.peer}
            transform={`translate(${at.x} ${at.y})`}
            role="button"
            tabIndex={0}
            aria-label={words.enter(node.id, screen.role[role])}
            onClick={() => lookInside(session, node.id)}
            onKeyDown={(event) => {
              if (event.key !== 'Enter') return;
              event.stopPropagation();
              lookInside(session, node.id);
            }}
          >
            <NodeShape role={role} radius={places.radius} paused={node.paused} />
            <text className={styles.peerId} data-inside-node={node.id} data-role={role} dy="0.36em" fontSize={places.radius < 15 ? 12 : 16}>
              {node.id}
            </text>
            {places.hasRoles && (
              <text className={styles.peerRole} y={places.radius + 17}>
                {screen.role[role]}
              </text>
            )}
          </g>
        );
      })}
      {more > 0 && last !== undefined && (
        <text className={styles.peerRole} x={last.x} y={last.y + places.radius + (places.hasRoles ? 32 : 14)}>
          {words.more(more)}
        </text>
      )}
      {travelling.map((each) => (
        <Message key={each.flight.id} travelling={each} room={room} height={Math.max(14, Math.min(22, places.connectionGap))} />
      ))}
      <Loads scene={scene} turn={turn} />
    </>
  );
}

interface MessageProps {
  readonly travelling: Travelling;
  /** Pixels between the transport and the peers. A label that would cover them is left out. */
  readonly room: number;
  readonly height: number;
}

function Message({ travelling: { flight, at }, room, height }: MessageProps) {
  const { type, reject } = flight.message;
  const cross = reject ? ' ✗' : '';
  const said = [type + cross, type.replace('Msg', '') + cross].find((label) => labelWidth(label) + 22 <= room) ?? cross;
  const width = labelWidth(said) + 14;
  return (
    <g
      className={`${styles.message} ${styles.messageColor}`}
      data-kind={messageKind(flight.message.type)}
      style={{ transform: `translate(${at.x}px, ${at.y}px)` }}
    >
      <title>{type}</title>
      <path d={pill(width, said === '' ? 14 : height, messageShape(flight.message.type))} />
      <text dy="0.35em">{said}</text>
    </g>
  );
}
