/** Finds out whether a follower got an entry only at a later attempt. */
import type { EntryId, Message } from '#raft';
import { entryAt, type Frame, type Happening, nodeOf } from '#sim';
import type { NarratedRun } from '../run.ts';

interface Resend {
  /** The request that has brought the entry. */
  readonly request: Message;
  /** The same leader had sent the entry to this follower before, and that message was lost. */
  readonly wasLost: boolean;
  /** The leader sent the request in response to the follower's rejection. */
  readonly wasRejected: boolean;
}

/** The search goes back at most this many steps, because it runs while playback draws. */
const SEARCHED_STEPS = 400;

export function carriesEntry({ type, entries }: Message, { index, term }: EntryId): boolean {
  return type === 'MsgApp' && entries.some((entry) => entry.index === index && entry.term === term);
}

/** Takes the event in which a follower has stored an entry. Returns undefined if the first attempt succeeded, as far as the search shows. */
export function resendOf(run: NarratedRun, { frame, node, index }: Happening): Resend | undefined {
  const log = nodeOf(run.frame(frame).nodes, node)?.log;
  const term = log && entryAt(log, index)?.term;
  const isCopy = (message: Message): boolean => message.to === node && carriesEntry(message, { index, term: term ?? 0 });
  const recent = Array.from({ length: Math.min(frame, SEARCHED_STEPS) }, (_, age) => run.frame(frame - age));
  const lackedEntry = ({ number }: Frame): boolean => {
    const before = nodeOf(run.frame(number - 1).nodes, node);
    return before !== undefined && entryAt(before.log, index)?.term !== term;
  };
  const arrival = recent.find(lackedEntry)?.event;
  if (arrival?.type !== 'deliver' || !isCopy(arrival.flight.message)) return undefined;
  const { message: request, sentIn } = arrival.flight;
  const wasLost = recent.some(({ flights }) =>
    flights.some((each) => each.status === 'lost' && each.sentIn < sentIn && each.message.from === request.from && isCopy(each.message)),
  );
  const cause = run.frame(sentIn).event;
  const reply = cause.type === 'deliver' ? cause.flight.message : undefined;
  const wasRejected = reply?.type === 'MsgAppResp' && reply.reject && reply.from === node;
  return wasLost || wasRejected ? { request, wasLost, wasRejected } : undefined;
}
