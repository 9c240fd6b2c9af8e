/** What a leader makes of its followers' answers: what it believes of them, what it may commit, which reads it may serve. */
import type { Index, Message, NodeId } from '#raft';
import { RULES } from '#raft';
import type { NodeView } from '#sim';
import { decides, entryAt, lastIndexOf, quorumIndex, storedOn } from '#sim';
import type { Catalogue } from '../text/catalogue.ts';
import type { Narration, Scene } from './scene.ts';
import { commitText, factOf, say, sentNow } from './scene.ts';
import { newerReason, sentences } from './terms.ts';

/** MsgAppResp. */
export function narrateAppendAnswer(scene: Scene, message: Message): Narration {
  const { t, id, before, after, text } = scene;
  const { reasons } = text;
  const deaf = deafReason(scene, message);
  if (deaf !== undefined) return deaf;
  if (factOf(scene, 'AppendRejectionReceived') !== undefined) return narrateRejection(scene, message);
  const what = t.acked(id, message.from, message.index);
  if (before === undefined || after === undefined) return say(what);
  const commit = commitText(scene);
  const more = sentences(scene, sentTo(scene, message.from), handsOver(scene, message));
  if (commit !== undefined) {
    const tell = reasons.commitsTell(after.commit - before.commit, after.applied >= after.commit);
    return say(commit, sentences(scene, what, commitReason(scene, message.from, message.index)), sentences(scene, tell, more));
  }
  const old = before.progress.find((peer) => peer.id === message.from)?.match ?? 0;
  const news = message.index > old ? reasons.ackNews(message.from, message.index) : reasons.ackNothingNew(message.from, old);
  return say(what, sentences(scene, news, notCommitted(text, after, message.index)), more);
}

function narrateRejection(scene: Scene, message: Message): Narration {
  const { t, id, after, text } = scene;
  const { reasons } = text;
  const progress = factOf(scene, 'ProgressDecreased') === undefined ? undefined : after?.progress.find((peer) => peer.id === message.from);
  const because = reasons.refusedBecause(message.from, message.index, { term: message.logTerm, index: message.rejectHint });
  const so = snapshotSent(scene) ?? (progress === undefined ? reasons.nothingChanges() : reasons.probes(progress.next));
  const stale = progress === undefined ? reasons.refusedStale(message.from) : undefined;
  return say(t.learnsRejection(id, message.from, message.index), sentences(scene, because, stale), so);
}

/** A node that cannot make anything of an answer: it leads no more, or the sender is no member. */
function deafReason(scene: Scene, message: Message): Narration | undefined {
  const { t, id, before, after, text } = scene;
  const newer = newerReason(scene);
  if (newer !== undefined && after !== undefined) {
    const so = before?.state === 'StateLeader' ? text.reasons.stepsDown(after.term) : text.reasons.newerSo();
    return say(t.newerTerm(id, after.term), newer, so);
  }
  const told = t.receives(id, scene.text.messageName(message.type), message.from);
  if (factOf(scene, 'NoProgress') !== undefined) return say(told, text.reasons.notMember(message.from), text.reasons.nothingChanges());
  if (before?.state !== 'StateLeader') return say(told, text.reasons.notLeading(), text.reasons.nothingChanges());
  const known = before.progress.some((peer) => peer.id === message.from);
  return known ? undefined : say(told, text.reasons.notMember(message.from), text.reasons.nothingChanges());
}

/** By which count, in whose term, the leader has committed, when `from` had acknowledged all up to `match`. */
export function commitReason({ before, after, text: { reasons, rulebook } }: Scene, from: NodeId, match: Index): string | undefined {
  if (before === undefined || after === undefined) return undefined;
  const { commit, log, term } = after;
  const halves = storedOn(asCounted(before, after, from, match), commit);
  if (!decides(halves)) return reasons.brokenRule(rulebook.rule.quorumSize.title);
  return RULES.mayCommit(entryAt(log, commit)?.term ?? log.snapshot.term, term)
    ? reasons.commits(commit, halves, term)
    : reasons.brokenRule(rulebook.rule.mayCommit.title);
}

/** The leader when it counted: the event may have applied a membership change after that, and what it counted by is the configuration before. */
function asCounted(before: NodeView, after: NodeView, from: NodeId, match: Index): NodeView {
  if (before.conf === after.conf) return after;
  const progress = before.progress.map((peer) => (peer.id === from ? { ...peer, match: Math.max(peer.match, match) } : peer));
  return { ...after, conf: before.conf, progress };
}

/** Why an acknowledgement up to `index` has committed nothing. */
function notCommitted({ reasons }: Catalogue, leader: NodeView, index: Index): string {
  const { commit } = leader;
  const counted = quorumIndex(leader);
  const term = entryAt(leader.log, counted)?.term ?? 0;
  if (counted > commit && !RULES.mayCommit(term, leader.term)) return reasons.olderTerm(counted, term, leader.term);
  const open = Math.min(Math.max(index, commit + 1), lastIndexOf(leader.log));
  return open <= commit ? reasons.committedBefore(commit) : reasons.notEnough(open, storedOn(leader, open));
}

/** The entries, or the snapshot, that the leader has sent to `to` in this frame. */
function sentTo(scene: Scene, to: number): string | undefined {
  const app = sentNow(scene.frame, scene.id).find(
    ({ message }) => message.to === to && message.type === 'MsgApp' && message.entries.length > 0,
  );
  if (app === undefined) return snapshotSent(scene);
  const { index, entries } = app.message;
  return scene.text.reasons.sendsMore(to, index + 1, index + entries.length);
}

function handsOver(scene: Scene, { from }: Message): string | undefined {
  return factOf(scene, 'TimeoutNowAfterCatchUp') === undefined ? undefined : scene.t.transferStarts(scene.id, from);
}

function snapshotSent(scene: Scene): string | undefined {
  const { t, id, text } = scene;
  const wanted = factOf(scene, 'SnapshotSent')?.progress.id;
  if (wanted !== undefined) {
    // What leaves may be newer than what the core had in mind, or wait for the disk.
    const sent = sentNow(scene.frame, id).find(({ message }) => message.type === 'MsgSnap' && message.to === wanted)?.message.snapshot;
    return sent === undefined ? t.snapshotNeeded(id, wanted) : t.snapshotSent(id, wanted, sent.metadata.index);
  }
  const inactive = factOf(scene, 'SnapshotNotSentInactive');
  return inactive === undefined ? undefined : text.reasons.snapshotNotSent(inactive.to);
}

/** MsgHeartbeatResp. */
export function narrateHeartbeatAnswer(scene: Scene, message: Message): Narration {
  const { t, id, before, after, frame, text } = scene;
  const { reasons } = text;
  const deaf = deafReason(scene, message);
  if (deaf !== undefined) return deaf;
  const answers = sentNow(frame, id).filter((flight) => flight.message.type === 'MsgReadIndexResp').length;
  const reads = answers + frame.facts.filter((fact) => fact.type === 'ReadServed').length;
  const paused = (node: NodeView | undefined) => node?.progress.find((peer) => peer.id === message.from)?.paused === true;
  const so = sentences(
    scene,
    reads > 0 ? reasons.readsConfirmed(reads) : undefined,
    sentTo(scene, message.from) ?? (paused(before) && !paused(after) ? reasons.unpaused(message.from) : undefined),
    commitText(scene),
  );
  return say(t.heartbeatAnswer(message.from, message.to), reasons.alive(message.from), so ?? reasons.aliveSo());
}
