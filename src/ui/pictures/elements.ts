/** Builds the elements of an SVG file. Text is only ever set as text content, so users' text cannot become markup. */
import { parseColour } from './colour.ts';

export const SVG = 'http://www.w3.org/2000/svg';

export type Attributes = Readonly<Record<string, string | number | undefined>>;

/** Characters that XML forbids, including lone surrogates. */
const NOT_XML = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;

/** Rounds to a hundredth of a pixel. */
export function round(value: number): number {
  return Math.round(value * 100) / 100;
}

export function svgElement(name: string, attributes: Attributes, children: readonly (Node | string)[] = []): SVGElement {
  const element = document.createElementNS(SVG, name);
  for (const [attribute, value] of Object.entries(attributes)) {
    if (value !== undefined) element.setAttribute(attribute, `${typeof value === 'number' ? round(value) : value}`);
  }
  for (const child of children) element.append(typeof child === 'string' ? child.replace(NOT_XML, '\ufffd') : child);
  return element;
}

/** Returns the SVG 1.1 attributes for a CSS colour, or undefined if the colour is invisible. */
export function paint(property: 'fill' | 'stroke', colour: string, opacity = 1): Attributes | undefined {
  const { hex, alpha } = parseColour(colour);
  const total = round(alpha * opacity);
  return total === 0 ? undefined : { [property]: hex, [`${property}-opacity`]: total === 1 ? undefined : total };
}

/** Draws an element's stroke under its fill. SVG 1.1 has no `paint-order`, so a copy of the element carries the stroke. */
export function withStrokeBelow(element: SVGElement): readonly SVGElement[] {
  const halo = element.cloneNode(true) as SVGElement;
  halo.setAttribute('aria-hidden', 'true');
  for (const each of [halo, ...halo.querySelectorAll('*')]) each.setAttribute('fill', 'none');
  for (const each of [element, ...element.querySelectorAll('*')]) {
    for (const name of each.getAttributeNames()) if (name.startsWith('stroke')) each.removeAttribute(name);
  }
  return [halo, element];
}
