/** Why is there no response to this read? Follows the ReadIndex protocol (thesis 6.4) to the first step that is not complete. */

import type { Index, Message, NodeId } from '#raft';
import type { ClientCall, Frame, NodeView } from '#sim';
import { decides, halvesOf, nodeOf } from '#sim';
import { isVoter } from '../network/reach.ts';
import { deliveriesOf, handlerIn, knowsCheck, missingMessage, mostHopeful } from './not-calls.ts';
import type { Check, CheckGroup, WhyNot, WhyNotContext } from './not-checks.ts';
import { answerOf, check, termAt, upCheck, writeTimeLeft } from './not-checks.ts';
import { whyNotWords } from './not-words.ts';
import type { Confirmation } from './read-confirmation.ts';
import { confirmationOf, isOnlyVoter, isSameLeadership } from './read-confirmation.ts';

interface Read {
  readonly call: ClientCall;
  readonly asked: Frame;
  readonly context: WhyNotContext;
}

/** The conditions that one copy of the request has met, by who knows them. */
interface Path {
  readonly own: readonly Check[];
  readonly others: readonly CheckGroup[];
}

export function whyNotRead(title: string, call: ClientCall, asked: Frame, context: WhyNotContext): WhyNot {
  const { frame, text } = context;
  const { groupTitles, served } = whyNotWords(text);
  const { node: id } = call;
  const lead = nodeOf(asked.nodes, id)?.lead ?? 0;
  const isDropped = asked.facts.some(({ type }) => type === 'RequestDropped');
  const dropped = lead === 0 ? served.dropped(id) : served.writeDropped(id, served.removedLeader);
  const known = isDropped ? dropped : lead === id ? served.itLeads(id) : served.follows(lead);
  const knows = knowsCheck(call, asked, context);
  const first = [
    upCheck(context, nodeOf(frame.nodes, id), id),
    check(!isDropped, lead === 0 ? 'no-leader' : 'dropped', served.knowsLeader(id), known, { frame: asked.number }),
    ...(knows.holds ? [] : [knows]),
  ];
  const paths = isDropped || !knows.holds ? [] : pathsOf({ call, asked, context });
  const answers = paths.map(({ own, others }) =>
    answerOf(title, [{ title: groupTitles.node(id), checks: [...first, ...own] }, ...others], UNEXPLAINED),
  );
  return mostHopeful(answers) ?? answerOf(title, [{ title: groupTitles.node(id), checks: first }], UNEXPLAINED);
}

/** Every path ends with a condition that fails. */
const UNEXPLAINED = { reason: 'unknown', answer: '' };

/** A read's messages carry its call number as their context. */
function isOfRead(message: Message, type: Message['type'], call: number): boolean {
  const data = message.type === type ? message.entries[0]?.data : undefined;
  return data?.length === 4 && new DataView(data.buffer, data.byteOffset).getUint32(0, true) === call;
}

/** One path for each node that has received the request, the latest first. A follower forwards it, so its path may continue in a later one. */
function pathsOf(read: Read): readonly Path[] {
  const { call, asked, context } = read;
  const { served } = whyNotWords(context.text);
  const isRequest = (message: Message): boolean => isOfRead(message, 'MsgReadIndex', call.call) && message.from === call.node;
  return [asked, ...deliveriesOf(context, isRequest, asked.number)].reverse().map((reached): Path => {
    const { id, state, lead } = nodeOf(reached.nodes, handlerIn(reached)) as NodeView;
    const arrived =
      reached === asked ? [] : [check(true, '', served.reached(id), served.reachedAt(reached.number), { frame: reached.number })];
    if (state === 'StateLeader') return { own: arrived, others: leaderCheckGroups(read, reached) };
    if (state !== 'StateFollower' || lead === 0) {
      return {
        own: [...arrived, check(false, 'leader-changed', whyNotWords(context.text).thisLeads(id), served.leaderChanged(id))],
        others: [],
      };
    }
    const { reason, detail } = missingMessage(context, reached, lead, isRequest);
    return { own: [...arrived, check(false, reason, served.reached(lead), detail)], others: [] };
  });
}

