/** The network partitions that the findings show, with their sides and their times. */

import type { Finding } from './diagnose/finding.ts';
import type { Fact } from './facts.ts';
import { between } from './lists.ts';
import type { Member } from './members.ts';
import type { ObservedRun } from './run.ts';
import type { Micros } from './time.ts';

/** Members that were on one side of a network partition. */
export interface Partition {
  readonly members: readonly string[];
  readonly from: Micros;
  readonly to: Micros;
  /** If only one link failed, the member at its other end. */
  readonly peer: string | undefined;
}

export function partitionOf(run: ObservedRun, finding: Finding): readonly Partition[] {
  const { code, from, onset = from, to, members, others = [], span } = finding;
  const [first, second] = members;
  if (first === undefined) return [];
  if (code === 'member-cut-off') return [{ members: labelsOf(members), from: onset, to: to ?? run.end, peer: undefined }];
  if (code === 'link-cut') return [{ members: [first.label], from: onset, to: to ?? run.end, peer: second?.label }];
  if (code !== 'leader-cut-off') return [];
  const side = [first, ...others];
  // The old leader may follow a new one only long after the network has healed, because its higher term forces an election.
  const rejoined = span === undefined ? run.end : from + span;
  const replied = second && firstReplyBetween(run, side, second, Math.max(from, to ?? from), rejoined);
  // The others may have elected a new leader before the old one noticed.
  return [{ members: labelsOf(side), from: Math.min(onset, to ?? onset), to: replied ?? rejoined, peer: undefined }];
}

function labelsOf(members: readonly Member[]): readonly string[] {
  return members.map(({ label }) => label);
}

/** Returns when a reply first passed between a side and the new leader. Unlike a request, a reply shows that both directions work. */
function firstReplyBetween(run: ObservedRun, side: readonly Member[], leader: Member, from: Micros, to: Micros): Micros | undefined {
  const firstReply = (receiver: Member, sender: Member): Fact | undefined =>
    between(receiver.facts, from, to, ({ at }) => at).find((fact) => isReplyFrom(run, sender, fact));
  const replies = side.flatMap((member) => [firstReply(member, leader), firstReply(leader, member)]);
  const times = replies.flatMap((reply) => reply?.at ?? []);
  return times.length === 0 ? undefined : Math.min(...times);
}

function isReplyFrom(run: ObservedRun, sender: Member, fact: Fact): boolean {
  const isReply = fact.type === 'heard' || (fact.type === 'higher-term' && fact.message.endsWith('Resp'));
  return isReply && run.members.of(fact.from) === sender;
}
