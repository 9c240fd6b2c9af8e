/**
 * Ignores the further clicks of a double click. Call it from a click that rearranges the page: they would select text, or press
 * whatever has moved under the pointer.
 */
export function ignoreRepeatedClicks(): void {
  const listening = new AbortController();
  const ignore = (event: MouseEvent): void => {
    if (event.detail <= 1) return listening.abort();
    event.preventDefault();
    event.stopPropagation();
  };
  for (const type of ['mousedown', 'click'] as const) document.addEventListener(type, ignore, { capture: true, signal: listening.signal });
}
