/** The proposals that wait in a raftexample node, by the channel at which they wait. */
import type { NodeView } from '#sim';
import { commandText } from '#view/log';
import type { Substep } from '../core/index.ts';
import type { InsideText } from '../text/index.ts';
import type { Channel } from './channels.ts';
import { changesLabel, entryLabel } from './entry-label.ts';

type HeldProposal = NonNullable<NodeView['heldProposals']>[number];

/** For each channel, the labels of its proposals, oldest first. */
export type WaitingProposals = Readonly<Partial<Record<Channel, readonly string[]>>>;

const MAX_LETTERS = 12;

export function changesHeldProposals({ facts }: Substep): boolean {
  return facts.some(({ type }) => type === 'ProposalHeld' || type === 'ProposalsReleased');
}

/** One goroutine passes the API's proposals on, and it waits at propc with the first. A peer's proposals have their own goroutine. */
export function waitingProposals(held: readonly HeldProposal[], text: InsideText): WaitingProposals {
  const first = held.find(({ type }) => type !== 'message');
  const waiting: Partial<Record<Channel, readonly string[]>> = {};
  for (const proposal of held) {
    const behind = proposal.type === 'request' ? 'proposeC' : 'confChangeC';
    const channel = proposal === first || proposal.type === 'message' ? 'propc' : behind;
    waiting[channel] = [...(waiting[channel] ?? []), labelOf(proposal, text)];
  }
  return waiting;
}

function labelOf(proposal: HeldProposal, text: InsideText): string {
  if (proposal.type === 'request') return commandText(text, proposal.request.op, MAX_LETTERS);
  if (proposal.type === 'admin') return changesLabel(proposal.op.changes, text);
  return proposal.message.entries.map((entry) => entryLabel(entry, text)).join(', ');
}
