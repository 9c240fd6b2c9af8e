/** Explains why a node has caught up from the log, although the leader had a snapshot of entries that the node lacked. */
import type { EntryId, NodeId } from '#raft';
import { entryAt, type FrameNumber, type NodeView, nodeIn, nodeOf } from '#sim';
import { historyAt } from '../../../step/run.ts';
import { keptEntries } from '../../../step/snapshots/kept-entries.ts';
import type { NodeReturn } from '../../../summary/facts.ts';
import type { Candidate } from '../../claims/claim.ts';
import type { SceneScope } from '../news.ts';

export function unneededSnapshot(scope: SceneScope): Candidate {
  const returned = scope.summary.returns.filter(({ catchUp }) => catchUp === 'entries');
  return returned.map((each) => coveredEntries(scope, each)).find((sentence) => sentence !== undefined);
}

/** Judges the first message that brought the node an entry, by the leader's log and snapshot when it sent that message. */
function coveredEntries(scope: SceneScope, { node, frame: returnedAt }: NodeReturn): Candidate {
  const { run, to } = scope;
  const nodeAt = (id: NodeId, step: FrameNumber): NodeView => nodeOf(run.frame(step).nodes, id) as NodeView;
  for (let step = returnedAt + 1; step <= to; step += 1) {
    const { event } = run.frame(step);
    if (event.type !== 'deliver' || event.node !== node) continue;
    const { message, sentIn } = event.flight;
    const hasEntry = (at: FrameNumber, { index, term }: EntryId): boolean => entryAt(nodeAt(node, at).log, index)?.term === term;
    const missing = message.entries.find((entry) => !hasEntry(step - 1, entry) && hasEntry(step, entry));
    if (missing === undefined) continue;
    const leader = nodeAt(message.from, sentIn);
    const snapshot = historyAt(run, sentIn).snapshotOf(leader).index;
    const kept = keptEntries(run.setup(), snapshot, leader.log.snapshot.index);
    if (kept === undefined || missing.index > snapshot || hasSentSnapshot(scope, leader.id)) return undefined;
    return { type: 'kept-entries', leader: leader.id, kept, snapshot };
  }
  return undefined;
}

function hasSentSnapshot({ run, from, to }: SceneScope, leader: NodeId): boolean {
  for (let step = from + 1; step <= to; step += 1) {
    const frame = run.frame(step);
    if (nodeIn(frame) === leader && frame.facts.some(({ type }) => type === 'SnapshotSent')) return true;
  }
  return false;
}
