/** The code editor. It is a chunk of its own, because a recorded run can be viewed without CodeMirror. */
import { javascript } from '@codemirror/lang-javascript';
import { Decoration, EditorView } from '@codemirror/view';
import { useEffect, useMemo, useRef } from 'react';
import { CodeEditor, type CodeEditorHandle } from '#ui/controls/editor/code-editor.tsx';
import { useWords } from '#ui/feature-text.ts';
import { OWN_WORDS } from '../text/index.ts';
import styles from './panel.module.css';
import { edit, useSelectedSource, useWorkbench } from './workbench.ts';

const LANGUAGE = [
  javascript({ typescript: true }),
  EditorView.lineWrapping,
  EditorView.theme({
    '.cm-line.cm-faulty.cm-faulty': { backgroundColor: 'var(--violation-soft)', boxShadow: 'inset 3px 0 var(--violation)' },
  }),
];
const FAULTY = Decoration.line({ class: 'cm-faulty' });

function lineMark(line: number | undefined) {
  return EditorView.decorations.compute(['doc'], ({ doc }) =>
    line === undefined || line < 1 || line > doc.lines ? Decoration.none : Decoration.set(FAULTY.range(doc.line(line).from)),
  );
}

/** `faultyLine`: the line of a syntax error or an exception. */
export function Editor({ faultyLine, shownLine }: Record<'faultyLine' | 'shownLine', number | undefined>) {
  const { own } = useWords(OWN_WORDS);
  const source = useSelectedSource();
  const id = useWorkbench(({ selected }) => selected);
  const target = useWorkbench((state) => state.target);
  const handle = useRef<CodeEditorHandle>(null);
  const extensions = useMemo(() => [LANGUAGE, lineMark(faultyLine)], [faultyLine]);
  useEffect(() => {
    if (target === undefined) return;
    handle.current?.goTo(target.line);
    useWorkbench.setState({ target: undefined });
  }, [target]);
  useEffect(() => {
    if (shownLine !== undefined) handle.current?.reveal(shownLine);
  }, [shownLine]);
  // The key gives each program an undo history of its own.
  return (
    <CodeEditor
      key={id}
      ref={handle}
      className={styles.editor}
      label={own.panel.editor}
      value={source}
      onChange={edit}
      extensions={extensions}
    />
  );
}
