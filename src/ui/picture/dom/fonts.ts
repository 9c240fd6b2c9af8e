/** Font attributes and metrics for SVG text. */
import type { Attributes } from '../elements.ts';

/** Fonts are measured at a size at which hinting has no effect. */
const MEASURING_SIZE = 1_000;

/** Common fonts behind `system-ui` and `ui-monospace`. */
const SYSTEM_FONTS = [
  'Segoe UI',
  'Roboto',
  'Noto Sans',
  'Cantarell',
  'Adwaita Sans',
  'Ubuntu',
  'Ubuntu Sans',
  'DejaVu Sans',
  'Liberation Sans',
  'DejaVu Sans Mono',
  'Liberation Mono',
];
const SAMPLE = 'AppendEntries 0123456789';

let context: OffscreenCanvasRenderingContext2D | undefined;
const namedFamilies = new Map<string, string>();

function metricsOf(text: string, font: string): TextMetrics {
  context ??= new OffscreenCanvas(1, 1).getContext('2d') as OffscreenCanvasRenderingContext2D;
  context.font = font;
  return context.measureText(text);
}

/** Measures text in units of the font size. `ascent` is the share of a line's height that lies above the baseline. */
export function measureText(text: string, style: CSSStyleDeclaration): { readonly width: number; readonly ascent: number } {
  const font = `${style.fontStyle} ${style.fontWeight} ${MEASURING_SIZE}px ${style.fontFamily}`;
  const { width, fontBoundingBoxAscent: above, fontBoundingBoxDescent: below } = metricsOf(text, font);
  return { width: width / MEASURING_SIZE, ascent: above / (above + below) };
}

/** Puts the font that the browser uses for a font list at its start, if it is a known one. Only browsers understand `system-ui`. */
export function namedFamily(families: string): string {
  const known = namedFamilies.get(families);
  if (known !== undefined) return known;
  const widthIn = (list: string) => metricsOf(SAMPLE, `${MEASURING_SIZE}px ${list}`).width;
  const used = SYSTEM_FONTS.find((name) => widthIn(`"${name}", serif`) === widthIn(families));
  const named = used === undefined ? families : `"${used}", ${families}`;
  namedFamilies.set(families, named);
  return named;
}

/** `inherited`: the font family of the file's root element, which need not be repeated. */
export function fontAttributes(style: CSSStyleDeclaration, scale: number, inherited: string): Attributes {
  return {
    'font-family': style.fontFamily === inherited ? undefined : namedFamily(style.fontFamily),
    'font-size': Number.parseFloat(style.fontSize) * scale,
    // SVG 1.1 has only the weights 100 to 900 in steps of 100, and some readers know only these two.
    'font-weight': Number(style.fontWeight) > 500 ? 'bold' : 'normal',
    'font-style': style.fontStyle === 'normal' ? undefined : 'italic',
  };
}
