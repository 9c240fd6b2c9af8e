/** An SVG element as a file that needs nothing else, and the PNG of such a file. */

import { svgElement } from './elements.ts';

export { SVG } from './elements.ts';

export interface Picture {
  /** A whole SVG file. */
  readonly svg: string;
  /** Pixels of the page. */
  readonly width: number;
  readonly height: number;
  readonly background: string;
}

/** Device pixels of a PNG for each pixel of the page, and the fewest with which it can be read. */
const PNG_SCALE = { wanted: 2, least: 0.9 };
/** What the canvases of all engines can do: pixels of a side, and in all. */
const CANVAS_SIDE = 16_384;
const CANVAS_AREA = 67_108_864;

/** The element is made complete: size, ground and name space. What it says is escaped by the browser's own serializer. */
export function pictureOf(svg: SVGElement, width: number, height: number, ground: string): Picture {
  svg.prepend(svgElement('rect', { width, height, fill: ground }));
  svg.setAttribute('width', `${width}`);
  svg.setAttribute('height', `${height}`);
  svg.setAttribute('viewBox', `0 0 ${width} ${height}`);
  return { svg: new XMLSerializer().serializeToString(svg), width, height, background: ground };
}

function pngScale({ width, height }: Pick<Picture, 'width' | 'height'>): number {
  return Math.min(PNG_SCALE.wanted, CANVAS_SIDE / Math.max(width, height), Math.sqrt(CANVAS_AREA / (width * height)));
}

/** False: as a PNG it could not be read, or not be made. */
export function fitsPng(size: Pick<Picture, 'width' | 'height'>): boolean {
  return pngScale(size) >= PNG_SCALE.least;
}

/** Undefined when the browser cannot. */
export async function pngOf(picture: Picture): Promise<Blob | undefined> {
  const scale = pngScale(picture);
  const canvas = document.createElement('canvas');
  canvas.width = Math.round(picture.width * scale);
  canvas.height = Math.round(picture.height * scale);
  if (!(await draw(picture, canvas))) return undefined;
  return new Promise((resolve) => canvas.toBlob((blob) => resolve(blob ?? undefined), 'image/png'));
}

/** Draws the picture as large as fits the canvas, without distortion. Returns false when the browser cannot. */
export async function draw({ svg, width, height, background }: Picture, canvas: HTMLCanvasElement): Promise<boolean> {
  const context = canvas.getContext('2d');
  const address = URL.createObjectURL(new Blob([await withFonts(svg)], { type: 'image/svg+xml' }));
  const image = new Image();
  try {
    image.src = address;
    await image.decode();
    if (context === null) return false;
    const scale = Math.min(canvas.width / width, canvas.height / height);
    context.fillStyle = background;
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.drawImage(image, 0, 0, width * scale, height * scale);
    return true;
  } catch {
    return false;
  } finally {
    URL.revokeObjectURL(address);
  }
}

/** Embeds the page's fonts, for an SVG that is drawn as an image. Without a connection, the picture uses the system's fonts. */
export async function withFonts(svg: string): Promise<string> {
  const { FONT_STYLE } = await import('./embedded-fonts.ts').catch(() => ({ FONT_STYLE: '' }));
  return svg.replace(/<\/svg>$/, `${FONT_STYLE}</svg>`);
}
