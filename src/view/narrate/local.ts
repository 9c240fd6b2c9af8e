/** What a machine does by itself, in sentences: its timer, its disk, what the transport tells it. */

import type { Message } from '#raft';
import type { Frame } from '#sim';
import { hasMajority } from '#sim';
import { successorOf } from '../frame/election.ts';
import { commitReason } from './answers.ts';
import { narrateCampaign, narrateWin } from './campaign.ts';
import { failureText } from './failure.ts';
import { reportSo } from './faults.ts';
import { narrateSnapshotTimer } from './paper-snapshots.ts';
import type { Narration, Scene } from './scene.ts';
import { appended, commitText, committedAsLeader, factOf, isFigure2, leaderName, say, sentNow, sentRange, writeName } from './scene.ts';
import { sentences } from './terms.ts';

/** The node's own timer: an election timeout, a heartbeat, a quorum check. */
export function narrateTimer(scene: Scene): Narration {
  const { t, id, frame, before, after, text } = scene;
  const { reasons } = text;
  const campaign = narrateCampaign(scene);
  if (campaign !== undefined) return campaign;
  if (factOf(scene, 'QuorumLost') !== undefined) {
    return say(t.stepsDownNoQuorum(id), reasons.quorumLost(), after === undefined ? undefined : reasons.quorumLostSo(after.term));
  }
  const transferee = before?.leadTransferee ?? 0;
  const aborted = transferee !== 0 && after?.leadTransferee === 0;
  const check = aborted ? reasons.transferOver(transferee) : hasPassedCheck(scene) ? reasons.leaderCheck() : undefined;
  const beats = sentNow(frame, id).filter((flight) => flight.message.type === 'MsgHeartbeat').length;
  const isStale = after !== undefined && successorOf(frame, after) !== undefined;
  const sends = isStale ? t.staleHeartbeatsSent(id, after.term) : t.heartbeatsSent(id, beats);
  const repeat = isFigure2(scene) ? (narrateSnapshotTimer(scene) ?? narrateRepeat(scene)) : undefined;
  if (repeat !== undefined) return repeat;
  if (beats > 0)
    return {
      ...say(sends, sentences(scene, reasons.leaderTick(), check), t.heartbeatsSo()),
      effect: sentences(scene, newCommitText(scene), lostEntriesText(scene)),
    };
  // An etcd server handles its clients' requests on its own timer.
  const request = after?.server === undefined ? reasons.timerDue() : reasons.serverRequest();
  const [fresh, [sent]] = [appended(scene), sentNow(frame, id)];
  if (fresh !== undefined) return say(t.appendsOwn(id, fresh.from, fresh.to), sentences(scene, request, check));
  if (sent !== undefined) return say(t.sends(id, text.messageName(sent.message.type), sent.message.to), sentences(scene, request, check));
  const waits = after?.state === 'StateLeader' && after.heartbeatElapsed === 0 && after.flushDue > 0 && after.progress.length > 1;
  return say(t.timer(id), sentences(scene, waits ? reasons.heartbeatsWait() : reasons.timerOf(), check));
}

/** In Figure 2 the heartbeat timer sends all entries that a follower has not acknowledged. */
function narrateRepeat(scene: Scene): Narration | undefined {
  const { t, id, frame, text } = scene;
  const sent = sentNow(frame, id).filter(({ copyOf }) => copyOf === 0);
  // Messages that will arrive matter more than lost ones.
  const shown = sent.some(({ status }) => status !== 'lost') ? sent.filter(({ status }) => status !== 'lost') : sent;
  const messages = shown.flatMap(({ message }) => (message.entries.length > 0 ? message : []));
  if (messages.length === 0) return undefined;
  const receivers = messages.map(({ to }) => to).sort((a, b) => a - b);
  const term = messages[0]?.term ?? 0;
  const isOutdated = frame.nodes.some((node) => node.term > term);
  const because = sentences(scene, isOutdated ? text.reasons.stillLeads(term) : undefined, text.reasons.repeats());
  return { ...say(t.sendsAgain(leaderName(scene), receivers, sentRange(scene, messages)), because), effect: newCommitText(scene) };
}

function lostEntriesText(scene: Scene): string | undefined {
  const lost = sentNow(scene.frame, scene.id).flatMap(({ status, message }) =>
    status === 'lost' && message.entries.length > 0 ? message : [],
  );
  return lost.length === 0 ? undefined : scene.t.entriesLost([...new Set(lost.map(({ to }) => to))], sentRange(scene, lost));
}

/** Mentions the commit index in the heartbeats just sent, if it is news to a receiver. */
function newCommitText({ frame, id, text }: Scene): string | undefined {
  const isNews = ({ to, commit }: Message): boolean =>
    frame.nodes.some((node) => node.id === to && node.health === 'up' && node.commit < commit);
  const news = sentNow(frame, id).find(({ status, message }) => status !== 'lost' && message.entries.length === 0 && isNews(message));
  return news && text.reasons.announcesCommit(news.message.commit);
}