function leaderCheckGroups(read: Read, reached: Frame): readonly CheckGroup[] {
  const { call, context } = read;
  const words = whyNotWords(context.text);
  const id = handlerIn(reached);
  const [then, now] = [nodeOf(reached.nodes, id) as NodeView, nodeOf(context.frame.nodes, id) as NodeView];
  const confirmation = confirmationOf(reached, context);
  const steps = [committedCheck(now, confirmation, context), confirmedCheck(now, confirmation, context)];
  const title = words.groupTitles.leader(id);
  // A confirmed read stays valid, whoever is leader later.
  if (confirmation.confirmed !== undefined) {
    return [
      { title, checks: steps },
      { title: words.groupTitles.node(call.node), checks: replyChecks(read, confirmation.confirmed, confirmation.index) },
    ];
  }
  const isKept = confirmation.started === undefined && now.health === 'up' && now.incarnation === then.incarnation;
  const leads = isKept ? now.state === 'StateLeader' : isSameLeadership(nodeOf(confirmation.started?.nodes, id) ?? then, now);
  const lost = isKept ? words.served.parked(id) : words.served.leaderChanged(id);
  const stillLeads = check(leads, isKept ? 'parked' : 'leader-changed', words.thisLeads(id), leads ? words.leads(id, now.term) : lost);
  return [{ title, checks: [upCheck(context, now, id), stillLeads, ...steps] }];
}

function committedCheck(now: NodeView, { started, index }: Confirmation, { text }: WhyNotContext): Check {
  const { served } = whyNotWords(text);
  const then = nodeOf(started?.nodes, now.id);
  const more = { rule: 'mayRead', frame: started?.number ?? 0 } as const;
  if (then === undefined) {
    return check(
      false,
      'no-commit-in-term',
      served.committed,
      served.notCommitted(now.commit, termAt(now, now.commit, 0) ?? 0, now.term),
      more,
    );
  }
  return check(true, '', served.committed, served.committedDetail(index, then.term), more);
}

function confirmedCheck(leader: NodeView, { acknowledged, confirmed, needsHeartbeats }: Confirmation, { text }: WhyNotContext): Check {
  const { served } = whyNotWords(text);
  const holds = confirmed !== undefined;
  if (!needsHeartbeats) return check(holds, 'not-confirmed', served.confirmed, served.leaseDetail, { rule: 'mayTrustLease' });
  const halves = halvesOf((nodeOf(confirmed?.nodes, leader.id) ?? leader).conf, (id) => acknowledged.has(id));
  const detail = !holds && decides(halves) ? served.notRecounted : served.confirmedDetail(halves);
  return check(holds, 'not-confirmed', served.confirmed, detail, { rule: 'confirmedReads' });
}

/** The read index returns to the node that the client asked. */
function replyChecks(read: Read, confirmed: Frame, index: Index): readonly Check[] {
  const { call, asked, context } = read;
  const { served } = whyNotWords(context.text);
  const { node: id } = call;
  if (handlerIn(confirmed) === id) return serveChecks(id, index, context);
  const isReply = (message: Message): boolean => isOfRead(message, 'MsgReadIndexResp', call.call) && message.to === id;
  const arrivals = deliveriesOf(context, isReply, asked.number);
  const used = arrivals.find((each) => isUsed(each, id));
  if (used?.event.type === 'deliver') {
    const arrived = check(true, '', served.answered(id), served.answeredAt(used.number), { frame: used.number });
    return [arrived, ...serveChecks(id, used.event.flight.message.index, context)];
  }
  const missing = missingMessage(context, confirmed, id, isReply);
  const ignored = missing.reason === 'on-its-way' || missing.reason === 'disk' ? undefined : arrivals.at(-1);
  if (ignored === undefined) return [check(false, missing.reason, served.answered(id), missing.detail)];
  return [check(false, 'ignored', served.answered(id), served.answerIgnored(id, ignored.number), { frame: ignored.number })];
}

/** Only a follower accepts a read index, and only in its current term and from a member of its configuration. */
function isUsed({ event, facts, nodes }: Frame, id: NodeId): boolean {
  const { state, conf } = nodeOf(nodes, id) as NodeView;
  const from = event.type === 'deliver' ? event.flight.message.from : 0;
  const isMember = isVoter(conf, from) || conf.learners.includes(from);
  return state === 'StateFollower' && isMember && !facts.some((fact) => fact.type === 'LowerTermIgnored');
}

/** The node has the read index. It serves the read once it has applied that far and has finished the Ready that carries the index. */
function serveChecks(id: NodeId, index: Index, context: WhyNotContext): readonly Check[] {
  const { frame, text } = context;
  const { served } = whyNotWords(text);
  const node = nodeOf(frame.nodes, id) as NodeView;
  const { applied, term } = node;
  if (applied < index) return [check(false, 'not-applied', served.applied(id), served.notApplied(index, applied))];
  if (isOnlyVoter(node) && termAt(node, applied, 0) !== term)
    return [check(false, 'not-applied', served.applied(id), served.onlyVoter(term))];
  return [
    check(true, '', served.applied(id), served.appliedDetail(index, applied)),
    check(
      false,
      'disk-at-node',
      served.diskFree(id),
      node.paused ? whyNotWords(text).isPaused(id) : served.diskBusy(id, writeTimeLeft(node, frame)),
    ),
  ];
}
