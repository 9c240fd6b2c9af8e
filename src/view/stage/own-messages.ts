/** Decides which messages are the step's own. Only those are named. */

/** `routine`: a heartbeat or its reply. `notice`: it carries only a commit index. */
export type Importance = 'routine' | 'notice' | 'news';

export interface WeighedMessage {
  readonly importance: Importance;
  /** The step's event has sent it, or a command has just changed it. */
  readonly isOfStep: boolean;
}

const WEIGHT = { routine: 0, notice: 1, news: 2 } as const;

/**
 * Returns a test for the most important kind among the step's messages. An open question asks what the messages in flight will cause,
 * so it also owns the news that earlier events have sent.
 */
export function ownAmong(messages: readonly WeighedMessage[], isAsking: boolean): (message: WeighedMessage) => boolean {
  const belongs = ({ importance, isOfStep }: WeighedMessage): boolean => isOfStep || (isAsking && importance === 'news');
  const subject = Math.max(...messages.filter(belongs).map(({ importance }) => WEIGHT[importance]));
  return (message) => belongs(message) && WEIGHT[message.importance] === subject;
}
