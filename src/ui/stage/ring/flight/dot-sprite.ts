/** The dot that stands for a message when there are too many for tokens. Its colour shows the term, and its outline the kind. */

import type { Message } from '#raft';
import { messageKind, messageShape, termColour } from '#view/frame';
import { circlePath, type Outline, rectPath, type Sprite } from '../overlay/paint.ts';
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

/** A ring marks what belongs to the selection. */
export function dotSprite(
  sprites: Pick<Sprites, 'get' | 'variable'>,
  { type, term }: Pick<Message, 'type' | 'term'>,
  { isLost, isLit }: DotState,
): Sprite {
  const colourName = termColour(term);
  return sprites.get(`dot ${type} ${colourName} ${isLost} ${isLit}`, () => {
    const colour = sprites.variable(colourName);
    const dot = dotShape(type, colour, isLost);
    return isLit ? [dot, { stroke: colour, lineWidth: 1.5, d: circlePath(2 * DOT) }] : [dot];
  });
}

/** Requests are filled, replies are hollow, and a lost message is a cross. */
export function dotShape(type: Message['type'], colour: string, isLost: boolean): Outline {
  const shape = messageShape(type);
  if (isLost || shape === 'reply') return { stroke: colour, lineWidth: 2, d: isLost ? CROSS : outline(type, DOT - 1) };
  return { fill: colour, d: outline(type, shape === 'box' ? SNAPSHOT_DOT : DOT) };
}

function outline(type: Message['type'], half: number): string {
  const kind = messageKind(type);
  if (kind === 'vote' || kind === 'transfer') return circlePath(half);
  if (kind === 'read') return `M0 ${-half - 1}L${half + 1} 0L0 ${half + 1}L${-half - 1} 0Z`;
  return rectPath(-half, -half, 2 * half, 2 * half);
}
