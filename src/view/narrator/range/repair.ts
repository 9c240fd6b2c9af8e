/** Finds the faults whose repair changes an outcome. */
import type { ConfState, NodeId } from '#raft';
import {
  Channels,
  type ClusterSetup,
  type Frame,
  hasChangeAfter,
  hasMajority,
  isHealthy,
  isRunning,
  type NodeView,
  nodeOf,
  SENT_TYPES,
} from '#sim';
import { isVoter } from '../../network/reach.ts';
import type { Repair } from './outcome.ts';

/**
 * Brings back the `needed` nodes, and heals the network unless the links among `peers` already work. By default those are all nodes that
 * will run. Returns undefined if nothing needs repair, or if a disk or the cluster's timing could keep the repair from working.
 */
export function repairOf(frame: Frame, setup: ClusterSetup, needed: readonly NodeView[], peers?: readonly NodeView[]): Repair | undefined {
  const nodes = [...frame.nodes.filter(isRunning), ...needed];
  const connects = (channels: Channels, among: readonly NodeView[]): boolean =>
    among.every((node) => among.every((other) => channels.isTimely(node, other) && channels.isDependable(node, other, SENT_TYPES)));
  if (setup.electionSpread === 0 || !nodes.every(canRun) || !connects(new Channels({ ...frame, links: [] }, setup), nodes))
    return undefined;
  const restart = needed.filter(({ health }) => health !== 'up').map(({ id }) => id);
  const resume = needed.filter(({ paused, health }) => paused && health === 'up').map(({ id }) => id);
  const heals = !connects(new Channels(frame, setup), peers ?? nodes);
  return heals || restart.length + resume.length > 0 ? { restart, resume, heals } : undefined;
}

/** Brings back just enough voters for a majority; during a membership change, all nodes. */
export function majorityRepair(frame: Frame, setup: ClusterSetup, conf: ConfState): Repair | undefined {
  const { nodes } = frame;
  const isChanging = nodes.some(({ log, commit }) => hasChangeAfter(log, commit));
  const needed: NodeView[] = [];
  const counts = (id: NodeId): boolean => isRunning(nodeOf(nodes, id)) || needed.some((node) => node.id === id);
  for (const node of nodes.filter((each) => !counts(each.id) && canRun(each))) {
    if (isChanging || (isVoter(conf, node.id) && !hasMajority(conf, counts))) needed.push(node);
  }
  return hasMajority(conf, counts) ? repairOf(frame, setup, needed) : undefined;
}

function canRun(node: NodeView): boolean {
  // A failed or full disk leaves the log intact. After any other failure, the node might stop again.
  const mayStopAgain = node.health === 'stopped' && node.failure?.code !== 'flush-failed' && node.failure?.code !== 'disk-full';
  return !mayStopAgain && !node.faults.lost && !node.faults.damaged && isHealthy({ ...node, health: 'up', paused: false });
}
