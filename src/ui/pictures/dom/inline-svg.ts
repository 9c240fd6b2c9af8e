/** Copies an inline SVG element with its computed styles written as SVG 1.1 attributes. Invisible shapes are left out. */

import { screenMatrix, transformWithin } from '../../controls/screen-matrix.ts';
import { svgLength } from '../../controls/svg-length.ts';
import { parseColour } from '../colour.ts';
import { type Attributes, paint, round, svgElement, withStrokeBelow } from '../elements.ts';
import { fontAttributes, measureText } from './fonts.ts';
import { formatMatrix, grown } from './geometry.ts';
import { type Clip, isVisible, type Sheet } from './sheet.ts';

/** The attributes that are copied from patterns, markers, clip paths and gradients. */
const DEFINITION_ATTRIBUTE =
  /^(x|y|[xy][12]|c[xy]|r|width|height|viewBox|orient|ref[XY]|spreadMethod|(pattern|marker|clipPath|gradient)[A-Z]\w+)$/;
/** Pixels by which strokes and markers may extend beyond a shape's bounding box. */
const OVERHANG = 12;

export function inlineSvgShapes(sheet: Sheet, svg: SVGSVGElement, clip: Clip, omitted: string): readonly SVGElement[] {
  const toSheet = sheet.fromViewport.multiply(screenMatrix(svg));
  const convert = (element: Element): readonly SVGElement[] => {
    if (!(element instanceof SVGGraphicsElement) || element instanceof SVGDefsElement || element.matches(omitted)) return [];
    const style = getComputedStyle(element);
    if (style.display === 'none' || style.opacity === '0') return [];
    if (!isVisible(grown(sheet.rect(element.getBoundingClientRect()), OVERHANG), clip)) return [];
    const matrix = toSheet.multiply(transformWithin(element, svg));
    const isShape = element instanceof SVGGeometryElement || element instanceof SVGTextElement;
    const shapes = isShape ? copyShape(sheet, element, formatMatrix(matrix), matrix) : [...element.children].flatMap(convert);
    const clipPath = reference(sheet, style.clipPath, formatMatrix(matrix));
    if (shapes.length === 0 || (style.opacity === '1' && clipPath === undefined)) return shapes;
    return [svgElement('g', { opacity: style.opacity === '1' ? undefined : style.opacity, 'clip-path': clipPath }, shapes)];
  };
  return [...svg.children].flatMap(convert);
}

function copyShape(
  sheet: Sheet,
  element: SVGGraphicsElement,
  transform: string | undefined,
  matrix: DOMMatrixReadOnly,
): readonly SVGElement[] {
  const style = getComputedStyle(element);
  const fill = fillAttributes(sheet, style);
  const stroke = strokeAttributes(sheet, element, style, matrix);
  if (style.visibility !== 'visible' || (fill === undefined && stroke === undefined)) return [];
  const attributes = { transform, fill: 'none', ...fill, ...stroke };
  const copy =
    element instanceof SVGTextElement
      ? copyText(sheet, element, attributes)
      : svgElement(element.localName, { ...geometryAttributes(element, style), ...attributes });
  if (element instanceof SVGTextElement && copy.textContent === '') return [];
  return stroke !== undefined && fill !== undefined && style.paintOrder.startsWith('stroke') ? withStrokeBelow(copy) : [copy];
}

/** Sizes come from the computed style, since a style sheet may override the attributes. */
function geometryAttributes(element: SVGGraphicsElement, style: CSSStyleDeclaration): Attributes {
  const length = (name: string) => {
    const computed = style.getPropertyValue(name);
    const attribute = (element as unknown as Record<string, SVGAnimatedLength>)[name];
    return [name, computed.endsWith('px') ? svgLength(computed) : attribute?.baseVal.value] as const;
  };
  const lengths = (...names: string[]) => Object.fromEntries(names.map(length));
  switch (element.localName) {
    case 'rect': {
      const { rx, ry, ...box } = lengths('x', 'y', 'width', 'height', 'rx', 'ry');
      return { ...box, rx: rx || ry || undefined, ry: ry || rx || undefined };
    }
    case 'circle':
      return lengths('cx', 'cy', 'r');
    case 'ellipse':
      return lengths('cx', 'cy', 'rx', 'ry');
    case 'line':
      return lengths('x1', 'y1', 'x2', 'y2');
    default:
      return { d: element.getAttribute('d') ?? undefined, points: element.getAttribute('points') ?? undefined };
  }
}

