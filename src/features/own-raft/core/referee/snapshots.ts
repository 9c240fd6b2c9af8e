/** Checks for snapshots (section 7 and Figure 13). States have whole logs, so compaction alone changes no entry. */
import type { AppendReply, ProgramProblem } from '#node';
import type { NodeId } from '#raft';
import { hasEntry, snapshotId } from '../adapter/snapshots.ts';
import { difference } from './logs.ts';
import { type Case, type Departure, departure, isRetry, type RepairRecord } from './rules.ts';

/** A repair is stuck if one rejected request is sent again this often, for longer than an election timeout. */
const MOST_RETRIES = 10;

/** The adapter refuses a snapshot whose index or term is not that of its data. A wrong number is a mistake in Raft, not in the format. */
export function checkLastEntry(problem: ProgramProblem): Departure | undefined {
  if (problem.kind !== 'bad-output' || !/snapshot\.(index|term)$/.test(problem.field) || !/^-?\d+$/.test(problem.found)) return undefined;
  return departure('snapshot-last-entry', problem.field, problem.found, problem.expected);
}

export function checkRestart({ input, before: { snapshot }, after, effects }: Case): Departure | undefined {
  if (input.type !== 'start' || snapshot === undefined) return undefined;
  if (after.snapshot?.index !== snapshot.index)
    return departure('snapshot-restart', 'snapshot.index', after.snapshot?.index, snapshot.index);
  if (!effects.some(({ type }) => type === 'restore')) return departure('snapshot-restart', 'restore(saved.snapshot)', '0×', '1×');
  return after.commitIndex === snapshot.index ? undefined : departure('snapshot-restart', 'commitIndex', after.commitIndex, snapshot.index);
}

export function checkInstall({ input, before, after, saved }: Case): Departure | undefined {
  if (input.type !== 'installSnapshot') return undefined;
  const { snapshot, term } = input.args;
  if (term < before.currentTerm) {
    const [was, is] = [before.snapshot?.index, after.snapshot?.index];
    const isTaken = is !== was && is === snapshot.index;
    return isTaken ? departure('stale-request', 'snapshot.index', is, was) : difference('stale-request', after.entries, before.entries);
  }
  if (hasEntry(before.entries, snapshot)) return difference('snapshot-suffix', after.entries, before.entries);
  if (after.snapshot?.index !== snapshot.index)
    return departure('snapshot-install', 'snapshot.index', after.snapshot?.index, snapshot.index);
  if (!hasEntry(saved.entries, snapshot))
    return departure('persist-snapshot', 'saved.snapshot.index', saved.snapshot?.index, snapshot.index);
  return difference('snapshot-install', after.entries, after.entries.slice(0, snapshot.index));
}

export function checkSnapshotRequests({ id, after, effects, record }: Case): Departure | undefined {
  for (const effect of effects) {
    if (effect.type !== 'installSnapshot' || isRetry(effect, record)) continue;
    if (after.role !== 'leader') return departure('snapshot-args', 'role', after.role, 'leader');
    if (effect.args.term !== after.currentTerm) return departure('snapshot-args', 'args.term', effect.args.term, after.currentTerm);
    if (effect.args.leaderId !== id) return departure('snapshot-args', 'args.leaderId', effect.args.leaderId, id);
  }
  return undefined;
}

/** Reports a repair that cannot get past the leader's or the follower's snapshot. It runs before the call's own requests count. */
export function checkRepairs({ before, clock, timing, record, records }: Case): Departure | undefined {
  for (const [peer, { rejections, hasSentSnapshot, silentSince }] of record.term.repairs) {
    const follower = records.get(peer);
    const unsent = (frame: number): Departure => ({ ...departure('send-snapshot', `installSnapshot(${peer}, …)`, '0×', '≥ 1×'), frame });
    if (silentSince !== undefined && !hasSentSnapshot && clock - silentSince.clock > timing.timeout) return unsent(silentSince.frame);
    for (const [index, first] of rejections) {
      if (follower === undefined || first.retries < MOST_RETRIES || clock - first.clock <= timing.timeout) continue;
      if (index < snapshotId(follower.state).index && follower.rejectedInsideIn > first.frame) {
        return { ...departure('snapshot-prefix', 'reply.success', false, true), node: peer, frame: follower.rejectedInsideIn };
      }
      if (index <= snapshotId(before).index && !hasSentSnapshot && !hasEntry(follower.state.entries, snapshotId(before)))
        return unsent(first.frame);
    }
  }
  return undefined;
}

/** Keeps the records that `checkRepairs` reads. */
export function noteRepairs({ input, before, after, result, effects, clock, record }: Case, frame: number): void {
  if (input.type === 'appendEntries' && !(result as AppendReply).success && input.args.term === after.currentTerm) {
    if (input.args.prevLogIndex < snapshotId(before).index) record.rejectedInsideIn = frame;
  }
  if (after.role !== 'leader') return;
  const { repairs } = record.term;
  const repairOf = (peer: NodeId): RepairRecord => {
    if (!repairs.has(peer)) repairs.set(peer, { rejections: new Map(), hasSentSnapshot: false });
    return repairs.get(peer) as RepairRecord;
  };
  if (input.type === 'appendEntriesReply' && input.args.term === after.currentTerm) {
    const { rejections } = repairOf(input.from);
    const { prevLogIndex, entries } = input.args;
    if (!input.reply.success) rejections.set(prevLogIndex, { clock, frame, retries: 0, ...rejections.get(prevLogIndex), isRejected: true });
    else if (prevLogIndex + entries.length >= snapshotId(after).index) repairs.delete(input.from);
  }
  for (const peer of record.peers) {
    const repair = repairOf(peer);
    const isCovered = (after.nextIndex?.[peer] ?? Number.POSITIVE_INFINITY) <= snapshotId(after).index;
    repair.silentSince = isCovered ? (repair.silentSince ?? { clock, frame }) : undefined;
  }
  for (const effect of effects) {
    if (!('to' in effect)) continue;
    const repair = repairOf(effect.to);
    const rejection = effect.type === 'appendEntries' ? repair.rejections.get(effect.args.prevLogIndex) : undefined;
    if (rejection?.isRejected) Object.assign(rejection, { retries: rejection.retries + 1, isRejected: false });
    repair.hasSentSnapshot ||= effect.type === 'installSnapshot';
    repair.silentSince = undefined;
  }
}
