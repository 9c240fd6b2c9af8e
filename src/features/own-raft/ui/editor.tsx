/** The code editor. It is a chunk of its own, because a recorded run can be viewed without CodeMirror. */
import { javascript } from '@codemirror/lang-javascript';
import { Decoration, EditorView } from '@codemirror/view';
import { type ReactNode, useEffect, useMemo, useRef } from 'react';
import { CodeEditor, type CodeEditorHandle } from '#ui/controls/editor/code-editor.tsx';
import { useWords } from '#ui/feature-text.ts';
import { OWN_WORDS } from '../text/index.ts';
import styles from './panel.module.css';
import { edit, useSelectedSource, useWorkbench } from './workbench.ts';

const LANGUAGE = [
  javascript({ typescript: true }),
  EditorView.lineWrapping,
  EditorView.theme({
    // The rest of a wrapped line is indented, so that it does not look like a new statement.
    '.cm-content .cm-line': { paddingLeft: 'calc(6px + 6ch)', textIndent: '-6ch' },
    '.cm-line.cm-faulty.cm-faulty': { backgroundColor: 'var(--violation-soft)', boxShadow: 'inset 3px 0 var(--violation)' },
  }),
];
const FAULTY = Decoration.line({ class: 'cm-faulty' });

function lineMark(line: number | undefined) {
  return EditorView.decorations.compute(['doc'], ({ doc }) =>
    line === undefined || line < 1 || line > doc.lines ? Decoration.none : Decoration.set(FAULTY.range(doc.line(line).from)),
  );
}

/** `faultyLine` is marked. The editor scrolls to it only until the user has put the cursor somewhere. */
export function Editor({ faultyLine }: { readonly faultyLine: number | undefined }): ReactNode {
  const { own } = useWords(OWN_WORDS);
  const source = useSelectedSource();
  const id = useWorkbench(({ selected }) => selected);
  const target = useWorkbench((state) => state.target);
  const handle = useRef<CodeEditorHandle>(null);
  const usedProgram = useRef<string>(undefined);
  const extensions = useMemo(() => {
    const focus = (): void => {
      usedProgram.current = id;
    };
    return [LANGUAGE, lineMark(faultyLine), EditorView.domEventObservers({ focus })];
  }, [faultyLine, id]);
  useEffect(() => {
    if (target === undefined) return;
    handle.current?.goTo(target.line);
    useWorkbench.setState({ target: undefined });
  }, [target]);
  useEffect(() => {
    if (faultyLine !== undefined && usedProgram.current !== id) handle.current?.reveal(faultyLine);
  }, [faultyLine, id]);
  // The key gives each program an undo history of its own.
  return (
    <CodeEditor
      key={id}
      name={`program ${id}`}
      ref={handle}
      className={styles.editor}
      label={own.panel.editor}
      value={source}
      onChange={edit}
      extensions={extensions}
    />
  );
}
