/** Paints SVG elements on a canvas. Outlines and styles are read from the elements, so the moving picture cannot differ from the paused one. */

interface Brush {
  readonly fill: string | undefined;
  readonly stroke: string | undefined;
  readonly lineWidth: number;
  readonly lineCap: CanvasLineCap;
  readonly lineJoin: CanvasLineJoin;
  readonly dash: readonly number[];
  readonly opacity: number;
}

interface Outline {
  readonly brush: Brush;
  readonly path: Path2D;
}

/** Centred on the origin. */
interface Caption {
  readonly brush: Brush;
  readonly text: string;
  readonly font: string;
  readonly y: number;
}

export type Sprite = readonly (Outline | Caption)[];

/** A cache holds at most this many sprites before it starts again. */
const KEPT = 500;

/** Reading a style makes the browser compute all pending ones, so each look is read only once. */
export class Sprites {
  readonly #known = new Map<string, Sprite>();

  /** Returns the shapes and texts in `group` that match `selector`. `look` must name everything that their appearance depends on. */
  get(look: string, group: Element, selector: string): Sprite {
    let sprite = this.#known.get(look);
    if (sprite === undefined) {
      if (this.#known.size >= KEPT) this.#known.clear();
      sprite = [...group.querySelectorAll<SVGGraphicsElement>(selector)].map((element) => readShape(element, group));
      this.#known.set(look, sprite);
    }
    return sprite;
  }
}

function readShape(element: SVGGraphicsElement, group: Element): Outline | Caption {
  const style = getComputedStyle(element);
  const paint = (value: string) => (value === 'none' ? undefined : value);
  const brush: Brush = {
    fill: paint(style.fill),
    stroke: paint(style.stroke),
    lineWidth: Number.parseFloat(style.strokeWidth),
    lineCap: style.strokeLinecap as CanvasLineCap,
    lineJoin: style.strokeLinejoin as CanvasLineJoin,
    dash: style.strokeDasharray === 'none' ? [] : style.strokeDasharray.split(',').map(Number.parseFloat),
    opacity: Number(style.opacity),
  };
  if (element instanceof SVGTextElement) {
    const y = Number.parseFloat(element.getAttribute('dy') ?? '0') * Number.parseFloat(style.fontSize);
    return { brush, text: element.textContent ?? '', font: `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`, y };
  }
  const own = new Path2D(element.getAttribute('d') ?? '');
  if (element instanceof SVGCircleElement) own.arc(0, 0, element.r.baseVal.value, 0, 2 * Math.PI);
  if (element instanceof SVGRectElement) {
    const { x, y, width, height, rx } = element;
    own.roundRect(x.baseVal.value, y.baseVal.value, width.baseVal.value, height.baseVal.value, rx.baseVal.value);
  }
  const path = new Path2D();
  path.addPath(own, transformWithin(element, group));
  return { brush, path };
}

/** Unlike `getCTM`, this needs no layout and works for hidden elements. */
function transformWithin(element: Element | null, group: Element): DOMMatrix {
  if (element === group || !(element instanceof SVGGraphicsElement)) return new DOMMatrix();
  const matrix = transformWithin(element.parentElement, group);
  for (const each of element.transform.baseVal) matrix.multiplySelf(each.matrix);
  return matrix;
}

export function paintSprite(context: CanvasRenderingContext2D, sprite: Sprite, opacity = 1): void {
  for (const shape of sprite) {
    if ('path' in shape) paintPath(context, shape.brush, shape.path, opacity);
    else {
      Object.assign(context, { globalAlpha: opacity, fillStyle: shape.brush.fill, font: shape.font, textAlign: 'center' });
      context.fillText(shape.text, 0, shape.y);
    }
  }
}

/** Makes the canvas transparent where the sprite is, so that its elements show through. */
export function eraseSprite(context: CanvasRenderingContext2D, sprite: Sprite): void {
  context.globalCompositeOperation = 'destination-out';
  paintSprite(context, sprite);
  context.globalCompositeOperation = 'source-over';
}

export function paintPath(context: CanvasRenderingContext2D, brush: Brush, path: Path2D, opacity = 1): void {
  const { fill, stroke, lineWidth, lineCap, lineJoin } = brush;
  context.globalAlpha = opacity * brush.opacity;
  if (fill !== undefined) {
    context.fillStyle = fill;
    context.fill(path);
  }
  if (stroke === undefined) return;
  Object.assign(context, { strokeStyle: stroke, lineWidth, lineCap, lineJoin });
  context.setLineDash(brush.dash);
  context.stroke(path);
}
