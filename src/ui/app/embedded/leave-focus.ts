/**
 * Focusing or revealing an element in a frame also takes the focus from the page around it, and scrolls that page. Many parts of the
 * laboratory do so when they appear, so an embed turns both off until the reader has entered it.
 */
export function leaveFocusToHost(): void {
  if (window.parent === window) return;
  ignoreFromOutside(HTMLElement.prototype, 'focus');
  ignoreFromOutside(SVGElement.prototype, 'focus');
  ignoreFromOutside(Element.prototype, 'scrollIntoView');
}

function ignoreFromOutside<Name extends string>(prototype: Record<Name, (options?: never) => void>, name: Name): void {
  const method = prototype[name];
  prototype[name] = function (this: Element, options) {
    if (document.hasFocus()) method.call(this, options);
  };
}
