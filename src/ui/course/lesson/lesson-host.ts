/** The callbacks and options for a feature that opens a lesson, such as homework or a preview. */
import type { Question, Scenario } from '#scenario';
import type { FrameNumber } from '#sim';
import type { DeckPlace } from '../slides/deck.ts';

interface FirstAnswer {
  /** The question's index in `questionsOf(run)`. */
  readonly index: number;
  readonly question: Question;
  /** The index in `question.choices`. */
  readonly choice: number;
}

interface Neighbour {
  readonly title: string;
  readonly open: () => void;
}

export interface LessonHost {
  /** Names the lesson within the host's screen. After a reload or Back, that screen opens with it as the parameter `item`. */
  readonly item: string;
  /** After a reload the lesson continues at the step that was reached, instead of at its beginning. */
  readonly keepsPlace?: true;
  /** Stands above the lesson on every step, beside the way back to the host's screen. */
  readonly label?: string;
  /** Returns the index of the choice that was submitted for a question. Such a question is not asked again. */
  readonly answerTo?: (index: number) => number | undefined;
  /** Called once for each question. With it, the learner submits each answer, and can neither skip a question nor ask to see its answer. */
  readonly onAnswer?: (answer: FirstAnswer) => void;
  /** Called whenever a challenge becomes solved. Pass both arguments on to `judgeSolution`. */
  readonly onSolved?: (solution: Scenario, frame: FrameNumber) => void;
  /** Called when the learner reaches the end of a lesson or solves a challenge. */
  readonly onEnd?: () => void;
  /** Called when the learner leaves the lesson for the host's screen. */
  readonly onLeave?: () => void;
  /** The next part of a series, which the end of the lesson offers. */
  readonly next?: Neighbour | undefined;
  /** The lesson's place in a lecture. */
  readonly place?: DeckPlace;
  /** Replaces the buttons at the end of a lesson, and is offered beside `label`. The lesson stays open unless it closes it. */
  readonly closing?: { readonly label: string; readonly onClick: () => void };
}
