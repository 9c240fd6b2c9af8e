/** The reasons of scenes whose subject is a read. */
import { type Frame, isRunning, type NodeView, Reach, waitsForSnapshot } from '#sim';
import { onOneLine } from '../../../log/cell-text.ts';
import type { RequestFate } from '../../../summary/facts.ts';
import { summarize } from '../../../summary/summary.ts';
import type { Candidate, Claim } from '../../claims/claim.ts';
import type { SceneScope } from '../news.ts';
import { isSound } from '../range.ts';
import { absentVoters } from './absent-voters.ts';
import { interruption, type Reason, twoSentences } from './choices.ts';
import { replacedLeader } from './leaders.ts';
import { lostForwarding } from './lost-messages.ts';
import { lateVotes } from './no-leader.ts';
import { howCommitted } from './writes.ts';

const READ_WAITS: Claim = { type: 'rule-at-work', rule: 'readWaits' };

export function servedReadReason(scope: SceneScope, fate: RequestFate): Reason {
  if (!isSound(scope)) return undefined;
  return neverWritten(scope, fate) ?? confirmation(scope, fate) ?? howCommitted(scope, fate);
}

export function unservedReadReason(scope: SceneScope, fate: RequestFate): Reason {
  const lost = crashOfItsNode(fate) ?? lostForwarding(scope, fate);
  if (lost !== undefined) return lost;
  const leader = leaderWithoutConfirmation(scope, fate);
  if (leader === undefined) return lateVotes(scope) ?? interruption(scope);
  const waits = isSound(scope) ? READ_WAITS : undefined;
  const others = scope.frame.nodes.filter((node) => !isRunning(node) || !waitsForSnapshot(scope.frame, leader, node));
  return twoSentences(waits, [absentVoters(scope, leader, others), replacedLeader(scope, leader)]);
}

function neverWritten({ run }: SceneScope, { kind, answered, frame: asked }: RequestFate): Candidate {
  if (kind.type !== 'read' || answered?.result.ok !== true || answered.result.value !== null) return undefined;
  const { key } = kind.op;
  // The steady client and given logs write without a request of the user.
  const isInTable = run.frame(asked).nodes.some(({ pairs }) => pairs.has(key));
  const writesKey = (other: RequestFate): boolean => other.kind.type === 'write' && other.kind.op.key === key;
  const wasWritten = summarize(run, 0, asked).requests.some((other) => writesKey(other) && other.committed !== undefined);
  return isInTable || wasWritten ? undefined : { type: 'never-written', key: onOneLine(key) };
}

function confirmation(scope: SceneScope, fate: RequestFate): Candidate {
  const { run } = scope;
  if (run.setup().leaseReads) return undefined;
  const call = callOf(scope, fate);
  for (let step = fate.answered?.frame ?? 0; step >= fate.frame; step -= 1) {
    const leader = run.frame(step).nodes.find(({ reads = [] }) => reads.some((read) => read.call === call && read.waitsFor === 'majority'));
    if (leader === undefined) continue;
    return leader.id === fate.node ? READ_WAITS : { type: 'read-confirmed', node: fate.node, leader: leader.id };
  }
  return undefined;
}

function crashOfItsNode(fate: RequestFate): Candidate {
  const crashed = fate.abandoned?.crashed;
  return crashed === undefined ? undefined : { type: 'crashed-before-reply', request: fate, node: crashed };
}

/** Returns the leader at which the read waits, if no majority can confirm that it leads. */
function leaderWithoutConfirmation(scope: SceneScope, fate: RequestFate): NodeView | undefined {
  const { run, frame } = scope;
  const leader = holderOf(frame, callOf(scope, fate));
  if (!isRunning(leader) || leader.state !== 'StateLeader') return undefined;
  return new Reach(frame, run.setup()).canGetConfirmations(leader) ? undefined : leader;
}

function holderOf({ nodes }: Frame, call: number | undefined): NodeView | undefined {
  return nodes.find(({ reads = [] }) => reads.some((read) => read.call === call && read.waitsFor !== 'apply'));
}

function callOf({ run }: SceneScope, { frame }: RequestFate): number | undefined {
  return run.frame(frame).calls.find(({ askedIn }) => askedIn === frame)?.call;
}
