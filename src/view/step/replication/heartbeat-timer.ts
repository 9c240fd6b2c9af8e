/** Narrates a timer that starts no election, usually the leader's heartbeat timer. */

import type { Message } from '#raft';
import { hasMajority, nodeOf } from '#sim';
import { successorOf } from '../../frame/election.ts';
import type { Clauses, Context } from '../context.ts';
import { appended, isFigure2, leaderName, say, sentences, sentNow, sentRange } from '../context.ts';

export function narrateTimer(context: Context): Clauses {
  const { t, id, frame, after, text } = context;
  const { reasons } = text;
  const check = hasPassedCheck(context) ? reasons.leaderCheck() : undefined;
  const beats = sentNow(frame, id).filter((flight) => flight.message.type === 'MsgHeartbeat').length;
  const isStale = after !== undefined && successorOf(frame, after) !== undefined;
  const sends = isStale ? t.staleHeartbeatsSent(id, after.term) : t.heartbeatsSent(id, beats);
  const repeat = isFigure2(context) ? narrateRepeat(context) : undefined;
  if (repeat !== undefined) return repeat;
  if (beats > 0)
    return {
      ...say(sends, sentences(context, heartbeatReason(context), check), t.heartbeatsSo()),
      effect: sentences(context, newCommitText(context), lostEntriesText(context)),
    };
  // An etcd server handles its clients' requests on its own timer.
  const request = after?.server === undefined ? reasons.timerDue() : reasons.serverRequest();
  const [fresh, [sent]] = [appended(context), sentNow(frame, id)];
  if (fresh !== undefined) return say(t.appendsOwn(id, fresh.from, fresh.to), sentences(context, request, check));
  if (sent !== undefined) return say(t.sends(id, text.messageName(sent.message.type), sent.message.to), sentences(context, request, check));
  const waits = after?.state === 'StateLeader' && after.heartbeatElapsed === 0 && after.flushDue > 0 && after.progress.length > 1;
  return say(t.timer(id), sentences(context, waits ? reasons.heartbeatsWait() : reasons.timerOf(), check));
}

/** Heartbeats prevent elections only where they arrive and are accepted. */
function heartbeatReason({ frame, id, text: { reasons } }: Context): string {
  const sent = sentNow(frame, id).filter(({ copyOf, message }) => copyOf === 0 && message.type === 'MsgHeartbeat');
  const outdated = sent.filter(({ status, message }) => status !== 'lost' && (nodeOf(frame.nodes, message.to)?.term ?? 0) > message.term);
  if (outdated.length > 0) return reasons.unheededTick(outdated.map(({ message }) => message.to));
  const lost = sent.filter(({ status }) => status === 'lost');
  return lost.length > 0 ? reasons.lostTick(lost.map(({ message }) => message.to)) : reasons.leaderTick();
}

/** In Figure 2 the heartbeat timer sends all entries that a follower has not acknowledged. */
function narrateRepeat(context: Context): Clauses | undefined {
  const { t, id, frame, text } = context;
  const sent = sentNow(frame, id).filter(({ copyOf }) => copyOf === 0);
  // Messages that will arrive matter more than lost ones.
  const shown = sent.some(({ status }) => status !== 'lost') ? sent.filter(({ status }) => status !== 'lost') : sent;
  const messages = shown.flatMap(({ message }) => (message.entries.length > 0 ? message : []));
  if (messages.length === 0) return undefined;
  const receivers = messages.map(({ to }) => to).sort((a, b) => a - b);
  const term = messages[0]?.term ?? 0;
  const isOutdated = frame.nodes.some((node) => node.term > term);
  const because = sentences(context, isOutdated ? text.reasons.stillLeads(term) : undefined, text.reasons.repeats());
  return { ...say(t.sendsAgain(leaderName(context), receivers, sentRange(context, messages)), because), effect: newCommitText(context) };
}

function lostEntriesText(context: Context): string | undefined {
  const lost = sentNow(context.frame, context.id).flatMap(({ status, message }) =>
    status === 'lost' && message.entries.length > 0 ? message : [],
  );
  return lost.length === 0 ? undefined : context.t.entriesLost([...new Set(lost.map(({ to }) => to))], sentRange(context, lost));
}

/** Mentions the commit index in the heartbeats just sent, if it is news to a receiver. */
function newCommitText({ frame, id, text }: Context): string | undefined {
  const isNews = ({ to, commit }: Message): boolean =>
    frame.nodes.some((node) => node.id === to && node.health === 'up' && node.commit < commit);
  const heartbeats = sentNow(frame, id).filter(({ message }) => message.entries.length === 0);
  const news = heartbeats.find(({ status, message }) => status !== 'lost' && isNews(message))?.message;
  if (news === undefined) return undefined;
  // etcd sends a lower commit index to a follower that is behind.
  const isInAll = heartbeats.every(({ message }) => message.commit === news.commit);
  return isInAll ? text.reasons.announcesCommit(news.commit) : text.reasons.announcesCommitTo(news.to, news.commit);
}

/** CheckQuorum, when it passes, counts who was active and then takes all others for inactive; without it nobody ever becomes that. */
function hasPassedCheck({ before, after, id }: Context): boolean {
  if (before?.state !== 'StateLeader' || after?.state !== 'StateLeader') return false;
  const active = new Set(before.progress.filter((peer) => peer.recentActive).map((peer) => peer.id));
  const others = after.progress.filter((peer) => peer.id !== id);
  const counted = hasMajority(before.conf, (voter) => voter === id || active.has(voter));
  return counted && active.size > 1 && others.every((peer) => !peer.recentActive);
}
