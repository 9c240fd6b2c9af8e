/** The form of one card. Every valid change goes into the draft at once. */

import { useEffect, useRef, useState } from 'react';
import {
  BOOKMARK_LENGTH,
  type CardText,
  type ChoiceText,
  DECISION_CONDITION,
  EXPLANATION,
  LESSON_TEXT_LIMITS,
  MOST_CHOICES,
  NOTE_LENGTH,
  type QuestionText,
} from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import { useUnsavedInput } from '#ui/kit/editing.ts';
import { Note, Row } from '#ui/kit/pages.ts';
import { CREATE_WORDS } from '../text/index.ts';
import { problemOf, validPart } from './card-problems.ts';
import styles from './create.module.css';
import { ICONS } from './icons.ts';
import { PlainQuestionNote } from './lecture/plain-question-note.tsx';
import type { SceneText } from './scene-text.ts';
import { TextField } from './text-field.tsx';

interface CardFormProps {
  readonly initial: CardText;
  /** The text that the scene lost when it got its question. */
  readonly cleared: SceneText | undefined;
  /** Where answers are hidden, the scene's text is omitted. */
  readonly isTextOmitted: boolean;
  /** The rules of the choices that are correct in the run. */
  readonly correctRules: readonly string[];
  /** The explanation as students read it. */
  readonly shownExplanation: string;
  readonly onChange: (card: CardText) => void;
  readonly onDone: () => void;
}

export function CardForm({ initial, cleared, isTextOmitted, correctRules, shownExplanation, onChange, onDone }: CardFormProps) {
  const { form: words } = useWords(CREATE_WORDS).create;
  const [card, setCard] = useState(initial);
  const saved = useRef(initial);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    const first = form.current?.querySelector('textarea');
    // On a phone, the focus would raise the keyboard over the form.
    if (matchMedia('(pointer: fine)').matches) {
      first?.focus({ preventScroll: true });
      first?.select();
    }
    form.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  const change = (part: Partial<CardText>) => {
    const changed = { ...card, ...part };
    setCard(changed);
    saved.current = validPart(changed, saved.current);
    onChange(saved.current);
  };
  const { name, note, question, explanation } = card;
  /** Text that the author writes or keeps beside a question is meant to be read with it. */
  const keep = (part: Partial<SceneText>) => change({ ...part, ...(question && { question: { ...question, keepsText: true } }) });
  const [isRestored, setRestored] = useState(false);
  const restore = () => {
    setRestored(true);
    keep({ ...cleared });
  };
  const isUnreviewed = isTextOmitted && !question?.keepsText && name + note !== '';
  const changeText = isUnreviewed ? change : keep;
  const isUntouched = name === initial.name && note === initial.note;
  const problem = problemOf(card);
  useUnsavedInput(problem !== undefined);
  return (
    <form
      ref={form}
      className={styles.form}
      aria-label={words.label}
      onSubmit={(event) => {
        event.preventDefault();
        onDone();
      }}
    >
      {cleared !== undefined && isUntouched && !isRestored && (
        <p className={styles.notice} role="status">
          {words.cleared(cleared.name || cleared.note)}
          <Button onClick={restore}>{words.keepCleared}</Button>
        </p>
      )}
      {isUnreviewed && (
        <p className={styles.notice}>
          {words.omitted}
          <Button onClick={() => keep({})}>{words.showOmitted}</Button>
        </p>
      )}
      {question && <QuestionFields question={question} correctRules={correctRules} onChange={(changed) => change({ question: changed })} />}
      {explanation !== undefined && (
        <TextField
          label={words.explanation}
          value={explanation}
          max={NOTE_LENGTH}
          isLong
          onChange={(value) => change({ explanation: value })}
        />
      )}
      {explanation?.includes(EXPLANATION) && <Note>{words.computed(EXPLANATION, shownExplanation)}</Note>}
      {(question === undefined || initial.name !== '' || isRestored) && (
        <TextField label={words.name} value={name} max={BOOKMARK_LENGTH} onChange={(value) => changeText({ name: value })} />
      )}
      <TextField
        label={question ? words.intro : words.note}
        value={note}
        max={NOTE_LENGTH}
        isLong
        onChange={(value) => changeText({ note: value })}
      />
      <Row className={styles.done}>
        <Button type="submit" disabled={problem !== undefined}>
          {words.done}
        </Button>
        <span className={styles.error} role="status">
          {problem && words.problems[problem]}
        </span>
      </Row>
    </form>
  );
}

