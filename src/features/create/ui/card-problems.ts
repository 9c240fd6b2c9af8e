/** Checks the form of a card, and finds what can be saved while it is incomplete. */
import { type CardText, plainOf } from '#scenario';
import type { CreateText } from '../text/index.ts';

const clean = (text: string): string => plainOf(text, ' ').trim();

export function problemOf({ name, question }: CardText): keyof CreateText['create']['form']['problems'] | undefined {
  if (question === undefined) return clean(name) === '' ? 'name' : undefined;
  if (clean(question.text) === '') return 'question';
  const choices = question.condition === undefined ? question.choices.map(({ text }) => clean(text)) : [];
  if (choices.includes('')) return 'choice';
  return new Set(choices).size < choices.length ? 'twice' : undefined;
}

/** Returns `typed`, with the values of `saved` in the fields that are invalid. */
export function validPart(typed: CardText, saved: CardText): CardText {
  if (problemOf(typed) === undefined) return typed;
  const [now, before] = [typed.question, saved.question];
  if (now === undefined || before === undefined) return { ...typed, name: saved.name };
  const text = clean(now.text) === '' ? before.text : now.text;
  const choices = now.choices.map((choice, at) =>
    clean(choice.text) === '' ? { ...choice, text: before.choices[at]?.text ?? '' } : choice,
  );
  const filled = { ...typed, question: { ...now, text, choices } };
  return problemOf(filled) === undefined ? filled : { ...typed, question: { ...before, text } };
}
