/** Keeps the cursor, the undo history and the scroll position of closed editors, for as long as the page is loaded. */
import { historyField } from '@codemirror/commands';
import { EditorState, type Extension } from '@codemirror/state';
import type { EditorView, EditorViewConfig } from '@codemirror/view';

interface ClosedEditor {
  readonly state: EditorState;
  readonly scrollTo: ReturnType<EditorView['scrollSnapshot']>;
}

const closed = new Map<string, ClosedEditor>();

export function rememberEditor(name: string, view: EditorView): void {
  closed.set(name, { state: view.state, scrollTo: view.scrollSnapshot() });
}

/** An editor starts afresh if its text has changed since it closed, so that Undo never removes another tab's work. */
export function recallEditor(name: string, doc: string, extensions: Extension): EditorViewConfig {
  const { state, scrollTo } = closed.get(name) ?? {};
  if (scrollTo === undefined || !state?.doc.eq(state.toText(doc))) return { doc, extensions };
  const history = historyField.init(() => state.field(historyField));
  return { state: EditorState.create({ doc, selection: state.selection, extensions: [history, extensions] }), scrollTo };
}
