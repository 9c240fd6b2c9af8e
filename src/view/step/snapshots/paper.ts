/** Narrates the snapshots of the paper's built-in program (section 7 and Figure 13). Each function returns undefined for other steps. */
import type { CompletedCall } from '#node';
import { type Clauses, type Context, factOf, say } from '../context.ts';

function lastCall({ frame }: Context): CompletedCall | undefined {
  const call = frame.handled?.at(-1);
  return call?.problem === undefined ? call : undefined;
}

/** A node takes a snapshot by itself, or a leader sends one in place of a heartbeat. */
export function narrateSnapshotTimer(context: Context): Clauses | undefined {
  const { t, id, text, frame } = context;
  const words = text.handlers.snapshots;
  const taken = factOf(context, 'SnapshotTaken');
  if (taken !== undefined) return say(t.snapshotTaken(id, taken.snapshot.index), words.compacts());
  const [first, ...others] = frame.facts.filter((fact) => fact.type === 'SnapshotSent');
  if (first === undefined) return undefined;
  const { progress, snapshot } = first;
  // These changes move nextIndex below the entries that a follower needs.
  const skipsEntries = context.changes.includes('snapshot-on-rejection') || context.changes.includes('retry-from-start');
  const reason = skipsEntries ? text.rulebook.changed.nextInSnapshot : undefined;
  if (others.length === 0) return say(t.snapshotSent(id, progress.id, snapshot.index), reason ?? words.needed(progress.id, progress.next));
  const receivers = [first, ...others].map((fact) => fact.progress.id);
  return say(text.reasons.snapshotsSent(id, receivers), reason ?? text.reasons.snapshotsNeeded(snapshot.index));
}

/** InstallSnapshot of the current leader. */
export function narrateInstall(context: Context): Clauses | undefined {
  const { t, id, text } = context;
  const call = lastCall(context);
  if (call?.input.type !== 'installSnapshot') return undefined;
  const words = text.handlers.snapshots;
  const { index, term } = call.input.args.snapshot;
  const own = call.before.snapshot?.index ?? 0;
  if (index <= own) return say(t.snapshotIgnored(id, index), words.notNewer(own));
  const whenMatching = context.changes.includes('snapshot-discards-log') ? text.rulebook.changed.discardsLog : words.retains;
  const because = (call.before.entries[index - 1]?.term === term ? whenMatching : words.discards)(index, term);
  return { ...say(t.snapshotArrives(id, call.input.from, index), because), effect: restoreText(context) };
}

/** The reply to a snapshot of the current term, at the leader. */
export function narrateInstallReply(context: Context): Clauses | undefined {
  const call = lastCall(context);
  if (call?.input.type !== 'installSnapshotReply') return undefined;
  const { handlers } = context.text;
  const { from, args } = call.input;
  const progress = handlers.progress(from, call.after.nextIndex?.[from] ?? 0, call.after.matchIndex?.[from] ?? 0);
  return say(handlers.snapshots.acknowledged(context.id, from, args.snapshot.index), progress);
}

export function restoreText(context: Context): string | undefined {
  const restored = lastCall(context)?.effects.find((effect) => effect.type === 'restore');
  return restored && context.text.handlers.snapshots.restores(restored.snapshot.index);
}

export function snapshotRestartText(context: Context): string | undefined {
  const saved = lastCall(context)?.before;
  return saved?.snapshot && context.text.handlers.snapshots.restarts(saved.currentTerm, saved.snapshot.index);
}
