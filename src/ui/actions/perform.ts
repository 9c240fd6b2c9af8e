/** Gives a user's command so that its result is seen. */
import type { Session } from '#session';
import { type Command, type Frame, nodeOf } from '#sim';
import { giveCommand } from '../state/commands/allowed-commands.ts';
import { clearPicks } from '../state/commands/picks.ts';

/**
 * After Deliver, a paused page goes on to what the receiver did. In manual mode the session does that for every command.
 * A membership change clears the ticked nodes, which the next change would otherwise include.
 */
export async function perform(session: Session, command: Command): Promise<void> {
  if (!(await giveCommand(session, command))) return;
  const { cursor, playing, replacedCommands } = session.store.getState();
  const { event, flights, nodes, manual } = session.frame(cursor);
  if (command.type === 'conf-change') clearPicks(session);
  if (command.type !== 'deliver' || event.type !== 'command' || manual !== undefined || playing) return;
  const flight = flights.find(({ id, status }) => id === command.message && status === 'flying');
  const receiver = flight && nodeOf(nodes, flight.message.to);
  if (receiver?.health !== 'up' || receiver.paused) return;
  const isDelivery = (frame: Frame): boolean => frame.event.type === 'deliver' && frame.event.flight.id === command.message;
  await session.runUntil({ name: 'delivery', happens: (_previous, frame) => isDelivery(frame) });
  // This move belongs to the command, so the notice about the commands that it has replaced stays.
  session.store.setState({ replacedCommands });
}
