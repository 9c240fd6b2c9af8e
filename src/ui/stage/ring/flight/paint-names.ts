/** Paints the names of messages on the overlay, as `MessageNames` draws them while the run is paused. */
import { termColour } from '#view/frame';
import type { PlacedName } from '#view/stage';
import type { Overlay } from '../overlay/overlay.ts';
import { rectPath, type Sprite } from '../overlay/paint.ts';
import type { Sprites } from '../overlay/sprites.ts';

/** Interrupts the trails that would strike through a name. */
const GAP: Sprite = [{ d: '', fill: 'black' }];

export function paintNames(overlay: Overlay, sprites: Sprites, names: readonly PlacedName[]): void {
  for (const name of names) {
    const sprite = sprites.get(`name ${name.term} ${name.fontSize} ${name.text}`, () => spriteOf(name, sprites));
    const { x, y, width, height } = name;
    overlay.paint(GAP, { x, y, d: rectPath(-width / 2, -height / 2, width, height), erases: true });
    overlay.paint(sprite, { x, y });
  }
}

function spriteOf({ text, fontSize, term }: PlacedName, sprites: Sprites): Sprite {
  const font = `600 ${fontSize}px ${sprites.variable('font-text')}`;
  return [{ text, font, x: 0, y: 0.36 * fontSize, fill: sprites.variable(termColour(term)) }];
}
