/** Why is there no response to this client request? */

import type { ClientCall, Frame } from '#sim';
import { nodeOf } from '#sim';
import { opText, resultText } from '../log/request-text.ts';
import { dropReason } from '../step/commands.ts';
import { factSentences } from '../step/fact-sentences.ts';
import { askedAt, handlerIn } from './not-calls.ts';
import type { Question, WhyNot, WhyNotContext } from './not-checks.ts';
import { isPaper, lookBack } from './not-checks.ts';
import { whyNotRead } from './not-read.ts';
import { whyNotWords } from './not-words.ts';
import { whyNotWritten } from './not-written.ts';

type Asked = Extract<Question, { readonly type: 'not-served' }>;

export function whyNotServed(asked: Asked, context: WhyNotContext): WhyNot {
  const { frame, text } = context;
  const { served, question } = whyNotWords(text);
  const call = frame.calls.find((each) => each.call === asked.call);
  if (call === undefined) return { title: question.served(''), reason: 'unknown', answer: served.gaveUp, checkGroups: [] };
  const title = question.served(opText(text, call.op));
  if (call.status === 'answered' && call.result !== undefined && (call.result.ok || call.result.reason !== 'dropped')) {
    return { title, reason: 'already', answer: served.already(resultText(text, call.op, call.result)), checkGroups: [] };
  }
  const answer = latestAttempt(title, call, context);
  const hasOthers = call.attempts > 1 && call.status === 'pending';
  return hasOthers ? { ...answer, answer: text.screen.sentences([answer.answer, served.earlierAttempts]) } : answer;
}

function latestAttempt(title: string, call: ClientCall, context: WhyNotContext): WhyNot {
  const { text } = context;
  const { served } = whyNotWords(text);
  const asked = askedAt(call, context);
  const produced = call.status === 'unknown' ? lookBack(context, (each) => producesResult(each, call, asked), asked.number) : undefined;
  if (produced !== undefined) return { title, reason: 'too-late', answer: served.tooLate(call.node, produced.number), checkGroups: [] };
  const skipIn = ({ facts }: Frame): Frame['facts'] => facts.filter((fact) => fact.type === 'RequestTooOld' && fact.call === call.call);
  const skipped = lookBack(context, (each) => skipIn(each).length > 0, asked.number);
  if (skipped !== undefined)
    return { title, reason: 'ignored', answer: text.screen.sentences(factSentences(text, skipIn(skipped))), checkGroups: [] };
  // The paper's algorithm also puts reads into the log.
  if (call.op.type === 'get' && !isPaper(context)) return whyNotRead(title, call, asked, context);
  if (!asked.facts.some(({ type }) => type === 'RequestDropped')) return whyNotWritten(title, call, asked, context);
  const because = dropReason({ frame: asked, text }) ?? (isPaper(context) ? served.notLeader : served.removedLeader);
  return { title, reason: 'dropped', answer: served.writeDropped(call.node, because), checkGroups: [] };
}

/** After a restart the node applies the entry again, but for no client. */
function producesResult(frame: Frame, { call, node }: ClientCall, asked: Frame): boolean {
  if (handlerIn(frame) !== node || nodeOf(frame.nodes, node)?.incarnation !== nodeOf(asked.nodes, node)?.incarnation) return false;
  return frame.facts.some(
    (fact) => (fact.type === 'ReadServed' || fact.type === 'Applied' || fact.type === 'RequestRepeated') && fact.call === call,
  );
}
