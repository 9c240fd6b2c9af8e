/** Marks the read index of a read that waits or has just been served, and counts the confirmations of the leader. */

import type { ReadView } from '#node';
import { countVoters } from '../../frame/majority.ts';
import { factOf, isFigure2, type RunEvent } from '../context.ts';
import { cell, type Mark, tag, tally } from '../mark.ts';
import type { MarkContext } from '../topic.ts';

export function readMarks(context: MarkContext): readonly Mark[] {
  const { frame, event, setup } = context;
  return frame.nodes.flatMap((node) => {
    const own = event?.id === node.id ? event : undefined;
    if (own === undefined && node.reads === undefined) return [];
    const read = (own && confirmedRead(own)) ?? node.reads?.find(({ waitsFor }) => waitsFor === 'majority') ?? node.reads?.[0];
    const served = own && !isFigure2(own) && !setup.leaseReads ? factOf(own, 'ReadServed') : undefined;
    const index = read?.index ?? served?.index ?? 0;
    if (index === 0) return [];
    const label = tag(node.id, 'status', ({ marks }) => [marks.readIndex(index)], { tone: 'read' });
    const marks = [label, cell(node.id, index, { tone: 'read', describe: label.describe })];
    if (read?.waitsFor !== 'majority') return marks;
    return [...marks, tally(node.id, { of: 'confirmations', index, halves: countVoters(node.conf, read.confirmedBy, setup.brokenRules) })];
  });
}

/** Returns the read whose majority this event's reply has completed. The leader has already forgotten it. */
function confirmedRead({ before, after, message }: RunEvent): ReadView | undefined {
  const [was = [], is = []] = [before, after].map((node) => node?.reads?.filter(({ waitsFor }) => waitsFor === 'majority'));
  if (message?.type !== 'MsgHeartbeatResp' || after?.state !== 'StateLeader' || was.length <= is.length) return undefined;
  return was[0] && { ...was[0], confirmedBy: [...was[0].confirmedBy, message.from] };
}
