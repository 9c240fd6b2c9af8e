import { CHANGE_TITLES } from '#scenario';
import type { ClusterSetup } from '#sim';
import { stampOf } from '#view/rulebook';
import type { Catalogue } from '#view/text';

/** Returns the line that marks an exported picture as not showing Raft; undefined if no rule is broken or changed. */
export function pictureStamp(text: Catalogue, { brokenRules, change }: ClusterSetup): string | undefined {
  return change === undefined ? stampOf(text, brokenRules) : text.rulebook.changed.stamp(CHANGE_TITLES[change][text.language]);
}
