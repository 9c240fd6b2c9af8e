/** What a message did to its receiver, in sentences: who did what, because of which rule, and so what. */
import type { Message, MessageType } from '#raft';
import { nodeOf } from '#sim';
import { messageShape } from '../frame/looks.ts';
import { narrateAppendAnswer, narrateHeartbeatAnswer } from './answers.ts';
import { narrateAppend, narrateHeartbeat, narrateSnapshot } from './append.ts';
import { failureText } from './failure.ts';
import { narrateInstall } from './paper-snapshots.ts';
import { narrateProposal, narrateRead, narrateReadAnswer, narrateTransfer } from './requests.ts';
import type { Narration, Scene } from './scene.ts';
import { factOf, say } from './scene.ts';
import { narrateStale, roleChange, sentences } from './terms.ts';
import { narrateTimeoutNow, narrateVoteAnswer, narrateVoteRequest } from './votes.ts';

type Tell = (scene: Scene, message: Message) => Narration;

/** What travels between nodes; all else is between a node and itself. */
const TELL: Partial<Record<MessageType, Tell>> = {
  MsgVote: narrateVoteRequest,
  MsgPreVote: narrateVoteRequest,
  MsgVoteResp: narrateVoteAnswer,
  MsgPreVoteResp: narrateVoteAnswer,
  MsgApp: narrateAppend,
  MsgAppResp: narrateAppendAnswer,
  MsgHeartbeat: narrateHeartbeat,
  MsgHeartbeatResp: narrateHeartbeatAnswer,
  MsgSnap: (scene, message) => narrateInstall(scene) ?? narrateSnapshot(scene, message),
  MsgTimeoutNow: narrateTimeoutNow,
  MsgProp: narrateProposal,
  MsgReadIndex: narrateRead,
  MsgReadIndexResp: narrateReadAnswer,
  MsgTransferLeader: narrateTransfer,
  gRPC: ({ t, id, text }, { from, type }) => say(t.receives(id, type, from), text.reasons.aboveRaft()),
};

const FROM_LEADER: ReadonlySet<MessageType> = new Set<MessageType>(['MsgApp', 'MsgHeartbeat', 'MsgSnap']);

export function narrateDelivery(scene: Scene, message: Message): Narration {
  const { t, id } = scene;
  const stopped = factOf(scene, 'Stopped');
  if (stopped !== undefined) return say(t.stopped(id), failureText(scene.text, stopped.failure));
  const tell = TELL[message.type];
  // Only a broken rule gives a term two leaders.
  if (FROM_LEADER.has(message.type) && scene.after?.state === 'StateLeader' && scene.after.term === message.term) {
    return say(t.receives(id, scene.text.messageName(message.type), message.from), t.alreadyLeads, scene.text.reasons.nothingChanges());
  }
  const narration =
    narrateStale(scene, message) ?? tell?.(scene, message) ?? say(t.receives(id, scene.text.messageName(message.type), message.from));
  const isAboutRole = messageShape(message.type) === 'reply' || narration.what === t.stepsDown(id, message.term);
  const change = isAboutRole ? undefined : roleChange(scene, message);
  const isSenderDown = message.type !== 'gRPC' && nodeOf(scene.frame.nodes, message.from)?.health === 'down';
  const origin = isSenderDown ? scene.text.reasons.sentBeforeCrash(message.from) : undefined;
  return { ...narration, result: change?.result ?? narration.result, effect: sentences(scene, change?.effect, narration.effect, origin) };
}
