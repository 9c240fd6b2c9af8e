/** What the answers about reads and writes share: when a request was made, and where its messages are. */

import type { Message, NodeId } from '#raft';
import type { ClientCall, Frame, FrameNumber } from '#sim';
import { nodeOf } from '#sim';
import type { Cause, Check, WhyNot, WhyNotContext } from './not-checks.ts';
import { check, flightText, framesSince, linkCheck, lookBack, unsentCause, upCheck } from './not-checks.ts';
import { whyNotWords } from './not-words.ts';

/** The frame of the call's latest attempt. */
export function askedAt(call: ClientCall, context: WhyNotContext): Frame {
  const again = lookBack(context, ({ event }) => event.type === 'retry' && event.call === call.call, call.askedIn);
  return again ?? context.frameAt(call.askedIn);
}

/** Pending requests are volatile state: a crash loses them (paper 8). */
export function knowsCheck({ node: id }: ClientCall, asked: Frame, { frame, text }: WhyNotContext): Check {
  const { served } = whyNotWords(text);
  const [then, now] = [nodeOf(asked.nodes, id), nodeOf(frame.nodes, id)];
  const same = now?.health === 'up' && now.incarnation === then?.incarnation;
  return check(same, 'forgotten', served.knows(id), same ? served.stillKnows : served.forgotten(id));
}

/** The frames from `since` on in which such a message was delivered. */
export function deliveriesOf(context: WhyNotContext, fits: (message: Message) => boolean, since: FrameNumber): readonly Frame[] {
  return [...framesSince(context, since)].filter(({ event }) => event.type === 'deliver' && fits(event.flight.message));
}

/** The node that handled a request in that frame. */
export function handlerIn({ event }: Frame): NodeId {
  return event.type === 'origin' ? 0 : event.node;
}

/** Where the message is that the node handling frame `decided` then decided to send to `to`, if it has not been delivered. */
export function missingMessage(context: WhyNotContext, decided: Frame, to: NodeId, fits: (message: Message) => boolean): Cause {
  const { frame, text } = context;
  const sender = handlerIn(decided);
  const sentBy = ({ flights, number }: Frame) => flights.filter(({ sentIn, message }) => sentIn === number && fits(message));
  const sent = lookBack(context, (each) => handlerIn(each) === sender && sentBy(each).length > 0, decided.number);
  const ids = sent === undefined ? [] : sentBy(sent).map(({ id }) => id);
  const copies = frame.flights.filter(({ id, copyOf }) => ids.includes(id) || ids.includes(copyOf));
  const flight = copies.find(({ status }) => status === 'flying') ?? copies.at(-1);
  if (flight !== undefined) return flightText(context, flight);
  const unsent = sent === undefined ? unsentCause(context, sender, decided) : undefined;
  if (unsent !== undefined) return unsent;
  const message = sent && sentBy(sent)[0]?.message;
  const obstacles =
    message === undefined ? [] : [linkCheck(context, message.from, to, [message.type]), upCheck(context, nodeOf(frame.nodes, to), to)];
  const obstacle = obstacles.find((each) => !each.holds);
  const lost = whyNotWords(text).served.notReached(to);
  return obstacle === undefined
    ? { reason: 'lost', detail: lost }
    : { reason: obstacle.reason, detail: text.screen.sentences([lost, obstacle.detail]) };
}

/** Reasons that end an attempt for good, unless a fault is repaired. */
const DEAD_ENDS: ReadonlySet<string> = new Set([
  ...['lost', 'cut', 'filtered', 'held', 'paused', 'down', 'absent'],
  ...['leader-changed', 'ignored', 'not-in-log', 'superseded'],
]);

/** The network may duplicate a request. Of the answers about its copies, picks the first whose copy can still succeed. */
export function mostHopeful(answers: readonly WhyNot[]): WhyNot | undefined {
  return answers.find(({ reason }) => !DEAD_ENDS.has(reason)) ?? answers[0];
}
