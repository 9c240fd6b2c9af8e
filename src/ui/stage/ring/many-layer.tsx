/** The spokes from the middle of a large cluster to its other nodes, and the words of each sector. */

import { memo, type ReactNode } from 'react';
import type { NodeId } from '#raft';
import type { Frame } from '#sim';
import type { StageLayout } from '#view/stage';
import { extentOf, linkLine, placeOf } from '#view/stage';
import type { Annotated } from './labels/use-annotations.ts';
import styles from './many-layer.module.css';

interface ManyLayerProps {
  /** The node in the middle; 0 if there is none. */
  readonly hub: NodeId;
  readonly links: Frame['links'];
  readonly layout: StageLayout;
  readonly selected: { readonly from: number; readonly to: number } | undefined;
  readonly onSelect: (a: number, b: number) => void;
}

/** Few events change its properties, so playback seldom renders it. */
export const ManyLayer = memo(function ManyLayer(props: ManyLayerProps): ReactNode {
  return (
    <g>
      <Lagging layout={props.layout} />
      <Spokes {...props} />
    </g>
  );
});

/** Shades the followers that are far behind, which otherwise look like the rest. */
function Lagging({ layout }: Pick<ManyLayerProps, 'layout'>): ReactNode {
  const ids = layout.sectors.flatMap((sector) => (sector.class === 'behind' || sector.class === 'silent' ? sector.nodes : []));
  return ids.map((id) => {
    const { x, y } = placeOf(layout, id);
    return <circle key={id} className={styles.lagging} cx={x} cy={y} r={extentOf(layout, id) + 3} />;
  });
}

function Spokes({ hub, links, layout, selected, onSelect }: ManyLayerProps) {
  if (hub === 0) return null;
  const cut = new Set(links.filter((link) => link.cut).flatMap(({ from, to }) => (from === hub ? [to] : to === hub ? [from] : [])));
  // The targets of denser spokes would cover the ground, on which the user draws partitions.
  const hasTargets = layout.detail === 'small';
  return layout.places.map((_, i) => {
    const id = i + 1;
    if (id === hub) return null;
    const isBehindWall = layout.sectors.some(({ side, nodes }) => side > 0 && nodes.includes(id));
    const { from, to } = linkLine(layout, hub, id);
    const d = `M${from.x.toFixed(1)} ${from.y.toFixed(1)}L${to.x.toFixed(1)} ${to.y.toFixed(1)}`;
    const chosen = selected !== undefined && [selected.from, selected.to].every((each) => each === hub || each === id);
    return (
      // biome-ignore lint/a11y/noStaticElementInteractions: the keyboard's way to a link is the list of links in a node's details.
      <g
        key={id}
        className={styles.spoke}
        data-cut={cut.has(id)}
        data-idle={isBehindWall}
        data-selected={chosen}
        onClick={() => onSelect(hub, id)}
      >
        <path className={styles.line} d={d} />
        {hasTargets && <path className={styles.target} d={d} />}
      </g>
    );
  });
}

interface ManyLabelsProps {
  readonly layout: StageLayout;
  readonly annotated: Annotated;
}

/** The words of each sector, in front of the spokes. */
export function ManyLabels({ layout, annotated: { sectors, places } }: ManyLabelsProps) {
  return (
    <g>
      {layout.sectors.map(({ side, class: name }, i) => {
        const place = places.sectors[i];
        return (
          place && (
            <text
              key={`${side}-${name}`}
              className={styles.sector}
              x={place.x}
              y={place.y}
              dy="0.36em"
              data-class={name}
              data-mark={`sector ${i}`}
            >
              {sectors[i]?.[place.wording]}
            </text>
          )
        );
      })}
    </g>
  );
}
