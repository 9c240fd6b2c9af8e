/** Converts CSS linear gradients in `background-image` to SVG gradients. */
import { parseColour } from '../colour.ts';
import { svgElement } from '../elements.ts';
import { pathOf, type Rect, type RoundedRect, resolveLength, splitValue } from './geometry.ts';
import type { Sheet } from './sheet.ts';

const DIRECTIONS: Readonly<Record<string, number>> = { 'to top': 0, 'to right': 90, 'to bottom': 180, 'to left': 270 };

/** Returns the gradient layers of an element's background, bottom layer first. */
export function gradientLayers(sheet: Sheet, style: CSSStyleDeclaration, box: RoundedRect, area: Rect, scale: number): SVGElement[] {
  const layerValue = (list: string, layer: number) => {
    const values = splitValue(list, ',');
    return splitValue(values[layer % values.length] ?? '', ' ');
  };
  const layers = splitValue(style.backgroundImage, ',').flatMap((image, layer) => {
    const [, repeating, definition] = /^(repeating-)?linear-gradient\((.*)\)$/.exec(image) ?? [];
    if (definition === undefined) return [];
    const [width, height] = [area.right - area.left, area.bottom - area.top];
    const [sizeX = '', sizeY = ''] = layerValue(style.backgroundSize, layer);
    const size = { width: resolveLength(sizeX, width, scale) || width, height: resolveLength(sizeY, height, scale) || height };
    if (size.width <= 0 || size.height <= 0) return [];
    const [positionX = '', positionY = ''] = layerValue(style.backgroundPosition, layer);
    const x = area.left + resolveLength(positionX, width - size.width, scale);
    const y = area.top + resolveLength(positionY, height - size.height, scale);
    const fill = sheet.define(`${image} ${size.width} ${size.height} ${scale}`, () =>
      linearGradient(splitValue(definition, ','), repeating !== undefined, size, scale),
    );
    const [repeat] = layerValue(style.backgroundRepeat, layer);
    const columns = repeat === 'repeat' || repeat === 'repeat-x' ? tiles(x, size.width, area.left, area.right) : [x];
    const rows = repeat === 'repeat' || repeat === 'repeat-y' ? tiles(y, size.height, area.top, area.bottom) : [y];
    const d = pathOf({ left: 0, top: 0, right: size.width, bottom: size.height, radii: [] });
    const shapes = columns.flatMap((left) => rows.map((top) => svgElement('path', { d, fill, transform: `translate(${left} ${top})` })));
    return svgElement('g', sheet.clipTo(pathOf(box)), shapes);
  });
  return layers.reverse();
}

/** Returns the starts of the tiles that cover `from` to `to`, one of which starts at `origin`. */
function tiles(origin: number, size: number, from: number, to: number): readonly number[] {
  const first = origin - Math.ceil((origin - from) / size) * size;
  return Array.from({ length: Math.ceil((to - first) / size - 0.001) }, (_, i) => first + i * size);
}

function linearGradient(
  parts: readonly string[],
  isRepeating: boolean,
  { width, height }: { readonly width: number; readonly height: number },
  scale: number,
): SVGElement {
  const [first = ''] = parts;
  const degrees = first.endsWith('deg') ? Number.parseFloat(first) : DIRECTIONS[first];
  const angle = ((degrees ?? 180) * Math.PI) / 180;
  const [dx, dy] = [Math.sin(angle), -Math.cos(angle)];
  const length = Math.abs(width * dx) + Math.abs(height * dy);
  const stops = colourStops(degrees === undefined ? parts : parts.slice(1), length, scale);
  const [start, end] = isRepeating ? [stops[0]?.at ?? 0, stops.at(-1)?.at ?? length] : [0, length];
  const [x1, x2] = [start, end].map((at) => width / 2 + dx * (at - length / 2));
  const [y1, y2] = [start, end].map((at) => height / 2 + dy * (at - length / 2));
  const elements = stops.map(({ hex, alpha, at }, i) => {
    // CSS interpolates premultiplied colours, so a transparent stop has no hue of its own.
    const hue = alpha > 0 ? hex : ([stops[i + 1], stops[i - 1]].find((stop) => stop !== undefined && stop.alpha > 0)?.hex ?? hex);
    return svgElement('stop', { offset: ((at - start) / (end - start || 1)).toFixed(4), 'stop-color': hue, 'stop-opacity': alpha });
  });
  return svgElement(
    'linearGradient',
    { gradientUnits: 'userSpaceOnUse', x1, y1, x2, y2, spreadMethod: isRepeating ? 'repeat' : undefined },
    elements,
  );
}

function colourStops(parts: readonly string[], length: number, scale: number) {
  let last = Number.NEGATIVE_INFINITY;
  return parts.flatMap((part, i) => {
    const [colour = '', ...positions] = splitValue(part, ' ');
    const given = positions.map((position) => resolveLength(position, length, scale));
    return (given.length > 0 ? given : [(length * i) / (parts.length - 1)]).map((at) => {
      last = Math.max(last, at);
      return { ...parseColour(colour), at: last };
    });
  });
}
