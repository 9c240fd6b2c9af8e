/** Writes a drawing as an SVG file, in the colours of the current theme. */
import type { Drawing } from '#view/drawing';
import { parseColour } from './colour.ts';
import { paint, svgElement, withStrokeBelow } from './elements.ts';
import { type Picture, pictureOf } from './picture.ts';

type Layer = Drawing['layers'][number];
type Shape = Layer['shapes'][number];
/** Returns the value of a design token. */
type Tokens = (name: string) => string;

export function drawingPicture(drawing: Drawing): Picture {
  const { title, width, height } = drawing;
  const svg = svgElement('svg', {}, [svgElement('title', {}, [title]), ...elementsOf(drawing)]);
  return pictureOf(svg, width, height, parseColour(themeTokens()('surface')).hex);
}

/** Text is 12 pixels high and by default monospaced, because most drawings are laid out by counting characters. */
export function elementsOf({ layers }: Drawing): readonly SVGElement[] {
  const tokens = themeTokens();
  const elements = layers.flatMap((layer, i) => layerElements(layer, `window-${i}`, tokens));
  return [svgElement('g', { 'font-family': tokens('font-number') || 'monospace', 'font-size': 12 }, elements)];
}

function themeTokens(): Tokens {
  const style = getComputedStyle(document.documentElement);
  return (name) => style.getPropertyValue(`--${name}`).trim();
}

function layerElements({ shapes, x, y, window }: Layer, id: string, tokens: Tokens): readonly SVGElement[] {
  const elements = shapes.flatMap((shape) => shapeElements(shape, tokens));
  const group = svgElement('g', { transform: x === 0 && y === 0 ? undefined : `translate(${x} ${y})` }, elements);
  if (window === undefined) return [group];
  return [svgElement('clipPath', { id }, [svgElement('rect', { ...window })]), svgElement('g', { 'clip-path': `url(#${id})` }, [group])];
}

function shapeElements(shape: Shape, tokens: Tokens): readonly SVGElement[] {
  if (shape.type === 'word') {
    const halo =
      shape.rim === undefined ? undefined : { ...paint('stroke', tokens(shape.rim)), 'stroke-width': 3, 'stroke-linejoin': 'round' };
    const attributes = {
      x: shape.x,
      y: shape.y,
      transform: shape.turned ? `rotate(-90 ${shape.x} ${shape.y})` : undefined,
      'text-anchor': shape.anchor,
      ...paint('fill', tokens(shape.ink)),
      'font-family': shape.font && tokens(`font-${shape.font}`),
      'font-weight': shape.bold ? 600 : undefined,
      ...halo,
    };
    const text = svgElement('text', attributes, [shape.word]);
    return halo === undefined ? [text] : withStrokeBelow(text);
  }
  const attributes = {
    d: shape.d,
    fill: 'none',
    ...(shape.fill !== undefined && paint('fill', tokens(shape.fill))),
    ...(shape.stroke !== undefined && { ...paint('stroke', tokens(shape.stroke)), 'stroke-width': shape.width }),
    'stroke-dasharray': shape.dash,
    opacity: shape.opacity === 1 ? undefined : shape.opacity,
  };
  return [svgElement('path', attributes)];
}
