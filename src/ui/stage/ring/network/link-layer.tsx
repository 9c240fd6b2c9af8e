/**
 * The links. An idle one is drawn only while it or its node is chosen. One with a fault is always drawn, with signs
 * for what was done to it: scissors, a pause, a clock, dice, crossing arrows, a funnel. Clicking selects it.
 * One stop of the Tab key; arrows walk from link to link.
 */

import type { KeyboardEvent } from 'react';
import { memo, useCallback, useMemo, useState } from 'react';
import type { Frame } from '#sim';
import type { LinkManner, LinkSign } from '#view/network';
import { isAcrossPartition, linkSigns } from '#view/network';
import type { Area, LinkCurve, LinkPair, StageLayout } from '#view/stage';
import { curvePath, curvePoint, DISC, linkCurve, linkLine, linkPairs } from '#view/stage';
import { wasPointedAt } from '../../../controls/pointed-mark.ts';
import { useSetup, useText } from '../../../session-context.tsx';
import { useStageScene } from '../../../state/stage-scene.ts';
import { useDrawnLinks } from './drawn-links.ts';
import styles from './link-layer.module.css';
import { type NetworkIconName, networkIconPath } from './network-icon.tsx';

interface LinkLayerProps {
  readonly count: number;
  readonly links: Frame['links'];
  /** Where each link's signs are, by `a-b`. */
  readonly signPlaces: ReadonlyMap<string, Area>;
  readonly layout: StageLayout;
  readonly selected: { readonly from: number; readonly to: number } | undefined;
  /** 0 for none. */
  readonly selectedNode: number;
  readonly onSelect: (a: number, b: number) => void;
}

const WALK: Record<string, number> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

export const LinkLayer = memo(function LinkLayer(props: LinkLayerProps) {
  const { count, signPlaces, layout, selected, selectedNode, onSelect } = props;
  const links = useDrawnLinks(props);
  const setup = useSetup();
  const pairs = useMemo(() => linkPairs(count, links), [count, links]);
  const [tabStop, setTabStop] = useState(0);
  const walk = useCallback(
    (event: KeyboardEvent) => {
      const step = wasPointedAt(event.currentTarget) ? undefined : WALK[event.key];
      if (step === undefined) return;
      event.preventDefault();
      const next = (Math.min(tabStop, pairs.length - 1) + step + pairs.length) % pairs.length;
      setTabStop(next);
      const { a, b } = pairs[next] ?? { a: 0, b: 0 };
      event.currentTarget.closest('svg')?.querySelector<SVGGElement>(`[data-link="${a}-${b}"]`)?.focus();
    },
    [pairs, tabStop],
  );
  return (
    <g>
      {pairs.map((pair, i) => (
        <LinkMark
          key={`${pair.a}-${pair.b}`}
          pair={pair}
          links={links}
          setup={setup}
          signPlace={signPlaces.get(`${pair.a}-${pair.b}`)}
          layout={layout}
          selected={selected !== undefined && matches(pair, selected)}
          isOfSelectedNode={pair.a === selectedNode || pair.b === selectedNode}
          tabStop={i === Math.min(tabStop, pairs.length - 1)}
          onSelect={onSelect}
          onWalk={walk}
          onFocus={() => setTabStop(i)}
        />
      ))}
    </g>
  );
});

function matches(pair: LinkPair, { from, to }: { readonly from: number; readonly to: number }): boolean {
  return (pair.a === from && pair.b === to) || (pair.a === to && pair.b === from);
}

interface LinkMarkProps {
  readonly pair: LinkPair;
  readonly links: Frame['links'];
  readonly setup: LinkManner;
  readonly signPlace: Area | undefined;
  readonly layout: StageLayout;
  readonly selected: boolean;
  readonly isOfSelectedNode: boolean;
  readonly tabStop: boolean;
  readonly onSelect: (a: number, b: number) => void;
  readonly onWalk: (event: KeyboardEvent) => void;
  readonly onFocus: () => void;
}

