/** The contract between a Multi-Raft run and the optional services that act on all its regions, such as store liveness and placement. */
import type { NodeId } from '#raft';
import type { Command, VirtualTime } from '../command.ts';
import type { Cost } from '../cost.ts';
import type { Frame, NodeView } from '../frame.ts';
import type { Finding } from '../monitors/monitor.ts';
import type { ClusterSetup } from '../setup.ts';
import type { SimEvent } from '../world-types.ts';
import type { Group, Plan, Turn } from './groups.ts';

/** The fields of a frame that components own. A field keeps its value, and its identity, until its component replaces it. */
export type ComponentViews = Pick<Frame, 'placement' | 'support'>;

export interface Component {
  /** Returns the component's own next event if that comes before `next`, and otherwise `next`. Must not change any state. */
  plan(next: Plan | undefined): Plan | undefined;
  /** Called after every event, when `host.frame()` shows its result. Returns the views that the event changed. */
  afterEvent(event: SimEvent): ComponentViews | undefined;
  /** Returns the component's properties that the current event violates. `before` is the affected replica before the event. */
  findings?(before: NodeView): readonly Finding[];
}

/** What a component may use of the run. */
export interface ComponentHost {
  readonly setup: ClusterSetup;
  readonly seed: number;
  /** One group for each region, in order of region ID. A split appends to this array. */
  readonly groups: readonly Group[];
  /** The run's memory estimate. A component adds the size of each view that it creates. */
  readonly cost: Cost;
  /** The newest frame. */
  frame(): Frame;
  /** Whether the node's process is running and not paused. */
  isRunning(node: NodeId): boolean;
  /** The state of the group's replica on that node. */
  replica(group: Group, node: NodeId): NodeView | undefined;
  /** Gives a command to one group. Call it only from `Plan.turns`. */
  commandTurn(group: Group, command: Command, time: VirtualTime): Turn;
  /** Plans a round: an event in which no region acts. If the plan is taken, `run` is called and its views go into the new frame. */
  planRound(time: VirtualTime, run: () => ComponentViews): Plan;
}

export type ComponentClass = new (host: ComponentHost) => Component;
