/** The canvas over the ring, on which a worker paints everything that moves during playback. It does not exist while the run is paused. */

import type { Area, Point, Size } from '#view/stage';
import { distanceTo } from '#view/stage';
import { screenMatrix } from '../../../controls/screen-matrix.ts';
import type { Placement, Sprite } from './paint.ts';
import type { OverlayFrame, OverlayReply } from './protocol.ts';

/** Pixels by which a click may miss a moving message. */
const SLACK = 24;
/** The worker holds about this many sprites; then their numbers are reused. */
const MOST_SPRITES = 1_000;
/** Frames without a reply after which the worker is asked for one, and after which it counts as stopped. */
const SILENT_FRAMES = { ask: 20, giveUp: 80 };

export class Overlay {
  #picture: { readonly svg: SVGSVGElement; readonly size: Size } | undefined;
  #worker: Worker | 'unavailable' | undefined;
  #isReady = false;
  #canvas: HTMLCanvasElement | undefined;
  #silentFrames = 0;
  #pixelRatio = 0;
  #canvasId = 0;
  #shownId = -1;
  readonly #numbers = new Map<Sprite, number>();
  #opens: OverlayFrame['opens'];
  #sprites = new Map<number, Sprite>();
  #marks: [number, Placement][] = [];
  #wasEmpty = false;
  #targets: { readonly message: number; readonly area: Area }[] = [];

  /** Call it again whenever the size of the picture changes. */
  cover(svg: SVGSVGElement, size: Size): void {
    this.close();
    this.#picture = { svg, size };
  }

  /** Begins an animation frame, and creates the canvas if necessary. Returns false while there is nothing to paint on. */
  begin(): boolean {
    // The elements move themselves until a new worker, or a new canvas, has painted.
    if (this.#silentFrames > SILENT_FRAMES.giveUp) this.dispose();
    if (this.#pixelRatio !== window.devicePixelRatio) this.close();
    this.#pixelRatio = window.devicePixelRatio;
    this.#worker ??= this.#startWorker();
    if (this.#isReady) this.#canvas ??= this.#createCanvas();
    if (this.#numbers.size > MOST_SPRITES) this.#numbers.clear();
    this.#targets = [];
    return this.#canvas !== undefined;
  }

  paint(sprite: Sprite, placement: Placement): void {
    let number = this.#numbers.get(sprite);
    if (number === undefined) {
      number = this.#numbers.size;
      this.#numbers.set(sprite, number);
      this.#sprites.set(number, sprite);
    }
    this.#marks.push([number, placement]);
  }

  /** Sends the frame to the worker. */
  end(): void {
    // The canvas appears in the same animation frame in which the elements are hidden, so that no message is seen twice.
    if (this.isShown() && this.#canvas?.style.opacity === '0') this.#canvas.style.opacity = '';
    this.#silentFrames += 1;
    const wantsReply = this.#silentFrames === SILENT_FRAMES.ask;
    const frame: OverlayFrame = { opens: this.#opens, sprites: this.#sprites, marks: this.#marks, wantsReply };
    const isEmpty = frame.marks.length === 0;
    if (typeof this.#worker === 'object' && (frame.opens !== undefined || wantsReply || !isEmpty || !this.#wasEmpty))
      this.#worker.postMessage(frame, frame.opens === undefined ? [] : [frame.opens.canvas]);
    [this.#opens, this.#sprites, this.#marks, this.#wasEmpty] = [undefined, new Map(), [], isEmpty];
  }

  /** False until the worker's first frame is on the screen. */
  isShown(): boolean {
    return this.#canvas !== undefined && this.#shownId === this.#canvasId;
  }

  close(): void {
    this.#canvas?.remove();
    this.#canvas = undefined;
    this.#targets = [];
  }

  /** Also ends the worker. The next `begin` starts another. */
  dispose(): void {
    this.close();
    if (typeof this.#worker === 'object') this.#worker.terminate();
    this.#worker = undefined;
    this.#isReady = false;
    this.#silentFrames = 0;
    this.#numbers.clear();
  }

  /** Makes a message clickable until the next animation frame. */
  addTarget(message: number, area: Area): void {
    this.#targets.push({ message, area });
  }

  /** Returns the topmost message at a point of the picture. */
  messageAt(point: Point, isExact: boolean): number | undefined {
    const distance = ({ area }: { readonly area: Area }): number => distanceTo(area, point);
    const near = this.#targets.filter((target) => distance(target) <= (isExact ? 0 : SLACK));
    return near.sort((a, b) => distance(b) - distance(a)).at(-1)?.message;
  }

  /** Where the worker cannot run, the overlay never opens, and the painters move the SVG elements instead. */
  #startWorker(): Worker | 'unavailable' {
    if (!('transferControlToOffscreen' in HTMLCanvasElement.prototype)) return 'unavailable';
    try {
      const worker = new Worker(new URL('./overlay-worker.ts', import.meta.url), { type: 'module' });
      worker.onmessage = ({ data }: MessageEvent<OverlayReply>) => {
        this.#silentFrames = 0;
        if (data === 'ready') this.#isReady = true;
        else this.#shownId = data;
      };
      worker.onerror = (event) => {
        event.preventDefault();
        this.dispose();
        this.#worker = 'unavailable';
      };
      return worker;
    } catch {
      return 'unavailable';
    }
  }

  #createCanvas(): HTMLCanvasElement | undefined {
    if (this.#picture === undefined) return undefined;
    const { svg, size } = this.#picture;
    const canvas = document.createElement('canvas');
    const ratio = screenMatrix(svg).a * window.devicePixelRatio;
    canvas.width = Math.round(size.width * ratio);
    canvas.height = Math.round(size.height * ratio);
    const { width, height } = getComputedStyle(svg);
    Object.assign(canvas.style, { position: 'absolute', top: '0', left: '0', width, height, pointerEvents: 'none', opacity: '0' });
    canvas.setAttribute('aria-hidden', 'true');
    canvas.dataset.part = 'moving';
    svg.after(canvas);
    this.#canvasId += 1;
    this.#opens = { id: this.#canvasId, canvas: canvas.transferControlToOffscreen(), ratio };
    return canvas;
  }
}
