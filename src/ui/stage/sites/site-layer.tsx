/** Draws the area of each site, its name, which opens its menu, and the round trips between the sites. */
import { memo, type ReactNode } from 'react';
import type { DrawnSites } from '#view/sites';
import { type Annotations, type Area, extentOf, placeOf, type StageLayout } from '#view/stage';
import { useText } from '../../session-context.tsx';
import styles from './site-layer.module.css';

export { drawnSites, placeSites } from '#view/sites';

/** Returns the pixels that an area adds to the width of its nodes. In rows and bands, the nodes of two sites stand close together. */
function marginOf({ rows, bands, terse }: StageLayout): number {
  if (rows !== undefined) return -2;
  return bands.length > 1 ? 0 : terse ? 10 : 18;
}

/** An area is a thick line through the site's nodes, so it never covers a node of another site. */
export const SiteAreas = memo(function SiteAreas({
  layout,
  drawn,
}: {
  readonly layout: StageLayout;
  readonly drawn: DrawnSites;
}): ReactNode {
  return drawn.parts.map(({ name, nodes }) => {
    const points = [...nodes, ...nodes.slice(-1)].map((id) => placeOf(layout, id));
    const path = `M${points.map(({ x, y }) => `${x} ${y}`).join('L')}`;
    const width = 2 * extentOf(layout, nodes[0] ?? 0) + marginOf(layout);
    return (
      <g key={nodes[0]} className={styles.area} data-site-area={name}>
        <path d={path} strokeWidth={width + 2} />
        <path d={path} strokeWidth={width} />
      </g>
    );
  });
});

interface SiteLabelsProps {
  readonly drawn: DrawnSites;
  readonly places: NonNullable<Annotations['sites']>;
}

/** `StageMenus` opens the menu of a name. */
export const SiteLabels = memo(function SiteLabels({ drawn: { parts, trips }, places }: SiteLabelsProps): ReactNode {
  const { sites: words } = useText();
  return (
    <>
      {trips.map(({ ends: [one, other], words: time }, i) => {
        const area = places.trips[i];
        return (
          area && (
            <g key={`${one.nodes} ${other.nodes}`} className={styles.trip} data-round-trip={`${one.name} ${other.name}`}>
              <title>{words.roundTrip(one.name, other.name)}</title>
              <Plate area={area} words={time} />
            </g>
          )
        );
      })}
      {parts.map(({ name, nodes }, i) => {
        const area = places.names[i];
        return (
          area && (
            // biome-ignore lint/a11y/useSemanticElements: part of a picture.
            <g
              key={nodes[0]}
              className={styles.name}
              role="button"
              tabIndex={0}
              aria-haspopup="menu"
              aria-label={words.site(name)}
              data-site={name}
            >
              <rect className={styles.target} x={area.x - area.width / 2} y={area.y - TARGET / 2} width={area.width} height={TARGET} />
              <Plate area={area} words={area.words} shift={area.hasArrow ? -2.5 : 0} />
              {area.hasArrow && <path d={`M${area.x + area.width / 2 - 12} ${area.y - 2}l3.5 3.5 3.5-3.5`} data-paper="no" />}
            </g>
          )
        );
      })}
    </>
  );
});

/** The height within which a press counts for a name. */
const TARGET = 28;

interface PlateProps {
  readonly area: Area;
  readonly words: string;
  readonly shift?: number;
}

function Plate({ area: { x, y, width, height }, words, shift = 0 }: PlateProps): ReactNode {
  return (
    <>
      <rect className={styles.plate} x={x - width / 2} y={y - height / 2} width={width} height={height} rx={5} />
      <text x={x + shift} y={y} dy="0.35em">
        {words}
      </text>
    </>
  );
}
