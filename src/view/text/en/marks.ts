/** English: the marks of a step as sentences. */
import type { Index, NodeId } from '#raft';
import type { CountText } from './reasons.ts';

export const MARKS_EN = {
  title: 'Marks in the picture',
  at: (node: NodeId, what: string) => `Node ${node}: ${what}`,
  halo: (node: NodeId) => `The step is about node ${node}.`,
  cell: (node: NodeId, index: Index) => `Entry ${index} of node ${node} is outlined.`,
  tally: (node: NodeId, what: string, halves: readonly CountText[]) =>
    `Node ${node} counts ${what}: ${halves.map(({ have, needed }) => `${have.length} of ${needed} needed${have.length > 0 ? ` (${have.join(', ')})` : ''}`).join(', and ')}.`,
};
