/**
 * Converts between the window and a picture that a large screen or a slide has enlarged. It measures the picture's box,
 * because WebKit's `getScreenCTM` ignores the CSS transforms of ancestors.
 */

type Picture = HTMLElement | SVGSVGElement;

/** Returns the matrix from a picture's own coordinates to those of pointer events and of `getBoundingClientRect`. */
export function screenMatrix(picture: Picture): DOMMatrix {
  const box = picture.getBoundingClientRect();
  const toCorner = new DOMMatrix().translate(box.left, box.top);
  if (picture instanceof HTMLElement) return toCorner.scale(picture.offsetWidth === 0 ? 1 : box.width / picture.offsetWidth);
  const style = getComputedStyle(picture);
  const width = Number.parseFloat(style.width);
  const height = Number.parseFloat(style.height);
  // An SVG element without a size can still draw outside its box.
  if (!(width > 0 && height > 0)) return toCorner.scale(picture.parentElement === null ? 1 : screenMatrix(picture.parentElement).a);
  return toCorner.scale(box.width / width, box.height / height).multiply(viewBoxMatrix(picture, width, height));
}

/** Returns the place of a pointer event in a picture's own coordinates. */
export function pointIn(picture: Picture, event: Pick<MouseEvent, 'clientX' | 'clientY'>): { readonly x: number; readonly y: number } {
  const { x, y } = screenMatrix(picture).inverse().transformPoint({ x: event.clientX, y: event.clientY });
  return { x, y };
}

/** Supports the two values of `preserveAspectRatio` that the page uses: `none`, and the default, which centres the view box. */
function viewBoxMatrix(svg: SVGSVGElement, width: number, height: number): DOMMatrix {
  if (!svg.hasAttribute('viewBox')) return new DOMMatrix();
  const view = svg.viewBox.baseVal;
  const stretch = [width / view.width, height / view.height] as const;
  const centred = new DOMMatrix().translate(width / 2, height / 2);
  const scaled = svg.getAttribute('preserveAspectRatio') === 'none' ? centred.scale(...stretch) : centred.scale(Math.min(...stretch));
  return scaled.translate(-view.x - view.width / 2, -view.y - view.height / 2);
}

/** Multiplies the `transform` attributes from `group` down to `element`. Unlike `getCTM`, this needs no layout and works for hidden elements. */
export function transformWithin(element: Element | null, group: Element): DOMMatrix {
  if (element === group || !(element instanceof SVGGraphicsElement)) return new DOMMatrix();
  const matrix = transformWithin(element.parentElement, group);
  for (const each of element.transform.baseVal) matrix.multiplySelf(each.matrix);
  return matrix;
}

/** Writes an offset within an SVG element as a value of the CSS property `translate`. WebKit would apply the browser's zoom twice to pixels. */
export function cssOffset(x: number, y: number, view: { readonly width: number; readonly height: number }): string {
  return `${(100 * x) / view.width}% ${(100 * y) / view.height}%`;
}
