/** Partitions as people see them: groups of nodes that cannot hear each other, and what each can do. */
import type { ConfState, NodeId } from '#raft';
import type { ClusterSetup, Frame, LinkView } from '#sim';
import { DEFAULT_SETUP, lastIdOf, lastIndexOf, nodeOf } from '#sim';
import { isRunning } from './channels.ts';
import type { Obstacle } from './forecast.ts';
import { obstacleOf } from './forecast.ts';
import type { Quorum } from './reach.ts';
import { configurationOf, cutOf, quorumOf } from './reach.ts';

export interface PartitionGroup {
  readonly nodes: readonly NodeId[];
  /** How many of each configuration's voters are in this group and run. */
  readonly quorum: Quorum;
  /** Without further faults, one of its nodes is or becomes a leader that commits new entries. */
  readonly canCommit: boolean;
  /** Undefined if it can commit, or if it cannot because it lacks a quorum. */
  readonly obstacle: Obstacle | undefined;
}

/** Frames share their list of links until one changes. */
const GROUPS = new WeakMap<readonly LinkView[], { readonly count: number; readonly groups: readonly (readonly NodeId[])[] }>();

/**
 * The groups into which cut links divide the nodes, ascending by their first node; one group when nothing is divided. Two
 * nodes are together when a chain of links that are open both ways joins them.
 */
export function groupsOf(count: number, links: readonly LinkView[]): readonly (readonly NodeId[])[] {
  const cached = GROUPS.get(links);
  if (cached?.count === count) return cached.groups;
  const isCut = cutOf(links);
  const groups: NodeId[][] = [];
  const seen = new Set<NodeId>();
  for (let first = 1; first <= count; first++) {
    if (seen.has(first)) continue;
    seen.add(first);
    const group = [first];
    for (const node of group) {
      for (let other = 1; other <= count; other++) {
        if (seen.has(other) || isCut(node, other) || isCut(other, node)) continue;
        seen.add(other);
        group.push(other);
      }
    }
    groups.push(group.sort((a, b) => a - b));
  }
  GROUPS.set(links, { count, groups });
  return groups;
}

/** With the paper's membership, each side counts by the configuration of its most up-to-date log, committed or not. */
function sideConfiguration(frame: Frame, side: readonly NodeId[]): ConfState {
  const [latest] = frame.nodes
    .filter(({ id, conf }) => side.includes(id) && conf.voters.length > 0)
    .sort((a, b) => lastIdOf(b.log).term - lastIdOf(a.log).term || lastIndexOf(b.log) - lastIndexOf(a.log));
  return latest?.conf ?? configurationOf(frame);
}

export function partitionGroups(frame: Frame, setup: ClusterSetup = DEFAULT_SETUP): readonly PartitionGroup[] {
  if (frame.nodes.length === 0) return [];
  return groupsOf(frame.nodes.length, frame.links).map((nodes) => {
    const conf = setup.membership === 'paper' ? sideConfiguration(frame, nodes) : configurationOf(frame);
    const quorum = quorumOf(conf, (id) => nodes.includes(id) && isRunning(nodeOf(frame.nodes, id)));
    const obstacle = obstacleOf(frame, setup, nodes);
    const lacksQuorum = obstacle?.isCertain === true && !quorum.reached;
    return { nodes, quorum, canCommit: obstacle === undefined, obstacle: lacksQuorum ? undefined : obstacle };
  });
}

/** The groups after the nodes inside a lasso move to a side of their own; undefined when that would change nothing. */
export function groupsAfterLasso(
  groups: readonly (readonly NodeId[])[],
  inside: readonly NodeId[],
): readonly (readonly NodeId[])[] | undefined {
  const outside = groups.map((group) => group.filter((id) => !inside.includes(id))).filter((group) => group.length > 0);
  if (inside.length === 0 || outside.length === 0) return undefined;
  if (groups.some((group) => group.length === inside.length && group.every((id) => inside.includes(id)))) return undefined;
  return [...outside, inside];
}
