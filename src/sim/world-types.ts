/** The interface between a simulation and the loop that runs it. */
import type { NodeConfig, NodeInput, NodeOutput } from '#node';
import type { NodeId } from '#raft';
import type { Command, FrameNumber, VirtualTime } from './command.ts';
import type { Cost } from './cost.ts';
import type { Frame, FrameEvent, NodeView } from './frame.ts';
import type { CreatesReplica } from './loop/agenda.ts';
import type { DiskClock } from './loop/machine.ts';
import type { Finding } from './monitors/monitor.ts';
import type { Pipes } from './variants/region-network.ts';

/** An event to process. `input` goes to the node `node`, and is undefined if the event needs no work from a node. */
export interface SimEvent {
  readonly time: VirtualTime;
  readonly node: NodeId;
  readonly input: NodeInput | undefined;
  readonly event: FrameEvent;
}

/** The next event, unless a command comes first. */
export interface Upcoming {
  /** The event's region, in a Multi-Raft run. */
  readonly region?: number;
  readonly type: FrameEvent['type'];
  readonly node: NodeId;
  readonly time: VirtualTime;
}

/** The resources that a region shares with the other regions on the same nodes: the frame numbers, the disks and the connections. */
export interface SharedResources {
  /** Returns the number of the newest frame of the whole run. */
  head(): FrameNumber;
  disk(node: NodeId): DiskClock | undefined;
  /** Whether a split created the region. Each replica then starts when its node applies the split, and not when the run begins. */
  readonly isUnborn?: boolean;
  /** Says whether a message creates a replica on a node that has none. It is set only where replicas can be added and removed. */
  readonly begins?: CreatesReplica | undefined;
  /** Checks the properties that span several regions, given one replica's views before and after an event. */
  readonly watch?: ((before: NodeView | undefined, after: NodeView) => readonly Finding[]) | undefined;
  readonly pipes: Pipes;
}

/** The operations that a run needs from a simulation, whether of one Raft group or of many regions. */
export interface World {
  readonly origin: Frame;
  readonly cost: Readonly<Cost>;
  configOf(node: NodeId): NodeConfig;
  act(command: Command, at?: VirtualTime): void;
  peek(): Upcoming | undefined;
  next(): SimEvent | undefined;
  settle(event: SimEvent, output: NodeOutput | undefined): Frame;
}

export interface SimulationOptions {
  /** For tests: makes every tick an event, as on a real machine. This must change nothing but the number of frames. */
  readonly eagerTicks?: boolean;
  /** For tests: the regions share nodes, but neither disks nor connections. */
  readonly apart?: boolean;
  /** For benchmarks: false turns off the monitors. */
  readonly watched?: boolean;
}
