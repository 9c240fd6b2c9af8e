/** Edits the headline and the explanation of a step where they stand. Only Cancel and Esc discard what has been typed. */
import { type FocusEvent, type FormEvent, type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { type Caption, HEADLINE_LENGTH, NOTE_LENGTH, plainOf } from '#scenario';
import type { FrameNumber } from '#sim';
import { Button } from '../../../controls/button.tsx';
import { useEscape } from '../../../controls/escape-stack.ts';
import { useSession, useSessionState, useText } from '../../../session-context.tsx';
import { editedCaption, setCaption } from '../../../state/captions/captions.ts';
import { describeStep } from '../../../state/steps/step.ts';
import { explanationOf } from '../explanation.ts';
import { shortened } from '../scenes/lesson-source.ts';
import styles from './caption-editor.module.css';

export function CaptionEditor({ step }: { readonly step: FrameNumber }): ReactNode {
  const session = useSession();
  const text = useText();
  const words = text.share.caption;
  const [original] = useState((): Caption => {
    const sentences = describeStep(session, step).sentences(text);
    return { headline: sentences.headline.text, explanation: explanationOf({ ...sentences, step }, undefined)?.text ?? '' };
  });
  const [draft, setDraft] = useState(original);
  const isOwn = useSessionState(({ bookmarks }) => bookmarks.some(({ frame, caption }) => frame === step && caption !== undefined));
  const headline = useRef<HTMLInputElement>(null);
  useEffect(() => headline.current?.focus(), []);
  const close = (): void => editedCaption.set(session, { step: undefined });
  // The fields lose the focus when they go, which must not save a cancelled draft.
  const isOpen = (): boolean => editedCaption.get(session).step === step;
  const save = (): void => {
    if (!isOpen()) return;
    close();
    const caption = { headline: tidy(draft.headline) || original.headline, explanation: tidy(draft.explanation) };
    if (caption.headline !== original.headline || caption.explanation !== original.explanation)
      setCaption(session, step, withinLengths(caption));
  };
  useEscape('overlay', close);
  const hasMoved = useSessionState(({ cursor, playing }) => playing || cursor !== step);
  useEffect(() => {
    if (hasMoved) save();
  });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    save();
  };
  const leave = ({ currentTarget, relatedTarget }: FocusEvent): void => {
    // The user may only be fetching a sentence from another window.
    if (document.hasFocus() && !currentTarget.contains(relatedTarget)) save();
  };
  const submitOnEnter = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    if (event.key !== 'Enter' || event.nativeEvent.isComposing) return;
    event.preventDefault();
    event.currentTarget.form?.requestSubmit();
  };
  const restore = (): void => {
    close();
    setCaption(session, step, undefined);
  };
  return (
    // Safari does not focus a pressed button, so the form takes that focus.
    <form className={styles.editor} aria-label={words.edit} tabIndex={-1} onSubmit={submit} onBlur={leave}>
      <input
        ref={headline}
        aria-label={words.headline}
        required
        maxLength={HEADLINE_LENGTH}
        value={draft.headline}
        onChange={({ target }) => setDraft({ ...draft, headline: target.value })}
      />
      <textarea
        aria-label={words.explanation}
        placeholder={words.explanation}
        rows={2}
        maxLength={NOTE_LENGTH}
        value={draft.explanation}
        onChange={({ target }) => setDraft({ ...draft, explanation: target.value })}
        onKeyDown={submitOnEnter}
      />
      <div className={styles.actions}>
        <Button kind="strong" type="submit">
          {words.save}
        </Button>
        <Button onClick={close}>{words.cancel}</Button>
        {isOwn && <Button onClick={restore}>{words.restore}</Button>}
        <p>
          {words.isPublic} {draft.explanation.length}/{NOTE_LENGTH}
        </p>
      </div>
    </form>
  );
}

function tidy(typed: string): string {
  return plainOf(typed, ' ').trim();
}

/** The fields stop typing at their limits, but the page's own words may have been longer from the start. */
function withinLengths({ headline, explanation }: Caption): Caption {
  return { headline: shortened(headline, HEADLINE_LENGTH), explanation: shortened(explanation, NOTE_LENGTH) };
}