/** CheckQuorum, when it passes, counts who was active and then takes all others for inactive; without it nobody ever becomes that. */
function hasPassedCheck({ before, after, id }: Scene): boolean {
  if (before?.state !== 'StateLeader' || after?.state !== 'StateLeader') return false;
  const active = new Set(before.progress.filter((peer) => peer.recentActive).map((peer) => peer.id));
  const others = after.progress.filter((peer) => peer.id !== id);
  const counted = hasMajority(before.conf, (voter) => voter === id || active.has(voter));
  return counted && active.size > 1 && others.every((peer) => !peer.recentActive);
}

/** Storage work is done: a flush, or applying with asynchronous storage writes. */
export function narrateStored(scene: Scene): Narration {
  const { t, id, before, after, frame, text } = scene;
  const { reasons } = text;
  const stopped = factOf(scene, 'Stopped');
  if (stopped !== undefined) return say(t.stopped(id), failureText(text, stopped.failure));
  if (before === undefined || after === undefined) return say(t.stored(id), reasons.onDisk.other);
  if (factOf(scene, 'BecameLeader') !== undefined) return narrateWin(scene, id);
  const campaign = factOf(scene, 'BecameCandidate') && narrateCampaign(scene);
  if (campaign !== undefined) return campaign;
  if (frame.event.type === 'stored' && frame.event.thread === 'apply')
    return { ...say(t.applied(id, before.applied + 1, after.applied), reasons.applied()), effect: commitText(scene) };
  const leads = committedAsLeader(scene) && after.commit > before.commit;
  const because = leads ? commitReason(scene, id, after.durable.last.index) : reasons.onDisk[waitedForDisk(scene)];
  const sent = sentNow(frame, id).length;
  const [stored, commit] = [storedText(scene, before.durable, after.durable), commitText(scene)];
  if (leads && commit !== undefined) return say(commit, sentences(scene, stored, because));
  return { ...say(stored, because, sent > 0 && after.state !== 'StateLeader' ? t.storedSends(sent) : undefined), effect: commit };
}

/** Returns what the end of this disk write has released. */
function waitedForDisk(scene: Scene): 'reply' | 'ownVote' | 'ownCopy' | 'other' {
  const { frame, id, before, after } = scene;
  const ownMatch = (node: Scene['after']): number => node?.progress.find((peer) => peer.id === id)?.match ?? 0;
  if (after?.state === 'StateCandidate' && factOf(scene, 'VotesCounted') !== undefined) return 'ownVote';
  if (ownMatch(after) > ownMatch(before)) return 'ownCopy';
  return sentNow(frame, id).some(({ message }) => message.type === 'MsgVoteResp' || message.type === 'MsgAppResp') ? 'reply' : 'other';
}

type Durable = Frame['nodes'][number]['durable'];

function storedText(scene: Scene, was: Durable, disk: Durable): string {
  const { t, id } = scene;
  const first = was.last.index + 1;
  const { index } = disk.snapshot;
  if (index > was.snapshot.index && disk.last.index <= Math.max(index, was.last.index)) return t.storedSnapshot(id, index);
  if (disk.last.index > was.last.index) return t.storedEntries(id, first, disk.last.index, writeName(scene, first, disk.last.index));
  if (disk.last.term !== was.last.term) return t.storedEntries(id, disk.last.index, disk.last.index);
  if (disk.vote !== 0 && (disk.vote !== was.vote || disk.term !== was.term)) return t.storedVote(id, disk.vote, disk.term);
  return disk.term === was.term ? t.stored(id) : t.storedTerm(id, disk.term);
}

/** The transport tells the sender of a snapshot how that ended, or that a connection is broken. */
export function narrateFeedback(scene: Scene, event: Extract<Frame['event'], { readonly type: 'feedback' }>): Narration {
  const { t, after, text } = scene;
  if (event.lost !== undefined) {
    const told = text.faults.told.unreachable(event.node, event.peer);
    if (factOf(scene, 'WokeUp') !== undefined)
      return say(told, text.reasons.notHeard(), text.facts.WokeUp({ type: 'WokeUp' }, text.messageName));
    return say(told, text.reasons.connectionLost(), reportSo(scene));
  }
  const progress = (factOf(scene, 'SnapshotSucceeded') ?? factOf(scene, 'SnapshotFailed'))?.progress;
  const peer = after?.progress.find((each) => each.id === event.peer);
  const so = progress === undefined || peer === undefined ? undefined : text.reasons.feedback(event.peer, peer.state, peer.next);
  return say(t.feedback(event.node, event.peer, event.ok), text.reasons.feedbackBecause(event.ok), so ?? text.reasons.nothingChanges());
}
