/** A run of regions with epochs and any combination of components (component.ts). */

import type { NodeOutput } from '#node';
import type { VirtualTime } from '../command.ts';
import type { Frame } from '../frame.ts';
import { hashTogether } from '../loop/frame-hash.ts';
import { changeFrame } from '../network/flight-list.ts';
import type { ClusterSetup } from '../setup.ts';
import type { SharedResources, SimEvent, SimulationOptions } from '../world-types.ts';
import type { Component, ComponentClass, ComponentHost, ComponentViews } from './component.ts';
import type { Plan } from './groups.ts';
import { GroupsWithEpochs } from './groups-with-epochs.ts';

export class GroupsWithComponents extends GroupsWithEpochs {
  private readonly components: readonly Component[];
  /** Runs the round that is the current event; undefined while a region acts. */
  private runRound: (() => ComponentViews) | undefined;

  /** The order of `components` breaks ties between their events, so it is part of a run's hashes. */
  constructor(setup: ClusterSetup, seed: number, components: readonly ComponentClass[], options?: SimulationOptions) {
    super(setup, seed, options);
    const host: ComponentHost = {
      setup,
      seed,
      groups: this.groups,
      cost: this.pipes.cost,
      frame: () => this.frame,
      isRunning: (node) => this.isNodeRunning(node),
      replica: (group, node) => this.viewIn(group, node),
      commandTurn: (group, command, time) => this.turnOf(group, command, time),
      planRound: (time, run) => this.planRound(time, run),
    };
    this.components = components.map((Class) => new Class(host));
  }

  protected override plan(): Plan | undefined {
    return this.components.reduce((next, component) => component.plan(next), super.plan());
  }

  private planRound(time: VirtualTime, run: () => ComponentViews): Plan {
    const turns = () => {
      this.runRound = run;
      return [];
    };
    return { upcoming: { region: 0, type: 'elsewhere', node: 0, time }, turns };
  }

  override settle(event: SimEvent, output: NodeOutput | undefined): Frame {
    const { runRound } = this;
    this.runRound = undefined;
    if (runRound === undefined) super.settle(event, output);
    else this.settleRound(event, runRound());
    for (const component of this.components) {
      const views = component.afterEvent(event);
      if (views !== undefined) this.frame = changeFrame(this.frame, views);
    }
    return this.frame;
  }

  private settleRound({ time, event }: SimEvent, views: ComponentViews): void {
    const { number, hash } = this.frame;
    this.frame = changeFrame(this.frame, { number: number + 1, time, event, facts: [], hash: hashTogether(hash, []), ...views });
  }

  /** Adds the components' checks to the monitors. The base constructor calls this, so `components` is read only inside `watch`. */
  protected override crossRegionHooks(options: SimulationOptions): Pick<SharedResources, 'begins' | 'watch'> {
    const shared = super.crossRegionHooks(options);
    const { watch: watchRegions } = shared;
    if (watchRegions === undefined) return shared;
    const watch: SharedResources['watch'] = (before, after) => {
      const findings = before === undefined ? [] : this.components.flatMap((component) => component.findings?.(before) ?? []);
      return [...watchRegions(before, after), ...findings];
    };
    return { ...shared, watch };
  }
}
