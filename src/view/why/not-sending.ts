/** Answers the question "Why does the leader not send entries to that node?" */

import type { MessageType, NodeId } from '#raft';
import type { Frame, NodeView } from '#sim';
import { firstIndexOf, lastIndexOf, nodeOf } from '#sim';
import type { Check, CheckGroup, Question, WhyNot, WhyNotContext } from './not-checks.ts';
import { answerOf, check, isPaper, lastArrival, linkCheck, upCheck, writeTimeLeft } from './not-checks.ts';
import { whyNotWords } from './not-words.ts';

type Asked = Extract<Question, { readonly type: 'not-sending' }>;
type ProgressView = NodeView['progress'][number];

/** The message types that carry log entries. */
const ENTRY_MESSAGES: readonly MessageType[] = ['MsgApp', 'MsgSnap'];

export function whyNotSending(asked: Asked, context: WhyNotContext): WhyNot {
  const { frame, text } = context;
  const words = whyNotWords(text);
  const { node: id, to } = asked;
  const title = words.question.sending(id, to);
  if (id === to) return { title, reason: 'self', answer: words.sending.self, checkGroups: [] };
  const leader = nodeOf(frame.nodes, id);
  const up = upCheck(context, leader, id);
  if (leader === undefined || !up.holds)
    return answerOf(title, [{ title: words.groupTitles.node(id), checks: [up] }], { reason: 'down', answer: '' });
  const network = networkCheckGroup(asked, context);
  if (leader.state !== 'StateLeader') {
    const leads = check(false, 'not-leader', words.thisLeads(id), words.doesNotLead(id, leader.lead));
    return answerOf(title, [{ title: words.groupTitles.node(id), checks: [up, leads] }, network], { reason: 'not-leader', answer: '' });
  }
  const peer = leader.progress.find((each) => each.id === to);
  const checkGroups = [leaderCheckGroup(asked, leader, peer, context), network, followerCheckGroup(asked, leader, context)];
  const sent = flyingTo(frame, asked);
  const otherwise =
    sent > 0
      ? { reason: 'already', answer: words.sending.sends(sent) }
      : { reason: 'soon', answer: isPaper(context) ? words.sending.withNextHeartbeat : words.sending.could };
  const answer = answerOf(title, checkGroups, otherwise);
  // Also name a cause in the network or the follower. The leader cannot see it, but it explains why the leader keeps waiting.
  const cause = checkGroups
    .slice(1)
    .flatMap((each) => each.checks)
    .find((each) => !each.holds);
  const ownFails = checkGroups[0]?.checks.some((each) => !each.holds) === true;
  return ownFails && cause !== undefined ? { ...answer, answer: `${answer.answer} ${cause.detail}` } : answer;
}

/** Counts the appends and snapshots that are in flight to the follower. */
function flyingTo({ flights }: Frame, { node, to }: Asked): number {
  return flights.filter(
    ({ message, status }) => message.from === node && message.to === to && status === 'flying' && ENTRY_MESSAGES.includes(message.type),
  ).length;
}

/** Returns the conditions of the core's `sendAppend`, in the order in which it checks them (thesis 10.2.1, etcd). */
function leaderCheckGroup({ node, to }: Asked, leader: NodeView, peer: ProgressView | undefined, context: WhyNotContext): CheckGroup {
  const { frame, setup, text } = context;
  const words = whyNotWords(text);
  const { sending } = words;
  const title = words.groupTitles.leader(node);
  const leads = check(true, '', words.thisLeads(node), words.leads(node, leader.term));
  if (isPaper(context) && peer !== undefined) return { title, checks: [leads, nextIndexCheck(leader, peer, context)] };
  const memberDetail = peer === undefined ? sending.strangerDetail(to) : sending.memberDetail(to);
  const member = check(peer !== undefined, 'not-member', sending.member, memberDetail);
  if (peer === undefined) return { title, checks: [leads, member] };
  const snapshot = peer.state === 'StateSnapshot';
  const probing = peer.state === 'StateProbe' && peer.paused;
  const first = firstIndexOf(leader.log);
  const compacted = peer.next < first;
  const stuck = compacted && !peer.recentActive;
  const most = setup.maxInflightMsgs;
  const busy = !setup.asyncStorageWrites && hasQueuedEntries(leader, to, context);
  const checks: Check[] = [
    leads,
    member,
    // The progress below already counts queued messages as sent.
    check(!busy, 'disk', sending.disk, busy ? sending.diskBusy(writeTimeLeft(leader, frame)) : sending.diskFree),
    check(
      !snapshot,
      'snapshot',
      sending.noSnapshot,
      snapshot ? sending.snapshotDetail(peer.pendingSnapshot) : sending.noSnapshotDetail(peer.state),
    ),
    check(!probing, 'probe-paused', sending.notPaused, probing ? sending.pausedDetail(peer.next) : sending.notPausedDetail),
    check(
      !peer.inflightFull,
      'window-full',
      sending.window,
      (peer.inflightFull ? sending.windowFull : sending.windowDetail)(peer.inflight, most),
    ),
    check(!stuck, 'inactive', sending.available, availableText(peer, compacted, first, context)),
    entriesCheck(leader, peer, context),
  ];
  return { title, checks };
}

