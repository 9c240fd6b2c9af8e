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

/** Returns the box in which an image is painted, in widths of the window. Returns null until the image has loaded. */
export function imageBox(selector: string): { x: number; y: number; width: number; height: number } | null {
  const image = document.querySelector<HTMLImageElement>(selector);
  if (!image?.complete || image.naturalWidth === 0) return null;
  const box = image.getBoundingClientRect();
  const scale = Math.min(box.width / image.naturalWidth, box.height / image.naturalHeight);
  const [width, height] = [image.naturalWidth * scale, image.naturalHeight * scale];
  const [x, y] = [box.x + (box.width - width) / 2, box.y + (box.height - height) / 2];
  return { x: x / innerWidth, y: y / innerWidth, width: width / innerWidth, height: height / innerWidth };
}
