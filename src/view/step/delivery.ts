/** The parts of a delivery's description that are the same for all messages: stale terms, changes of role, and senders that are down. */

import type { Message, MessageType } from '#raft';
import { nodeOf } from '#sim';
import { messageShape } from '../frame/looks.ts';
import type { Clauses, Context } from './context.ts';
import { say, sentences } from './context.ts';
import { narrateStale, roleChange } from './terms.ts';

const FROM_LEADER: ReadonlySet<MessageType> = new Set<MessageType>(['MsgApp', 'MsgHeartbeat', 'MsgSnap']);

export type MessageNarrators = Partial<Record<MessageType, (context: Context, message: Message) => Clauses>>;

/** Returns undefined unless the event delivers a message of one of these types. */
export function narrateDelivery(context: Context, narrators: MessageNarrators): Clauses | undefined {
  const { t, id, message } = context;
  const narrate = message && narrators[message.type];
  if (message === undefined || narrate === undefined) return undefined;
  // Only a broken rule gives a term two leaders.
  if (FROM_LEADER.has(message.type) && context.after?.state === 'StateLeader' && context.after.term === message.term) {
    return say(t.receives(id, context.text.messageName(message.type), message.from), t.alreadyLeads, context.text.reasons.nothingChanges());
  }
  const clauses = narrateStale(context, message) ?? narrate(context, message);
  const isAboutRole = messageShape(message.type) === 'reply' || clauses.what === t.stepsDown(id, message.term);
  const change = isAboutRole ? undefined : roleChange(context, message);
  const isSenderDown = message.type !== 'gRPC' && nodeOf(context.frame.nodes, message.from)?.health === 'down';
  const origin = isSenderDown ? context.text.reasons.sentBeforeCrash(message.from) : undefined;
  return { ...clauses, result: change?.result ?? clauses.result, effect: sentences(context, change?.effect, clauses.effect, origin) };
}
