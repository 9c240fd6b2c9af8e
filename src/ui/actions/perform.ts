/** Gives a user's command so that its result is seen. */
import type { Session } from '#session';
import { type Command, type Frame, nodeOf } from '#sim';
import { pickOnly } from '../state/picks.ts';

/**
 * After Deliver, a paused page goes on to what the receiver did. In manual mode the session does that for every command.
 * A new node is selected in the list of nodes, so that it can be made a member next.
 */
export async function perform(session: Session, command: Command): Promise<void> {
  const nodeCount = session.frame(session.store.getState().cursor).nodes.length;
  await session.act(command);
  const { cursor, playing } = session.store.getState();
  const { event, flights, nodes, manual } = session.frame(cursor);
  if (command.type === 'add-machine' && nodes.length > nodeCount) pickOnly(session, nodes.length);
  if (command.type !== 'deliver' || event.type !== 'command' || manual !== undefined || playing) return;
  const flight = flights.find(({ id, status }) => id === command.message && status === 'flying');
  const receiver = flight && nodeOf(nodes, flight.message.to);
  if (receiver?.health !== 'up' || receiver.paused) return;
  const isDelivery = (frame: Frame): boolean => frame.event.type === 'deliver' && frame.event.flight.id === command.message;
  await session.runUntil({ name: 'delivery', happens: (_previous, frame) => isDelivery(frame) });
}
