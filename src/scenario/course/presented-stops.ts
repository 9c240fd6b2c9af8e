/** A lesson in front of an audience: a step is told, then its question is put, then the run plays the answer, each with a press of its own. */
import type { Question } from '../file/lesson.ts';
import type { LessonStep } from '../file/run.ts';
import { CARDS } from './cards.ts';
import { type Place, placeAt } from './taking.ts';

/** All stops of a lesson; one that `hasActed` puts the question of its step. The last is the end. */
export function stopsOf(steps: readonly LessonStep[]): readonly Place[] {
  const stops = steps.flatMap(({ name, note, you, question }, i) => {
    if (question === undefined) return [placeAt(i)];
    // A scene that only holds its question, and answers none, would be an empty slide.
    const isEmpty = !name && !note && you === undefined && steps[i - 1]?.question === undefined;
    return [...(isEmpty ? [] : [placeAt(i)]), { step: i, hasActed: true }];
  });
  return [...stops, placeAt(steps.length)];
}

export interface AudienceAnswer {
  /** A card, or the numbers of nodes to which the same reply is given. */
  readonly name: string;
  readonly text: string;
  readonly isRight: boolean;
  readonly reply: string;
}

/** What the audience can answer, as who speaks to it needs it. */
export function answersOf({ choices }: Question): readonly AudienceAnswer[] {
  const answers: AudienceAnswer[] = [];
  for (const [i, { node, text, isRight, reply }] of choices.entries()) {
    const same = node === 0 ? -1 : answers.findIndex((answer) => answer.isRight === isRight && answer.reply === reply);
    const before = answers[same];
    if (before === undefined) answers.push({ name: node === 0 ? (CARDS[i] ?? '') : `${node}`, text, isRight, reply });
    else answers[same] = { ...before, name: `${before.name}, ${node}` };
  }
  return answers;
}
