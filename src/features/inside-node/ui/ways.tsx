/** All lines between the parts, and the way of the step shown, with what goes along it. */
import { useEffect, useRef } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { INSIDE_WORDS } from '../text/index.ts';
import { channelLabels, channelsOf, curve, type InsideScene, middleOf } from '../view/index.ts';
import { loadOf } from '../view/load.ts';
import styles from './inside.module.css';

export function Ways({ scene, turn }: { readonly scene: InsideScene; readonly turn: string }) {
  const { channels: meanings } = useWords(INSIDE_WORDS).inside.source;
  const { places, ways, peers } = scene;
  const { transport, loop } = places.stations;
  const out = `M${transport.x + transport.width} ${middleOf(loop).y}`;
  return (
    <>
      <g className={styles.channels}>
        {channelsOf(places).map((path) => (
          <path key={path} d={path} />
        ))}
        {peers.map(({ node, at }) => (
          <path key={node.id} d={out + curve(at, places, false)} />
        ))}
      </g>
      {channelLabels(places).map(({ channels, text, x, y }) => (
        <g key={text}>
          <title>{channels.map((name) => `${name}: ${meanings[name]}`).join('\n')}</title>
          <text className={styles.second} x={x} y={y} dy="0.32em">
            {text}
          </text>
        </g>
      ))}
      {ways.map(({ path }) => (
        <path key={`${turn} ${path}`} className={styles.way} d={path} markerEnd="url(#inside-end)" />
      ))}
    </>
  );
}

/** Milliseconds on the way. */
const LASTS = 620;
/** The straight pieces by which a load follows its way. */
const SAMPLES = 24;

/** What goes along the ways of a step; it stands above the parts, and is gone when it has come. */
export function Loads({ scene, turn }: { readonly scene: InsideScene; readonly turn: string }) {
  const text = useWords(INSIDE_WORDS);
  const { step, ways } = scene;
  const load = step === undefined ? '' : loadOf(step, text);
  if (load === '' || matchMedia('(prefers-reduced-motion: reduce)').matches) return null;
  return ways
    .filter(({ peer }) => peer === 0 || step?.kind === 'arrive')
    .map(({ path }) => <Load key={`${turn} ${path}`} path={path} text={load} />);
}

function Load({ path, text }: { readonly path: string; readonly text: string }) {
  const line = useRef<SVGPathElement>(null);
  const mark = useRef<SVGGElement>(null);
  useEffect(() => {
    const length = line.current?.getTotalLength() ?? 0;
    const keyframes = Array.from({ length: SAMPLES + 1 }, (_, i) => {
      const point = line.current?.getPointAtLength((length * i) / SAMPLES);
      return { transform: `translate(${point?.x ?? 0}px, ${point?.y ?? 0}px)`, opacity: 1 };
    });
    const animation = mark.current?.animate(keyframes, { duration: LASTS, easing: 'ease-in-out' });
    return () => animation?.cancel();
  }, []);
  const width = 14 + text.length * 7.4;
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
