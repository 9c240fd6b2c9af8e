/**
 * Checks that the placement driver never gives a region two operators, exceeds its limits, or takes away a region's connected majority. An
 * operator is a change to one region, made in steps. The check runs when a step reaches a leader, and shares no code with the driver.
 */
import type { NodeId } from '#raft';
import type { Command } from '../command.ts';
import type { NodeView } from '../frame.ts';
import type { Finding } from '../monitors/monitor.ts';
import type { PlacementRules } from './placement/rules.ts';
import type { PlacementView } from './placement/view.ts';

/** Checks the command of a step. `leader` is the leader's state before the step. */
export function placementFindings(
  { operators, machines }: Pick<PlacementView, 'operators' | 'machines'>,
  { most, disconnected }: PlacementRules,
  command: Command,
  leader: NodeView,
): readonly Finding[] {
  const now = Math.max(0, ...machines.map(({ heard }) => heard));
  const isConnected = (node: NodeId) => machines.some((machine) => machine.node === node && now - machine.heard < disconnected);
  const regions = new Set(operators.map(({ region }) => region));
  const exceedsLimit = operators.some(({ by }) => operators.filter((other) => other.by === by).length > most[by]);
  const after = command.type === 'conf-change' ? votersAfter(leader.conf.voters, command.changes) : leader.conf.voters;
  const losesMajority = hasMajority(leader.conf.voters, isConnected) && !hasMajority(after, isConnected);
  if (regions.size === operators.length && !exceedsLimit && !losesMajority) return [];
  return [{ property: 'careful-placement', nodes: [leader.id], term: leader.term, index: leader.applied }];
}

function votersAfter(voters: readonly NodeId[], changes: (Command & { type: 'conf-change' })['changes']): readonly NodeId[] {
  const changed = changes.map(({ nodeId }) => nodeId);
  const added = changes.filter(({ type }) => type === 'ConfChangeAddNode').map(({ nodeId }) => nodeId);
  return [...voters.filter((node) => !changed.includes(node)), ...added];
}

function hasMajority(voters: readonly NodeId[], counts: (node: NodeId) => boolean): boolean {
  return 2 * voters.filter(counts).length > voters.length;
}
