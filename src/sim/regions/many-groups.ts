/** A run with many Raft groups, fetched when the first is opened: with regions as in TiKV, or as links from before them have it. */
import type { ClusterSetup } from '../setup.ts';
import type { SimulationOptions, World } from '../world-types.ts';
import { ManyGroups } from './groups.ts';
import { GroupsWithComponents } from './groups-with-components.ts';
import { GroupsWithEpochs } from './groups-with-epochs.ts';
import { LivenessComponent } from './liveness-component.ts';
import { PlacementComponent } from './placement-component.ts';

export function worldOfGroups(setup: ClusterSetup, seed: number, options?: SimulationOptions): World {
  const components = [...(setup.placement ? [PlacementComponent] : []), ...(setup.liveness ? [LivenessComponent] : [])];
  if (components.length > 0) return new GroupsWithComponents(setup, seed, components, options);
  return setup.epochs ? new GroupsWithEpochs(setup, seed, options) : new ManyGroups(setup, seed, options);
}
