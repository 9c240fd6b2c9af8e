/** The transfers of leadership, and what the logs show of their cause. */
import type { Fact } from './facts.ts';
import type { Member } from './members.ts';
import { type ObservedRun, written } from './run.ts';
import { type Micros, SECOND } from './time.ts';

/** The lines of one transfer lie within this time. */
export const ONE_TRANSFER: Micros = 2 * SECOND;

/**
 * `signal`: etcd hands over by itself when a signal stops it. `asked`: the leader's log shows no such stop, so a client has asked for it.
 * `received`: only the other member's log has the transfer, and it does not give the cause.
 */
export type TransferCause = 'signal' | 'asked' | 'received';

export interface Transfer {
  readonly fact: Fact;
  readonly from: Member | undefined;
  readonly to: Member | undefined;
  readonly cause: TransferCause;
}

function isStopping({ members, lifetimes }: ObservedRun, member: Member | undefined, at: Micros): boolean {
  const lifetime = member && lifetimes[members.all.indexOf(member)]?.findLast(({ from }) => from <= at);
  return lifetime?.how === 'stopped' && lifetime.to !== undefined && lifetime.to <= at;
}

/** Returns the leaders' lines about transfers, and then those of the members who were to take over. */
export function transferLinesOf(run: ObservedRun): readonly Transfer[] {
  const transfer = (fact: Fact, from: Member | undefined, to: Member | undefined, otherwise: TransferCause): Transfer => ({
    fact,
    from,
    to,
    cause: isStopping(run, from, fact.at) ? 'signal' : otherwise,
  });
  const sent = written(run, 'transfer').map(({ fact, member }) => transfer(fact, member, run.members.of(fact.to), 'asked'));
  const received = written(run, 'timeout-now').map(({ fact, member }) => {
    const from = run.members.of(fact.from);
    const sending = sent.find((each) => each.from === from && Math.abs(each.fact.at - fact.at) <= ONE_TRANSFER);
    return transfer(fact, from, member, sending?.cause ?? 'received');
  });
  return [...sent, ...received];
}
