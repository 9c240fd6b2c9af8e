/** Measures an ellipse along its outline, so that nodes on it can be spaced evenly. */
import { bisectRight, pointRadial } from 'd3';

const SEGMENTS = 96;

export interface Perimeter {
  /** In pixels. */
  readonly length: number;
  /** Returns the angle (radians, clockwise from the top) at a fraction of the length. */
  readonly angleAt: (fraction: number) => number;
}

/** Measures the outline from the top. By symmetry, the result also holds from the bottom, with angles shifted by π. */
export function perimeterOf(rx: number, ry: number): Perimeter {
  const step = (2 * Math.PI) / SEGMENTS;
  const lengths = [0];
  let length = 0;
  for (let i = 0; i < SEGMENTS; i++) {
    const [x, y] = pointRadial((i + 0.5) * step, 1);
    length += Math.hypot(rx * y, ry * x) * step;
    lengths.push(length);
  }
  const angleAt = (fraction: number) => {
    const i = Math.max(0, Math.min(SEGMENTS - 1, bisectRight(lengths, fraction * length) - 1));
    const [from = 0, to = length] = lengths.slice(i, i + 2);
    return (i + (fraction * length - from) / (to - from)) * step;
  };
  return { length, angleAt };
}
