/** The elements of a plot as data, so that the page and the command draw the same picture. */
import { format, type ScaleLinear } from 'd3';
import { fitText, labelWidth } from '#view/drawing';

export interface Mark {
  readonly tag: 'path' | 'text';
  /** SVG attributes in camel case. */
  readonly attributes: Readonly<Record<string, string | number>>;
  readonly text?: string;
}

export type Point = readonly [x: number, y: number];

export interface Palette {
  readonly ink: string;
  readonly muted: string;
  readonly grid: string;
  readonly ground: string;
  readonly series: readonly string[];
}

/** The colours of files. The first five series are darker forms of colours that are safe for colour-blind readers. */
export const FILE_PALETTE: Palette = {
  ink: '#17202b',
  muted: '#4c5866',
  grid: '#d9dfe7',
  ground: '#ffffff',
  series: ['#0072b2', '#c24e00', '#007d5b', '#b0508a', '#332288', '#806000', '#5c6876', '#882255'],
};

export interface PlotStyle {
  readonly width: number;
  readonly height: number;
  /** The font size in pixels. Margins and line widths follow from it. */
  readonly font: number;
  readonly palette: Palette;
  readonly isLogarithmic: boolean;
}

export interface Area {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export interface Plot {
  readonly marks: readonly Mark[];
  /** The position of each run, by variant and rank. */
  readonly points: readonly (readonly Point[])[];
  /** Returns the variant and the rank of the run that a click at this position selects. */
  readonly runAt: (position: Point) => readonly [variant: number, rank: number] | undefined;
}

export function colourOf({ series, ink }: Palette, variant: number): string {
  return series[variant % series.length] ?? ink;
}

/** Cuts a text that is wider than `width`. */
export function shortened(text: string, font: number, width: number): string {
  return fitText(text, width, font);
}

export function textMark(text: string, [x, y]: Point, fill: string, more: Mark['attributes'] = {}): Mark {
  return { tag: 'text', text, attributes: { x: Math.round(x), y: Math.round(y), fill, textAnchor: 'middle', ...more } };
}

export function lineMark(d: string, stroke: string, strokeWidth: number, more: Mark['attributes'] = {}): Mark {
  return { tag: 'path', attributes: { d, stroke, strokeWidth, fill: 'none', strokeLinejoin: 'round', ...more } };
}

export function boxMark({ left, right, top, bottom }: Area, fill: string, fillOpacity = 1): Mark {
  return { tag: 'path', attributes: { d: `M${left} ${top}H${right}V${bottom}H${left}Z`, fill, fillOpacity } };
}

export function areaOf({ width, height, font }: PlotStyle): Area {
  return {
    left: Math.round(3.8 * font),
    right: Math.round(width - 1.8 * font),
    top: Math.round(1.6 * font),
    bottom: Math.round(height - 3.8 * font),
  };
}

/** Both axes: the share of runs with its grid lines, and the measure with its title. A tick that would overlap another is left out. */
export function axisMarks(
  style: PlotStyle,
  y: ScaleLinear<number, number>,
  ticks: readonly (readonly [number, string])[],
  title: string,
): readonly Mark[] {
  const { font, palette } = style;
  const { left, right, bottom } = areaOf(style);
  const shares = [0, 0.25, 0.5, 0.75, 1].flatMap((share) => [
    lineMark(`M${left} ${y(share)}H${right}`, palette.grid, 1),
    textMark(format('.0%')(share), [left - 0.6 * font, y(share) + 0.35 * font], palette.muted, { textAnchor: 'end' }),
  ]);
  let free = Number.POSITIVE_INFINITY;
  const values = ticks.toReversed().flatMap(([x, label]) => {
    const half = labelWidth(label, font) / 2;
    const tick = lineMark(`M${x} ${bottom}v${0.3 * font}`, palette.grid, 1);
    if (label === '' || x + half > free) return [tick];
    const centre = Math.min(x, style.width - half);
    free = centre - half - 0.3 * font;
    return [tick, textMark(label, [centre, bottom + 1.5 * font], palette.muted)];
  });
  return [...shares, ...values, textMark(title, [(left + right) / 2, bottom + 3.1 * font], palette.ink)];
}
