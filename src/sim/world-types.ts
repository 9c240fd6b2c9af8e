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

/** One thing that is due. `input` is for the machine `node`; without one, nobody is asked. */
export interface SimEvent {
  readonly time: VirtualTime;
  readonly node: NodeId;
  readonly input: NodeInput | undefined;
  readonly event: FrameEvent;
}

/** What is about to happen, if nobody intervenes. */
export interface Upcoming {
  /** Where there are many. */
  readonly region?: number;
  readonly type: FrameEvent['type'];
  readonly node: NodeId;
  readonly time: VirtualTime;
}

/** What one group shares with the others on the same machines: the count of frames, disks and pipes. */
export interface SharedResources {
  /** Number of the newest frame of the whole run. */
  head(): FrameNumber;
  disk(node: NodeId): DiskClock | undefined;
  /** It comes to life where a split is applied, not at the beginning. */
  readonly isUnborn?: boolean;
  /** Where members come and go. */
  readonly begins?: CreatesReplica | undefined;
  /** What is wrong between groups with one member after an event. */
  readonly watch?: ((before: NodeView | undefined, after: NodeView) => readonly Finding[]) | undefined;
  readonly pipes: Pipes;
}

/** What a run asks: of one group, or of many on the same machines. */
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
  /** For tests: every tick is an event, as on a real machine. Must change nothing but the number of frames. */
  readonly eagerTicks?: boolean;
  /** For tests: the groups of a run share machines, and neither disks nor connections. */
  readonly apart?: boolean;
  /** For measuring: false: no property is watched. */
  readonly watched?: boolean;
}
