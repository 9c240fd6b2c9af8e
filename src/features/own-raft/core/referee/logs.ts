/** Checks for replication, commitment and applying (Figure 2, AppendEntries RPC and Leaders; sections 5.3 and 5.4.2). */
import type { AppendArgs, AppendReply, LogEntry, ProgramState } from '#node';
import { isLeaderRequest } from '../adapter/observer.ts';
import { commonLength, isSameEntry } from '../adapter/output.ts';
import { snapshotId } from '../adapter/snapshots.ts';
import { type Case, type Departure, departure, isMajority, isRetry, type RuleId } from './rules.ts';
import { entryText } from './terms.ts';

/** Returns undefined beyond the end of the log. */
function termAt(entries: readonly LogEntry[], index: number): number | undefined {
  return index === 0 ? 0 : entries[index - 1]?.term;
}

/** Reports the first entry in which a log differs from the expected one. */
export function difference(rule: RuleId, found: readonly LogEntry[], expected: readonly LogEntry[]): Departure | undefined {
  const common = commonLength(found, expected);
  if (common === found.length && common === expected.length) return undefined;
  return departure(rule, `log[${common + 1}]`, entryText(found[common]), entryText(expected[common]));
}

export function checkAppend(call: Case): Departure | undefined {
  const { input, before, after, result } = call;
  if (input.type !== 'appendEntries') return undefined;
  if (input.args.term < before.currentTerm) return difference('stale-request', after.entries, before.entries);
  const { prevLogIndex, prevLogTerm, entries } = input.args;
  const matches = termAt(before.entries, prevLogIndex) === prevLogTerm;
  const { success } = result as AppendReply;
  if (success && !matches) return departure('log-check', 'reply.success', true, false);
  // A follower cannot compare an entry that its snapshot covers, so it may reject such a request.
  if (!success && matches && prevLogIndex >= snapshotId(before).index) return departure('accept-entries', 'reply.success', false, true);
  if (!success) {
    // The entry at prevLogIndex conflicts with the leader's, so it may be deleted at once.
    const isConflictDeleted = difference('keep-entries', after.entries, before.entries.slice(0, prevLogIndex - 1)) === undefined;
    return isConflictDeleted ? undefined : difference('keep-entries', after.entries, before.entries);
  }
  const firstNew = entries.findIndex(({ term }, position) => termAt(before.entries, prevLogIndex + 1 + position) !== term);
  const kept = firstNew < 0 ? before.entries.length : prevLogIndex + firstNew;
  const expected = firstNew < 0 ? before.entries : [...before.entries.slice(0, kept), ...entries.slice(firstNew)];
  return difference(commonLength(after.entries, expected) < kept ? 'keep-entries' : 'store-entries', after.entries, expected);
}

/** Checks every change of a log that does not come from AppendEntries or InstallSnapshot. */
export function checkOwnLog({ input, before, after, result }: Case): Departure | undefined {
  if (input.type === 'command' && result !== (before.role === 'leader')) return departure('command', 'result', result, !result);
  if (after.entries === before.entries || isLeaderRequest(input)) return undefined;
  if (input.type === 'start') return undefined;
  if (input.type === 'snapshot') return difference('snapshot-trim', after.entries, before.entries);
  if (after.role !== 'leader') return difference('follower-log', after.entries, before.entries);
  const { length } = before.entries;
  const wrong = after.entries.findIndex(({ term }, position) => position >= length && term !== after.currentTerm);
  return (
    difference('append-only', after.entries.slice(0, length), before.entries) ??
    (wrong < 0 ? undefined : departure('entry-term', `log[${wrong + 1}].term`, after.entries[wrong]?.term, after.currentTerm))
  );
}

export function checkAppendRequests({ id, after, effects, record }: Case): Departure | undefined {
  for (const effect of effects) {
    if (effect.type !== 'appendEntries') continue;
    const wrong = after.role === 'leader' ? wrongArgument(effect.args, id, after) : departure('leader-sends', 'role', after.role, 'leader');
    if (wrong !== undefined && !isRetry(effect, record)) return wrong;
  }
  return undefined;
}

