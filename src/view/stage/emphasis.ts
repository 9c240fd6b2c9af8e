/** Decides which messages stand out: the step's own come first, and routine ones recede. */

/** `routine`: a heartbeat or its reply. `notice`: it carries only a commit index. */
export type Importance = 'routine' | 'notice' | 'news';

export interface WeighedMessage {
  readonly importance: Importance;
  /** The step's event has sent it, or a command has just changed it. */
  readonly isOfStep: boolean;
  readonly isLost: boolean;
}

export interface Emphasis {
  /** Messages of a higher priority are placed first. */
  readonly priority: number;
  readonly isDimmed: boolean;
}

const WEIGHT = { routine: 0, notice: 1, news: 2 } as const;
const SUBJECT_WEIGHT = 3;

/** The subject is the most important kind among the step's messages. News is never dimmed. */
export function emphasisAmong(messages: readonly WeighedMessage[]): (message: WeighedMessage) => Emphasis {
  const own = messages.filter(({ isOfStep }) => isOfStep);
  const subject = Math.max(...own.map(({ importance }) => WEIGHT[importance]));
  const weightOf = ({ importance, isOfStep }: WeighedMessage): number =>
    isOfStep && WEIGHT[importance] === subject ? SUBJECT_WEIGHT : WEIGHT[importance];
  const heaviest = Math.max(...messages.map(({ importance }) => WEIGHT[importance]));
  return (message) => {
    const weight = weightOf(message);
    return {
      priority: 2 * weight + (message.isLost ? 0 : 1),
      isDimmed: weight < Math.min(heaviest, WEIGHT.news),
    };
  };
}