function paintAttributes(sheet: Sheet, style: CSSStyleDeclaration, property: 'fill' | 'stroke'): Attributes | undefined {
  const value = style.getPropertyValue(property);
  const opacity = Number(style.getPropertyValue(`${property}-opacity`));
  if (!value.startsWith('url(')) return paint(property, value, opacity);
  const url = reference(sheet, value);
  return url === undefined ? undefined : { [property]: url, [`${property}-opacity`]: opacity === 1 ? undefined : opacity };
}

function fillAttributes(sheet: Sheet, style: CSSStyleDeclaration): Attributes | undefined {
  const fill = paintAttributes(sheet, style, 'fill');
  return fill && { ...fill, 'fill-rule': style.fillRule === 'evenodd' ? 'evenodd' : undefined };
}

function strokeAttributes(sheet: Sheet, element: Element, style: CSSStyleDeclaration, matrix: DOMMatrixReadOnly): Attributes | undefined {
  const stroke = paintAttributes(sheet, style, 'stroke');
  const scale = style.vectorEffect === 'non-scaling-stroke' ? strokeScale(element, matrix) : { along: 1, across: 1 };
  const width = svgLength(style.strokeWidth) / scale.across;
  if (stroke === undefined || width === 0) return undefined;
  return {
    ...stroke,
    'stroke-width': width,
    'stroke-linecap': style.strokeLinecap === 'butt' ? undefined : style.strokeLinecap,
    'stroke-linejoin': style.strokeLinejoin === 'miter' ? undefined : style.strokeLinejoin,
    ...dashAttributes(element, style, 1 / scale.along),
    'marker-start': reference(sheet, style.markerStart),
    'marker-end': reference(sheet, style.markerEnd),
  };
}

/** Returns how much a matrix stretches a stroke. That depends on the stroke's direction, so the result is exact only for a straight line. */
function strokeScale(element: Element, { a, b, c, d }: DOMMatrixReadOnly): { readonly along: number; readonly across: number } {
  const angle = element instanceof SVGGeometryElement ? directionOf(element) : 0;
  const along = Math.hypot(a * Math.cos(angle) + c * Math.sin(angle), b * Math.cos(angle) + d * Math.sin(angle));
  return { along, across: Math.abs(a * d - b * c) / along };
}

function directionOf(shape: SVGGeometryElement): number {
  const start = shape.getPointAtLength(0);
  const end = shape.getPointAtLength(shape.getTotalLength());
  return Math.atan2(end.y - start.y, end.x - start.x);
}

/** Writes dashes in real lengths and with a positive offset, since readers ignore `pathLength` and disagree on negative offsets. */
function dashAttributes(element: Element, style: CSSStyleDeclaration, unit: number): Attributes {
  if (style.strokeDasharray === 'none') return {};
  const pathLength = Number(element.getAttribute('pathLength'));
  const factor = pathLength > 0 && element instanceof SVGGeometryElement ? element.getTotalLength() / pathLength : unit;
  const dashes = style.strokeDasharray.split(',').map((dash) => svgLength(dash) * factor);
  const period = dashes.reduce((sum, dash) => sum + dash, 0) * (dashes.length % 2 === 0 ? 1 : 2);
  const offset = (((svgLength(style.strokeDashoffset) * factor) % period) + period) % period;
  return { 'stroke-dasharray': dashes.map(round).join(' '), 'stroke-dashoffset': offset || undefined };
}

