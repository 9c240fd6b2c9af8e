/** The two modes that a command can switch on: manual mode, and the client that writes at a steady rate. */

import type { NodeOutput } from '#node';
import { assert } from '#raft';
import type { Command, VirtualTime } from '../command.ts';
import type { CommandNote, Frame } from '../frame.ts';
import type { ClusterState } from '../loop/cluster-state.ts';
import type { QueueItem } from '../loop/event-queue.ts';
import { requestInput, timeOfItem } from '../loop/next-event.ts';
import { changeFrame } from '../network/flight-list.ts';
import type { SimEvent } from '../world-types.ts';
import { ManualMode } from './manual-mode.ts';
import { hasSteadyClient, SteadyClient } from './steady-client.ts';

/**
 * Owns manual mode and the steady client. While both are off, it changes nothing in the cluster.
 *
 * Invariants:
 * - Manual mode sees every command even while it is off, because it must know which messages the user has held.
 * - Manual mode acts before a frame is made, because it holds messages and stops clocks. The steady client acts on the finished frame.
 */
export class Modes {
  readonly #cluster: ClusterState;
  readonly #manual: ManualMode;
  #steady: SteadyClient | undefined;

  constructor(cluster: ClusterState) {
    this.#cluster = cluster;
    this.#manual = new ManualMode(cluster.setup, cluster.queue, cluster.agenda, cluster.network, cluster.machines);
  }

  /** True if this event has switched manual mode on or off, which stops or starts every node's clock. */
  get hasSwitched(): boolean {
    return (this.#cluster.frame.manual === undefined) !== (this.#manual.state === undefined);
  }

  /** Returns the reason why a mode, or its absence, prevents the command. */
  obstacleTo(command: Command): CommandNote | undefined {
    if (command.type === 'write-every' && !hasSteadyClient(this.#cluster.setup)) return 'no-steady-client';
    return this.#manual.obstacleTo(command);
  }

  /** Returns the event for a write that the steady client has queued. */
  writeEvent(item: QueueItem): SimEvent {
    assert(this.#steady !== undefined, 'only the steady client queues writes');
    const { node } = item;
    const time = timeOfItem(this.#cluster, item);
    const command = { type: 'request', node, op: this.#steady.takeWrite(time) } as const;
    const input = requestInput(this.#cluster, command, time);
    return { time, node, input, event: { type: 'command', node, command, note: undefined, by: 'client' } };
  }

  /** Returns true if a mode has carried out the whole command. */
  handle(command: Command, time: VirtualTime): boolean {
    if (this.#manual.apply(command, time)) return true;
    if (command.type !== 'write-every') return false;
    const { setup, queue, calls, nextFrameNumber } = this.#cluster;
    this.#steady ??= new SteadyClient(setup, queue, calls);
    this.#steady.setInterval(command.micros, time, nextFrameNumber);
    return true;
  }

  beforeFrame({ event, time }: SimEvent, output: NodeOutput | undefined): void {
    if (event.type === 'command' && event.command.type === 'manual') this.#steady?.withdrawWrite();
    this.#manual.settle(event, output, time);
  }

  /** Lets the steady client plan its next write, and returns the frame with the state of both modes. */
  afterFrame(plain: Frame, output: NodeOutput | undefined): Frame {
    const manual = this.#manual.state;
    const frame = manual === undefined ? plain : changeFrame(plain, { manual });
    return this.#steady === undefined ? frame : changeFrame(frame, { steady: this.#steady.settle(frame, output) });
  }
}
