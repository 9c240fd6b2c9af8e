/** The text in the editor of scenario files. Text that the user has typed is replaced only with their consent. */
import { useRef, useState } from 'react';
import { PLAIN_TEXT, tabValue } from '#page/storage.ts';

const KEY = 'flotilla/scenario-text';

/** The scenario file that the user has typed or opened in the editor, as it is. It outlasts the dialog and a reload. */
export const ownText = tabValue(KEY, PLAIN_TEXT, '');

interface Replacement {
  readonly source: string;
  /** The file that the text comes from. Absent for the current run, which need not be stored. */
  readonly fileName?: string;
}

interface OwnText {
  readonly content: string;
  /** The text is from an earlier visit to the dialog, and has not changed since. */
  readonly isResumed: boolean;
  /** The replacement that waits for the user's answer. */
  readonly question: Replacement | undefined;
  readonly type: (typed: string) => void;
  /** Replaces an untouched text at once, and asks about any other. */
  readonly replace: (replacement: Replacement) => void;
  readonly answer: (choice: 'replace' | 'keep') => void;
}

export function useOwnText(onChange: () => void): OwnText {
  const [content, setContent] = useState(ownText.get);
  const [isResumed, setResumed] = useState(content !== '');
  const [question, setQuestion] = useState<Replacement>();
  /** The last replacement. The user can get this text again, so nothing is lost with it. */
  const untouched = useRef('');
  const show = (source: string): void => {
    setContent(source);
    setResumed(false);
    setQuestion(undefined);
    onChange();
  };
  const apply = ({ source, fileName }: Replacement): void => {
    untouched.current = source;
    ownText.set(fileName === undefined ? undefined : source);
    show(source);
  };
  return {
    content,
    isResumed,
    question,
    type(typed) {
      ownText.set(typed);
      show(typed);
    },
    replace(replacement) {
      // A replacement takes time to arrive, and the user may have typed meanwhile.
      const typed = ownText.get();
      if (typed.trim() === '' || [untouched.current, replacement.source].includes(typed)) apply(replacement);
      else setQuestion(replacement);
    },
    answer: (choice) => (choice === 'replace' && question !== undefined ? apply(question) : setQuestion(undefined)),
  };
}