/**
 * Checks that there are entries to send. In Figure 2, a request carries entries if the leader's last index is at least the follower's
 * nextIndex.
 */
function nextIndexCheck({ log }: NodeView, { next, match }: ProgressView, { text }: WhyNotContext): Check {
  const { sending } = whyNotWords(text);
  const last = lastIndexOf(log);
  if (next < firstIndexOf(log)) return check(true, '', sending.entries, sending.snapshotNeeded(firstIndexOf(log)));
  const detail = match >= last ? sending.nothing(match) : sending.nextIndex(next, last);
  return check(next <= last, match >= last ? 'up-to-date' : 'all-sent', sending.entries, detail);
}

/**
 * Returns true if the core has created an append or a snapshot for the follower during the current disk write. It is sent with the next
 * Ready.
 */
function hasQueuedEntries({ id }: NodeView, to: NodeId, { frame, frameAt }: WhyNotContext): boolean {
  const progressIn = ({ nodes }: Frame): ProgressView | undefined => nodeOf(nodes, id)?.progress.find((peer) => peer.id === to);
  for (let later = frame; later.number > 0 && nodeOf(later.nodes, id)?.flushDue !== 0; later = frameAt(later.number - 1)) {
    const { flights, number, event } = later;
    const isSent = flights.some(
      ({ sentIn, message }) => sentIn === number && message.from === id && message.to === to && ENTRY_MESSAGES.includes(message.type),
    );
    if (isSent) return false;
    const [before, after] = [progressIn(frameAt(number - 1)), progressIn(later)];
    if (after === undefined || event.type === 'feedback') continue;
    const reply = event.type === 'deliver' && event.node === id && event.flight.message.from === to ? event.flight.message.type : undefined;
    const isNew = before?.paused !== true || before.state !== after.state || before.next !== after.next;
    const probes = after.paused && (isNew || (reply === 'MsgHeartbeatResp' && after.state === 'StateProbe'));
    if (probes || (after.next > (before?.next ?? after.next) && after.next - 1 > after.match)) return true;
  }
  return false;
}

function availableText({ next, recentActive }: ProgressView, compacted: boolean, first: number, { text }: WhyNotContext): string {
  const { sending } = whyNotWords(text);
  if (!compacted) return sending.availableDetail(next);
  return recentActive ? sending.snapshotNeeded(first) : sending.inactive(first);
}

function entriesCheck(leader: NodeView, peer: ProgressView, { text }: WhyNotContext): Check {
  const { sending } = whyNotWords(text);
  const last = lastIndexOf(leader.log);
  if (peer.next <= last) return check(true, '', sending.entries, sending.toSend(peer.next, last));
  const done = peer.match >= last;
  return check(
    false,
    done ? 'up-to-date' : 'all-sent',
    sending.entries,
    done ? sending.nothing(peer.match) : sending.allSent(peer.match, last),
  );
}

/** Checks the links between the leader and the follower, in both directions. */
function networkCheckGroup({ node, to }: Asked, context: WhyNotContext): CheckGroup {
  const { groupTitles } = whyNotWords(context.text);
  return {
    title: groupTitles.network(node, to),
    checks: [linkCheck(context, node, to, ['MsgApp', 'MsgSnap']), linkCheck(context, to, node, ['MsgAppResp'])],
  };
}

function followerCheckGroup({ node, to }: Asked, leader: NodeView, context: WhyNotContext): CheckGroup {
  const { frame, frameAt, setup, text } = context;
  const words = whyNotWords(text);
  const { sending } = words;
  const heard = lastArrival(context, node, to, ({ message }) => message.term === leader.term);
  const replied = lastArrival(context, to, node, ({ message }) => message.term === leader.term);
  // A leader sends a message in every heartbeat interval, so two intervals of silence mean that a heartbeat was missed.
  const recent = (at: Frame | undefined) =>
    at !== undefined && frame.time - frameAt(at.number).time <= 2 * setup.heartbeatTick * setup.tick;
  const heardText = heard === undefined ? sending.neverHeard : sending.lastHeard(heard.number, frame.time - heard.time);
  const repliedText = replied === undefined ? sending.neverReplied : sending.repliedAt(replied.number, frame.time - replied.time);
  const checks = [
    upCheck(context, nodeOf(frame.nodes, to), to),
    check(recent(heard), 'silent', sending.hears(to), heardText, { frame: heard?.number ?? 0 }),
    check(recent(replied), 'silent', sending.replies(to), repliedText, { frame: replied?.number ?? 0 }),
  ];
  return { title: words.groupTitles.node(to), checks };
}
