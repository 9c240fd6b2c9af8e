/** The commands that drop, hold, delay or duplicate one message in flight. */
import { assertNever } from '#raft';
import type { FrameNumber, VirtualTime } from '../command.ts';
import type { CommandWith } from '../command-table.ts';
import type { Network } from './network.ts';

export function applyToMessage(command: CommandWith<{ scope: 'message' }>, network: Network, now: VirtualTime, frame: FrameNumber): void {
  const flight = network.find(command.message);
  if (flight === undefined) return;
  switch (command.type) {
    case 'drop':
      return network.lose(flight, 'dropped', now);
    case 'hold':
      return network.hold(flight, now);
    case 'release':
      // The message keeps its arrival time, unless that time has passed while it was held.
      return network.schedule(flight, Math.max(now + 1, flight.due), now);
    case 'deliver':
      return network.schedule(flight, now, now);
    case 'delay':
      return network.schedule(flight, Math.max(now, flight.due) + command.micros, now);
    case 'duplicate':
      return network.duplicate(flight, now, frame);
    default:
      return assertNever(command);
  }
}
