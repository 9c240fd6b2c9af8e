/** A joint configuration: a dashed outline around each old voter, a solid one around each new voter, and a label for each set. */
import type { StageLayout, VoterSet } from '#view/stage';
import { extentOf, OUTLINE_PADDING, PLATE_HEIGHT } from '#view/stage';
import { useText } from '../../../session-context.tsx';
import { circlePath } from '../overlay/paint.ts';
import styles from './joint-layer.module.css';
import type { Annotated } from './use-annotations.ts';

export function JointOutlines({ layout, annotated }: { readonly layout: StageLayout; readonly annotated: Annotated }) {
  const { ring } = useText();
  return annotated.voterSets.map((set) => (
    // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a part of a picture is not interactive.
    <path
      key={set.name}
      className={styles.outline}
      d={outlinesOf(layout, set)}
      role="img"
      aria-label={ring.voters[set.name].long(set.voters)}
      data-voters={set.name}
      data-tip={ring.voters[set.name].tip(set.voters)}
    />
  ));
}

function outlinesOf(layout: StageLayout, { name, voters }: VoterSet): string {
  const outlines = layout.places.map(({ x, y }, i) => circlePath(extentOf(layout, i + 1) + OUTLINE_PADDING[name], x, y));
  return voters.map((id) => outlines[id - 1]).join('');
}

export function JointLabels({ annotated: { voterSets, voters, places } }: { readonly annotated: Annotated }) {
  const { ring } = useText();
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
