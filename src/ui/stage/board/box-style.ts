import type { CSSProperties } from 'react';
import { type Box, heightOf, widthOf } from '#view/stage';

/** Returns the style that puts an absolutely positioned element into a box. */
export function boxStyle(box: Box): CSSProperties {
  return { left: box.left, top: box.top, width: widthOf(box), height: heightOf(box) };
}
