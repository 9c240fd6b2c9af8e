/**
 * Connects the placement driver (placement/, modelled on TiKV's PD) to a run. In regular rounds the driver receives reports from nodes and
 * region leaders, and it answers with the same commands that a user can give. Its connection can be slow or cut, and it can be switched off.
 */
import type { Index, NodeId } from '#raft';
import type { Command, PlacementReach, VirtualTime } from '../command.ts';
import { BYTES } from '../cost.ts';
import type { Frame, NodeView } from '../frame.ts';
import type { Finding } from '../monitors/monitor.ts';
import { leaderOf } from '../role.ts';
import type { SimEvent } from '../world-types.ts';
import type { Component, ComponentHost, ComponentViews } from './component.ts';
import type { Group, Plan, Turn } from './groups.ts';
import { placementFindings } from './monitor-placement.ts';
import { commandOf, reportOf } from './placement/hearing.ts';
import { Placement, type StepRequest } from './placement/placement.ts';
import { labRules, PD_RULES, type PlacementRules } from './placement/rules.ts';

/** An operator step in flight from the driver to a region's leader. */
interface PendingStep {
  readonly asked: StepRequest;
  readonly command: Command;
  readonly due: VirtualTime;
}

/** A report in flight to the driver. */
interface PendingReport {
  readonly due: VirtualTime;
  readonly deliver: (driver: Placement) => void;
}

export class PlacementComponent implements Component {
  private readonly host: ComponentHost;
  private readonly rules: PlacementRules;
  private driver: Placement;
  private reach: PlacementReach = 'on';
  private drainingNodes: readonly NodeId[] = [];
  private nextRound: VirtualTime;
  private reports: readonly PendingReport[] = [];
  /** In order of arrival. */
  private steps: readonly PendingStep[] = [];
  /** The driver's command that the current event delivers. */
  private currentCommand: Command | undefined;
  /** For each region, the last index whose writes have been reported. */
  private readonly reportedIndex = new Map<number, Index>();

  constructor(host: ComponentHost) {
    this.host = host;
    this.rules = labRules(host.setup);
    this.driver = new Placement(this.rules);
    this.nextRound = this.rules.report;
  }

  plan(next: Plan | undefined): Plan | undefined {
    const step = this.steps.find((each) => this.isCurrent(each));
    const isStepFirst = step !== undefined && step.due <= this.nextRound;
    if (!isStepFirst && this.reach === 'off') return next;
    const due = isStepFirst ? step.due : this.nextRound;
    if (next !== undefined && next.upcoming.time <= due) return next;
    const time = Math.max(due, this.host.frame().time);
    if (!isStepFirst) return this.host.planRound(time, () => this.runRound(time));
    const { region, leader } = step.asked;
    return { upcoming: { region, type: 'command', node: leader, time }, turns: () => [this.deliverStep(step, time)] };
  }

  afterEvent({ event, time }: SimEvent): ComponentViews | undefined {
    this.currentCommand = undefined;
    if (event.type !== 'command' || event.command.type !== 'placement') return undefined;
    this.configure(event.command, time);
    return this.createViews();
  }

  findings(leader: NodeView): readonly Finding[] {
    return this.currentCommand === undefined ? [] : placementFindings(this.driver, this.rules, this.currentCommand, leader);
  }

  /** The extra latency of everything that the driver sends or receives. */
  private get delay(): VirtualTime {
    return this.reach === 'slow' ? this.rules.disconnected : 0;
  }

  private regionState(region: number): Pick<Frame, 'nodes'> {
    return this.host.frame().regions?.[region - 1] ?? { nodes: [] };
  }

  /** Whether the step names the region's current leader and epoch. As in TiKV, any other step is refused. */
  private isCurrent({ asked }: PendingStep): boolean {
    const leader = leaderOf(this.regionState(asked.region));
    const { members, keys } = leader?.member?.info?.epoch ?? {};
    return leader?.id === asked.leader && !leader.paused && members === asked.epoch.members && keys === asked.epoch.keys;
  }

  private deliverStep(step: PendingStep, time: VirtualTime): Turn {
    this.steps = this.steps.filter((each) => each !== step);
    this.currentCommand = step.command;
    const { group, event } = this.host.commandTurn(this.host.groups[step.asked.region - 1] as Group, step.command, time);
    return { group, event: event.event.type === 'command' ? { ...event, event: { ...event.event, by: 'placement' } } : event };
  }

  /** Delivers the reports that are due, and sends the steps that the driver then decides on. */
  private runRound(now: VirtualTime): ComponentViews {
    this.nextRound = now + this.rules.report;
    if (this.reach !== 'cut') this.reports = [...this.reports, ...this.collectReports(now + this.delay)];
    for (const { deliver } of this.reports.filter(({ due }) => due <= now)) deliver(this.driver);
    this.reports = this.reports.filter(({ due }) => due > now);
    for (const asked of this.driver.decide(now)) {
      const command = this.reach === 'cut' ? undefined : commandOf(asked);
      if (command !== undefined) this.steps = [...this.steps, { asked, command, due: now + this.host.setup.latency + this.delay }];
    }
    this.steps = this.steps.filter(({ due }) => due >= now).sort((a, b) => a.due - b.due);
    return this.createViews();
  }

  /** Returns one report from each running node and from each region's leader. */
  private collectReports(due: VirtualTime): readonly PendingReport[] {
    const { host } = this;
    const nodes = host.frame().nodes.filter(({ id }) => host.isRunning(id));
    const regions = host.groups.flatMap(({ region }) => {
      const report = reportOf(this.regionState(region), this.reportedIndex.get(region) ?? 0);
      if (report !== undefined) this.reportedIndex.set(region, report.applied);
      return report ?? [];
    });
    return [
      ...nodes.map(({ id }): PendingReport => ({ due, deliver: (driver) => driver.hearNode(id, due) })),
      ...regions.map((report): PendingReport => ({ due, deliver: (driver) => driver.hearRegion(report, due) })),
    ];
  }

  private createViews(): ComponentViews {
    const { driver, reach, rules } = this;
    const { machines, operators, ended, refusals } = driver;
    this.host.cost.kept += machines.length * BYTES.pair;
    return { placement: { reach, machines, operators, ended, refusals, rules, standard: PD_RULES } };
  }

  /** Applies a user's `placement` command. A driver that is switched on again has lost its operators, but knows which nodes to drain. */
  private configure({ reach = this.reach, leaving = this.drainingNodes }: Command & { type: 'placement' }, now: VirtualTime): void {
    if (this.reach === 'off' && reach !== 'off') this.driver = new Placement(this.rules);
    if (reach !== this.reach) {
      this.reports = [];
      this.steps = [];
      this.nextRound = Math.max(this.nextRound, now);
    }
    this.reach = reach;
    this.drainingNodes = leaving;
    for (const { id } of this.host.frame().nodes)
      if (this.host.isRunning(id) || leaving.includes(id)) this.driver.empty(id, leaving.includes(id), now);
  }
}
