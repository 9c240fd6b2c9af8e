/** Finds text and controls that are covered, clipped, overlapping or too small. */

/**
 * Returns one line for each fault on the screen. A presentation or a modal dialog counts as the whole screen.
 * End-to-end tests send this function to the page, so it must use nothing from outside.
 */
export function layoutFaults(): string[] {
  /** Shortened on purpose, with the whole text one click away: rows of tabs, the scenario's name, and a folded narration's reason. */
  const MAY_BE_CUT = '[role="tablist"], main > header button[aria-haspopup="dialog"], [data-whole="false"] > p';
  /** These must fit without scrolling. */
  const MUST_FIT = '[data-part="sentence"]';
  const MIN_FONT = 11.5;
  const TOLERANCE = 1.5;

  const root = document.querySelector('dialog[open]') ?? document.querySelector('section[data-ink]') ?? document.body;
  const faults = new Set<string>();
  const quote = (text) => `“${text.trim().slice(0, 40)}”`;
  const nameOf = (element) =>
    quote(element.getAttribute('aria-label') || element.textContent || `${element.tagName} ${element.getAttribute('class')}`);
  // checkVisibility() misses an SVG group that is not displayed.
  const isInHiddenGroup = (element) =>
    element instanceof SVGElement && (getComputedStyle(element).display === 'none' || isInHiddenGroup(element.parentElement));
  const isShown = (element) =>
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
    !element.closest('.hidden-text, title') &&
    !isInHiddenGroup(element);
  const intersect = (a, b) => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  });
  const hasArea = (box, least = 0) => box.right - box.left > least && box.bottom - box.top > least;
  const isInside = (a, b) =>
    a.left >= b.left - TOLERANCE && a.right <= b.right + TOLERANCE && a.top >= b.top - TOLERANCE && a.bottom <= b.bottom + TOLERANCE;

  /** Returns the part of a box that can be seen. Reports it if it is cut by anything but a scrolling panel. */
  function visiblePart(box, element, name) {
    let seen = box;
    for (let parent = element; parent !== null && hasArea(seen); parent = parent.parentElement) {
      const { overflowX, overflowY, position } = getComputedStyle(parent);
      const isRoot = parent === document.documentElement;
      if (isRoot || ((overflowX !== 'visible' || overflowY !== 'visible') && parent !== document.body)) {
        const bounds = isRoot ? { left: 0, top: 0, right: innerWidth, bottom: innerHeight } : parent.getBoundingClientRect();
        if (bounds.right - bounds.left <= 1) return undefined;
        const scrolls = /auto|scroll/.test(overflowX + overflowY) && !parent.closest(MUST_FIT);
        if (!isInside(seen, bounds) && !scrolls && !element.closest(MAY_BE_CUT)) faults.add(`${name} is clipped`);
        seen = intersect(seen, bounds);
      }
      if (position === 'fixed') break;
    }
    return hasArea(seen, 2) ? seen : undefined;
  }

  const alphaOf = (colour) =>
    colour === 'none' ? 0 : Number(/^rgba\(.*, ([\d.]+)\)$|\/ ([\d.]+)\)$/.exec(colour)?.slice(1).find(Boolean) ?? 1);
  function isOpaque(element, x, y) {
    const style = getComputedStyle(element);
    if (!isShown(element)) return false;
    if (!(element instanceof SVGGeometryElement))
      return !(element instanceof SVGElement) && alphaOf(style.backgroundColor) * Number(style.opacity) > 0.5;
    const point = new DOMPoint(x, y).matrixTransform(element.getScreenCTM().inverse());
    return element.isPointInFill(point) && alphaOf(style.fill) * Number(style.fillOpacity) * Number(style.opacity) > 0.5;
  }

  /** Returns whether something opaque lies on a box. Content that scrolls under a sticky header is hidden, but not a fault. */
  function isCovered(box, element, name) {
    const y = (box.top + box.bottom) / 2;
    return [0.12, 0.5, 0.88].some((part) => {
      const x = box.left + (box.right - box.left) * part;
      const stack = document.elementsFromPoint(x, y);
      const own = stack.findIndex((each) => each.contains(element) || element.contains(each));
      const cover = stack.slice(0, Math.max(0, own)).find((each) => isOpaque(each, x, y));
      if (cover === undefined) return false;
      const isScrolledUnder = stack.slice(0, own).some((each) => getComputedStyle(each).position === 'sticky');
      if (!isScrolledUnder) faults.add(`${name} is covered by ${nameOf(cover.closest('[aria-label], [data-message], button') ?? cover)}`);
      return true;
    });
  }

  function textRuns() {
    const runs = [];
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const element = node.parentElement;
      const fontSize = Number.parseFloat(getComputedStyle(element).fontSize);
      if (node.data.trim() === '' || fontSize === 0 || !isShown(element) || element.closest('select, textarea')) continue;
      const range = document.createRange();
      range.selectNodeContents(node);
      const name = quote(node.data);
      for (const rect of range.getClientRects()) {
        // A line box is higher than its letters.
        const box = { left: rect.left, right: rect.right, top: rect.top + rect.height * 0.2, bottom: rect.bottom - rect.height * 0.2 };
        const seen = visiblePart(box, element, name);
        if (seen === undefined || isCovered(seen, element, name)) continue;
        const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : undefined;
        if (fontSize * (matrix ? Math.hypot(matrix.c, matrix.d) : 1) < MIN_FONT) faults.add(`${name} is too small`);
        runs.push({ box: seen, element, name });
      }
    }
    return runs;
  }

  // Hit testing skips what ignores the pointer, but such elements cover all the same.
  const everythingHit = new CSSStyleSheet();
  everythingHit.replaceSync('* { pointer-events: auto !important; }');
  const sheets = [...document.adoptedStyleSheets];
  document.adoptedStyleSheets = [...sheets, everythingHit];
  const runs = textRuns();
  for (const [i, a] of runs.entries()) {
    for (const b of runs.slice(i + 1)) {
      if (a.element !== b.element && hasArea(intersect(a.box, b.box), TOLERANCE)) faults.add(`${a.name} overlaps ${b.name}`);
    }
  }
  for (const control of root.querySelectorAll('button, select, textarea, input')) {
    const seen = isShown(control) ? visiblePart(control.getBoundingClientRect(), control, nameOf(control)) : undefined;
    if (seen !== undefined) isCovered(seen, control, `control ${nameOf(control)}`);
  }
  document.adoptedStyleSheets = sheets;
  return [...faults];
}
