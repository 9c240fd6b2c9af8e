/** The plot on the page. A click or the arrow keys select a run. */

import { createElement, type KeyboardEvent, type MouseEvent, type ReactNode, useMemo } from 'react';
import type { RunId } from '#scenario';
import { useBox } from '#ui/controls/use-box.ts';
import { useWords } from '#ui/feature-text.ts';
import { EXPERIMENT_WORDS } from '../text/index.ts';
import { colourOf, FILE_PALETTE, type Mark, type Palette } from '../view/marks.ts';
import { plotOf } from '../view/plot.ts';
import styles from './experiments.module.css';
import type { PlotState } from './plot-state.ts';

export const PAGE_PALETTE: Palette = {
  ink: 'var(--ink)',
  muted: 'var(--ink-muted)',
  grid: 'var(--line)',
  ground: 'var(--surface)',
  series: FILE_PALETTE.series.map((colour, index) => `var(--series-${index}, ${colour})`),
};

export function Marks({ marks }: { readonly marks: readonly Mark[] }): ReactNode {
  return marks.map(({ tag, attributes, text }, key) => createElement(tag, { ...attributes, key }, text));
}

interface ChartProps extends PlotState {
  /** Absent on a slide, whose plot takes no input and has large text. */
  readonly onSelect?: (run: RunId) => void;
  readonly onEnter?: () => void;
}

export function Chart({ report, isLogarithmic, selected, onSelect, onEnter }: ChartProps): ReactNode {
  const { experiments: words } = useWords(EXPERIMENT_WORDS);
  const [box, { width, height }] = useBox();
  const font = onSelect === undefined ? Math.max(13, Math.round(Math.min(width / 48, height / 18))) : width < 500 ? 12 : 14;
  const plot = useMemo(
    () => (width === 0 ? undefined : plotOf(report, { width, height, font, palette: PAGE_PALETTE, isLogarithmic })),
    [report, width, height, font, isLogarithmic],
  );
  const { variants } = report.measure;
  const variant = selected?.variant ?? 0;
  const samples = variants[variant]?.samples ?? [];
  const rank = samples.findIndex(({ seed }) => seed === selected?.seed);
  const [cx, cy] = plot?.points[variant]?.[rank] ?? [];
  const select = ([index, wanted]: readonly [number, number]): void => {
    const own = variants[index]?.samples ?? [];
    const sample = own[Math.max(0, Math.min(own.length - 1, wanted))];
    if (sample !== undefined) onSelect?.({ variant: index, seed: sample.seed });
  };
  const onClick = ({ clientX, clientY, currentTarget }: MouseEvent): void => {
    const bounds = currentTarget.getBoundingClientRect();
    const hit = plot?.runAt([((clientX - bounds.left) * width) / bounds.width, ((clientY - bounds.top) * height) / bounds.height]);
    if (hit !== undefined) select(hit);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' && rank >= 0) return onEnter?.();
    const target = targetOf(event.key, variant, rank, samples.length);
    if (target === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    select(target);
  };
  const slider = onSelect && {
    role: 'slider',
    tabIndex: 0,
    'aria-valuemin': 0,
    'aria-valuemax': samples.length,
    'aria-valuenow': rank + 1,
    'aria-valuetext': rank < 0 ? words.keys : `${report.labels[variant]} ${report.runText(variant, samples[rank] ?? { value: null })}`,
    onClick,
    onKeyDown,
  };
  return (
    <div ref={box} className={styles.chart} role="img" aria-label={report.axisTitle} {...slider}>
      <svg width={width} height={height} fontSize={font} aria-hidden="true">
        <Marks marks={plot?.marks ?? []} />
        {cx !== undefined && (
          <circle cx={cx} cy={cy} r={font / 2} fill="var(--surface)" stroke={colourOf(PAGE_PALETTE, variant)} strokeWidth={3} />
        )}
      </svg>
    </div>
  );
}

/** Returns the variant and the rank that a key selects. Without a selection, whose rank is -1, an arrow selects the median. */
function targetOf(key: string, variant: number, rank: number, count: number): readonly [number, number] | undefined {
  if (key === 'Home' || key === 'End') return [variant, key === 'Home' ? 0 : count];
  const page = Math.ceil(count / 10);
  const moves: Record<string, readonly [number, number]> = {
    ArrowLeft: [0, -1],
    ArrowRight: [0, 1],
    ArrowUp: [-1, 0],
    ArrowDown: [1, 0],
    PageDown: [0, -page],
    PageUp: [0, page],
    Enter: [0, 0],
  };
  const move = moves[key];
  return move && (rank < 0 ? [variant, Math.ceil(count / 2) - 1] : [variant + move[0], rank + move[1]]);
}
