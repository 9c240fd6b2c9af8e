/**
 * How the messages and the facts of an etcd server's event are interleaved. The server and its core take turns, so the two lists alone do
 * not show that. Like a trace, this describes how an event was computed, and is no part of its frame.
 */
import type { NodeOutput } from '#node';
import type { Frame } from './frame.ts';

const factsBeforeMessages = new WeakMap<Frame['facts'], readonly number[]>();

export function noteSendOrder({ facts, factsBefore }: NodeOutput): void {
  if (factsBefore !== undefined) factsBeforeMessages.set(facts, factsBefore);
}

/** Returns, for each message that the frame's node sent, the number of facts before it. Undefined if that was not recorded. */
export function sendOrderOf({ facts }: Frame): readonly number[] | undefined {
  return factsBeforeMessages.get(facts);
}
