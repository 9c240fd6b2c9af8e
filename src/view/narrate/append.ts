/** Narrates AppendEntries, heartbeats and snapshots at the follower. */
import type { Message } from '#raft';
import { lastIndexOf } from '#sim';
import { namedType } from '../frame/looks.ts';
import type { FactOf, Narration, Scene } from './scene.ts';
import { appended, commitText, factOf, isFigure2, say, sentNow, writeName } from './scene.ts';
import { narrateHigherTerm, sentences } from './terms.ts';

/** MsgApp. */
export function narrateAppend(scene: Scene, message: Message): Narration {
  const { t, id, before, text } = scene;
  const { reasons } = text;
  const rejected = factOf(scene, 'AppendRejected');
  if (rejected !== undefined) return narrateRejected(scene, rejected);
  if (!isFigure2(scene) && before !== undefined && message.index < before.commit && before.term === message.term) {
    const because = reasons.alreadyCommitted(message.index, before.commit);
    return say(t.agrees(id, message.from, before.commit), because, reasons.alreadyCommittedSo(before.commit));
  }
  const covered = isFigure2(scene) ? (before?.log.snapshot.index ?? 0) : 0;
  const fits = message.index < covered ? text.handlers.snapshots.covered(covered) : reasons.fits(message.index, message.logTerm);
  const last = message.index + message.entries.length;
  return (
    narrateNewEntries(scene, message, fits) ?? narrateNews(scene, message) ?? say(t.agrees(id, message.from, last), fits, reasons.knewSo())
  );
}

function narrateRejected(scene: Scene, { from, index, ownTerm, logTerm }: FactOf<'AppendRejected'>): Narration {
  const { t, id, frame, after, text } = scene;
  const { reasons } = text;
  const because = ownTerm === 0 ? reasons.missing(index, after ? lastIndexOf(after.log) : 0) : reasons.mismatch(index, ownTerm, logTerm);
  const reply = isFigure2(scene) ? undefined : sentNow(frame, id).find((flight) => flight.message.reject)?.message;
  return say(t.rejectsAppend(id, from, text.messageName('MsgApp')), because, reply && reasons.hint(reply.rejectHint, reply.logTerm));
}

/** `fits`: the sentence about the consistency check. Returns undefined if the log has not changed. */
function narrateNewEntries(scene: Scene, { from }: Message, fits: string): Narration | undefined {
  const { t, id, text } = scene;
  const [so, effect] = [isFigure2(scene) ? undefined : text.reasons.acceptedSo(), commitText(scene)];
  const conflict = factOf(scene, 'ConflictFound');
  if (conflict !== undefined && conflict.existingTerm !== 0) {
    const because = t.replacesBecause(conflict.index, conflict.existingTerm, conflict.conflictingTerm);
    return { what: t.replaces(id, conflict.index, from), because, so, effect };
  }
  const fresh = appended(scene);
  return fresh && { what: t.appends(id, fresh.from, fresh.to, writeName(scene, fresh.from, fresh.to)), because: fits, so, effect };
}

/** Narrates a message without new entries that brings a commit index or announces a leader; undefined if it does neither. */
function narrateNews(scene: Scene, message: Message): Narration | undefined {
  const { from, term, commit } = message;
  const { t, id, before, after, text } = scene;
  if (before === undefined || after === undefined) return undefined;
  if (after.commit > before.commit) {
    const first = before.commit + 1;
    const what = t.nodeLearnsCommit(id, first, after.commit, after.applied >= after.commit, writeName(scene, first, after.commit));
    return say(what, text.reasons.followerCommit(commit, after.commit));
  }
  // Figure 2 takes the minimum of leaderCommit and the last new entry, which can be lower than the old commit index.
  if (after.commit < before.commit) return say(t.lowersCommit(id, after.commit), text.reasons.followerCommit(commit, after.commit));
  if (before.state === 'StateLeader') return narrateHigherTerm(scene);
  return before.lead === from && before.term === term
    ? undefined
    : say(t.follows(id, from, term), text.reasons.onlyLeaderSends(text.messageName(namedType(message))));
}

/** MsgHeartbeat. In Figure 2 it is an AppendEntries, and can fail the consistency check. */
export function narrateHeartbeat(scene: Scene, message: Message): Narration {
  const { t, id, text } = scene;
  const rejected = factOf(scene, 'AppendRejected');
  if (rejected !== undefined) return narrateRejected(scene, rejected);
  return (
    narrateNews(scene, message) ?? say(t.heartbeat(id, message.from), text.reasons.heartbeat(message.term), text.reasons.heartbeatSo())
  );
}

/** MsgSnap. */
export function narrateSnapshot(scene: Scene, message: Message): Narration {
  const { t, id, before, text } = scene;
  const { reasons } = text;
  const index = message.snapshot?.metadata.index ?? 0;
  const ignored = factOf(scene, 'SnapshotIgnored');
  if (ignored !== undefined) {
    const moved = factOf(scene, 'CommitFastForwarded') === undefined ? undefined : reasons.fastForward(index);
    return { ...say(t.snapshotIgnored(id, index), reasons.snapshotRefused[ignored.reason]), effect: moved };
  }
  const restored = factOf(scene, 'SnapshotRestored');
  const because = sentences(scene, reasons.restores(index, before?.commit ?? 0), t.snapshotBecause());
  const so = restored === undefined ? undefined : reasons.restoresSo(index, restored.snapshot.term);
  return say(t.snapshotArrives(id, message.from, index), because, so);
}
