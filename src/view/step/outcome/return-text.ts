/** Words whether the nodes that the user has brought back have caught up. */
import type { NodeId } from '#raft';
import type { CatchUp, NodeReturn, Summary } from '../../summary/facts.ts';
import type { Catalogue } from '../../text/catalogue.ts';

/** The most telling first. */
const CATCH_UPS: readonly CatchUp[] = ['behind', 'snapshot', 'entries', 'current'];

export interface ReturnClause {
  readonly catchUp: CatchUp;
  readonly text: string;
}

/** Returns a clause for each way in which nodes have caught up. After a violation, no entry can be relied on as committed. */
export function returnClauses({ returns, violations }: Summary, { summary: words }: Catalogue): readonly ReturnClause[] {
  if (violations.length > 0) return [];
  // Healing touches the nodes on both sides, and those that missed nothing are beside the point.
  const isNamed = ({ cause, catchUp }: NodeReturn): boolean => cause !== 'heal' || catchUp !== 'current';
  const named = returns.some(isNamed) ? returns.filter(isNamed) : returns;
  return CATCH_UPS.flatMap((catchUp) => {
    const nodes: readonly NodeId[] = named.filter((each) => each.catchUp === catchUp).map(({ node }) => node);
    return nodes.length === 0 ? [] : { catchUp, text: words.catchUp[catchUp](nodes) };
  });
}
