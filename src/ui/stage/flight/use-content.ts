import { useMemo } from 'react';
import type { Message } from '#raft';
import { type Flight, type Frame, nodeOf } from '#sim';
import { type MessageContent, messageContent } from '#view/stage';
import { historyAt, pointsAt } from '#view/step';
import { useFirstPageText, useSession, useSessionState } from '../../session-context.tsx';
import { useHeartbeats } from '../../state/heartbeats.ts';
import { useLesson } from '../../state/open-lesson.ts';
import { narratedRun, useStep } from '../../state/step.ts';

interface Contents {
  /** Returns the same object for as long as the message is in flight. */
  readonly contentOf: (flight: Flight) => MessageContent;
  readonly hasLabel: (flight: Flight) => boolean;
}

/** Returns the contents of a frame's messages. Heartbeats are labelled on request, and at a paused step that sends them or has nothing else. */
export function useContents({ flights, number, manual }: Frame): Contents {
  const session = useSession();
  const text = useFirstPageText();
  const [showsHeartbeats] = useHeartbeats();
  const labelsHeartbeats = pointsAt(useStep().scene, 'messages') || showsHeartbeats || manual !== undefined;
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
  const isIdle = !playing && flights.every(isRoutine);
  return {
    contentOf,
    hasLabel: (flight) =>
      labelsHeartbeats ||
      !isRoutine(flight) ||
      ((isIdle || (!playing && flight.sentIn === number)) && flight.message.type === 'MsgHeartbeat'),
  };
}
