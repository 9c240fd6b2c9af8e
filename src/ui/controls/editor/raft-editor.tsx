/** The editor for `.raft` text: highlighting, completion, inline errors, and help for the line at the cursor. */

import { acceptCompletion, autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete';
import { StreamLanguage, type StringStream } from '@codemirror/language';
import { type Diagnostic, lintGutter, setDiagnostics } from '@codemirror/lint';
import type { Extension, Text } from '@codemirror/state';
import { EditorView, keymap, ViewPlugin } from '@codemirror/view';
import { type FocusEventHandler, type Ref, useEffect, useMemo, useState } from 'react';
import { EXPORT_WORDS } from '#view/text';
import { useWords } from '../../feature-text.ts';
import { CodeEditor, type CodeEditorHandle } from './code-editor.tsx';
import styles from './raft-editor.module.css';
import { helpAt, wordsAt } from './syntax-context.ts';
import { ACTION_HELP, COMMAND_HELP, type Help, MOMENT_HELP } from './syntax-help.ts';
import type { SyntaxWords } from './text/en.ts';
import { EDITOR_WORDS } from './text/index.ts';

/** An error or a warning at a place in the text. */
export interface Finding {
  readonly line: number;
  /** Absent: the whole line. */
  readonly column?: number;
  readonly severity: 'error' | 'warning';
  readonly message: string;
}

interface RaftEditorProps {
  /** The accessible name. */
  readonly label: string;
  readonly value: string;
  /** Undefined while those of `value` are not known yet; the marks then stay. */
  readonly findings: readonly Finding[] | undefined;
  readonly onChange: (value: string) => void;
  readonly onBlur?: FocusEventHandler;
  readonly ref: Ref<CodeEditorHandle>;
}

export function RaftEditor({ label, value, findings, onChange, onBlur, ref }: RaftEditorProps) {
  const { syntax } = useWords(EDITOR_WORDS);
  const { exports } = useWords(EXPORT_WORDS);
  const [help, setHelp] = useState<Help>();
  const [view, setView] = useState<EditorView>();
  const extensions = useMemo(
    (): Extension => [
      LANGUAGE,
      EditorView.lineWrapping,
      HANGING_INDENT,
      lintGutter(),
      autocompletion({ override: [(context) => complete(context, syntax)], icons: false }),
      keymap.of([{ key: 'Tab', run: acceptCompletion }]),
      ViewPlugin.define((created) => {
        setView(created);
        return {};
      }),
      EditorView.updateListener.of(({ state: { doc, selection }, view: { hasFocus } }) => {
        const { head } = selection.main;
        if (hasFocus) setHelp(helpAt(doc.sliceString(0, head), doc.lineAt(head).text));
      }),
    ],
    [syntax],
  );
  useEffect(() => {
    if (view === undefined || findings === undefined) return;
    const diagnostics = findings.map((finding) => diagnosticOf(view.state.doc, finding));
    // A list of errors below the editor can take the room of the line that is being typed.
    const keepCursor = view.hasFocus ? [{ scrollIntoView: true }] : [];
    view.dispatch(setDiagnostics(view.state, diagnostics), ...keepCursor);
  }, [view, findings]);
  return (
    <>
      <CodeEditor
        ref={ref}
        className={styles.editor}
        label={label}
        value={value}
        extensions={extensions}
        onChange={onChange}
        onBlur={onBlur}
      />
      <p className={styles.help}>
        {help && <code>{help.example}</code>} {help?.meaning(syntax) ?? exports.file.editorHint}
      </p>
    </>
  );
}

const HANGING_INDENT = EditorView.theme({ '.cm-line': { paddingLeft: 'calc(4ch + 4px)', textIndent: '-4ch' } });

function complete(context: CompletionContext, syntax: SyntaxWords): CompletionResult | null {
  const typed = context.matchBefore(/[\w-]*/);
  const before = context.state.sliceDoc(0, context.pos);
  const words = wordsAt(before);
  // Enter after a complete word starts a new line instead of accepting a longer word.
  const isComplete = words.some(({ label }) => label === typed?.text);
  if (typed === null || (!context.explicit && (isComplete || !/^[a-z]/i.test(typed.text)) && !before.endsWith('].'))) return null;
  const options = words.map(({ label, help }) => ({
    label,
    ...(help && { detail: help.example.slice(label.length), info: help.meaning(syntax) }),
  }));
  return { from: typed.from, options };
}

/** Marks the word at the column, or else the whole line. */
function diagnosticOf(doc: Text, { line, column, severity, message }: Finding): Diagnostic {
  const { from, to, text } = doc.line(Math.min(line, doc.lines));
  const word = column === undefined ? undefined : /^\S+/.exec(text.slice(column - 1))?.[0];
  if (column === undefined || word === undefined) return { from: to - text.trimStart().length, to, severity, message };
  return { from: from + column - 1, to: from + column - 1 + word.length, severity, message };
}

interface LineState {
  /** The next word begins a step or its action. */
  isFirst: boolean;
  /** The next colon is followed by free text. */
  hasText: boolean;
  isText: boolean;
}

const KEYWORDS = new Set([ACTION_HELP, COMMAND_HELP, MOMENT_HELP].flatMap(Object.keys));

function token(stream: StringStream, state: LineState): string | null {
  if (stream.sol()) {
    const key = stream.match(/^\w+:/) as RegExpMatchArray | null;
    Object.assign(state, {
      isFirst: key === null,
      hasText: false,
      isText: /^(?:scenario|title|goal|hint|conclusion|summary):/.test(stream.string),
    });
    if (key !== null) return 'heading';
  }
  if (stream.eatSpace()) return null;
  if (stream.match(state.isText ? /^#(?!\d).*/ : /^#.*/)) return 'comment';
  if (stream.match(/^"(?:[^"\\]|\\.)*"?/)) return state.isText ? null : 'string';
  if (state.isText && stream.match(/^\S+/)) return null;
  if (stream.match(/^\d[\d.]*(?:us|ms|s)?/)) return 'number';
  if (stream.match(/^[a-z][\w-]*/i)) {
    const [word, { isFirst }] = [stream.current(), state];
    state.isFirst = false;
    state.hasText ||= isFirst && /^(?:scene|beat|inside|choice)$/.test(word);
    return (isFirst && KEYWORDS.has(word)) || /^(?:if|correct|wrong)$/.test(word) ? 'keyword' : null;
  }
  if (stream.next() === ':') Object.assign(state, { isFirst: true, isText: state.hasText });
  return null;
}

const LANGUAGE = StreamLanguage.define<LineState>({
  startState: () => ({ isFirst: true, hasText: false, isText: false }),
  token,
  languageData: { commentTokens: { line: '#' } },
});
