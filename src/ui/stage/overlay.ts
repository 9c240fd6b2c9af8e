/** The canvas over the ring, on which everything that moves is painted during playback. It does not exist while the run is paused. */
import type { Area, Point, Size } from '#view/stage';

/** Pixels by which a click may miss a moving message. */
const SLACK = 4;

export class Overlay {
  #picture: { readonly svg: SVGSVGElement; readonly size: Size } | undefined;
  #context: CanvasRenderingContext2D | undefined;
  /** Canvas pixels for one unit of the picture. */
  #scale = 1;
  #targets: { readonly message: number; readonly area: Area }[] = [];

  /** Call it again whenever the size of the picture changes. */
  cover(svg: SVGSVGElement, size: Size): void {
    this.close();
    this.#picture = { svg, size };
  }

  /** Clears the canvas for an animation frame, and creates it if necessary. Returns false if there is nothing to paint on. */
  begin(): boolean {
    this.#context ??= this.#create();
    this.#targets = [];
    const context = this.#context;
    context?.resetTransform();
    context?.clearRect(0, 0, context.canvas.width, context.canvas.height);
    return context !== undefined;
  }

  close(): void {
    this.#context?.canvas.remove();
    this.#context = undefined;
    this.#targets = [];
  }

  /** Returns the context, with its origin at a point of the picture. */
  at({ x, y }: Point, scale = 1): CanvasRenderingContext2D {
    const context = this.#context;
    if (context === undefined) throw new Error('The overlay is closed.');
    context.setTransform(this.#scale * scale, 0, 0, this.#scale * scale, this.#scale * x, this.#scale * y);
    return context;
  }

  /** Makes a message clickable until the next animation frame. */
  addTarget(message: number, area: Area): void {
    this.#targets.push({ message, area });
  }

  /** Returns the topmost message at a point of the picture. */
  messageAt({ x, y }: Point): number | undefined {
    const covers = (area: Area) => Math.abs(area.x - x) <= area.width / 2 + SLACK && Math.abs(area.y - y) <= area.height / 2 + SLACK;
    return this.#targets.findLast(({ area }) => covers(area))?.message;
  }

  #create(): CanvasRenderingContext2D | undefined {
    if (this.#picture === undefined) return undefined;
    const { svg, size } = this.#picture;
    const canvas = document.createElement('canvas');
    const context = canvas.getContext('2d');
    if (context === null) return undefined;
    // Measured, because the page, a presentation and the ring itself may each be magnified.
    this.#scale = (svg.getBoundingClientRect().width / size.width) * window.devicePixelRatio;
    canvas.width = Math.round(size.width * this.#scale);
    canvas.height = Math.round(size.height * this.#scale);
    const { width, height } = getComputedStyle(svg);
    Object.assign(canvas.style, { position: 'absolute', top: '0', left: '0', width, height, pointerEvents: 'none' });
    canvas.setAttribute('aria-hidden', 'true');
    canvas.dataset.part = 'moving';
    svg.after(canvas);
    return context;
  }
}
