/** The words for broken rules. The first page needs them, but not the rulebook with its references. */
import type { BreakId } from '#raft';
import type { Catalogue } from '../text/catalogue.ts';

/** Names broken rules by their faulty behaviour, for a banner and for a picture. A rule's title would state the correct behaviour. */
export function brokenText({ rulebook }: Catalogue, broken: readonly BreakId[]): string {
  return broken.map((id) => rulebook.break[id].does).join('; ');
}
