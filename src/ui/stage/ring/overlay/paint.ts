/** Sprites, and painting them on a canvas. They are plain data, so that they can be sent to a worker. */

export interface Brush {
  readonly fill?: string | undefined;
  readonly stroke?: string | undefined;
  readonly lineWidth?: number;
  readonly lineCap?: CanvasLineCap;
  readonly lineJoin?: CanvasLineJoin;
  readonly dash?: readonly number[];
  readonly opacity?: number;
}

export interface Outline extends Brush {
  /** SVG path data. */
  readonly d: string;
  readonly transform?: DOMMatrix2DInit;
}

/** A text that is centred on `x`. */
export interface Caption extends Brush {
  readonly text: string;
  readonly font: string;
  readonly x: number;
  readonly y: number;
}

export type Sprite = readonly (Outline | Caption)[];

/** Where and how a sprite is painted in one animation frame. */
export interface Placement {
  readonly x: number;
  readonly y: number;
  readonly scale?: number;
  readonly opacity?: number;
  /** Replaces the path of the sprite's first shape. */
  readonly d?: string;
  /** Makes the canvas transparent where the sprite is, so that the elements under it show through. */
  readonly erases?: boolean;
}

type Context = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;

const paths = new WeakMap<Outline, Path2D>();

function pathOf(outline: Outline): Path2D {
  let path = paths.get(outline);
  if (path === undefined) {
    path = new Path2D();
    path.addPath(new Path2D(outline.d), outline.transform);
    paths.set(outline, path);
  }
  return path;
}

export function clearCanvas(context: Context): void {
  context.resetTransform();
  context.clearRect(0, 0, context.canvas.width, context.canvas.height);
}

/** `ratio`: canvas pixels for one unit of the picture. */
export function paintSprite(context: Context, ratio: number, sprite: Sprite, placement: Placement): void {
  const { x, y, scale = 1, opacity = 1, d, erases } = placement;
  context.setTransform(ratio * scale, 0, 0, ratio * scale, ratio * x, ratio * y);
  context.globalCompositeOperation = erases ? 'destination-out' : 'source-over';
  for (const shape of sprite) {
    context.globalAlpha = opacity * (shape.opacity ?? 1);
    if (shape.fill !== undefined) context.fillStyle = shape.fill;
    if ('d' in shape) paintPath(context, shape, d !== undefined && shape === sprite[0] ? new Path2D(d) : pathOf(shape));
    else Object.assign(context, { font: shape.font, textAlign: 'center' }).fillText(shape.text, shape.x, shape.y);
  }
}

function paintPath(context: Context, brush: Brush, path: Path2D): void {
  const { fill, stroke, lineWidth = 1, lineCap = 'butt', lineJoin = 'miter', dash = [] } = brush;
  if (fill !== undefined) context.fill(path);
  if (stroke === undefined) return;
  Object.assign(context, { strokeStyle: stroke, lineWidth, lineCap, lineJoin });
  context.setLineDash(dash);
  context.stroke(path);
}

/** Path data of a rectangle with round corners. */
export function rectPath(x: number, y: number, width: number, height: number, corner = 0): string {
  const r = Math.min(corner, width / 2, height / 2);
  const turn = (dx: number, dy: number): string => `a${r} ${r} 0 0 1 ${dx} ${dy}`;
  const [across, down] = [width - 2 * r, height - 2 * r];
  return `M${x + r} ${y}h${across}${turn(r, r)}v${down}${turn(-r, r)}h${-across}${turn(-r, -r)}v${-down}${turn(r, -r)}Z`;
}

export function circlePath(radius: number, x = 0, y = 0): string {
  return rectPath(x - radius, y - radius, 2 * radius, 2 * radius, radius);
}
