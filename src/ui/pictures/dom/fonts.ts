/** Font attributes and metrics for SVG text. */
import type { Attributes } from '../elements.ts';

/** Fonts are measured at a size at which hinting has no effect. */
const MEASURING_SIZE = 1_000;

let context: OffscreenCanvasRenderingContext2D | undefined;

function metricsOf(text: string, font: string): TextMetrics {
  context ??= new OffscreenCanvas(1, 1).getContext('2d') as OffscreenCanvasRenderingContext2D;
  context.font = font;
  return context.measureText(text);
}

/** Measures text in units of the font size. `ascent` is the share of a line's height that lies above the baseline. */
export function measureText(text: string, style: CSSStyleDeclaration): { readonly width: number; readonly ascent: number } {
  const font = `${style.fontStyle} ${weightOf(style)} ${MEASURING_SIZE}px ${style.fontFamily}`;
  const { width, fontBoundingBoxAscent: above, fontBoundingBoxDescent: below } = metricsOf(text, font);
  return { width: width / MEASURING_SIZE, ascent: above / (above + below) };
}

/** SVG 1.1 has only the weights 100 to 900 in steps of 100. */
function weightOf({ fontWeight }: CSSStyleDeclaration): number {
  return Math.round(Number(fontWeight) / 100) * 100;
}

/** `inherited`: the font family of the file's root element, which need not be repeated. */
export function fontAttributes(style: CSSStyleDeclaration, scale: number, inherited: string): Attributes {
  return {
    'font-family': style.fontFamily === inherited ? undefined : style.fontFamily,
    'font-size': Number.parseFloat(style.fontSize) * scale,
    'font-weight': weightOf(style),
    'font-style': style.fontStyle === 'normal' ? undefined : 'italic',
  };
}
