/** Rectangles, rounded corners and CSS lengths, in pixels of the picture. */
import { round } from '../elements.ts';

export interface Rect {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** Top, right, bottom and left, as in CSS. */
export type Sides = readonly [number, number, number, number];

export interface RoundedRect extends Rect {
  /** The horizontal and vertical radius of each corner, clockwise from the top left. */
  readonly radii: readonly (readonly [number, number])[];
}

export function sides(size: number): Sides {
  return [size, size, size, size];
}

export function intersects(a: Rect, b: Rect): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

export function contains(outer: Rect, inner: Rect): boolean {
  return outer.left <= inner.left && inner.right <= outer.right && outer.top <= inner.top && inner.bottom <= outer.bottom;
}

export function grown({ left, top, right, bottom }: Rect, by: number): Rect {
  return { left: left - by, top: top - by, right: right + by, bottom: bottom + by };
}

/** Moves each side inwards, or outwards for a negative distance. Square corners stay square. */
export function inset(box: RoundedRect, [top, right, bottom, left]: Sides): RoundedRect {
  const changes = [
    [left, top],
    [right, top],
    [right, bottom],
    [left, bottom],
  ];
  const radii = box.radii.map(([x, y], corner) => {
    const [dx = 0, dy = 0] = changes[corner] ?? [];
    return x === 0 ? ([0, 0] as const) : ([Math.max(0, x - dx), Math.max(0, y - dy)] as const);
  });
  return { left: box.left + left, top: box.top + top, right: box.right - right, bottom: box.bottom - bottom, radii };
}

export function pathOf({ left, top, right, bottom, radii }: RoundedRect): string {
  const [[ax, ay] = [0, 0], [bx, by] = [0, 0], [cx, cy] = [0, 0], [dx, dy] = [0, 0]] = radii;
  const arc = (rx: number, ry: number, x: number, y: number) =>
    rx > 0 && ry > 0 ? `A${round(rx)} ${round(ry)} 0 0 1 ${round(x)} ${round(y)}` : '';
  return [
    `M${round(left + ax)} ${round(top)}`,
    `H${round(right - bx)}${arc(bx, by, right, top + by)}`,
    `V${round(bottom - cy)}${arc(cx, cy, right - cx, bottom)}`,
    `H${round(left + dx)}${arc(dx, dy, left, bottom - dy)}`,
    `V${round(top + ay)}${arc(ax, ay, left + ax, top)}Z`,
  ].join('');
}

/** Resolves a computed length: pixels, a percentage of `whole`, or a `calc()` sum of both. A keyword resolves to 0. */
export function resolveLength(value: string, whole: number, scale: number): number {
  let sum = 0;
  for (const [, minus, number, unit] of value.matchAll(/(- )?(-?[\d.]+(?:e[-+]?\d+)?)(px|%)/g)) {
    sum += (minus === undefined ? 1 : -1) * Number(number) * (unit === '%' ? whole / 100 : scale);
  }
  return sum;
}

/** Splits a computed value at a separator, except inside parentheses. */
export function splitValue(value: string, separator: ',' | ' '): readonly string[] {
  const parts = [''];
  let depth = 0;
  for (const character of value) {
    depth += character === '(' ? 1 : character === ')' ? -1 : 0;
    if (character === separator && depth === 0) parts.push('');
    else parts[parts.length - 1] += character;
  }
  return parts.map((part) => part.trim()).filter((part) => part !== '');
}

export function formatMatrix({ a, b, c, d, e, f }: DOMMatrixReadOnly): string | undefined {
  const linear = [a, b, c, d].map((value) => Number(value.toFixed(4))).join(' ');
  const shift = `${round(e)} ${round(f)}`;
  return linear !== '1 0 0 1' ? `matrix(${linear} ${shift})` : shift === '0 0' ? undefined : `translate(${shift})`;
}
