/** Finds a follower that compaction outruns, and a snapshot that had to be sent again. */
import type { NodeId } from '#raft';
import { leaderOf, nodeOf } from '#sim';
import { accountsAround } from '../../summary/account.ts';
import { type AtNode, factsBetween } from '../../summary/facts.ts';
import { conditionsOf, lossesBetween } from '../../summary/summary.ts';
import type { Candidate } from '../claims/claim.ts';
import type { Range } from './range.ts';

/** One snapshot that is outdated on arrival can be chance. */
const CYCLE = 2;

/** Names a follower that is still behind, and whose latest snapshots were each outdated by the leader's compaction when they arrived. */
export function outrunFollower({ run, from, to, summary }: Range, isConcerned: (id: NodeId) => boolean = () => true): Candidate {
  const installs = factsBetween(conditionsOf(run, to).installs, from, to);
  const isOutdated = ({ node, frame }: AtNode): boolean => {
    const then = run.frame(frame);
    return (leaderOf(then)?.log.snapshot.index ?? 0) > (nodeOf(then.nodes, node)?.log.snapshot.index ?? 0);
  };
  for (const { id: node, lacks } of installs.length < CYCLE ? [] : accountsAround(run, summary)[1].nodes) {
    const own = installs.filter((install) => install.node === node);
    const count = own.length - own.findLastIndex((install) => !isOutdated(install)) - 1;
    if (lacks > 0 && count >= CYCLE && isConcerned(node))
      return { type: 'outrun', node, count, about: { nodes: [node] }, covers: [`outrun ${node}`, `follower ${node}`], isPoint: true };
  }
  return undefined;
}

/** Names a follower that has installed a snapshot after an earlier one was lost on an open link. */
export function resentSnapshot({ run, from, to }: Range): Candidate {
  const installs = factsBetween(conditionsOf(run, to).installs, from, to);
  const losses = installs.length === 0 ? [] : lossesBetween(run, from, to);
  const lost = losses.filter(({ flight }) => flight.message.type === 'MsgSnap' && flight.lostBy !== 'cut' && flight.lostBy !== 'down');
  const isResent = ({ node, frame }: AtNode): boolean => {
    const loss = lost.find(({ flight }) => flight.message.to === node);
    for (let step = frame; loss !== undefined && step > loss.frame; step -= 1) {
      const { event } = run.frame(step);
      if (event.type === 'deliver' && event.node === node && event.flight.message.type === 'MsgSnap') return event.flight.copyOf === 0;
    }
    return false;
  };
  const node = installs.find(isResent)?.node;
  return node === undefined ? undefined : { type: 'snapshot-resent', node, covers: [`resent ${node}`], isPoint: true };
}
