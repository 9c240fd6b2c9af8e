/** Narrates a leader that appends a proposal. */

import type { Message, NodeId, ProgressState } from '#raft';
import { lastIndexOf, linkBetween, linkFate } from '#sim';
import {
  appended,
  type Clauses,
  type Context,
  commitText,
  entriesName,
  factOf,
  isFigure2,
  leaderName,
  say,
  sentences,
  sentNow,
} from '../context.ts';

/** Returns undefined if the node has appended nothing. */
export function proposalResult(context: Context): Pick<Clauses, 'result' | 'effect'> | undefined {
  const { t, id, frame, after, text } = context;
  const fresh = appended(context);
  if (fresh === undefined || after === undefined) return undefined;
  const sent = sentNow(frame, id).filter(({ copyOf, message }) => copyOf === 0 && message.entries.at(-1)?.index === lastIndexOf(after.log));
  const probed = after.progress.filter(
    (peer) => peer.state === 'StateProbe' && peer.paused && sent.every(({ message }) => message.to !== peer.id),
  );
  const isCut = (peer: number): boolean => linkFate(linkBetween(frame.links, id, peer)) === 'cut';
  const lost = sent.filter(({ lostBy }) => lostBy === 'cut').map(({ message }) => message.to);
  const blocked = lost.length === 0 ? [] : [...lost, ...probed.map((peer) => peer.id).filter(isCut)].sort((a, b) => a - b);
  const write = entriesName(context, fresh.from, fresh.to);
  return {
    result: t.proposes(
      leaderName(context),
      fresh.from,
      fresh.to,
      sent.length,
      after.progress.filter((peer) => peer.id !== id).length,
      write,
    ),
    effect: sentences(
      context,
      commitText(context) ?? text.reasons.awaitsMajority(),
      blocked.length > 0 ? text.reasons.cutOff(blocked) : undefined,
      unsentText(
        context,
        sent.map(({ message }) => message.to),
      ),
    ),
  };
}

/** MsgProp. */
export function narrateProposal(context: Context, { from }: Message): Clauses {
  const { t, id, before, text } = context;
  const { reasons } = text;
  const what = t.proposal(id, from);
  const dropped = dropReason(context);
  if (dropped !== undefined) return say(what, dropped, reasons.dropsSo());
  if (before?.state !== 'StateLeader') return say(what, reasons.passesOn(before?.lead ?? 0), t.passesOn(id, before?.lead ?? 0));
  const refused = factOf(context, 'ConfChangeIgnored');
  const because = refused === undefined ? reasons.leads(before.term) : reasons.confChangeIgnored[refused.reason.type];
  const proposal = proposalResult(context);
  return { ...say(what, because, proposal === undefined ? reasons.dropsSo() : undefined), ...proposal };
}

/** Why a proposal came to nothing; undefined when it did not. */
function dropReason(context: Context): string | undefined {
  const { reasons } = context.text;
  if (factOf(context, 'ProposalDroppedNoLeader') !== undefined) return reasons.dropsNoLeader();
  const alone = factOf(context, 'ProposalNotForwarded');
  if (alone !== undefined) return reasons.dropsForwarding(alone.lead);
  const transfer = factOf(context, 'ProposalDroppedInTransfer');
  if (transfer !== undefined) return reasons.dropsTransfer(transfer.transferee);
  return factOf(context, 'ProposalOverLimit') === undefined ? undefined : reasons.dropsLimit();
}

/** Says why the leader has not sent its new entries to some followers. */
function unsentText(context: Context, receivers: readonly NodeId[]): string | undefined {
  const {
    id,
    before,
    after,
    text: { reasons },
  } = context;
  if (before === undefined || after === undefined || isFigure2(context)) return undefined;
  const unsent = before.progress.filter((peer) => peer.id !== id && !receivers.includes(peer.id));
  const paused = (state: ProgressState, words: (ids: readonly NodeId[]) => string): string | undefined => {
    const ids = unsent.filter((peer) => peer.paused && peer.state === state).map((peer) => peer.id);
    return ids.length === 0 ? undefined : words(ids);
  };
  const waitsForDisk = receivers.length === 0 && before.flushDue > 0 && unsent.some((peer) => !peer.paused);
  return sentences(
    context,
    paused('StateReplicate', reasons.windowFull),
    paused('StateProbe', reasons.probing),
    paused('StateSnapshot', reasons.awaitsSnapshot),
    waitsForDisk ? reasons.sendsAfterWrite() : undefined,
  );
}
