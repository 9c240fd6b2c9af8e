/** Reads computed lengths within an SVG element. WebKit divides them by the browser's zoom, although it draws them at their full size. */

const SVG = 'http://www.w3.org/2000/svg';
const PROBE_PIXELS = 1_000;

/** Zooming resizes the window, which discards this measurement. */
let correction: number | undefined;

function measureCorrection(): number {
  const svg = document.createElementNS(SVG, 'svg');
  const probe = svg.appendChild(document.createElementNS(SVG, 'path'));
  svg.style.position = 'fixed';
  probe.style.strokeWidth = `${PROBE_PIXELS}px`;
  document.body.append(svg);
  const computed = Number.parseFloat(getComputedStyle(probe).strokeWidth);
  svg.remove();
  const discard = (): void => {
    correction = undefined;
  };
  addEventListener('resize', discard, { once: true, capture: true });
  return PROBE_PIXELS / computed || 1;
}

/** Converts a computed value, such as `12px`, to the units of the SVG element. Returns NaN for a keyword. */
export function svgLength(computed: string): number {
  correction ??= measureCorrection();
  return Number.parseFloat(computed) * correction;
}
