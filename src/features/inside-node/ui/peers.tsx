/** The other nodes at the edge, as they look on the stage, and messages between them and this one. */
import type { NodeId } from '#raft';
import type { NodeView } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { lookInside, NodeShape, pill, termStyle } from '#ui/kit/ring.ts';
import { useSession, useSetup } from '#ui/session-context.tsx';
import { messageKind, messageShape, roleWord, shownRole } from '#view/frame';
import { INSIDE_WORDS } from '../text/index.ts';
import { connectionLine, type InsideScene, labelWidth, type Travelling } from '../view/index.ts';
import { Loads } from './arrows.tsx';
import styles from './inside.module.css';
import parts from './parts.module.css';

/** A candidate's corners reach beyond its radius, so it is drawn smaller. */
const DIAMOND = 0.87;

export function Peers({ scene, turn }: { readonly scene: InsideScene; readonly turn: string }) {
  const session = useSession();
  const setup = useSetup();
  const { inside: words, screen } = useWords(INSIDE_WORDS);
  const { peers, places, more, travelling } = scene;
  const { transport } = places.stations;
  const room = (peers[0]?.at.x ?? 0) - places.radius - transport.x - transport.width;
  const last = peers.at(-1)?.at;
  return (
    <>
      {peers.map(({ node, at }) => {
        const role = shownRole(node, undefined);
        return (
          // biome-ignore lint/a11y/useSemanticElements: there is no button element in SVG.
          <g
            key={node.id}
            className={styles.peer}
            transform={`translate(${at.x} ${at.y})`}
            role="button"
            tabIndex={0}
            aria-label={words.enter(node.id, roleWord({ screen }, setup, node, role))}
            onClick={() => lookInside(session, node.id)}
            onKeyDown={(event) => {
              if (event.key !== 'Enter') return;
              event.stopPropagation();
              lookInside(session, node.id);
            }}
          >
            <NodeShape
              role={role}
              radius={places.radius * (role.endsWith('candidate') ? DIAMOND : 1)}
              term={node.term}
              paused={node.paused}
            />
            <PeerLabels node={node} scene={scene} />
          </g>
        );
      })}
      {more > 0 && last !== undefined && (
        <text
          className={styles.peerRole}
          x={last.x}
          y={last.y + places.radius + (places.hasRoles || places.peerTerm === 'below' ? 32 : 14)}
        >
          {words.more(more)}
        </text>
      )}
      <Cuts scene={scene} />
      <MissingStreams scene={scene} />
      {travelling.map((each) => (
        <Message key={each.flight.id} travelling={each} room={room} height={Math.max(14, Math.min(22, places.connectionGap))} />
      ))}
      <Loads scene={scene} turn={turn} />
    </>
  );
}

function PeerLabels({ node, scene }: { readonly node: NodeView; readonly scene: InsideScene }) {
  const { inside: words, screen } = useWords(INSIDE_WORDS);
  const setup = useSetup();
  const { radius, peerTerm, hasRoles } = scene.places;
  const role = shownRole(node, undefined);
  const isInside = peerTerm === 'inside';
  const term = radius >= 25 && !role.endsWith('candidate') && node.term < 10 ? words.term(node.term) : words.briefTerm(node.term);
  return (
    <>
      <text
        className={styles.peerId}
        data-inside-node={node.id}
        data-role={role}
        y={isInside ? -8 : 0}
        dy="0.36em"
        fontSize={radius < 15 ? 12 : 16}
      >
        {node.id}
      </text>
      {isInside && (
        <text className={`${styles.peerId} ${styles.peerTerm}`} data-role={role} y="13">
          {term}
        </text>
      )}
      {(hasRoles || peerTerm === 'below') && (
        <text className={styles.peerRole} y={radius + (hasRoles ? 17 : 12)}>
          {hasRoles ? roleWord({ screen }, setup, node, role) : term}
        </text>
      )}
    </>
  );
}

