/** Draws the CSS box of an HTML element: shadows without blur, background, borders and outline. */
import { type Attributes, paint, round, svgElement } from '../elements.ts';
import { inset, pathOf, type Rect, type RoundedRect, resolveLength, type Sides, sides, splitValue } from './geometry.ts';
import { gradientLayers } from './gradients.ts';
import type { Sheet } from './sheet.ts';

const SIDES = ['top', 'right', 'bottom', 'left'] as const;
const CORNERS = ['top-left', 'top-right', 'bottom-right', 'bottom-left'] as const;

export function borderBox(rect: Rect, style: CSSStyleDeclaration, scale: number): RoundedRect {
  const [width, height] = [rect.right - rect.left, rect.bottom - rect.top];
  const radii = CORNERS.map((corner) => {
    const [x = '', y = x] = splitValue(style.getPropertyValue(`border-${corner}-radius`), ' ');
    return [resolveLength(x, width, scale), resolveLength(y, height, scale)] as const;
  });
  // As in CSS, radii that do not fit shrink by one common factor.
  const ratios = radii.map((radius, corner) => {
    const axis = corner % 2;
    const sum = (radius[axis] ?? 0) + (radii[(corner + 1) % 4]?.[axis] ?? 0);
    return sum === 0 ? 1 : (axis === 0 ? width : height) / sum;
  });
  const factor = Math.min(1, ...ratios);
  return { ...rect, radii: radii.map(([x, y]) => [x * factor, y * factor]) };
}

export function borderWidths(style: CSSStyleDeclaration, scale: number): Sides {
  const widthOf = (side: string) =>
    style.getPropertyValue(`border-${side}-style`) === 'none' ? 0 : resolveLength(style.getPropertyValue(`border-${side}-width`), 0, scale);
  return [widthOf('top'), widthOf('right'), widthOf('bottom'), widthOf('left')];
}

export function boxShapes(sheet: Sheet, box: RoundedRect, style: CSSStyleDeclaration, scale: number): readonly SVGElement[] {
  const widths = borderWidths(style, scale);
  const padding = inset(box, widths);
  return [
    ...shadows(sheet, box, style, scale, false),
    ...filled(pathOf(box), style.backgroundColor),
    ...gradientLayers(sheet, style, box, padding, scale),
    ...shadows(sheet, padding, style, scale, true),
    ...borders(sheet, box, widths, style),
    ...outline(box, style, scale),
  ];
}

function filled(d: string, colour: string, more: Attributes = {}): readonly SVGElement[] {
  const fill = paint('fill', colour);
  return fill === undefined ? [] : [svgElement('path', { d, ...fill, ...more })];
}

function stroked(d: string, colour: string, width: number, lineStyle: string, length?: number): readonly SVGElement[] {
  const stroke = paint('stroke', colour);
  if (stroke === undefined || width === 0) return [];
  return [
    svgElement('path', { d, fill: 'none', ...stroke, 'stroke-width': width, 'stroke-dasharray': dashesOf(lineStyle, width, length) }),
  ];
}

/** On a straight line of a known length, the gaps stretch so that both ends are dashes. */
function dashesOf(lineStyle: string, width: number, length: number | undefined): string | undefined {
  if (lineStyle !== 'dashed' && lineStyle !== 'dotted') return undefined;
  const [dash, gap] = lineStyle === 'dashed' ? [3 * width, 2 * width] : [width, width];
  const gaps = length === undefined ? 0 : Math.round((length - dash) / (dash + gap));
  return `${round(dash)} ${round(length !== undefined && gaps > 0 ? (length - dash) / gaps - dash : gap)}`;
}

/** Blurred shadows are decoration and are left out. Sharp ones serve as rings and bars. */
function shadows(sheet: Sheet, box: RoundedRect, style: CSSStyleDeclaration, scale: number, isInset: boolean): readonly SVGElement[] {
  if (style.boxShadow === 'none') return [];
  return [...splitValue(style.boxShadow, ',')].reverse().flatMap((shadow) => {
    const [colour = '', ...rest] = splitValue(shadow, ' ');
    const [x = 0, y = 0, blur = 0, spread = 0] = rest.map((length) => resolveLength(length, 0, scale));
    if (blur > 0 || rest.includes('inset') !== isInset) return [];
    const resized = inset(box, sides(isInset ? spread : -spread));
    const moved = { ...resized, left: resized.left + x, right: resized.right + x, top: resized.top + y, bottom: resized.bottom + y };
    return filled(pathOf(box) + pathOf(moved), colour, { 'fill-rule': 'evenodd', ...sheet.clipTo(pathOf(isInset ? box : moved)) });
  });
}

function borders(sheet: Sheet, box: RoundedRect, widths: Sides, style: CSSStyleDeclaration): readonly SVGElement[] {
  if (widths.every((width) => width === 0)) return [];
  const looks = SIDES.map((side, i) => ({
    width: widths[i] as number,
    colour: style.getPropertyValue(`border-${side}-color`),
    lineStyle: style.getPropertyValue(`border-${side}-style`),
  }));
  const [first] = looks;
  if (first !== undefined && new Set(looks.map((look) => JSON.stringify(look))).size === 1) {
    return stroked(pathOf(inset(box, sides(first.width / 2))), first.colour, first.width, first.lineStyle);
  }
  const [top, right, bottom, left] = widths;
  const scaled = (factor: number) => inset(box, [top * factor, right * factor, bottom * factor, left * factor]);
  const ring = pathOf(box) + pathOf(scaled(1));
  // Each side owns the part of the ring between the mitres of its corners, which run inwards until they meet.
  const depth = Math.min((box.right - box.left) / (left + right), (box.bottom - box.top) / (top + bottom));
  const isRounded = box.radii.some(([radius]) => radius > 0);
  const [outer, middle, inner] = [0, 0.5, isRounded ? depth : 1].map((factor) => cornersOf(scaled(factor)));
  return looks.flatMap(({ width, colour, lineStyle }, side) => {
    const next = (side + 1) % 4;
    if (width === 0) return [];
    const length = side % 2 === 0 ? box.right - box.left : box.bottom - box.top;
    if (lineStyle !== 'solid') return stroked(`M${middle?.[side]}L${middle?.[next]}`, colour, width, lineStyle, length);
    const wedge = `M${outer?.[side]}L${outer?.[next]}L${inner?.[next]}L${inner?.[side]}Z`;
    return isRounded ? filled(ring, colour, { 'fill-rule': 'evenodd', ...sheet.clipTo(wedge) }) : filled(wedge, colour);
  });
}

function cornersOf(rect: Rect): readonly string[] {
  const [left, top, right, bottom] = [rect.left, rect.top, rect.right, rect.bottom].map(round);
  return [`${left} ${top}`, `${right} ${top}`, `${right} ${bottom}`, `${left} ${bottom}`];
}

function outline(box: RoundedRect, style: CSSStyleDeclaration, scale: number): readonly SVGElement[] {
  if (style.outlineStyle === 'none') return [];
  const width = resolveLength(style.outlineWidth, 0, scale);
  const distance = resolveLength(style.outlineOffset, 0, scale) + width / 2;
  return stroked(pathOf(inset(box, sides(-distance))), style.outlineColor, width, style.outlineStyle);
}
