/** Says what became of the messages of one request or one entry that the network has lost. */
import type { Entry, EntryId, NodeId } from '#raft';
import { entryAt, type Flight, type FrameNumber, lastAtMost, nodeOf } from '#sim';
import { carriesEntry } from '../../../step/replication/resent.ts';
import type { RequestFate } from '../../../summary/facts.ts';
import { type Loss, wasDropped } from '../../../summary/losses.ts';
import { lossesBetween, notesOf } from '../../../summary/summary.ts';
import type { Candidate } from '../../claims/claim.ts';
import type { SceneScope } from '../news.ts';

/** Returns the lost messages that carried the request's entry, except those for which a duplicate has stood in. */
export function lostCopiesOf({ run, to }: SceneScope, { entry, appended }: RequestFate): readonly Loss[] {
  if (entry === undefined || appended === undefined) return [];
  const notes = notesOf(run, to).between(appended.frame, to);
  const replaced = notes.flatMap(({ subject, arrival }) =>
    subject.type === 'deliver' && arrival === 'stand-in' ? subject.flight.copyOf : [],
  );
  return lossesBetween(run, appended.frame - 1, to).filter(
    ({ flight }) => carriesEntry(flight.message, entry) && !replaced.includes(flight.id),
  );
}

/** Names the nodes that got the entry from a later message, after their copy was lost. `named` is needed if no other claim names the write. */
export function resentCopies(scope: SceneScope, entry: EntryId, copies: readonly Loss[], named?: Entry): Candidate {
  const firstCopies = copies.filter((copy, position) => copies.findIndex((each) => receiverOf(each) === receiverOf(copy)) === position);
  const resent = firstCopies.filter((copy) => (arrivalAfter(scope, entry, copy)?.sentIn ?? 0) > copy.flight.sentIn);
  return resent.length === 0
    ? undefined
    : { type: 'copies-resent', nodes: ascending(resent.map(receiverOf)), wereDropped: resent.every(wasDropped), entry: named };
}

/** Names the nodes whose copies were lost on a link that is not cut. A cut is told as the absence of its voters. */
export function droppedCopies(copies: readonly Loss[]): Candidate {
  const dropped = copies.filter(({ flight }) => flight.lostBy !== 'cut');
  return dropped.length === 0
    ? undefined
    : { type: 'copies-lost', nodes: ascending(dropped.map(receiverOf)), wereDropped: dropped.every(wasDropped) };
}

/** Names the nodes whose acknowledgements of the request's entry the user has dropped. */
export function droppedReplies({ run, to }: SceneScope, { entry, appended }: RequestFate): Candidate {
  if (entry === undefined || appended === undefined) return undefined;
  const replies = lossesBetween(run, appended.frame, to)
    .filter(wasDropped)
    .map(({ flight }) => flight.message)
    .filter(({ type, reject, term, index }) => type === 'MsgAppResp' && !reject && term === entry.term && index >= entry.index);
  return replies.length === 0 ? undefined : { type: 'replies-dropped', nodes: ascending(replies.map(({ from }) => from)) };
}

/** Returns the message in which a follower passed the request on, as it was when it was sent. */
export function forwardOf({ run }: Pick<SceneScope, 'run'>, { frame }: RequestFate): Flight | undefined {
  const isForward = ({ sentIn, message: { type } }: Flight): boolean => sentIn === frame && (type === 'MsgProp' || type === 'MsgReadIndex');
  return run.frame(frame).flights.find(isForward);
}

/** Says that the request never reached the leader to which a follower passed it on. */
export function lostForwarding(scope: Pick<SceneScope, 'run' | 'to' | 'frame'>, fate: RequestFate): Candidate {
  const { run, to } = scope;
  const forward = forwardOf(scope, fate);
  if (forward === undefined || fate.entry !== undefined) return undefined;
  const receiver = forward.message.to;
  const wasDown = nodeOf(run.frame(fate.frame).nodes, receiver)?.health === 'down';
  const wasLost = lossesBetween(run, fate.frame - 1, to).some(({ flight }) => flight.id === forward.id);
  const route = { request: fate, node: fate.node, leader: receiver };
  if (wasDown || wasLost) return { type: 'forwarding-lost', ...route, wasDown };
  const isQueued = scope.frame.flights.some(({ id, status }) => id === forward.id && status === 'waiting');
  return isQueued && nodeOf(scope.frame.nodes, receiver)?.paused ? { type: 'forwarding-queued', ...route } : undefined;
}

/** Returns the message that brought the entry to the receiver of a lost copy, after that copy was lost. */
function arrivalAfter({ run, to }: SceneScope, entry: EntryId, copy: Loss): Flight | undefined {
  const hasEntryAt = (step: FrameNumber): boolean => {
    const log = nodeOf(run.frame(step).nodes, receiverOf(copy))?.log;
    return log !== undefined && (log.snapshot.index >= entry.index || entryAt(log, entry.index)?.term === entry.term);
  };
  if (hasEntryAt(copy.frame) || !hasEntryAt(to)) return undefined;
  const stepsWithoutEntry = lastAtMost(to - copy.frame + 1, (offset) => Number(hasEntryAt(copy.frame + offset)), 0) + 1;
  const { event } = run.frame(copy.frame + stepsWithoutEntry);
  return event.type === 'deliver' && carriesEntry(event.flight.message, entry) ? event.flight : undefined;
}

function receiverOf({ flight }: Loss): NodeId {
  return flight.message.to;
}

function ascending(ids: readonly NodeId[]): readonly NodeId[] {
  return [...new Set(ids)].sort((a, b) => a - b);
}