/** A cross over the connections to each peer that is cut off. A one-way cut has an arrow in the lost direction under it. */
function Cuts({ scene: { peers, cuts, places } }: { readonly scene: InsideScene }) {
  const {
    inside: { holds },
  } = useWords(INSIDE_WORDS);
  const { frame, radius, connectionGap } = places;
  const half = connectionGap / 2 + 2;
  return peers.map(({ node: { id }, at }) => {
    const links = cuts.filter(({ from, to }) => from === id || to === id);
    if (links.length === 0) return null;
    const x = (frame.x + frame.width + at.x - radius) / 2;
    const cross = `M-6 ${-half}L6 ${half}M6 ${-half}L-6 ${half}`;
    const arrow = links.length === 1 ? `M-6 ${half + 8}h12m-4 -4l4 4l-4 4` : '';
    return (
      <path key={id} className={parts.cut} d={cross + arrow} transform={`translate(${x} ${at.y}) scale(${links[0]?.to === id ? 1 : -1} 1)`}>
        <title>
          {holds.line(
            holds.cuts,
            links.map(({ from, to }) => `${from} → ${to}`),
          )}
        </title>
      </path>
    );
  });
}

/**
 * Above the stream to a peer, a crossed-out arrow for the direction in which it does not exist. A cut link has its own cross, and a
 * message on the opposite stream must not look crossed out.
 */
function MissingStreams({ scene: { peers, missingStreams, cuts, places, travelling } }: { readonly scene: InsideScene }) {
  const { holds } = useWords(INSIDE_WORDS).inside;
  return peers.map(({ node: { id }, at }) => {
    const concerns = ({ from, to }: { readonly from: NodeId; readonly to: NodeId }): boolean => from === id || to === id;
    const missing = missingStreams.filter(concerns);
    const isInUse = travelling.some(({ peer, connection }) => peer === id && connection === 'stream');
    if (missing.length === 0 || cuts.some(concerns) || isInUse) return null;
    const [start, end] = connectionLine(places, at, 'stream');
    const size = places.roomy ? 8 : 5;
    const cross = `M${-size} ${-size}L${size} ${size}M${size} ${-size}L${-size} ${size}`;
    const arrow = missing.length === 1 ? `M${-size} ${-size - 6}h${2 * size}m-4 -4l4 4l-4 4` : '';
    const transform = `translate(${Math.max(start.x + size, end.x - size - 12)} ${start.y}) scale(${missing[0]?.to === id ? 1 : -1} 1)`;
    return (
      <path key={id} className={parts.cut} d={cross + arrow} transform={transform}>
        <title>
          {holds.line(
            holds.noStream,
            missing.map(({ from, to }) => `${from} → ${to}`),
          )}
        </title>
      </path>
    );
  });
}

interface MessageProps {
  readonly travelling: Travelling;
  /** Pixels between the transport and the peers. A label that would cover them is left out. */
  readonly room: number;
  readonly height: number;
}

function Message({ travelling: { flight, peer, at }, room, height }: MessageProps) {
  const { type, reject } = flight.message;
  const cross = reject ? ' ✗' : '';
  const said = [type + cross, type.replace('Msg', '') + cross].find((label) => labelWidth(label) + 22 <= room) ?? cross;
  const width = labelWidth(said) + 14;
  const pastNotch = messageShape(type) === 'reply' ? 2 : 0;
  return (
    <g
      className={`${styles.message} ${styles.messageColor}`}
      data-kind={messageKind(flight.message.type)}
      style={termStyle(flight.message.term)}
      transform={`translate(${at.x} ${at.y})`}
    >
      <title>{type}</title>
      <path
        d={pill(width, said === '' ? 14 : height, messageShape(type))}
        transform={flight.message.from === peer ? 'scale(-1 1)' : undefined}
      />
      <text x={flight.message.from === peer ? -pastNotch : pastNotch} dy="0.35em">
        {said}
      </text>
    </g>
  );
}
