/** Partitions as people see them: groups of nodes that cannot hear each other, and what each can do. */
import type { ConfState, NodeId } from '#raft';
import type { ClusterSetup, Frame, LinkView } from '#sim';
import { DEFAULT_SETUP, isRunning, lastIdOf, lastIndexOf, nodeOf } from '#sim';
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

type Groups = readonly (readonly NodeId[])[];

/**
 * Returns a function that divides the nodes into groups, ascending by their first node. `isJoined` gets the number of a link's open
 * directions. Frames share their list of links until one changes, so each result is kept.
 */
function grouping(isJoined: (openDirections: number) => boolean): (count: number, links: readonly LinkView[]) => Groups {
  const known = new WeakMap<readonly LinkView[], { readonly count: number; readonly groups: Groups }>();
  return (count, links) => {
    const cached = known.get(links);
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
          if (seen.has(other) || !isJoined(Number(!isCut(node, other)) + Number(!isCut(other, node)))) continue;
          seen.add(other);
          group.push(other);
        }
      }
      groups.push(group.sort((a, b) => a - b));
    }
    known.set(links, { count, groups });
    return groups;
  };
}

/** The groups of nodes that can exchange messages: a chain of links that are open both ways joins each two. */
export const groupsOf = grouping((openDirections) => openDirections === 2);

/** The sides of a partition: no message can pass between two of them, in either direction. */
export const sidesOf = grouping((openDirections) => openDirections > 0);

/** With the paper's membership, each side counts by the configuration of its most up-to-date log, committed or not. */
function sideConfiguration(frame: Frame, side: readonly NodeId[]): ConfState {
  const [latest] = frame.nodes
    .filter(({ id, conf }) => side.includes(id) && conf.voters.length > 0)
    .sort((a, b) => lastIdOf(b.log).term - lastIdOf(a.log).term || lastIndexOf(b.log) - lastIndexOf(a.log));
  return latest?.conf ?? configurationOf(frame);
}

/** Returns what each group can do. Pass `sidesOf` for the sides of a partition. */
export function partitionGroups(
  frame: Frame,
  setup: ClusterSetup = DEFAULT_SETUP,
  divide: typeof groupsOf = groupsOf,
): readonly PartitionGroup[] {
  if (frame.nodes.length === 0) return [];
  return divide(frame.nodes.length, frame.links).map((nodes) => {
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
