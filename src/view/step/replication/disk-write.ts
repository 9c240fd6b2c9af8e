/** Narrates the end of a disk write. */

import type { Frame } from '#sim';
import { type Clauses, type Context, commitText, committedAsLeader, entriesName, factOf, say, sentences, sentNow } from '../context.ts';
import { commitReason } from './replies.ts';

/** Storage work is done: a flush, or applying with asynchronous storage writes. */
export function narrateStored(context: Context): Clauses {
  const { t, id, before, after, frame, text } = context;
  const { reasons } = text;

  if (before === undefined || after === undefined) return say(t.stored(id), reasons.onDisk.other);

  if (frame.event.type === 'stored' && frame.event.thread === 'apply')
    return { ...say(t.applied(id, before.applied + 1, after.applied), reasons.applied()), effect: commitText(context) };
  const leads = committedAsLeader(context) && after.commit > before.commit;
  const because = leads ? commitReason(context, id, after.durable.last.index) : reasons.onDisk[waitedForDisk(context)];
  const sent = sentNow(frame, id).length;
  const [stored, commit] = [storedText(context, before.durable, after.durable), commitText(context)];
  if (leads && commit !== undefined) return say(commit, sentences(context, stored, because));
  return { ...say(stored, because, sent > 0 && after.state !== 'StateLeader' ? t.storedSends(sent) : undefined), effect: commit };
}

/** Returns what the end of this disk write has released. */
function waitedForDisk(context: Context): keyof Context['text']['reasons']['onDisk'] {
  const { frame, id, before, after } = context;
  const ownMatch = (node: Context['after']): number => node?.progress.find((peer) => peer.id === id)?.match ?? 0;
  if (after?.state === 'StateCandidate' && factOf(context, 'VotesCounted') !== undefined) return 'ownVote';
  if (ownMatch(after) > ownMatch(before)) return 'ownCopy';
  const sent = sentNow(frame, id).map(({ message }) => message);
  if (sent.some(({ type, reject }) => type === 'MsgVoteResp' && !reject)) return 'grantedVote';
  return sent.some(({ type }) => type === 'MsgVoteResp' || type === 'MsgAppResp') ? 'reply' : 'other';
}

type Durable = Frame['nodes'][number]['durable'];

function storedText(context: Context, was: Durable, disk: Durable): string {
  const { t, id } = context;
  const first = was.last.index + 1;
  const { index } = disk.snapshot;
  if (index > was.snapshot.index && disk.last.index <= Math.max(index, was.last.index)) return t.storedSnapshot(id, index);
  if (disk.last.index > was.last.index) return t.storedEntries(id, first, disk.last.index, entriesName(context, first, disk.last.index));
  if (disk.last.term !== was.last.term) return t.storedEntries(id, disk.last.index, disk.last.index);
  if (disk.vote !== 0 && (disk.vote !== was.vote || disk.term !== was.term)) return t.storedVote(id, disk.vote, disk.term);
  return disk.term === was.term ? t.stored(id) : t.storedTerm(id, disk.term);
}
