/** What an event brought about beside its own subject: a new configuration that took effect, an election timer that began again. */
import type { ConfState, NodeId } from '#raft';
import type { NodeView } from '#sim';
import { hasChangeAfter, nodeOf } from '#sim';
import type { Scene } from './scene.ts';
import { factOf } from './scene.ts';
import { sentences } from './terms.ts';

const votersOf = ({ voters, votersOutgoing }: ConfState): readonly NodeId[] => [...new Set([...voters, ...votersOutgoing])];

/** The configuration that the node follows from now on, and whom it makes or unmakes what. */
export function membershipText(scene: Scene): string | undefined {
  const { before, after, id, frame, text } = scene;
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
    scene,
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

/** Whether a message has started a follower's election timer again: the commonest question of those who write a Raft. */
export function timerText(scene: Scene): string | undefined {
  const { before, after, frame, text } = scene;
  if (frame.event.type !== 'deliver' || before?.health !== 'up' || after?.state !== 'StateFollower' || !after.promotable) return undefined;
  if (frame.handled !== undefined) {
    const isReset = frame.handled.some((call) => call.problem === undefined && call.setsElectionTimer === true);
    return isReset ? text.reasons.timerReset() : text.reasons.timerContinues();
  }
  const { type, term } = frame.event.flight.message;
  const asked = type === 'MsgVote' && factOf(scene, 'VoteCast') === undefined;
  if (before.term < after.term) return text.reasons.timerReset();
  if (asked) return text.reasons.timerContinues();
  const heard = term === after.term && HEARD.has(type);
  return heard || type === 'MsgVote' || before.state !== 'StateFollower' ? text.reasons.timerReset() : undefined;
}

/** From the leader of its term. */
const HEARD: ReadonlySet<string> = new Set(['MsgApp', 'MsgHeartbeat', 'MsgSnap']);
