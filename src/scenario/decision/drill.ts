/** A script for five nodes that begin as followers with equal logs. Links depend on it, so a released one never changes. */
import type { NodeId } from '#raft';
import type { ClusterSetup } from '#sim';
import type { DecisionKind } from './decision.ts';
import type { Director } from './director.ts';

export interface Drill {
  /** The decisions to ask, in order. Where a kind occurs more often, the latest are asked. */
  readonly kinds: readonly DecisionKind[];
  readonly cluster?: Partial<ClusterSetup>;
  readonly play: (run: Director, you: NodeId, ...others: NodeId[]) => void;
  /** Continues the same run, after all nodes have received the student's log. */
  readonly next?: Drill;
}

export function drill(kinds: Drill['kinds'], play: Drill['play']): Drill {
  return { kinds, play };
}

export function joined(first: Drill, next: Drill): Drill {
  return { ...first, cluster: { ...first.cluster, ...next.cluster }, next };
}
