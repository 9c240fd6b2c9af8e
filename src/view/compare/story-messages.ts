/** Chooses the messages that one side draws in a scene of a rule's story. */
import type { Message } from '#raft';
import { type Flight, type MessageId, nodeOf } from '#sim';
import { messageShape } from '../frame/looks.ts';
import type { StoryPicture, StorySide } from './story-picture.ts';

/** Returns the message that the story's question is about; undefined if a timeout or a command leads to the decision. */
export function askedMessage({ story, side, frames }: StorySide): MessageId | undefined {
  const [question, answer] = story.slice(story.findIndex(({ kind }) => kind === 'question'));
  if (question === undefined || answer === undefined) return undefined;
  const askedAt = question.frames[side];
  const events = frames.slice(askedAt + 1, answer.frames[side] + 1).map(({ event }) => event);
  const delivered = events.flatMap((event) => (event.type === 'deliver' && event.node === question.node ? event.flight.id : []));
  return delivered.findLast((id) => frames[askedAt]?.flights.some((flight) => flight.id === id));
}

/** Returns false for a message that only happens to be in flight during the scene. */
export function isMessageOfScene(shown: StorySide, flight: Flight): boolean {
  if (isStaging(shown, flight)) return false;
  const { id, message, sentIn, status } = flight;
  const { story, scene, side, picture, subject } = shown;
  const isNews = picture.topics.includes('heartbeats') || !isRoutine(message, picture);
  const isOfSubject = picture.topics.includes('messages') && [message.from, message.to].includes(subject.node);
  switch (scene.kind) {
    case 'situation':
    case 'question':
      return (isNews && !isInVain(shown, flight)) || id === askedMessage(shown);
    case 'decision': {
      const askedAt = story[story.indexOf(scene) - 1]?.frames[side] ?? 0;
      const isOfDecider = scene.node === 0 || message.from === scene.node;
      const isAnswer = messageShape(message.type) === 'reply' && sentIn === scene.frames[side];
      const isReaction = sentIn > askedAt && status !== 'held';
      return isOfDecider && (isNews || isAnswer) && (picture.topics.includes('messages') ? isOfSubject : isReaction);
    }
    case 'harm':
      return isOfSubject;
  }
}

/** True for a message on its way to a crashed node, whose badge already says that nothing will come of it. */
function isInVain({ frames, scene, side, picture }: StorySide, { message, status }: Flight): boolean {
  const receiver = nodeOf(frames[scene.frames[side]]?.nodes ?? [], message.to);
  return status !== 'held' && receiver?.health !== 'up' && !picture.topics.includes('messages');
}

/** True for a message that a filter has dropped to arrange the story, and for all but the latest that wait or were lost on one link. */
function isStaging(shown: StorySide, { id, message, status, lostBy }: Flight): boolean {
  const { picture, frames, scene, side } = shown;
  if (lostBy === 'filter' && !picture.topics.includes('filters')) return true;
  if (status === 'flying' || picture.topics.includes('messages') || id === askedMessage(shown)) return false;
  // The wall of a partition says enough, unless the lost message is the decision.
  if (lostBy === 'cut' && scene.kind !== 'decision') return true;
  const isAlike = (other: Flight): boolean => (['type', 'from', 'to'] as const).every((key) => other.message[key] === message[key]);
  const flights = frames[scene.frames[side]]?.flights ?? [];
  return flights.some((other) => other.id > id && other.status === status && isAlike(other) && !isRoutine(other.message, picture));
}

/** Heartbeats and no-ops are routine, and so is all replication in a story that is about neither the logs nor the messages. */
function isRoutine({ type, entries }: Message, { columns, topics }: StoryPicture): boolean {
  const showsReplication = columns > 0 || topics.includes('messages');
  if (type === 'MsgApp') return !showsReplication || entries.every(({ data }) => !data?.length);
  if (type === 'MsgAppResp') return !showsReplication;
  return type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp';
}
