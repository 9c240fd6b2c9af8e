/** Chooses the marks that the key under the logs names. */

import type { NodeId } from '#raft';
import { type Mark, marksOf } from '#view/step';
import { showsOnlyEntries } from '../../state/stage-scene.ts';
import type { KeyItem } from './log-legend.tsx';

/** `railed`: the followers with marks for match and next, which need no key if they are labelled in their rows. */
export function keyItems(
  marks: readonly Mark[],
  railed: readonly NodeId[],
  hasLabels: boolean,
  hidden: readonly string[],
): readonly KeyItem[] {
  const rails = marksOf(marks, 'progress').filter(({ node }) => railed.includes(node));
  const uses: readonly (readonly [KeyItem, boolean])[] = [
    ['unstable', !showsOnlyEntries(hidden)],
    ['stable', !showsOnlyEntries(hidden)],
    ['committed', !hidden.includes('commits')],
    ['lost', marksOf(marks, 'lost').length > 0],
    ['next', !hasLabels && rails.length > 0],
    ['match', !hasLabels && rails.some(({ match }) => match > 0)],
    ['in-flight', rails.some(({ inFlight }) => inFlight !== undefined)],
    ['snapshot', marksOf(marks, 'snapshot').length > 0],
  ];
  return uses.filter(([, isUsed]) => isUsed).map(([item]) => item);
}
