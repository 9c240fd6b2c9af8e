/** Reads the arguments of a `point` step. */

import type { NodeId } from '#raft';
import { POINTED_PANELS, POINTED_PARTS, type Point } from '#sim';
import { MAX_POINTED_INDEX } from '../point-text.ts';
import type { LineReader, NodeRef } from './line.ts';

export function readPoint(reader: LineReader): Point<NodeRef> {
  const word = reader.word('node', 'entry', 'link', 'panel', ...POINTED_PARTS);
  switch (word) {
    case 'node':
      return reader.node();
    case 'entry':
      return { entry: reader.whole(1, MAX_POINTED_INDEX), ...(reader.has('at') && { at: reader.node() }) };
    case 'link':
      return { link: [reader.node(), reader.node()] };
    case 'panel':
      return { panel: reader.word(...POINTED_PANELS) };
    default:
      return word;
  }
}

export function resolvePoint(point: Point<NodeRef>, idOf: (node: NodeRef) => NodeId): Point {
  if (typeof point === 'string' || 'panel' in point) return point;
  if ('entry' in point) return { entry: point.entry, ...(point.at && { at: idOf(point.at) }) };
  return 'link' in point ? { link: [idOf(point.link[0]), idOf(point.link[1])] } : idOf(point);
}
