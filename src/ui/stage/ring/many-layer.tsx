/**
 * What stands between the nodes of a large cluster: with up to 31 nodes a line from the middle to each, with the number of messages on it;
 * with more one band for all messages between the middle and a group. And the words of every group.
 */
import type { ReactNode } from 'react';
import type { Frame } from '#sim';
import type { Point, StageLayout } from '#view/stage';
import { curvePath, extentOf, hubOf, linkLine, placeOf } from '#view/stage';
import { useText } from '../../session-context.tsx';
import type { Annotated } from './labels/use-annotations.ts';
import type { FrameLabels } from './labels/use-frame-labels.ts';
import styles from './many-layer.module.css';

interface ManyLayerProps {
  readonly frame: Frame;
  readonly layout: StageLayout;
  readonly labels: FrameLabels;
  readonly selected: { readonly from: number; readonly to: number } | undefined;
  readonly onSelect: (a: number, b: number) => void;
}

export function ManyLayer(props: ManyLayerProps) {
  const { layout, labels } = props;
  return (
    <g>
      {layout.level === 'field' && <Ground layout={layout} />}
      <Lagging layout={layout} />
      {layout.level === 'arc' && <Spokes {...props} />}
      <Bundles bundles={labels.bundles} />
    </g>
  );
}

/** Joins the running nodes that share a band of messages. */
function Ground({ layout }: Pick<ManyLayerProps, 'layout'>): ReactNode {
  const running = layout.sectors.filter((sector) => sector.class !== 'down');
  const d = running.flatMap(({ outlines }) => outlines.map(pathOf)).join('');
  return <path className={styles.ground} d={d} strokeWidth={running[0]?.thickness} />;
}

/** Shades the followers that are far behind, which otherwise look like the rest. */
function Lagging({ layout }: Pick<ManyLayerProps, 'layout'>): ReactNode {
  const ids = layout.sectors.flatMap((sector) => (sector.class === 'behind' || sector.class === 'silent' ? sector.nodes : []));
  return ids.map((id) => {
    const { x, y } = placeOf(layout, id);
    return <circle key={id} className={styles.lagging} cx={x} cy={y} r={extentOf(layout, id) + 3} />;
  });
}

function pathOf(points: readonly Point[]): string {
  return `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`;
}

function Spokes({ frame, layout, selected, onSelect }: ManyLayerProps) {
  const hub = hubOf(frame);
  if (hub === 0) return null;
  const cut = new Set(frame.links.filter((link) => link.cut).flatMap(({ from, to }) => (from === hub ? [to] : to === hub ? [from] : [])));
  return frame.nodes.map(({ id }) => {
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
        <path className={styles.target} d={d} />
      </g>
    );
  });
}

function Bundles({ bundles }: Pick<FrameLabels, 'bundles'>) {
  const { many } = useText().stage;
  return bundles.map(({ key, curve, count, width, reply, isLost }) => (
    // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a part of a picture is not interactive.
    <g key={key} className={styles.bundle} data-reply={reply} role="img" aria-label={many.bundle(count)} data-mark={`bundle ${count}`}>
      <path d={curvePath(curve)} strokeWidth={width} />
      {isLost && <path className={styles.cross} d={`${pathOf([curve.to])}m-6-6 12 12m0-12-12 12`} />}
    </g>
  ));
}

interface ManyLabelsProps {
  readonly layout: StageLayout;
  readonly annotated: Annotated;
  readonly labels: FrameLabels;
}

/** The words of each sector and the message counts, in front of the lines and bands. */
export function ManyLabels({ layout, annotated: { sectors, places }, labels: { counts, bundles } }: ManyLabelsProps) {
  const numbers = [
    ...[...counts].map(([key, { count, ...at }]) => ({ key, count, at })),
    ...bundles.flatMap(({ key, count, label }) => (label === undefined ? [] : [{ key, count, at: label }])),
  ];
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
      {numbers.map(({ key, count, at }) => (
        <text key={key} className={styles.count} x={at.x} y={at.y} dy="0.36em" data-mark={`bundle ${count}`}>
          {count}
        </text>
      ))}
    </g>
  );
}
