/** The scale of a figure's slider. Every scene has the same width, because in proportion to their steps the ticks would bunch together. */

/** The part of a scene's width within which the thumb snaps to the scene. Only the scene's own step has its caption. */
const SNAP = 0.1;

/** `marks` are the ascending places of both ends and of the scenes between them. Mark number n has the position n. */
export function positionOf(marks: readonly number[], place: number): number {
  const index = marks.findLastIndex((mark) => mark <= place);
  const [before = place, after = before + 1] = marks.slice(index);
  return index + (place - before) / (after - before);
}

export function placeAt(marks: readonly number[], position: number): number {
  const snapped = Math.abs(position - Math.round(position)) < SNAP && marks.length > 2 ? Math.round(position) : position;
  const [before = 0, after = before] = marks.slice(Math.floor(snapped));
  return Math.round(before + (after - before) * (snapped % 1));
}
