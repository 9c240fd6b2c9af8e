/** Reads sprites from SVG elements, so that the moving picture cannot differ from the paused one. */

import { transformWithin } from '../../../controls/screen-matrix.ts';
import { svgLength } from '../../../controls/svg-length.ts';
import { type Brush, type Caption, circlePath, type Outline, rectPath, type Sprite } from './paint.ts';

/** A cache holds at most this many sprites before it starts again. */
const KEPT = 500;

/** The attributes that can change an element's style. */
const STYLING = ['class', 'style', 'fill', 'fill-opacity', 'stroke'];

interface ShapeStyle {
  readonly brush: Brush;
  readonly font: string;
  readonly fontSize: number;
}

/** Reading a style makes the browser compute all pending styles and its layout, so each one is read only once. */
export class Sprites {
  readonly #known = new Map<string, Sprite>();
  readonly #styles = new Map<string, ShapeStyle>();
  readonly #variables = new Map<string, string>();

  /** Returns the value of one of the page's custom properties. `name` has no leading dashes. */
  variable(name: string): string {
    const value = this.#variables.get(name) ?? getComputedStyle(document.documentElement).getPropertyValue(`--${name}`);
    this.#variables.set(name, value);
    return value;
  }

  /** `look` must name everything that the sprite's appearance depends on. */
  get(look: string, create: () => Sprite): Sprite {
    let sprite = this.#known.get(look);
    if (sprite === undefined) {
      if (this.#known.size >= KEPT) this.#known.clear();
      sprite = create();
      this.#known.set(look, sprite);
    }
    return sprite;
  }

  /** Like `readSprite`, for sprites that differ in shape but share styles. `context` must name all that the ancestors add to a style. */
  read(group: Element, selector: string, context: string): Sprite {
    return [...group.querySelectorAll<SVGGraphicsElement>(selector)].map((element) => {
      const key = [context, ...STYLING.map((name) => element.getAttribute(name)), ...Object.entries(element.dataset)].join();
      const style = this.#styles.get(key) ?? readStyle(element);
      this.#styles.set(key, style);
      return readShape(element, group, style);
    });
  }
}

/** Returns the shapes and texts in `group` that match `selector`. */
export function readSprite(group: Element, selector: string): Sprite {
  return [...group.querySelectorAll<SVGGraphicsElement>(selector)].map((element) => readShape(element, group));
}

/** Returns one shape or text, in the coordinates of `group`. */
export function readShape(element: SVGGraphicsElement, group: Element, style: ShapeStyle = readStyle(element)): Outline | Caption {
  const { brush, font, fontSize } = style;
  if (element instanceof SVGTextElement) {
    const x = Number(element.getAttribute('x'));
    const y = Number(element.getAttribute('y')) + Number.parseFloat(element.getAttribute('dy') ?? '0') * fontSize;
    return { ...brush, text: element.textContent ?? '', font, x, y };
  }
  const { a, b, c, d, e, f } = transformWithin(element, group);
  return { ...brush, d: pathDataOf(element), transform: { a, b, c, d, e, f } };
}

function readStyle(element: Element): ShapeStyle {
  const style = getComputedStyle(element);
  const paint = (value: string): string | undefined => (value === 'none' ? undefined : value);
  const brush: Brush = {
    fill: paint(style.fill),
    stroke: paint(style.stroke),
    lineWidth: svgLength(style.strokeWidth),
    lineCap: style.strokeLinecap as CanvasLineCap,
    lineJoin: style.strokeLinejoin as CanvasLineJoin,
    dash: style.strokeDasharray === 'none' ? [] : style.strokeDasharray.split(',').map(svgLength),
    opacity: Number(style.opacity) * Number(style.fillOpacity),
  };
  const fontSize = svgLength(style.fontSize);
  return { brush, font: `${style.fontWeight} ${fontSize}px ${style.fontFamily}`, fontSize };
}

function pathDataOf(element: SVGGraphicsElement): string {
  const length = (name: string): number => Number(element.getAttribute(name));
  if (element instanceof SVGCircleElement) return circlePath(length('r'));
  if (element instanceof SVGRectElement) return rectPath(length('x'), length('y'), length('width'), length('height'), length('rx'));
  return element.getAttribute('d') ?? '';
}
