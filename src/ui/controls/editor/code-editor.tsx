/**
 * A CodeMirror 6 editor as a controlled React component. This module imports CodeMirror, so import it only from code that is itself
 * loaded on demand (`lazy` in ../loading/lazy.ts).
 *
 * The editor lives in a shadow root. There CodeMirror uses constructed style sheets, which `style-src 'self'` allows; in the document it
 * would insert a `<style>` element, which the policy blocks. Style extensions with `EditorView.theme`: the page's classes do not reach
 * inside, but its CSS variables do.
 */
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { Annotation, Compartment, EditorState, type Extension } from '@codemirror/state';
import { EditorView, highlightActiveLine, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view';
import { type FocusEventHandler, type Ref, useImperativeHandle, useLayoutEffect, useRef } from 'react';
import { reveal } from '../offer-focus.ts';
import styles from './code-editor.module.css';
import { recallEditor, rememberEditor } from './editor-memory.ts';
import { editorTheme } from './editor-theme.ts';
import { smallestChange } from './smallest-change.ts';

export interface CodeEditorHandle {
  /** Focuses the editor and moves the cursor. Lines and columns count from 1. */
  readonly goTo: (line: number, column?: number) => void;
  /** Scrolls a line to the top, without taking the focus. */
  readonly reveal: (line: number) => void;
}

interface CodeEditorProps {
  readonly value: string;
  /** Called for the user's edits, but not when `value` changes. */
  readonly onChange?: (value: string) => void;
  readonly onBlur?: FocusEventHandler | undefined;
  /** The accessible name. */
  readonly label: string;
  /** Names the document, whose cursor and undo history outlast the editor. It is read once, and the default is the label. */
  readonly name?: string;
  /** A language, completion, a linter and so on. A new value reconfigures the editor, so memoize it. */
  readonly extensions?: Extension;
  readonly readOnly?: boolean;
  /** Sets the size: the editor fills this element and scrolls inside it. */
  readonly className?: string | undefined;
  readonly ref?: Ref<CodeEditorHandle>;
}

const fromProps = Annotation.define<true>();
const configurable = new Compartment();
const NO_EXTENSIONS: Extension = [];

/** Replaces a selection itself. Chromium would copy the highlighting into inline styles, which the page's policy blocks and reports. */
const typeOverSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    if (inputType !== 'insertText' || data === null || view.state.readOnly || view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(data), { scrollIntoView: true, userEvent: 'input.type' });
    return true;
  },
});

const BASE: Extension = [
  typeOverSelection,
  lineNumbers(),
  history(),
  highlightSpecialChars(),
  highlightActiveLine(),
  indentOnInput(),
  bracketMatching(),
  keymap.of([...defaultKeymap, ...historyKeymap]),
  editorTheme,
];

export function CodeEditor({
  value,
  onChange,
  onBlur,
  label,
  name = label,
  extensions = NO_EXTENSIONS,
  readOnly = false,
  className = '',
  ref,
}: CodeEditorProps) {
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const latest = useRef({ value, onChange, name });
  latest.current = { value, onChange, name };

  useLayoutEffect(() => {
    if (host.current === null) return undefined;
    const root = host.current.shadowRoot ?? host.current.attachShadow({ mode: 'open', delegatesFocus: true });
    const listener = EditorView.updateListener.of(({ docChanged, transactions, state }) => {
      if (docChanged && !transactions.some((each) => each.annotation(fromProps))) latest.current.onChange?.(state.doc.toString());
    });
    const opened = latest.current;
    const editor = new EditorView({
      ...recallEditor(opened.name, opened.value, [configurable.of([]), BASE, listener]),
      parent: root,
      root,
    });
    view.current = editor;
    return () => {
      rememberEditor(opened.name, editor);
      editor.destroy();
    };
  }, []);

  useLayoutEffect(() => {
    // The explicit tab index tells accessibility checkers that the scrolling area can be reached by keyboard.
    const attributes = EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' });
    view.current?.dispatch({ effects: configurable.reconfigure([extensions, attributes, EditorState.readOnly.of(readOnly)]) });
  }, [extensions, label, readOnly]);

  useLayoutEffect(() => {
    const editor = view.current;
    const changes = editor && smallestChange(editor.state.doc.toString(), editor.state.toText(value).toString());
    if (changes) editor.dispatch({ changes, annotations: fromProps.of(true) });
  }, [value]);

  useImperativeHandle(
    ref,
    () => ({
      goTo: (line, column = 1) => view.current && moveCursor(view.current, line, column),
      reveal: (line) => view.current && scrollToLine(view.current, line),
    }),
    [],
  );

  // biome-ignore lint/a11y/noStaticElementInteractions: the event comes from the text field in the shadow root.
  return <div ref={host} className={`${styles.editor} ${className}`} data-code-editor="" translate="no" onBlur={onBlur} />;
}

function scrollToLine(view: EditorView, line: number): void {
  const { doc } = view.state;
  const { from } = doc.line(Math.max(1, Math.min(line, doc.lines)));
  // `scrollIntoView` would scroll the page too.
  view.requestMeasure({ read: () => view.lineBlockAt(from).top, write: (top) => view.scrollDOM.scrollTo({ top }) });
}

function moveCursor(view: EditorView, line: number, column: number): void {
  const { doc } = view.state;
  const { from, to } = doc.line(Math.max(1, Math.min(line, doc.lines)));
  const anchor = Math.min(to, from + Math.max(0, column - 1));
  view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
  view.focus();
  reveal(view.dom);
}
