/** Collects the effects of each cluster's log on its store, and terminal input and output, from the frames as the run grows. */
import type { NodeId } from '#raft';
import { type Frame, type FrameNumber, type NodeView, nodeOf, stillTrue } from '#sim';
import { ClusterHistory } from './cluster-history.ts';

const TERMINAL_FACTS = ['JobStarted', 'Printed', 'JobWaits', 'JobInput', 'JobEnded', 'EndpointTried'] as const;

type TerminalFact = Extract<Frame['facts'][number], { readonly type: (typeof TERMINAL_FACTS)[number] }>;

export interface TerminalEvent {
  readonly frame: FrameNumber;
  readonly node: NodeId;
  /** Undefined: the machine has crashed or lost its disk, and its terminal has ended. */
  readonly fact: TerminalFact | undefined;
}

export interface EtcdHistory {
  /** The last frame that was looked at. */
  readonly last: Frame;
  readonly told: readonly TerminalEvent[];
  /** By `NodeView.cluster`. Extending the history changes them in place. */
  readonly clusters: Map<number, ClusterHistory>;
  /** The stores of members that were restored from another backup than their cluster's first member, by cluster and machine. */
  readonly divergent: Map<string, ClusterHistory>;
  /** The cluster that each machine has last been in. */
  readonly lastClusters: Map<NodeId, ClusterHistory>;
}

/** Gathers everything up to the frame `head`. It starts over if the run has since taken another course. */
export function extendEtcdHistory(
  history: EtcdHistory | undefined,
  frameAt: (number: FrameNumber) => Frame,
  head: FrameNumber,
): EtcdHistory {
  const end = frameAt(head);
  const known = stillTrue(history, frameAt, end);
  if (known?.last === end) return known;
  const before = known ?? { told: [], clusters: new Map(), divergent: new Map(), lastClusters: new Map() };
  const told: TerminalEvent[] = [];
  for (let number = known === undefined ? 0 : known.last.number + 1; number <= end.number; number += 1) {
    const frame = frameAt(number);
    followCluster(before, frame);
    for (const each of toldIn(frame)) told.push(each);
  }
  for (const cluster of [...before.clusters.values(), ...before.divergent.values()]) cluster.publish();
  return { ...before, last: end, told: told.length === 0 ? before.told : [...before.told, ...told] };
}

/** The history of the store that a member has. */
export function storeHistoryOf({ clusters, divergent }: EtcdHistory, { id, cluster = 0 }: NodeView): ClusterHistory | undefined {
  return divergent.get(`${cluster} ${id}`) ?? clusters.get(cluster);
}

function followCluster({ clusters, divergent, lastClusters }: Omit<EtcdHistory, 'last' | 'told'>, frame: Frame): void {
  const node = frame.event.type === 'origin' ? undefined : nodeOf(frame.nodes, frame.event.node);
  if (node?.cluster === undefined) return;
  let cluster = clusters.get(node.cluster);
  const recovered = frame.facts.find((fact) => fact.type === 'ClusterRecovered');
  const key = `${node.cluster} ${node.id}`;
  if (cluster !== undefined && recovered !== undefined && !cluster.startsFrom(recovered)) {
    const own = new ClusterHistory();
    own.recover(recovered, lastClusters.get(node.id), frame.number);
    divergent.set(key, own);
  }
  // A snapshot replaces the member's store by the leader's.
  if (frame.facts.some(({ type }) => type === 'SnapshotInstalled')) {
    const leaders = divergent.get(`${node.cluster} ${node.lead}`);
    if (leaders === undefined) divergent.delete(key);
    else divergent.set(key, leaders);
  }
  divergent.get(key)?.follow(node, frame);
  if (cluster === undefined) {
    cluster = new ClusterHistory();
    if (recovered !== undefined) cluster.recover(recovered, lastClusters.get(node.id) ?? [...clusters.values()].at(-1), frame.number);
    clusters.set(node.cluster, cluster);
  }
  // A start with an empty directory must not hide the writes of the member's earlier cluster.
  if (!lastClusters.has(node.id) || cluster.hasWrites()) lastClusters.set(node.id, cluster);
  cluster.follow(node, frame);
}

function* toldIn({ number, event, facts }: Frame): Generator<TerminalEvent> {
  if (!('node' in event)) return;
  const { node } = event;
  for (const fact of facts) {
    if (fact.type === 'Crashed' || fact.type === 'DiskLost' || fact.type === 'DiskLoaded') yield { frame: number, node, fact: undefined };
    else if (isSaid(fact)) yield { frame: number, node, fact };
  }
}

function isSaid(fact: { readonly type: string }): fact is TerminalFact {
  return TERMINAL_FACTS.some((type) => type === fact.type);
}
