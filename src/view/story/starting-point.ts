import type { Frame } from '#sim';

/** True for the start of the last node of a new cluster, where a run opens and no node has a vote or a leader yet. */
export function isStartingPoint({ event, nodes }: Frame): boolean {
  return event.type === 'boot' && nodes.every(({ incarnation, term, health }) => incarnation === 1 && term === 0 && health === 'up');
}
