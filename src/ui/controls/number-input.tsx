/**
 * The field for every typed number. It keeps what was typed, and reads it on Enter or when it loses the focus.
 * A wrong value changes nothing, and a sentence names it with the allowed range.
 *
 * The sentence follows the field, or ends the nearest element with `data-number-alerts`.
 * A wrong value blocks the submit buttons of the field's `<form>`, or of the nearest element with `data-number-form`.
 */
import { type ComponentProps, type KeyboardEvent, type ReactNode, useEffect, useId, useLayoutEffect, useState } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { type NumberRange, readNumber } from '#common';
import { useWords } from '../feature-text.ts';
import styles from './number-input.module.css';
import { NUMBER_INPUT_WORDS } from './text/index.ts';

interface NumberInputProps extends Omit<ComponentProps<'input'>, 'value' | 'onChange' | 'name' | 'type' | 'ref'> {
  /** The field's label, with which the sentence about a wrong value begins. */
  readonly name: string;
  readonly value: number | undefined;
  readonly range: NumberRange;
  /** A sentence that explains the range. It follows the sentence about a wrong value. */
  readonly reason?: string | undefined;
  readonly onChange: (value: number) => void;
  /** Allows an empty field, and is called when the user empties it. */
  readonly onClear?: (() => void) | undefined;
}

interface Draft {
  readonly text: string;
  /** The draft is dropped when the field gets another value, as it does after Undo. */
  readonly insteadOf: number | undefined;
  readonly state: 'typing' | 'entered' | 'applied';
}

export function NumberInput({ name, value, range, reason, onChange, onClear, ...rest }: NumberInputProps): ReactNode {
  const { numberInput: words, screen } = useWords(NUMBER_INPUT_WORDS);
  const [input, setInput] = useState<HTMLInputElement | null>(null);
  const [draft, setDraft] = useState<Draft>();
  if (draft !== undefined && draft.insteadOf !== value) setDraft(undefined);
  const text = draft?.text ?? `${value ?? ''}`;
  const number = readNumber(text, range);
  const isValid = number !== undefined || (onClear !== undefined && text.trim() === '');
  const explanation = /[,，]\d{3}/.test(text) ? words.comma : reason;
  const problem = isValid ? '' : screen.sentences([words.wrong(name, text.trim(), range), ...(explanation ? [explanation] : [])]);
  // An entered text also becomes valid when another field widens the range.
  useLayoutEffect(() => {
    if (draft?.state !== 'entered' || !isValid) return;
    setDraft({ ...draft, state: 'applied' });
    if (number === undefined) onClear?.();
    else onChange(number);
  });
  useBlockedForm(input, problem);
  const enter = (): void => {
    if (draft?.state === 'typing') setDraft({ ...draft, state: 'entered' });
  };
  // Not every browser takes the focus from a field when a button is pressed, and that button must see the typed value.
  useEffect(() => {
    const enterOutside = ({ target }: Event): void => void (target !== input && enter());
    document.addEventListener('pointerdown', enterOutside, true);
    return () => document.removeEventListener('pointerdown', enterOutside, true);
  });
  // A reload does not take the focus either, and leaves no time for a later render.
  useEffect(() => {
    const enterNow = (): void => flushSync(enter);
    addEventListener('pagehide', enterNow);
    return () => removeEventListener('pagehide', enterNow);
  });
  const press = (event: KeyboardEvent): void => {
    if (event.key === 'Enter') enter();
    if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
    event.preventDefault();
    const from = number ?? value ?? Number(rest.placeholder);
    const next = `${Number(((from || 0) + (event.key === 'ArrowUp' ? 1 : -1)).toFixed(range.decimals))}`;
    if (readNumber(next, range) !== undefined) setDraft({ text: next, insteadOf: value, state: 'entered' });
  };
  const alertId = useId();
  const isNamed = !isValid && draft?.state !== 'typing';
  const alert = isNamed && (
    <p id={alertId} role="alert" className={styles.problem}>
      {problem}
    </p>
  );
  const alerts = input?.closest('[data-number-alerts]');
  return (
    <>
      <input
        {...rest}
        ref={setInput}
        type="text"
        role="spinbutton"
        inputMode={range.decimals ? 'decimal' : 'numeric'}
        autoComplete="off"
        spellCheck={false}
        aria-valuemin={range.least ?? 0}
        aria-valuemax={range.most}
        aria-valuenow={number}
        aria-invalid={isNamed}
        aria-errormessage={isNamed ? alertId : undefined}
        value={text}
        onChange={({ target }) => setDraft({ text: target.value, insteadOf: value, state: 'typing' })}
        onKeyDown={press}
        onBlur={enter}
        onInvalid={enter}
      />
      {alerts ? createPortal(alert, alerts) : alert}
    </>
  );
}

/** While there is a problem, a submit button moves the focus to the field instead of acting. */
function useBlockedForm(input: HTMLInputElement | null, problem: string): void {
  useLayoutEffect(() => input?.setCustomValidity(problem), [input, problem]);
  useEffect(() => {
    if (input === null || problem === '') return undefined;
    const form = input.closest('[data-number-form]');
    const block = (event: Event): void => {
      if (!(event.target instanceof Element && event.target.closest('[type="submit"]:not(form *)'))) return;
      event.stopPropagation();
      input.focus();
    };
    // The browser's own bubble would cover the sentence that it repeats. Without the bubble, the browser does not move the focus.
    const refuse = (event: Event): void => {
      event.preventDefault();
      if (input.form?.querySelector(':is(input, select, textarea):invalid') === input) input.focus();
    };
    const listening = new AbortController();
    form?.addEventListener('click', block, { signal: listening.signal });
    input.addEventListener('invalid', refuse, { signal: listening.signal });
    return () => listening.abort();
  }, [input, problem]);
}
