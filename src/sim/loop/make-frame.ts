/**
 * The last step of the event loop: records the cluster's state in an immutable frame.
 *
 * Any part that has not changed is the same object as in the previous frame. That saves memory, and lets views skip unchanged parts.
 */
import type { NodeOutput } from '#node';
import type { NodeId } from '#raft';
import type { Frame, Violation } from '../frame.ts';
import type { Finding } from '../monitors/monitor.ts';
import { changeFrame, toFrame } from '../network/flight-list.ts';
import { noteSendOrder } from '../send-order.ts';
import { hasSessions } from '../setup.ts';
import type { SimEvent } from '../world-types.ts';
import type { ClusterState } from './cluster-state.ts';
import { hashFrame } from './frame-hash.ts';

const NO_FACTS: Frame['facts'] = [];
const NO_VIOLATIONS: Frame['violations'] = [];

/** Returns frame 0, which shows the cluster before its first event. */
export function originFrame({ machines, network, calls, seed }: ClusterState): Frame {
  return toFrame({
    number: 0,
    time: 0,
    event: { type: 'origin' },
    nodes: machines.map(({ view }) => view),
    flights: network.share(),
    links: network.changedLinks,
    calls: calls.shown,
    facts: NO_FACTS,
    violations: NO_VIOLATIONS,
    hash: seed,
  });
}

/** `findings` are the violations that the safety monitors have found in this event. */
export function makeFrame(
  cluster: ClusterState,
  event: SimEvent,
  output: NodeOutput | undefined,
  findings: readonly Finding[] | undefined,
  haveAllNodesChanged: boolean,
): Frame {
  const frame = toFrame({
    number: cluster.nextFrameNumber,
    time: event.time,
    event: event.event,
    nodes: nodeViews(cluster, event.node, haveAllNodesChanged),
    flights: cluster.network.share(),
    links: cluster.network.changedLinks,
    calls: cluster.calls.shown,
    facts: output?.facts ?? NO_FACTS,
    violations: violationsWith(cluster, findings),
    hash: 0,
  });
  if (output !== undefined) noteSendOrder(output);
  cluster.framesMade += 1;
  frame.hash = hashFrame(cluster.frame.hash, event, output, frame, cluster.framesMade);
  // Only an etcd server writes log lines, and only a Raft program reports the handler that it ran.
  if (output?.host?.logged !== undefined) return changeFrame(frame, { logged: output.host.logged });
  return output?.handled === undefined ? frame : changeFrame(frame, { handled: output.handled });
}

/** An event normally changes at most one node, so only that node's view is replaced. */
function nodeViews({ frame, machines }: ClusterState, changed: NodeId, haveAllChanged: boolean): Frame['nodes'] {
  const previous = frame.nodes;
  if (haveAllChanged || previous.length !== machines.length) return machines.map(({ view }) => view);
  const machine = machines[changed - 1];
  if (machine === undefined || machine.view === previous[changed - 1]) return previous;
  const nodes = previous.slice();
  nodes[changed - 1] = machine.view;
  return nodes;
}

/** Returns all violations so far. A violation is `expected` if Raft does not promise to prevent it in this cluster. */
function violationsWith(cluster: ClusterState, findings: readonly Finding[] | undefined): Frame['violations'] {
  const { violations } = cluster.frame;
  if (findings === undefined || findings.length === 0) return violations;
  // Raft does not tolerate some faults, such as a disk that lies about its fsyncs.
  const isBeyondModel = cluster.machines.some(({ view }) => view.faults.beyondModel);
  // A leader can trust its lease for up to two election timeouts, but the others wait for only one, so a read can be stale (thesis 6.4.1).
  const usesLeases = cluster.setup.leaseReads && cluster.setup.checkQuorum;
  const isExpected = ({ property }: Finding): boolean => isBeyondModel || (usesLeases && property === 'fresh-reads');
  const violationOf = (finding: Finding): Violation => {
    const found = { ...finding, frame: cluster.nextFrameNumber };
    if (finding.property === 'exactly-once' && !hasSessions(cluster.setup)) return { ...found, expected: true, lacksSessions: true };
    return { ...found, expected: isExpected(finding) };
  };
  return [...violations, ...findings.map(violationOf)];
}
