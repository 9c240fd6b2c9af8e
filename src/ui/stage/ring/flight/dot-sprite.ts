/** The dot that stands for a message when there are too many for tokens. Its colour shows the term, and its outline the kind. */

import type { Message } from '#raft';
import { messageKind, messageShape, termColour } from '#view/frame';
import { circlePath, rectPath, type Sprite } from '../overlay/paint.ts';
import type { Sprites } from '../overlay/sprites.ts';

/** Half the width of a dot, in pixels. */
const DOT = 4;
const SNAPSHOT_DOT = 1.6 * DOT;
const CROSS = `M${-DOT} ${-DOT}L${DOT} ${DOT}M${DOT} ${-DOT}L${-DOT} ${DOT}`;

interface DotState {
  readonly isLost: boolean;
  /** The message belongs to the selection. */
  readonly isLit: boolean;
}

/** Requests are filled, replies are hollow, and a lost message is a cross. A ring marks what belongs to the selection. */
export function dotSprite(
  sprites: Pick<Sprites, 'get' | 'variable'>,
  { type, term }: Pick<Message, 'type' | 'term'>,
  { isLost, isLit }: DotState,
): Sprite {
  const colourName = termColour(term);
  return sprites.get(`dot ${type} ${colourName} ${isLost} ${isLit}`, () => {
    const colour = sprites.variable(colourName);
    const isHollow = isLost || messageShape(type) === 'reply';
    const dot = isHollow
      ? { stroke: colour, lineWidth: 2, d: isLost ? CROSS : outline(type, DOT - 1) }
      : { fill: colour, d: outline(type, messageShape(type) === 'box' ? SNAPSHOT_DOT : DOT) };
    return isLit ? [dot, { stroke: colour, lineWidth: 1.5, d: circlePath(2 * DOT) }] : [dot];
  });
}

function outline(type: Message['type'], half: number): string {
  const kind = messageKind(type);
  if (kind === 'vote' || kind === 'transfer') return circlePath(half);
  if (kind === 'read') return `M0 ${-half - 1}L${half + 1} 0L0 ${half + 1}L${-half - 1} 0Z`;
  return rectPath(-half, -half, 2 * half, 2 * half);
}
