/** Chooses the plot of a measure, and writes it as an SVG file. */

import { labelWidth } from '#view/drawing';
import { barPlot, barValues } from './bars.ts';
import { curvePlot } from './curves.ts';
import { FILE_PALETTE, type Mark, type Plot, type PlotStyle, textMark } from './marks.ts';
import { describe, type Report } from './report.ts';

export function plotOf(report: Report, style: PlotStyle): Plot {
  const values = barValues(report.measure);
  return values === undefined ? curvePlot(report, style) : barPlot(report, values, style);
}

interface PlotPicture {
  readonly svg: string;
  readonly width: number;
  readonly height: number;
  readonly background: string;
}

/** Pixels. */
const [WIDTH, HEADER, PLOT, LINE, MARGIN, FONT, NOTE_FONT] = [960, 64, 480, 24, 16, 16, 15];
const [WIDE_PLOT, WIDE_FONT] = [394, 18];
const VIOLATION = '#b00020';

function escaped(text: string): string {
  return text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

function markup({ tag, attributes, text = '' }: Mark): string {
  const pairs = Object.entries(attributes).map(([name, value]) => `${name.replace(/[A-Z]/g, '-$&').toLowerCase()}="${value}"`);
  return `<${tag} ${pairs.join(' ')}>${escaped(text)}</${tag}>`;
}

/** A line of text across the picture. A long one gets a smaller font. */
function caption(text: string, y: number, size: number, fill: string, fontWeight = 400): Mark {
  const fontSize = Math.min(size, Math.floor((WIDTH - 2 * MARGIN) / labelWidth(text, 1)));
  return textMark(text, [MARGIN, y], fill, { textAnchor: 'start', fontSize, fontWeight });
}

/** Breaks a text into lines that fit the picture. */
function wrapped(text: string, font: number): readonly string[] {
  const lines = [''];
  for (const word of text.split(/(?<=[，。、]|[^\d] )/)) {
    if (labelWidth(lines.at(-1) + word, font) > WIDTH - 2 * MARGIN) lines.push(word);
    else lines[lines.length - 1] += word;
  }
  return lines;
}

/** Returns the plot under its title and safety verdict, followed by its headline, its assumptions and any published figures. */
export function plotPicture(report: Report, isLogarithmic: boolean = report.open.builtIn?.isLogarithmic === true): PlotPicture {
  const { ink, muted } = FILE_PALETTE;
  const { title } = describe(report.open, report.language);
  const { marks } = plotOf(report, { width: WIDTH, height: PLOT, font: FONT, palette: FILE_PALETTE, isLogarithmic });
  const notes = wrapped(report.assumptions, NOTE_FONT);
  const cells = report.comparison.flatMap((row, line) =>
    row.map((cell, column) =>
      textMark(cell, [MARGIN + 220 * column, HEADER + PLOT + (notes.length + line + 2.3) * LINE], line === 0 ? muted : ink, {
        textAnchor: 'start',
      }),
    ),
  );
  const captions = [
    caption(title, 30, 20, ink, 600),
    caption(report.verdict, 54, FONT, report.result.violations > 0 ? VIOLATION : muted),
    caption(report.headline(), HEADER + PLOT + LINE, 18, ink, 600),
    ...notes.map((note, line) => caption(note, HEADER + PLOT + (line + 2) * LINE, NOTE_FONT, muted)),
  ];
  const height = HEADER + PLOT + (notes.length + report.comparison.length + 2) * LINE;
  const plot = [`<g transform="translate(0 ${HEADER})">`, ...marks.map(markup), '</g>'];
  return pictureOf(title, height, FONT, [...[...captions, ...cells].map(markup), ...plot]);
}

/** Returns the plot alone, for the whole width of a slide. */
export function widePlotPicture(report: Report): PlotPicture {
  const isLogarithmic = report.open.builtIn?.isLogarithmic === true;
  const { marks } = plotOf(report, { width: WIDTH, height: WIDE_PLOT, font: WIDE_FONT, palette: FILE_PALETTE, isLogarithmic });
  return pictureOf(describe(report.open, report.language).title, WIDE_PLOT, WIDE_FONT, marks.map(markup));
}

function pictureOf(title: string, height: number, font: number, content: readonly string[]): PlotPicture {
  const { ground } = FILE_PALETTE;
  const svg = [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}" font-family="Inter, Helvetica, Arial, sans-serif" font-size="${font}">`,
    `<title>${escaped(title)}</title><rect width="${WIDTH}" height="${height}" fill="${ground}"/>`,
    ...content,
    '</svg>',
  ].join('\n');
  return { svg, width: WIDTH, height, background: ground };
}
