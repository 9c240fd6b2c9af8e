/** The parts of a node, with their names in its program. Those that the substep uses are amber. */

import type { ReactNode } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { useSetup } from '#ui/session-context.tsx';
import { letterWidth } from '#view/drawing';
import { INSIDE_WORDS } from '../text/index.ts';
import {
  type Contents,
  clipped,
  type InsideScene,
  labelWidth,
  type NamedPart,
  PART_NAMES,
  pairsLabel,
  programOf,
  titleBeside,
} from '../view/index.ts';
import { CoreBox } from './core-box.tsx';
import styles from './inside.module.css';
import { ReadyList } from './ready-list.tsx';

export function Stations({ scene, contents }: { readonly scene: InsideScene; readonly contents: Contents }): ReactNode {
  const { inside: words, marks } = useWords(INSIDE_WORDS);
  const { places, internals, isUp } = scene;
  const { server } = internals;
  const { etcd, stations } = words;
  const stored = (room: number) => {
    if (internals.loaded !== undefined) return words.compacted(internals.loaded);
    if (server === undefined)
      return internals.pairs.size === 0
        ? words.holds.pairs([])
        : pairsLabel(internals.pairs, Math.floor(room / letterWidth('code', places.fontSize)));
    const all = [etcd.revision(server.revision), etcd.watches(server.watches.length), etcd.leases(server.leases.length)].join(', ');
    return labelWidth(all, places.fontSize) <= room ? all : etcd.revision(server.revision);
  };
  const request = (room: number) => {
    const waiting = `${contents.request}, ${marks.readIndex(internals.readIndex)}`;
    return internals.readIndex > 0 && contents.request !== '' && labelWidth(waiting, places.fontSize) <= room ? waiting : contents.request;
  };
  const { api } = places.stations;
  const apiTitles = api.height < TWO_LINES ? [stations.api, words.briefApi, ''] : [stations.api];
  const apiTitle = titleBeside(apiTitles, contents.request, api.width - 16, places.fontSize);
  return (
    <>
      <g data-up={isUp} className={styles.stations}>
        <Part scene={scene} station="api" title={apiTitle} content={request} />
        <Part
          scene={scene}
          station="store"
          title={places.stations.store.width > 300 && !server ? stations.store : etcd.store}
          content={stored}
        />
        <Part scene={scene} station="core" title={stations.core} />
        <Part scene={scene} station="transport" title={stations.transport} />
      </g>
      {isUp && <CoreBox scene={scene} contents={contents} />}
      <Part scene={scene} station="loop" title={contents.loopTitle} />
      <ReadyList contents={contents} places={places} />
    </>
  );
}

interface PartProps {
  readonly scene: InsideScene;
  readonly station: NamedPart;
  readonly title: string;
  /** Returns what the part holds, for a width in pixels. */
  readonly content?: (room: number) => string;
}

/** The least height of a box whose content has a line of its own. */
const TWO_LINES = 36;

function Part({ scene: { places, lit }, station, title, content }: PartProps): ReactNode {
  const { x, y, width, height } = places.stations[station];
  const { fontSize, roomy } = places;
  const margin = roomy ? 12 : 4;
  const isOneLine = height < TWO_LINES;
  const beside = width - 2 * margin - labelWidth(title, fontSize) - 8;
  const room = isOneLine ? beside : width - 2 * margin;
  const held = clipped(content?.(room) ?? '', room, fontSize);
  const name = PART_NAMES[programOf(useSetup())][station];
  const top = y + (isOneLine ? height : places.heading) / 2;
  return (
    <g className={styles.station} data-lit={lit.includes(station)} fontSize={fontSize}>
      <rect x={x} y={y} width={width} height={height} rx="7" />
      <text className={styles.title} x={x + margin} y={top} dy="0.35em">
        {title}
      </text>
      {!(isOneLine && held !== '') && name.length * letterWidth('code', 12) <= beside && (
        <text className={styles.second} x={x + width - margin} y={top} dy="0.35em" textAnchor="end">
          {name}
        </text>
      )}
      <text
        x={isOneLine ? x + width - margin : x + margin}
        y={isOneLine ? top : y + height * 0.74}
        dy="0.35em"
        fontWeight="500"
        textAnchor={isOneLine ? 'end' : 'start'}
      >
        {held}
      </text>
    </g>
  );
}
