import { useMemo } from 'react';
import type { Message } from '#raft';
import { type Flight, type Frame, nodeOf } from '#sim';
import { type Emphasis, emphasisAmong, type Importance, type MessageContent, messageContent, type WeighedMessage } from '#view/stage';
import { historyAt, marksOf, pointsAt } from '#view/step';
import { useFirstPageText, useSession, useSessionState } from '../../session-context.tsx';
import { useHeartbeats } from '../../state/heartbeats.ts';
import { useLesson } from '../../state/open-lesson.ts';
import { narratedRun, useStep } from '../../state/step.ts';

interface Contents {
  /** Returns the same object for as long as the message is in flight. */
  readonly contentOf: (flight: Flight) => MessageContent;
  readonly hasLabel: (flight: Flight) => boolean;
  readonly emphasisOf: (flight: Flight) => Emphasis;
}

/** Returns the contents of a frame's messages. Heartbeats are labelled on request, and at a paused step that sends them or has nothing else. */
export function useContents({ flights, number, manual }: Frame): Contents {
  const session = useSession();
  const text = useFirstPageText();
  const [showsHeartbeats] = useHeartbeats();
  const step = useStep();
  const { scene, event, subject } = step;
  const playing = useSessionState((state) => state.playing);
  const { hidden } = useLesson();
  const contentOf = useMemo(() => {
    const known = new WeakMap<Message, MessageContent>();
    return ({ message, sentIn }: Flight): MessageContent => {
      const content =
        known.get(message) ??
        messageContent(message, nodeOf(session.frame(sentIn).nodes, message.to), text, {
          history: historyAt(narratedRun(session), sentIn),
          hidden,
        });
      known.set(message, content);
      return content;
    };
  }, [session, text, hidden]);
  const isHeartbeat = (flight: Flight): boolean => contentOf(flight).carries === 'heartbeat';
  const acknowledgesNothingNew = ({ message, sentIn }: Flight): boolean => {
    const { event } = session.frame(sentIn);
    const request = event.type === 'deliver' ? event.flight.message : undefined;
    return message.type === 'MsgAppResp' && !message.reject && request?.type === 'MsgApp' && request.entries.length === 0;
  };
  const isRoutine = (flight: Flight): boolean => isHeartbeat(flight) || acknowledgesNothingNew(flight);
  const importanceOf = (flight: Flight): Importance => {
    if (isRoutine(flight)) return 'routine';
    return contentOf(flight).carries === 'commit' ? 'notice' : 'news';
  };
  // During playback, steps change too fast to have messages of their own.
  const isOfStep = ({ id, sentIn }: Flight): boolean =>
    !playing && event !== undefined && (sentIn === event.frame.number || sentIn === number || subject.messages.includes(id));
  const isEarlierLoss = (flight: Flight): boolean => {
    // A scene that marks no entry may be about the loss.
    if (playing || flight.status !== 'lost' || isOfStep(flight) || (scene !== undefined && subject.entries.length === 0)) return false;
    return session.frame(Math.max(0, number - 1)).flights.some(({ id, status }) => id === flight.id && status === 'lost');
  };
  // Entries in flight would outweigh a scene about configurations or overwritten entries.
  const hidesEntries = !playing && scene !== undefined && (pointsAt(scene, 'members') || marksOf(step.marks, 'lost').length > 0);
  const isBackground = (flight: Flight): boolean =>
    isEarlierLoss(flight) || (hidesEntries && manual === undefined && contentOf(flight).carries === 'entries');
  const weigh = (flight: Flight): WeighedMessage => ({
    importance: isBackground(flight) ? 'routine' : importanceOf(flight),
    isOfStep: isOfStep(flight),
    isLost: flight.status === 'lost',
  });
  const emphasis = emphasisAmong(playing ? [] : flights.map(weigh));
  const emphasisOf = (flight: Flight): Emphasis => emphasis(weigh(flight));
  const hasLabel = (flight: Flight): boolean => {
    if (isBackground(flight)) return false;
    if (showsHeartbeats || manual !== undefined || !isRoutine(flight)) return true;
    if (playing || emphasisOf(flight).isDimmed) return false;
    return flight.message.type === 'MsgHeartbeat' || pointsAt(scene, 'messages');
  };
  return { contentOf, hasLabel, emphasisOf };
}
