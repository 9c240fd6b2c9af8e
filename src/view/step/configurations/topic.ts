/** Membership changes: which configuration a node uses, and what that makes of it. */

import type { ConfState, NodeId } from '#raft';
import type { NodeView } from '#sim';
import { hasChangeAfter, nodeOf } from '#sim';
import type { Context } from '../context.ts';
import { factOf, sentences, withBrief, withOutcomes } from '../context.ts';
import { proposalResult } from '../replication/proposal.ts';
import type { Topic } from '../topic.ts';
import { configurationMarks } from './marks.ts';

export const CONFIGURATIONS: Topic = {
  amend: (context, clauses) => {
    const leave = factOf(context, 'AutoLeaveProposed') && proposalResult(context)?.result;
    const amended = withOutcomes(context, clauses, membershipText(context), leave);
    const conf = factOf(context, 'ConfApplied') && context.after?.conf;
    return withBrief(
      amended,
      'configuration',
      conf && context.text.story.headline.configuration(conf.voters, conf.learners, conf.votersOutgoing.length > 0),
    );
  },
  marks: configurationMarks,
};

const votersOf = ({ voters, votersOutgoing }: ConfState): readonly NodeId[] => [...new Set([...voters, ...votersOutgoing])];

/** The configuration that the node follows from now on, and whom it makes or unmakes what. */
function membershipText(context: Context): string | undefined {
  const { before, after, id, frame, text } = context;
  if (before?.health !== 'up' || after?.health !== 'up') return undefined;
  const words = text.reasons.membership;
  const hasSteppedDown = before.state === 'StateLeader' && after.state !== 'StateLeader' && before.term === after.term;
  const removal =
    hasSteppedDown && frame.facts.some(({ type }) => type === 'ConfApplied')
      ? words.leaderRemoved(id, after.conf.learners.includes(id))
      : undefined;
  // With `membership: paper` a leader steps down later than its configuration changes.
  if (before.conf === after.conf || sameMembers(before.conf, after.conf)) return removal;
  const isOverwritten = frame.facts.some(
    (fact) => fact.type === 'ConflictFound' && hasChangeAfter(before.log, fact.index - 1) && !hasChangeAfter(after.log, before.applied),
  );
  const isVoter = votersOf(after.conf).includes(id);
  const absent = votersOf(after.conf).filter((voter) => nodeOf(frame.nodes, voter) === undefined);
  return sentences(
    context,
    words.inForce(after.conf, isOverwritten),
    isVoter && !votersOf(before.conf).includes(id) ? words.isVoter(id) : undefined,
    removal,
    transferEnded(before, after) ? words.transferEnded(before.leadTransferee) : undefined,
    absent.length === 0 ? undefined : words.absent(absent),
  );
}

function sameMembers(a: ConfState, b: ConfState): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

function transferEnded({ leadTransferee }: NodeView, after: NodeView): boolean {
  return leadTransferee !== 0 && after.leadTransferee === 0 && after.state === 'StateLeader';
}