function LinkMark({
  pair,
  links,
  setup,
  signPlace,
  layout,
  selected,
  isOfSelectedNode,
  tabStop,
  onSelect,
  onWalk,
  onFocus,
}: LinkMarkProps) {
  const { screen, signs: words } = useText();
  const { a, b, cut } = pair;
  const isOutlined = useStageScene(({ outlined }) =>
    outlined.some((point) => typeof point === 'object' && 'link' in point && point.link.includes(a) && point.link.includes(b)),
  );
  const curve = useMemo(() => wholeLink(layout, a, b), [layout, a, b]);
  const whole = curvePath(curve);
  const isOneWay = cut === 'ab' || cut === 'ba';
  const cutWay = !isOneWay || layout.rows !== undefined ? undefined : cut === 'ab' ? linkCurve(layout, a, b) : linkCurve(layout, b, a);
  const isAcross = isAcrossPartition(layout.places.length, links, pair);
  const signs = useMemo(() => linkSigns(links, setup, a, b), [links, setup, a, b]);
  const name = screen.stage.linkName(a, b, signs.map((sign) => words[sign]).join(', '));
  return (
    // biome-ignore lint/a11y/useSemanticElements: there is no button element in SVG.
    <g
      className={styles.link}
      role="button"
      tabIndex={tabStop ? 0 : -1}
      aria-label={name}
      aria-haspopup="menu"
      data-link={`${a}-${b}`}
      data-point={isOutlined ? '' : undefined}
      data-cut={cut}
      data-across={isAcross}
      data-drawn={selected || (!isAcross && (isOfSelectedNode || signs.length > 0))}
      data-tip={signs.length > 0 ? name : undefined}
      data-hold={pair.hold}
      data-changed={pair.changed}
      data-selected={selected}
      onClick={() => onSelect(a, b)}
      onKeyDown={onWalk}
      onFocus={onFocus}
    >
      <path className={styles.line} d={whole} />
      {cutWay !== undefined && <path className={styles.way} d={curvePath(cutWay)} />}
      {isOneWay && <path className={styles.direction} d={chevrons(cut === 'ab' ? { ...curve, from: curve.to, to: curve.from } : curve)} />}
      <path className={styles.target} d={whole} />
      {signPlace && <Signs signs={signs} x={signPlace.x} y={signPlace.y} />}
    </g>
  );
}

/** A link is straight on a ring, and an arc between rows. */
function wholeLink(layout: StageLayout, a: number, b: number): LinkCurve {
  if (layout.rows !== undefined) return linkCurve(layout, a, b);
  const { from, to } = linkLine(layout, a, b);
  return { from, control: { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }, to };
}

/** Arrowheads along a link, in the one direction that still works. */
function chevrons(curve: LinkCurve): string {
  const chevron = (part: number): string => {
    const [tip, behind] = [curvePoint(curve, part), curvePoint(curve, part - 0.01)];
    const scale = 5 / (Math.hypot(tip.x - behind.x, tip.y - behind.y) || 1);
    const [x, y] = [(tip.x - behind.x) * scale, (tip.y - behind.y) * scale];
    return `M${tip.x - x - y} ${tip.y - y + x}l${x + y} ${y - x}l${y - x} ${-x - y}`;
  };
  return [0.25, 0.85].map(chevron).join('');
}

const ICONS: Record<LinkSign, NetworkIconName> = {
  cut: 'scissors',
  hold: 'pin',
  delay: 'clock',
  chance: 'dice',
  reorder: 'crossing',
  filter: 'funnel',
};

function Signs({ signs, x, y }: { readonly signs: readonly LinkSign[]; readonly x: number; readonly y: number }) {
  const left = (-(signs.length - 1) * DISC) / 2;
  return (
    <g transform={`translate(${x.toFixed(1)} ${y.toFixed(1)})`}>
      {signs.map((sign, i) => (
        <g key={sign} transform={`translate(${left + i * DISC} 0)`}>
          <circle className={styles.plate} r="9" />
          <path className={styles.icon} d={networkIconPath(ICONS[sign])} transform="translate(-7.5 -7.5) scale(0.75)" />
        </g>
      ))}
    </g>
  );
}
