/** A node's trouble in a few letters, for the picture: why it has stopped, or the worst of what is in force on it. */
import type { ClusterSetup, NodeView } from '#sim';
import { machineFaultsOf } from '../faults/node-faults.ts';
import type { Catalogue } from '../text/catalogue.ts';

/** Undefined: nothing is wrong with it. */
export function troubleWord(text: Catalogue, node: NodeView, setup: ClusterSetup): string | undefined {
  const { failure } = node;
  if (failure !== undefined) {
    const { record, offset } = failure.code === 'log-damaged' ? failure : {};
    return record === undefined ? text.trouble.stopped[failure.code] : text.trouble.record(record, offset ?? 0);
  }
  const faults = machineFaultsOf(node, setup);
  const worst = faults.at(-1);
  return worst && text.trouble.badge(text.trouble.word[worst.state], faults.length - 1);
}
