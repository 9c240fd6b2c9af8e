/** Narrates the phases of a leadership transfer (thesis 3.10). */

import type { Message } from '#raft';
import { abortedTarget } from '#sim';
import type { Clauses, Context } from '../context.ts';
import { factOf, say, sentences, withOutcomes } from '../context.ts';
import { narrateCampaign } from './campaign.ts';

/** MsgTransferLeader: its sender is the target, whoever passed it on. */
export function narrateTransfer(context: Context, { from: target }: Message): Clauses {
  const { t, id, before, text } = context;
  const { reasons } = text;
  const what = t.askedToTransfer(id, target);
  if (factOf(context, 'TransferDroppedNoLeader') !== undefined) return say(what, reasons.dropsNoLeader(), reasons.nothingChanges());
  if (factOf(context, 'TransferToLearnerIgnored') !== undefined) return say(what, reasons.transferLearner(), reasons.nothingChanges());
  if (factOf(context, 'TransferToSelfIgnored') !== undefined) return say(what, reasons.transferSelf(), reasons.nothingChanges());
  if (factOf(context, 'TransferRepeated') !== undefined) return say(what, reasons.transferRepeated(target), reasons.nothingChanges());
  if (factOf(context, 'TransferStarted') !== undefined) {
    return say(what, reasons.transferStarted(target, factOf(context, 'TimeoutNowAtOnce') !== undefined), t.transferSo());
  }
  if (before?.state === 'StateFollower') return say(what, reasons.transferForwarded(before.lead), t.passesOn(id, before.lead));
  return say(what, before?.state === 'StateLeader' ? reasons.notMember(target) : reasons.notLeading(), reasons.nothingChanges());
}

/** MsgTimeoutNow. */
export function narrateTimeoutNow(context: Context, { from }: Message): Clauses {
  const { t, id, text } = context;
  const told = t.timeoutNow(id, from, context.text.messageName('MsgTimeoutNow'));
  if (factOf(context, 'TimeoutNowIgnored') !== undefined) return say(told, text.reasons.timeoutNowIgnored(), text.reasons.nothingChanges());
  if (factOf(context, 'TimeoutNowReceived') === undefined) return say(told, t.alreadyLeads, text.reasons.nothingChanges());
  const campaign = narrateCampaign(context);
  if (campaign === undefined) return say(told, text.reasons.timeoutNow(from));
  if (factOf(context, 'ElectionStarted') === undefined) return say(told, campaign.because, campaign.what);
  return { ...campaign, because: sentences(context, told, text.reasons.timeoutNow(from)) };
}

/** Adds the phases that happen within other events: the leader waits for the target, sends TimeoutNow, or gives up. */
export function withTransfer(context: Context, clauses: Clauses): Clauses {
  const { t, id, command, after, text } = context;
  const target = after?.leadTransferee ?? 0;
  const isReady = (factOf(context, 'TimeoutNowAfterCatchUp') ?? factOf(context, 'TimeoutNowAtOnce')) !== undefined;
  const sends = isReady ? t.sendsTimeoutNow(id, target, text.messageName('MsgTimeoutNow')) : undefined;
  if (factOf(context, 'TransferStarted') !== undefined) {
    const because =
      command === undefined ? clauses.because : sentences(context, clauses.because, text.reasons.transferStarted(target, isReady));
    return { ...clauses, because, effect: sentences(context, sends, t.transferSo()), so: undefined };
  }
  if (isReady) return withOutcomes(context, { ...clauses, result: sends }, text.reasons.transferStarted(target, true));
  const aborted = abortedTarget(context.previous, context.frame);
  return aborted === 0 ? clauses : say(t.abortsTransfer(id), text.reasons.transferOver(aborted));
}
