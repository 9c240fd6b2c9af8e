/** The reasons of scenes whose subject is a read. */
import { type Frame, isRunning, type NodeView, nodeOf, Reach, waitsForSnapshot } from '#sim';
import { onOneLine } from '../../../log/cell-text.ts';
import type { RequestFate } from '../../../summary/facts.ts';
import { summarize } from '../../../summary/summary.ts';
import type { Candidate, Claim } from '../../claims/claim.ts';
import { leftOut } from '../members.ts';
import type { SceneScope } from '../news.ts';
import { isSound } from '../range.ts';
import { historyOf, served } from '../request-history.ts';
import { absentVoters } from './absent-voters.ts';
import { interruption, type Reason, twoSentences } from './choices.ts';
import { replacedLeader, staleLeader, stepDown } from './leaders.ts';
import { lostForwarding } from './lost-messages.ts';
import { lateVotes } from './no-leader.ts';
import { howCommitted } from './writes.ts';

const READ_WAITS: Claim = { type: 'rule-at-work', rule: 'readWaits' };

export function servedReadReason(scope: SceneScope, fate: RequestFate): Reason {
  const [first, ...others] = historyOf(scope, fate);
  if (first !== undefined) return twoSentences(first, first.type === 'retried' ? [...others, served(scope, fate)] : others);
  if (!isSound(scope)) return undefined;
  const service = fate.answered?.service;
  const confirmation = service?.way === 'read-index' && service.leader === fate.node ? READ_WAITS : served(scope, fate);
  return neverWritten(scope, fate) ?? confirmation ?? howCommitted(scope, fate);
}

export function unservedReadReason(scope: SceneScope, fate: RequestFate): Reason {
  const lost = crashOfItsNode(fate) ?? lostForwarding(scope, fate);
  if (lost !== undefined) return lost;
  const leader = leaderWithoutConfirmation(scope, fate);
  const wait = leader === undefined ? historyOf(scope, fate).at(-1) : undefined;
  if (wait !== undefined) return twoSentences(wait, [wait.type === 'read-waited' ? leftOut(scope, wait.node) : undefined]);
  if (leader === undefined) return unconfirmedRead(scope, fate) ?? lateVotes(scope) ?? interruption(scope);
  const waits = isSound(scope) ? READ_WAITS : undefined;
  const others = scope.frame.nodes.filter((node) => !isRunning(node) || !waitsForSnapshot(scope.frame, leader, node));
  return twoSentences(waits, [staleLeader(scope, leader), absentVoters(scope, leader, others), replacedLeader(scope, leader)]);
}

/** Explains a read that last waited for the confirmation of a leader which has lost its place. */
function unconfirmedRead(scope: SceneScope, { waits }: RequestFate): Reason {
  const wait = waits.at(-1);
  if (wait?.waitsFor !== 'majority' || !isSound(scope)) return undefined;
  const leadership = scope.summary.leaders.findLast(({ node, frame }) => node === wait.node && frame <= wait.frame);
  const fall = leadership?.end ? stepDown(scope, leadership) : replacedLeader(scope, nodeOf(scope.frame.nodes, wait.node));
  return fall && twoSentences(READ_WAITS, [fall]);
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
