/** A node's trouble in a few letters, for the picture: why it has stopped, or the worst of what is in force on it. */
import type { ClusterSetup, NodeView } from '#sim';
import type { FirstPageCatalogue } from '../text/catalogue.ts';
import { faultBadges } from './fault-badges.ts';

/** Undefined: nothing is wrong with it. */
export function troubleWord(text: FirstPageCatalogue, node: NodeView, setup: ClusterSetup): string | undefined {
  const { failure } = node;
  if (failure !== undefined) {
    const { record, offset } = failure.code === 'log-damaged' ? failure : {};
    return record === undefined ? text.trouble.stopped[failure.code] : text.trouble.record(record, offset ?? 0);
  }
  const badges = faultBadges(node, setup);
  const worst = badges.at(-1);
  return worst === undefined ? undefined : text.trouble.badge(text.trouble.word[worst], badges.length - 1);
}
