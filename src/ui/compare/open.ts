/** Opens comparisons. */
import { branchVersus, comparisonLimit } from '#scenario';
import type { Branch, Session } from '#session';
import type { Catalogue } from '#view/text';
import { comparisonFor } from './controller.ts';

/** Shows a notice if the code cannot be fetched. */
export async function openComparison(session: Session, text: Catalogue, versus: string): Promise<void> {
  try {
    await (await comparisonFor(session, text)).open(versus);
  } catch {
    session.store.setState({ notice: { code: 'not-fetched', detail: '' } });
  }
}

export function canShowBranch(session: Session, { revision: { scenario } }: Branch): boolean {
  return [session.scenario(), scenario].every(({ cluster, acts }) => comparisonLimit(cluster, acts) === undefined);
}

export async function compareWithBranch(session: Session, text: Catalogue, { revision }: Branch): Promise<void> {
  await openComparison(session, text, await branchVersus(revision.scenario));
}