function copyText(sheet: Sheet, text: SVGTextElement, attributes: Attributes): SVGElement {
  const shift = baselineShift(text);
  const copy = (element: SVGTextPositioningElement, own: Attributes): SVGElement => {
    const style = getComputedStyle(element);
    const first = (list: SVGAnimatedLengthList) => (list.baseVal.numberOfItems > 0 ? list.baseVal.getItem(0).value : undefined);
    const y = first(element.y) ?? (element === text ? 0 : undefined);
    const children = [...element.childNodes].flatMap((child): readonly (SVGElement | string)[] => {
      if (child instanceof Text) return [style.whiteSpace.startsWith('pre') ? child.data : child.data.replaceAll(/\s+/g, ' ')];
      const isShown = child instanceof SVGTSpanElement && getComputedStyle(child).display !== 'none';
      return isShown ? [copy(child, { fill: 'none', ...fillAttributes(sheet, getComputedStyle(child)) })] : [];
    });
    const position = { x: first(element.x), y: y === undefined ? y : y + shift, dx: first(element.dx), dy: first(element.dy) };
    const looks = {
      ...fontAttributes(style, 1, element === text ? sheet.fontFamily : ''),
      'font-size': svgLength(style.fontSize),
      'text-anchor': element === text && style.textAnchor === 'start' ? undefined : style.textAnchor,
      'letter-spacing': svgLength(style.letterSpacing) || undefined,
      'text-decoration': style.textDecorationLine === 'none' ? undefined : style.textDecorationLine,
    };
    return svgElement(element.localName, { ...position, ...looks, ...own }, children);
  };
  const result = copy(text, attributes);
  if (!getComputedStyle(text).whiteSpace.startsWith('pre')) trimText(result);
  return result;
}

/** Removes the white space at both ends, which the page collapses and the file would preserve. */
function trimText(element: Element): void {
  const edge = (side: 'firstChild' | 'lastChild') => {
    let node: Node = element;
    while (node[side] !== null) node = node[side] as Node;
    return node instanceof Text ? node : new Text();
  };
  const [first, last] = [edge('firstChild'), edge('lastChild')];
  first.data = first.data.trimStart();
  last.data = last.data.trimEnd();
}

/** Returns how far `dominant-baseline`, which librsvg ignores, moves the text down. */
function baselineShift(text: SVGTextElement): number {
  const style = getComputedStyle(text);
  if (style.dominantBaseline === 'auto' || text.getNumberOfChars() === 0) return 0;
  const { y, height } = text.getExtentOfChar(0);
  return y + height * measureText('', style).ascent - text.getStartPositionOfChar(0).y;
}

/** Copies the pattern, marker, clip path or gradient that a `url()` refers to, and returns the reference to the copy. */
function reference(sheet: Sheet, value: string, transform?: string): string | undefined {
  const [, id] = /^url\("?[^#]*#([^")]+)/.exec(value) ?? [];
  const target = id === undefined ? null : document.getElementById(id);
  if (target === null) return undefined;
  return sheet.define(`${id} ${transform}`, () => {
    const attributes = [...target.attributes].filter(({ name }) => DEFINITION_ATTRIBUTE.test(name));
    const copied = Object.fromEntries(attributes.map(({ name, value }) => [name, value]));
    // SVG 1.1 lacks this orientation; it differs from `auto` only at the start of a line.
    if (copied.orient === 'auto-start-reverse') copied.orient = 'auto';
    return svgElement(target.localName, { ...copied, transform }, [...target.children].flatMap(copyDefinitionPart(sheet)));
  });
}

function copyDefinitionPart(sheet: Sheet): (part: Element) => readonly SVGElement[] {
  return (part) => {
    if (part instanceof SVGGeometryElement) return copyShape(sheet, part, part.getAttribute('transform') ?? undefined, new DOMMatrix());
    if (!(part instanceof SVGStopElement)) return [];
    const { stopColor, stopOpacity } = getComputedStyle(part);
    const { hex, alpha } = parseColour(stopColor);
    return [svgElement('stop', { offset: part.offset.baseVal, 'stop-color': hex, 'stop-opacity': alpha * Number(stopOpacity) })];
  };
}
