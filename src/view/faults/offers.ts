/** The faults that the menu of a node offers. */
import { type ClusterSetup, COMMANDS, type NodeView } from '#sim';
import { MACHINE_FAULTS, type MachineFault, type NodeFault } from './node-faults.ts';

/** Why a fault cannot be injected now. */
export type FaultBar = 'in-force' | 'node-is-up' | 'disk-is-lost';

export function needsDownNode({ givenBy }: NodeFault): boolean {
  return givenBy.some((type) => COMMANDS[type].needs === 'down');
}

/** In the order of the menu: those of a running node come first. */
export const FAULT_OFFERS: readonly MachineFault[] = (Object.keys(MACHINE_FAULTS) as MachineFault[]).sort(
  (a, b) => Number(needsDownNode(MACHINE_FAULTS[a])) - Number(needsDownNode(MACHINE_FAULTS[b])),
);

export function faultBar(offer: MachineFault, node: NodeView, setup: ClusterSetup): FaultBar | undefined {
  const row: NodeFault = MACHINE_FAULTS[offer];
  if (node.faults.lost) return 'disk-is-lost';
  if (needsDownNode(row)) return node.health === 'up' ? 'node-is-up' : undefined;
  // A fault with choices can still be changed, and a limited disk can still be filled.
  return row.choices === undefined && row.test(node, setup) === offer ? 'in-force' : undefined;
}
