import { MESSAGE } from './messages.testkit.ts';

/** Describes each text of the ring that is clipped, overlaps another text, or lies under a message, a plate or another node. */
export function ringFaults(): string[] {
  const svg = document.querySelector('section[data-inset] > svg');
  const visible = (selector: string) =>
    [...svg.querySelectorAll(selector)]
      .filter((element) => element.checkVisibility({ opacityProperty: true }) && element.getBoundingClientRect().width > 0)
      .map((element) => ({ element, box: element.getBoundingClientRect() }));
  const overlap = (a: DOMRect, b: DOMRect) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
  const owner = (element: Element) => element.closest(`[data-node], ${MESSAGE.group}`) ?? element.parentElement;
  const frame = svg.getBoundingClientRect();
  const texts = visible('text');
  const covers = visible(`${MESSAGE.body}, :not(:is(${MESSAGE.group}) *) > rect[rx]:not([data-node] > [data-role] *)`);
  const shapes = visible('[data-node] > [data-role] > :first-child');
  return texts.flatMap(({ element, box }, i) => {
    const isInside = box.left > frame.left - 1 && box.top > frame.top - 1 && box.right < frame.right + 1 && box.bottom < frame.bottom + 1;
    const others = (all: typeof texts) => all.filter((other) => owner(other.element) !== owner(element));
    // A round shape leaves the corners of its box free.
    const core = ({ x, y, width, height }: DOMRect) => new DOMRect(x + 0.15 * width, y + 0.15 * height, 0.7 * width, 0.7 * height);
    return [
      ...(isInside ? [] : ['is clipped']),
      ...texts.slice(0, i).flatMap((other) => (overlap(box, other.box) ? [`overlaps “${other.element.textContent}”`] : [])),
      ...others(covers).flatMap((other) => (overlap(box, other.box) ? ['meets a message or a plate'] : [])),
      ...others(shapes).flatMap((other) => (overlap(box, core(other.box)) ? ['meets a node'] : [])),
    ].map((fault) => `“${element.textContent}” ${fault}`);
  });
}
