/** Measurements of pictures. Each function runs in the page, so it can use nothing else from this file. */
import type { Point } from './engines.ts';

/** Returns the nodes' centres in the window, in the order of their numbers. */
export function nodeCentres(): Point[] {
  const nodes = [...document.querySelectorAll<SVGGElement>('[data-mark="node"]')];
  return nodes
    .sort((a, b) => Number(a.dataset.node) - Number(b.dataset.node))
    .map((node) => node.querySelector('circle').getBoundingClientRect())
    .map(({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 }));
}

/** Counts the links, and lists the nodes that leave the stage and the links that do not end at their nodes. */
export function ringFaults(): { links: number; faults: string[] } {
  const haloOf = (id: string) => document.querySelector(`[data-mark="node"][data-node="${id}"] > circle`).getBoundingClientRect();
  const stage = document.querySelector('[data-part="stage"]').getBoundingClientRect();
  const faults = new Set<string>();
  if (stage.right > innerWidth + 1 || stage.bottom > innerHeight + 1) faults.add('the stage leaves the window');
  if (stage.bottom < 0.75 * innerHeight) faults.add('the stage leaves the bottom of the window empty');
  const links = [...document.querySelectorAll<SVGGElement>('g[data-link]')];
  for (const link of links) {
    const line = link.querySelector('path').getBoundingClientRect();
    for (const id of link.dataset.link.split('-')) {
      const { left, top, right, bottom, width } = haloOf(id);
      if (left < stage.left || top < stage.top || right > stage.right || bottom > stage.bottom) faults.add(`node ${id} leaves the stage`);
      const across = Math.min(...[line.left, line.right].map((x) => Math.abs(x - (left + right) / 2)));
      const down = Math.min(...[line.top, line.bottom].map((y) => Math.abs(y - (top + bottom) / 2)));
      if (Math.hypot(across, down) > 0.6 * width) faults.add(`link ${link.dataset.link} misses node ${id}`);
    }
  }
  return { links: links.length, faults: [...faults] };
}

export function linksAcrossPartition(): string[] {
  return [...document.querySelectorAll<SVGGElement>('[data-link][data-across="true"]')].map(({ dataset }) => dataset.link).sort();
}

/** The page's policy forbids fetching a blob's address, so the blobs are kept for `imageData`. */
export function keepBlobs(): void {
  const create = URL.createObjectURL;
  globalThis.keptBlobs = new Map();
  URL.createObjectURL = (blob) => {
    const address = create(blob);
    globalThis.keptBlobs.set(address, blob);
    return address;
  };
}

/** Returns an image as a data URL, which is empty until the image has loaded. */
export async function imageData(selector: string): Promise<string> {
  const image = document.querySelector<HTMLImageElement>(selector);
  if (!image?.complete || image.naturalWidth === 0) return '';
  if (image.src.startsWith('data:')) return image.src;
  const reader = new FileReader();
  reader.readAsDataURL(globalThis.keptBlobs.get(image.src));
  return new Promise((resolve) => reader.addEventListener('load', () => resolve(reader.result as string)));
}

/** Returns the share of the first image's ink that lies elsewhere in the second. Both are blurred, so a shift by a pixel hardly counts. */
export async function displacedShare(images: readonly [string, string]): Promise<number> {
  const side = 600;
  const inkOf = async (src: string): Promise<number[]> => {
    const image = Object.assign(new Image(), { src });
    await image.decode();
    const context = new OffscreenCanvas(side, side).getContext('2d');
    context.fillStyle = 'white';
    context.fillRect(0, 0, side, side);
    context.filter = 'blur(20px)';
    context.drawImage(image, 0, 0, side, side);
    return Array.from(context.getImageData(0, 0, side, side).data, (value) => 255 - value);
  };
  const [expected, actual] = await Promise.all(images.map(inkOf));
  const sum = (values: number[]) => values.reduce((a, b) => a + b);
  return sum(actual.map((value, at) => Math.abs(value - expected[at]))) / sum(expected);
}
