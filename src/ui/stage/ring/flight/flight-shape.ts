/** The outlines of messages: requests point where they go, replies are notched where they come from, a snapshot is a box with a lid. */
import type { MessageShape } from '#view/frame';
import { arrowheadOffset, type Point, type Segment, type Size } from '#view/stage';

/** The direction of a line, clockwise from the right (-180..180). */
export function degreesOf({ from, to }: Segment): number {
  return (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
}

/** Puts a card's arrowhead on its edge, pointing in a direction. */
export function arrowheadTransform(card: Size, direction: Point): string {
  const { x, y } = arrowheadOffset(card, direction.x, direction.y);
  const degrees = (Math.atan2(direction.y, direction.x) * 180) / Math.PI;
  return `translate(${x.toFixed(1)} ${y.toFixed(1)}) rotate(${degrees.toFixed(1)})`;
}

/** A path about the middle, pointing right. */
export function pill(width: number, height: number, shape: MessageShape): string {
  const w = width / 2;
  const h = height / 2;
  if (shape === 'box') return `M${-w} ${-h - 2}H${w}V${h + 2}H${-w}ZM${-w} ${-h + 3}H${w}`;
  if (shape === 'reply') return `M${-w} ${-h}H${w - h}A${h} ${h} 0 0 1 ${w - h} ${h}H${-w}L${-w + 6} 0Z`;
  return `M${-w + h} ${-h}H${w - 7}L${w} 0L${w - 7} ${h}H${-w + h}A${h} ${h} 0 0 1 ${-w + h} ${-h}Z`;
}
