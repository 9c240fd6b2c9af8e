/** A joint configuration: an outline around the old voters and one around the new, each with its label. */
import type { StageLayout } from '#view/stage';
import { loopPath, outlineOf, PLATE_HEIGHT } from '#view/stage';
import { useFirstPageText } from '../../session-context.tsx';
import styles from './joint-layer.module.css';
import type { Annotated } from './use-annotations.ts';

export function JointOutlines({ layout, annotated }: { readonly layout: StageLayout; readonly annotated: Annotated }) {
  const { ring } = useFirstPageText();
  return annotated.voterSets.map((set) => (
    // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a part of a picture is not interactive.
    <path
      key={set.name}
      className={styles.outline}
      d={outlineOf(layout, set).map(loopPath).join('')}
      role="img"
      aria-label={ring.voters[set.name].long(set.voters)}
      data-voters={set.name}
      data-tip={ring.voters[set.name].tip(set.voters)}
    />
  ));
}

export function JointLabels({ annotated: { voterSets, voters, places } }: { readonly annotated: Annotated }) {
  const { ring } = useFirstPageText();
  return voterSets.map(({ name, voters: ids }, i) => {
    const place = places.voters[i];
    if (place === undefined) return null;
    return (
      <g key={name} transform={`translate(${place.x} ${place.y})`} data-tip={ring.voters[name].tip(ids)}>
        <rect
          className={styles.plate}
          x={1 - place.width / 2}
          y={1 - PLATE_HEIGHT / 2}
          width={place.width - 2}
          height={PLATE_HEIGHT - 2}
          rx={5}
          data-voters={name}
        />
        <text className={styles.words} dy="0.36em">
          {voters[i]?.[place.wording]}
        </text>
      </g>
    );
  });
}
