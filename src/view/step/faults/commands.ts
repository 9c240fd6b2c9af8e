/** What a person did to a machine, its clock, its disk or its transport, and what came of it at once. */

import type { Command, CommandOf } from '#sim';
import { LIMITS, lastIdOf, TICK_PER_MILLE } from '#sim';
import type { Context } from '../context.ts';
import { factOf, sentences } from '../context.ts';
import { failureText } from './failure-text.ts';
import { recoverySteps } from './recovery-text.ts';

/** The plain crash keeps nothing. A tear is whole units of 8 bytes. */
export function crashText({ t, text }: Context, { node, survive }: CommandOf<'crash'>): string {
  const { keep, tornBytes } = survive ?? { keep: 0, tornBytes: 0 };
  const torn = tornBytes - (tornBytes % 8);
  return keep === 0 && torn === 0 ? t.crash(node) : text.faults.told.crashKeeping(node, keep, torn);
}

/** With what came of it in short, since a list of events has room for one sentence; FAULT_SO has the steps. */
export function restartText(context: Context, { node }: CommandOf<'restart'>): string {
  const words = context.text.faults.told;
  if (factOf(context, 'Stopped') !== undefined) return words.restartFails(node);
  const back = factOf(context, 'Recovered');
  if (back === undefined) return context.t.restart(node);
  return words.restarts(node, back.last.index, back.cut !== undefined, back.setAside.length);
}

/** Explains an ordinary restart. Returns undefined if the node found damage or did not start; FAULT_SO then has the details. */
export function restartReason(context: Context): string | undefined {
  const { t, after } = context;
  const recovered = factOf(context, 'Recovered');
  const isDamaged = recovered !== undefined && (recovered.cut !== undefined || recovered.setAside.length > 0);
  return after?.health !== 'up' || after.state !== 'StateFollower' || isDamaged ? undefined : t.restartReason(after.term, after.commit);
}

/** A disk is repaired when it returns to the latency with which the cluster was set up. */
export function flushLatencyText({ t, text, before, setup }: Context, { node, micros }: CommandOf<'flush-latency'>): string {
  const isRepair = micros === setup?.flushLatency && micros !== before?.faults.flushLatency;
  return isRepair ? text.faults.told.slowEnds(node) : t.flushLatency(node, micros);
}

export function diskCapacityText({ t, text }: Context, { node, bytes }: CommandOf<'disk-capacity'>): string {
  if (bytes >= LIMITS.diskBytes) return text.faults.told.diskRoom(node);
  return bytes === 0 ? text.faults.told.diskFull(node) : t.diskCapacity(node, bytes);
}

export function reportText({ text }: Context, command: CommandOf<'report-unreachable' | 'report-snapshot'>): string {
  const words = text.faults.told;
  return command.type === 'report-unreachable'
    ? words.unreachable(command.node, command.peer)
    : words.snapshotReport(command.node, command.peer, command.ok);
}

/** Says what a crash has cost the node: nothing, only its commit index, or state that it had not synced. */
function crashLossText(context: Context): string | undefined {
  const { t, before, after } = context;
  if (before === undefined || after === undefined) return undefined;
  const [was, is] = [lastIdOf(before.log), lastIdOf(after.log)];
  const losses = sentences(
    context,
    before.term !== after.term || before.vote !== after.vote ? t.crashLosesVote(after.term) : undefined,
    was.index !== is.index || was.term !== is.term ? t.crashLosesEntries(is) : undefined,
  );
  return sentences(
    context,
    before.state === 'StateLeader' ? t.crashOfLeader() : undefined,
    losses ?? t.crashKeepsState(),
    after.commit < before.commit ? t.crashLosesCommit() : undefined,
  );
}

type So = (context: Context) => string | undefined;

const REPORTED = ['PeerUnreachable', 'SnapshotSucceeded', 'SnapshotFailed'] as const;
export const reportSo: So = (context) => {
  const fact = REPORTED.find((type) => factOf(context, type) !== undefined);
  const words = context.text.faults.told;
  return fact === undefined ? words.reportIgnored() : words.reportedSo[fact];
};

/** What came of it at once, where that is worth a sentence. */
export const FAULT_SO: Partial<Record<Command['type'], So>> = {
  crash: (context) => {
    const crashed = factOf(context, 'Crashed');
    const words = context.text.faults.told;
    if (crashed === undefined || context.frame.event.type !== 'command' || context.frame.event.command.type !== 'crash') return undefined;
    if ((context.frame.event.command.survive?.tornBytes ?? 0) >= 8 && crashed.lostOps > 0) return words.tornSo();
    return crashed.keptOps > 0 && crashed.lostOps === 0 ? words.luckySo() : crashLossText(context);
  },
  restart: (context) => {
    const stopped = factOf(context, 'Stopped');
    if (stopped !== undefined) return failureText(context.text, stopped.failure);
    const back = factOf(context, 'Recovered');
    return back === undefined ? undefined : context.text.screen.sentences(recoverySteps(context.text, back, context.after?.commit));
  },
  'flush-latency': ({ text, after, before, setup }) => {
    const isSlower = (after?.faults.flushLatency ?? 0) > Math.max(before?.faults.flushLatency ?? 0, setup?.flushLatency ?? 0);
    return isSlower ? text.faults.told.slowSo() : undefined;
  },
  'tick-period': ({ text, after }) => {
    const perMille = after?.faults.tickPerMille ?? TICK_PER_MILLE.asSetUp;
    return perMille === TICK_PER_MILLE.asSetUp ? undefined : text.faults.told.tickPeriodSo(perMille > TICK_PER_MILLE.asSetUp);
  },
  'fail-flush': ({ text }) => text.faults.told.failFlushSo(),
  'disk-capacity': ({ text, after }) => {
    const capacity = after?.faults.capacity ?? 0;
    if (capacity >= LIMITS.diskBytes) return undefined;
    return capacity === 0 ? text.faults.told.diskFullSo() : text.faults.told.diskLimitedSo();
  },
  damage: (context) => {
    const damaged = factOf(context, 'Damaged');
    return damaged === undefined ? context.t.nothingToDamage() : context.t.damagedSo(damaged.file, damaged.offset);
  },
  'stale-disk': (context) => context.t.staleDiskSo(factOf(context, 'OldDiskRestored')?.records ?? 0),
  'load-disk': (context) => context.t.loadDiskSo(),
  'lose-disk': (context) => context.t.loseDiskSo(),
  'lying-disk': ({ t, text, after }) => (after?.faults.lying === true ? t.lyingDiskSo() : text.faults.told.honestSo()),
  'mute-feedback': ({ text, after }) => (after?.faults.feedbackMuted === true ? text.faults.told.mutedSo() : undefined),
  'report-unreachable': reportSo,
  'report-snapshot': reportSo,
};
