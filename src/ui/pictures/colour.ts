/** Converts CSS colours to `#rrggbb` and an alpha value. Most SVG readers draw `rgba()` and `color()` as black. */

interface Colour {
  readonly hex: string;
  readonly alpha: number;
}

const colours = new Map<string, Colour>();

export function parseColour(css: string): Colour {
  const colour = colours.get(css) ?? convert(css);
  colours.set(css, colour);
  return colour;
}

function convert(css: string): Colour {
  if (css === 'none' || css === 'transparent') return { hex: '#000000', alpha: 0 };
  if (/^#[\da-f]{6}$/.test(css)) return { hex: css, alpha: 1 };
  const [, form, values = ''] = /^(rgba?\(|color\(srgb )([-+\de., /]+)\)$/.exec(css) ?? [];
  if (form === undefined) return sample(css);
  const [red = 0, green = 0, blue = 0, alpha = 1] = values.split(/[ ,/]+/).map(Number);
  return { hex: hexOf([red, green, blue].map((value) => (form.startsWith('rgb') ? value : value * 255))), alpha };
}

/** Lets the browser convert any other notation or colour space. */
function sample(css: string): Colour {
  const context = new OffscreenCanvas(1, 1).getContext('2d') as OffscreenCanvasRenderingContext2D;
  context.fillStyle = css;
  context.fillRect(0, 0, 1, 1);
  const [red = 0, green = 0, blue = 0, alpha = 0] = context.getImageData(0, 0, 1, 1).data;
  return { hex: hexOf([red, green, blue]), alpha: alpha / 255 };
}

function hexOf(channels: readonly number[]): string {
  const bytes = channels.map((value) => Math.round(Math.min(255, Math.max(0, value))));
  return `#${bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('')}`;
}
