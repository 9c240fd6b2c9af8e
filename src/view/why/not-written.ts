/** Why is there no response to this write? The node that the client asked responds when it applies the entry. */

import { decodeRequest } from '#node';
import type { Entry, EntryId, Message } from '#raft';
import type { ClientCall, Frame, NodeView } from '#sim';
import { entryAt, firstIndexOf, lastIndexOf, nodeIn, nodeOf } from '#sim';
import { removedEntries } from '../step/replication/discarded.ts';
import { deliveriesOf, handlerIn, knowsCheck, missingMessage, mostHopeful } from './not-calls.ts';
import type { Cause, Check, CheckGroup, WhyNot, WhyNotContext } from './not-checks.ts';
import { check, flightText, isPaper, lookBack, upCheck } from './not-checks.ts';
import { whyNotCommitted } from './not-committed.ts';
import { whyNotWords } from './not-words.ts';

export function whyNotWritten(title: string, call: ClientCall, asked: Frame, context: WhyNotContext): WhyNot {
  const { frame, text } = context;
  const { served } = whyNotWords(text);
  const { sentences } = text.screen;
  const knows = knowsCheck(call, asked, context);
  const groupOf = (...checks: readonly Check[]): CheckGroup => ({ title: whyNotWords(text).groupTitles.node(call.node), checks });
  const copies = entriesOf(call, asked, context).map((entry) => ({
    entry,
    ...whyNotCommitted({ type: 'not-committed', node: call.node, ...entry }, context),
  }));
  const committed = copies.find(({ reason }) => reason === 'already' || reason === 'not-learned');
  const found = committed ?? mostHopeful(copies);
  if (!knows.holds) {
    const answer = found === undefined ? knows.detail : sentences([knows.detail, found.answer]);
    return { title, reason: knows.reason, answer, checkGroups: [groupOf(knows), ...(found?.checkGroups ?? [])] };
  }
  if (committed?.reason !== 'already') {
    const {
      reason,
      answer,
      checkGroups: conditions,
    } = committed ?? (mostHopeful([...copies, ...unappended(title, call, asked, context)]) as WhyNot);
    return {
      title,
      reason,
      answer: sentences([call.op.type === 'get' ? served.throughLog : served.write, answer]),
      checkGroups: conditions,
    };
  }
  const node = nodeOf(frame.nodes, call.node) as NodeView;
  const { index } = committed.entry;
  const [reason, detail] =
    node.applied >= index ? ['in-snapshot', served.inSnapshot(node.id)] : ['not-applied', served.notExecuted(index, node.applied)];
  const up = upCheck(context, node, node.id);
  const answer = up.holds || reason === 'in-snapshot' ? detail : sentences([detail, up.detail]);
  return { title, reason, answer, checkGroups: [groupOf(knows, check(false, reason, served.executed(node.id), detail))] };
}

function isOfCall({ type, data }: Entry, call: number): boolean {
  return type === 'EntryNormal' && data !== undefined && decodeRequest(data)?.call === call;
}

/** The call's entries in any log, or in a snapshot by now, lowest index first. A duplicated or retried request has several. */
function entriesOf({ call, node: id }: ClientCall, asked: Frame, context: WhyNotContext): readonly EntryId[] {
  const found = new Map<string, EntryId>();
  // An entry that was applied before the latest attempt does not answer it.
  const first = (nodeOf(asked.nodes, id)?.applied ?? 0) + 1;
  const search = ({ log }: NodeView): void => {
    for (let index = Math.max(first, firstIndexOf(log)); index <= lastIndexOf(log); index++) {
      const entry = entryAt(log, index);
      if (entry !== undefined && isOfCall(entry, call)) found.set(`${index} ${entry.term}`, { index, term: entry.term });
    }
  };
  for (const node of context.frame.nodes) search(node);
  const applies = ({ facts }: Frame): boolean => facts.some((fact) => fact.type === 'Applied' && fact.call === call);
  const applied = lookBack(context, applies, asked.number);
  for (const fact of applied?.facts ?? []) {
    if (fact.type !== 'Applied' || fact.call !== call || fact.index < first || applied === undefined) continue;
    const logs = [applied, context.frameAt(applied.number - 1)].map(({ nodes }) => (nodeOf(nodes, handlerIn(applied)) as NodeView).log);
    const term = logs.map((log) => entryAt(log, fact.index)?.term).find((each) => each !== undefined) ?? logs[0]?.snapshot.term ?? 0;
    found.set(`${fact.index} ${term}`, { index: fact.index, term });
  }
  return [...found.values()].sort((a, b) => a.index - b.index || b.term - a.term);
}

/** Where the copies of the request are that no log holds: in flight, waiting for a follower's disk, or lost. Never empty. */
function unappended(title: string, call: ClientCall, asked: Frame, context: WhyNotContext): readonly WhyNot[] {
  const { frame } = context;
  const carries = ({ entries }: Message): boolean => entries.some((entry) => isOfCall(entry, call.call));
  const isProposal = (message: Message): boolean => message.type === 'MsgProp' && carries(message);
  const lost = (): Cause => ({ reason: 'not-in-log', detail: lossText(call, asked, context) });
  const forwarded = [asked, ...deliveriesOf(context, isProposal, asked.number)].reverse().map((reached): Cause => {
    const { state, lead } = nodeOf(reached.nodes, handlerIn(reached)) as NodeView;
    const forwards = state === 'StateFollower' && lead !== 0 && !isPaper(context) && !context.setup.disableProposalForwarding;
    const cause = forwards ? missingMessage(context, reached, lead, isProposal) : undefined;
    return cause === undefined || cause.reason === 'lost' ? lost() : cause;
  });
  // A leader sends an entry before it has persisted it, so after its crash the entry may exist only in flight.
  const appends = frame.flights.filter(({ message, status }) => message.type === 'MsgApp' && status === 'flying' && carries(message));
  const causes = [...forwarded, ...appends.map((flight) => flightText(context, flight))];
  return causes.map(({ reason, detail }) => ({ title, reason, answer: detail, checkGroups: [] }));
}

/** Names the step at which a log last lost the call's entry. Without such a step, the request never reached a log. */
function lossText({ call }: ClientCall, asked: Frame, context: WhyNotContext): string {
  const { served } = whyNotWords(context.text);
  const removedIndex = (frame: Frame): number | undefined =>
    removedEntries(frame, context.frameAt(frame.number - 1)).findLast((entry) => isOfCall(entry, call))?.index;
  const removal = lookBack(context, (frame) => removedIndex(frame) !== undefined, asked.number + 1);
  return removal === undefined ? served.notInLog : served.removed(nodeIn(removal), removedIndex(removal) ?? 0, removal.number);
}