function wrongArgument(args: AppendArgs, id: number, { currentTerm, entries, commitIndex }: ProgramState): Departure | undefined {
  const wrong = (name: string, found: unknown, expected: unknown) => departure('append-args', `args.${name}`, found, expected);
  const prevLogTerm = termAt(entries, args.prevLogIndex);
  if (args.term !== currentTerm) return wrong('term', args.term, currentTerm);
  if (args.leaderId !== id) return wrong('leaderId', args.leaderId, id);
  if (prevLogTerm === undefined) return wrong('prevLogIndex', args.prevLogIndex, `≤ ${entries.length}`);
  if (args.prevLogTerm !== prevLogTerm) return wrong('prevLogTerm', args.prevLogTerm, prevLogTerm);
  if (args.leaderCommit > commitIndex) return wrong('leaderCommit', args.leaderCommit, `≤ ${commitIndex}`);
  const position = args.entries.findIndex((entry, at) => !isSameEntry(entry, entries[args.prevLogIndex + at]));
  return position < 0
    ? undefined
    : wrong(`entries[${position}]`, entryText(args.entries[position]), entryText(entries[args.prevLogIndex + position]));
}

export function checkProgress({ before, after, record }: Case): Departure | undefined {
  for (const peer of record.peers) {
    const [next, match] = [after.nextIndex?.[peer], after.matchIndex?.[peer]];
    if (before.role === 'leader') {
      const known = record.term.matched.get(peer) ?? 0;
      if (match !== undefined && match > known) return departure('match-index', `matchIndex[${peer}]`, match, `≤ ${known}`);
    } else if (match !== undefined && match > 0) {
      return departure('progress-reset', `matchIndex[${peer}]`, match, 0);
    } else if (next !== undefined && (next <= before.entries.length || next > after.entries.length + 1)) {
      // The range allows for a no-op entry, which may be counted as sent.
      return departure('progress-reset', `nextIndex[${peer}]`, next, before.entries.length + 1);
    }
  }
  return undefined;
}

export function checkCommit(call: Case): Departure | undefined {
  const { input, before, after, result } = call;
  const [was, is] = [before.commitIndex, after.commitIndex];
  if (input.type === 'start') return undefined;
  const covered = Math.max(snapshotId(after).index, input.type === 'installSnapshot' ? input.args.snapshot.index : 0);
  if (is > was && is === covered) return undefined;
  if (input.type === 'appendEntries' && (result as AppendReply).success && input.args.leaderCommit > was) {
    const target = Math.min(input.args.leaderCommit, input.args.prevLogIndex + input.args.entries.length);
    // Read literally, Figure 2 lowers commitIndex when a late request ends before it. Both readings are accepted.
    return is === target || is === Math.max(was, target)
      ? undefined
      : departure('follower-commit', 'commitIndex', is, Math.max(was, target));
  }
  if (is < was) return departure('commit-monotonic', 'commitIndex', is, `≥ ${was}`);
  if (is === was) return undefined;
  return after.role === 'leader' ? checkLeaderCommit(call) : departure('follower-commit', 'commitIndex', is, was);
}

function checkLeaderCommit({ after, saved, record, checksPersistence }: Case): Departure | undefined {
  const index = after.commitIndex;
  const term = termAt(after.entries, index);
  if (term === undefined) return departure('commit-majority', 'commitIndex', index, `≤ ${after.entries.length}`);
  const followers = record.peers.filter((peer) => (record.term.matched.get(peer) ?? 0) >= index).length;
  if (!isMajority(followers + 1, record)) {
    return departure('commit-majority', `replicas(log[${index}])`, followers + 1, `≥ ${((record.peers.length + 1) >> 1) + 1}`);
  }
  // Section 5.4.2 grants that an older entry is safe once every server stores it.
  if (term !== after.currentTerm && followers < record.peers.length)
    return departure('commit-term', `log[${index}].term`, term, after.currentTerm);
  const stored = commonLength(saved.entries, after.entries);
  if (!checksPersistence || stored >= index || isMajority(followers, record)) return undefined;
  return departure('persist-log', `saved.log[${stored + 1}]`, entryText(saved.entries[stored]), entryText(after.entries[stored]));
}

export function checkApply({ after, effects, record }: Case): Departure | undefined {
  let { applied } = record;
  const committed = Math.max(record.highestCommit, after.commitIndex);
  for (const effect of effects) {
    if (effect.type === 'restore') applied = effect.snapshot.index;
    if (effect.type !== 'apply') continue;
    applied += 1;
    if (effect.index !== applied) return departure('apply-order', 'apply(index)', effect.index, applied);
    if (applied > committed) return departure('apply-committed', 'apply(index)', applied, `≤ ${committed}`);
    const command = after.entries[applied - 1]?.command;
    if (effect.command !== command)
      return departure(
        'apply-committed',
        `apply(${applied}, command)`,
        effect.command?.slice(0, 60) ?? null,
        command?.slice(0, 60) ?? null,
      );
  }
  return undefined;
}
