/** Creates the simulation that a cluster setup describes: one Raft group, or many on the same nodes. */
import { prepareProgram } from '#compat';
import { worldOfGroups } from './regions/many-groups.ts';
import type { ClusterSetup } from './setup.ts';
import { Simulation } from './simulation.ts';
import type { SimulationOptions, World } from './world-types.ts';

/** @deprecated Regions need no preparation. For etcd, pass `{ program }` to the run; this loads the program given to `offerProgram`. */
export async function prepareWorld({ etcd, algorithm }: Pick<ClusterSetup, 'regions' | 'etcd' | 'algorithm'>): Promise<void> {
  if (etcd || algorithm === 'paper') await prepareProgram();
}

export function worldOf(setup: ClusterSetup, seed: number, options?: SimulationOptions): World {
  return setup.regions.length === 0 ? new Simulation(setup, seed, options) : worldOfGroups(setup, seed, options);
}
