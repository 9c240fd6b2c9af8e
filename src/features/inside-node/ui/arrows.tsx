/** Draws the lines between a node's parts, the arrows of the shown substep, and the labels that travel along those arrows. */

import { useEffect, useRef } from 'react';
import { cssOffset } from '#ui/controls/screen-matrix.ts';
import { useWords } from '#ui/feature-text.ts';
import { letterWidth } from '#view/drawing';
import { INSIDE_WORDS } from '../text/index.ts';
import { type Contents, channelArrows, connectionLine, fixedArrows, type InsideScene, logArrowPoints, rounded } from '../view/index.ts';
import { loadOf } from '../view/load.ts';
import { ChannelLine } from './channel-line.tsx';
import styles from './inside.module.css';
import parts from './parts.module.css';

interface ArrowsProps {
  readonly scene: InsideScene;
  readonly contents: Contents;
}

export function Arrows({ scene, contents }: ArrowsProps) {
  const { second } = useWords(INSIDE_WORDS).inside;
  const { places, arrows } = scene;
  const toDisk = logArrowPoints(places, 'disk', scene.filledTo);
  const { disk } = places.stations;
  const labelX = Math.max(scene.filledTo, toDisk.at(-2)?.x ?? 0) + 6;
  return (
    <>
      <g className={parts.channel}>
        {Object.entries(fixedArrows(places)).map(([name, points]) => (
          <path
            key={name}
            d={rounded(points)}
            markerEnd={scene.arrows.some(({ path }) => path === rounded(points.toReversed())) ? undefined : 'url(#inside-quiet)'}
          />
        ))}
      </g>
      {channelArrows(places, contents.program, contents.channels).map((arrow) => (
        <ChannelLine key={arrow.name} arrow={arrow} contents={contents} places={places} />
      ))}
      <Connections scene={scene} />
      {scene.step?.kind !== 'write' && contents.rows.some(({ status }) => status === 'syncing') && (
        <g className={parts.fsync}>
          <path d={rounded(toDisk)} markerEnd="url(#inside-fsync)" />
          <text className={styles.second} x={Math.min(labelX, disk.x + disk.width - 38)} y={disk.y + disk.height / 2} dy="0.32em">
            {second.sync}
          </text>
        </g>
      )}
      {arrows.map(({ path }) => (
        <path key={path} className={styles.arrow} d={path} markerEnd="url(#inside-lit)" />
      ))}
    </>
  );
}

/** The least distance between two connections at which each has its name. Otherwise only the outermost two do. */
const NAMED_GAP = 14;

function Connections({ scene: { places, peers, connections, travelling } }: { readonly scene: InsideScene }) {
  const { channels: meanings } = useWords(INSIDE_WORDS).inside.source;
  return peers.flatMap(({ node, at }, i) =>
    connections.map((name) => {
      const line = connectionLine(places, at, name);
      const message = travelling.find(({ peer, connection }) => peer === node.id && connection === name)?.flight.message;
      const isNamed = places.connectionGap >= NAMED_GAP || i === (name === 'stream' ? 0 : peers.length - 1);
      return (
        <g key={`${node.id} ${name}`} className={parts.channel} data-channel={name} data-lit={message !== undefined}>
          <title>{meanings[name]}</title>
          <path d={rounded(message?.from === node.id ? line.toReversed() : line)} markerEnd={message && 'url(#inside-lit)'} />
          {isNamed && (
            <text x={line[0].x - 5} y={line[0].y} dy="0.32em" textAnchor="end">
              {name}
            </text>
          )}
        </g>
      );
    }),
  );
}

/** The time that a label takes to travel along its arrow, in milliseconds. */
const TRAVEL_MILLIS = 620;
/** The number of straight segments with which the animation approximates an arrow. */
const SAMPLES = 24;

/**
 * Animates a label that names the substep's payload along each arrow inside the node. The label disappears on arrival, and a new `turn`
 * restarts it.
 */
export function Loads({ scene, turn }: { readonly scene: InsideScene; readonly turn: string }) {
  const text = useWords(INSIDE_WORDS);
  const { step, arrows } = scene;
  const load = step === undefined ? '' : loadOf(step, text, scene.internals.unstableSnapshot > 0);
  if (load === '' || matchMedia('(prefers-reduced-motion: reduce)').matches) return null;
  return arrows.filter(({ peer }) => peer === 0).map(({ path }) => <Load key={`${turn} ${path}`} path={path} text={load} />);
}

function Load({ path, text }: { readonly path: string; readonly text: string }) {
  const line = useRef<SVGPathElement>(null);
  const mark = useRef<SVGGElement>(null);
  useEffect(() => {
    const svg = mark.current?.ownerSVGElement;
    if (!svg) return undefined;
    const view = svg.hasAttribute('viewBox') ? svg.viewBox.baseVal : { width: svg.clientWidth, height: svg.clientHeight };
    const length = line.current?.getTotalLength() ?? 0;
    const keyframes = Array.from({ length: SAMPLES + 1 }, (_, i) => {
      const point = line.current?.getPointAtLength((length * i) / SAMPLES);
      return { translate: cssOffset(point?.x ?? 0, point?.y ?? 0, view), opacity: 1 };
    });
    const animation = mark.current?.animate(keyframes, { duration: TRAVEL_MILLIS, easing: 'ease-in-out' });
    return () => animation?.cancel();
  }, []);
  const width = 14 + text.length * letterWidth('label', 12);
  return (
    <>
      <path ref={line} d={path} fill="none" />
      <g ref={mark} className={styles.load} opacity="0">
        <rect x={-width / 2} y="-11" width={width} height="22" rx="11" />
        <text dy="0.35em">{text}</text>
      </g>
    </>
  );
}
