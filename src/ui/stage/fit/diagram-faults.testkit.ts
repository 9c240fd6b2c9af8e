/**
 * Returns the texts in view that overlap each other, or that the diagram's box cuts across the lanes.
 * End-to-end tests send this function to the page, so it must use nothing from outside.
 */
export function diagramFaults(section: Element): string[] {
  const isDown = section.querySelector('[data-down="true"]') !== null;
  const outer = section.getBoundingClientRect();
  const view = (section.querySelector('[data-fits]') as Element).getBoundingClientRect();
  const texts = [...section.querySelectorAll('[data-fits] text')]
    .map((element) => ({ name: element.textContent, box: element.getBoundingClientRect() }))
    .filter(({ name, box }) => name !== '' && (isDown ? box.top >= view.top : box.left >= view.left));
  const cut = texts.filter(({ box }) => box.right > outer.right + 1 || box.top < outer.top - 1 || box.bottom > outer.bottom + 1);
  // A text's box is higher than its letters.
  const overlap = (a: DOMRect, b: DOMRect, slack = 0.34 * Math.min(a.height, b.height)) =>
    a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - slack && b.top < a.bottom - slack;
  const pairs = texts.flatMap((a, i) => texts.slice(0, i).flatMap((b) => (overlap(a.box, b.box) ? `${a.name} overlaps ${b.name}` : [])));
  return [...cut.map(({ name }) => `${name} is cut`), ...pairs];
}
