/** The SVG file that is being written: its coordinate system, its definitions and its clip paths. */
import { type Attributes, svgElement } from '../elements.ts';
import { contains, grown, intersects, pathOf, type Rect, type RoundedRect } from './geometry.ts';

/** The boxes that clip an element, outermost first. */
export type Clip = readonly RoundedRect[];

export class Sheet {
  readonly definitions: SVGElement = svgElement('defs', {});
  /** Maps viewport coordinates to the picture's. */
  readonly fromViewport: DOMMatrixReadOnly;
  /** The font family of the root element. */
  readonly fontFamily: string;
  readonly #references = new Map<unknown, string>();

  constructor(fromViewport: DOMMatrixReadOnly, fontFamily: string) {
    this.fontFamily = fontFamily;
    this.fromViewport = fromViewport;
  }

  rect({ left, top, right, bottom }: Rect): Rect {
    const { a, d, e, f } = this.fromViewport;
    return { left: a * left + e, top: d * top + f, right: a * right + e, bottom: d * bottom + f };
  }

  /** Adds a definition once for each key, and returns the `url()` that refers to it. */
  define(key: unknown, create: () => SVGElement): string {
    const known = this.#references.get(key);
    if (known !== undefined) return known;
    const id = `d${this.#references.size}`;
    this.#references.set(key, `url(#${id})`);
    const definition = create();
    definition.id = id;
    this.definitions.append(definition);
    return `url(#${id})`;
  }

  clipTo(d: string): Attributes {
    return { 'clip-path': this.define(d, () => svgElement('clipPath', {}, [svgElement('path', { d })])) };
  }

  /** Wraps the shapes in the clip paths that cut their bounds. Shapes that are clipped away entirely are dropped. */
  clipped(shapes: readonly SVGElement[], bounds: Rect, clip: Clip): readonly SVGElement[] {
    if (shapes.length === 0 || !isVisible(bounds, clip)) return [];
    const cutting = clip.filter((box) => !contains(grown(box, -0.3 * Math.max(0, ...box.radii.flat())), bounds));
    return cutting.reduceRight((inner, box) => [svgElement('g', this.clipTo(pathOf(box)), inner)], shapes);
  }
}

export function isVisible(bounds: Rect, clip: Clip): boolean {
  return clip.every((box) => intersects(box, bounds));
}