interface QuestionFieldsProps {
  readonly question: QuestionText;
  readonly correctRules: readonly string[];
  readonly onChange: (question: QuestionText) => void;
}

const isMarked = ({ rule }: ChoiceText): boolean => rule === 'correct' || rule === 'wrong';

function QuestionFields({ question, correctRules, onChange }: QuestionFieldsProps) {
  const { form: words, questions } = useWords(CREATE_WORDS).create;
  const { text, condition, choices } = question;
  const setChoices = (changed: readonly ChoiceText[]) => onChange({ ...question, choices: changed });
  const isFree = choices.every(isMarked);
  const otherReply = choices.find(({ rule }) => rule === 'else')?.reply ?? '';
  const setOtherReply = (reply: string) =>
    setChoices([...choices.filter(({ rule }) => rule !== 'else'), ...(reply === '' ? [] : [{ text: '', rule: 'else', reply }])]);
  const unusedText = [1, 2, 3, 4, 5]
    .map((number) => questions.free.choice(number + choices.length))
    .find((each) => choices.every((choice) => choice.text !== each));
  return (
    <>
      <TextField
        label={words.question}
        value={text}
        max={LESSON_TEXT_LIMITS.ask}
        isLong
        onChange={(value) => onChange({ ...question, text: value })}
      />
      <PlainQuestionNote question={text} />
      {condition !== undefined ? (
        !DECISION_CONDITION.test(condition) && (
          <TextField label={words.nodeReply} value={otherReply} max={LESSON_TEXT_LIMITS.reply} onChange={setOtherReply} />
        )
      ) : (
        <fieldset className={styles.choices}>
          <legend>{isFree ? words.markCorrect : words.decidedByRun}</legend>
          {choices.map((choice, i) => (
            <Choice
              // biome-ignore lint/suspicious/noArrayIndexKey: a choice has no identity but its place.
              key={i}
              index={i}
              choices={choices}
              isCorrect={choice.rule === 'correct' || (!isMarked(choice) && correctRules.includes(choice.rule))}
              onChange={setChoices}
            />
          ))}
          {choices.length < MOST_CHOICES && (
            <Button kind="plain" onClick={() => setChoices([...choices, { text: unusedText ?? '', rule: 'wrong', reply: '' }])}>
              <Icon name="plus" size={14} />
              {words.addChoice}
            </Button>
          )}
        </fieldset>
      )}
    </>
  );
}

interface ChoiceProps {
  readonly index: number;
  readonly choices: readonly ChoiceText[];
  readonly isCorrect: boolean;
  readonly onChange: (choices: readonly ChoiceText[]) => void;
}

function Choice({ index, choices, isCorrect, onChange }: ChoiceProps) {
  const { form: words } = useWords(CREATE_WORDS).create;
  const [choice, above] = [choices[index] as ChoiceText, choices[index - 1]];
  const number = index + 1;
  const change = (part: Partial<ChoiceText>) => onChange(choices.with(index, { ...choice, ...part }));
  return (
    <div className={styles.choice}>
      <input
        type="radio"
        name="correct"
        aria-label={words.isCorrect(number)}
        checked={isCorrect}
        disabled={!isCorrect && !choices.every(isMarked)}
        onChange={() => onChange(choices.map((each) => ({ ...each, rule: each === choice ? 'correct' : 'wrong' })))}
      />
      <input
        aria-label={words.choice(number)}
        value={choice.text}
        maxLength={LESSON_TEXT_LIMITS.choice}
        onChange={(event) => change({ text: event.target.value })}
      />
      <Button
        kind="icon"
        label={words.choiceUp(number)}
        disabled={!above}
        onClick={() => above && onChange(choices.toSpliced(index - 1, 2, choice, above))}
      >
        <Icon path={ICONS.up} size={14} />
      </Button>
      <Button
        kind="icon"
        label={words.removeChoice(number)}
        disabled={isCorrect || choices.length <= 2}
        onClick={() => onChange(choices.toSpliced(index, 1))}
      >
        <Icon name="close" size={14} />
      </Button>
      {choice.text.length >= LESSON_TEXT_LIMITS.choice && <span className={styles.error}>{words.full(LESSON_TEXT_LIMITS.choice)}</span>}
      {!isCorrect && (
        <input
          className={styles.reply}
          aria-label={words.reply(number)}
          placeholder={words.replyHint}
          value={choice.reply}
          maxLength={LESSON_TEXT_LIMITS.reply}
          onChange={(event) => change({ reply: event.target.value })}
        />
      )}
    </div>
  );
}
