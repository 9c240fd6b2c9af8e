/** The text of an experiment. Every edit goes into the work store, and into the address for a reload and Back. */

import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { currentRoute, setRouteParameters, useRoute } from '#page/route.ts';
import { useWorkStore } from '#page/work/store.ts';
import { type FileProblem, mistakesInText, packExperiment, readExperiment } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { useOmittedOptions } from '#ui/controls/editor/omitted-options.tsx';
import { type Finding, RaftEditor } from '#ui/controls/editor/raft-editor.tsx';
import { ManualLink } from '#ui/controls/manual-link.tsx';
import { useWords } from '#ui/feature-text.ts';
import { failedExpectationText, fileProblemText } from '#view/export';
import { editedText } from '../core/address.ts';
import { EXPERIMENT_WORDS } from '../text/index.ts';
import styles from './experiments.module.css';
import { launch, pick } from './launch.ts';
import { savedExperiments, saveEdit } from './saved.ts';
import { Problem } from './status.tsx';

/** The least milliseconds between two writes. Safari allows 100 changes of the address in 30 seconds. */
const WRITE_INTERVAL = 320;

function save(before: string, after: string): void {
  if (before === after) return;
  const { saved } = currentRoute().parameters;
  const id = saveEdit(saved, before, after);
  if (id !== saved) setRouteParameters({ saved: id });
}

function SavedState({ id, source }: { readonly id: string | undefined; readonly source: string }): ReactNode {
  const { experiments: words } = useWords(EXPERIMENT_WORDS);
  useWorkStore();
  if (id === undefined || savedExperiments.read(id)?.source !== source) return null;
  return savedExperiments.isSaved(id) ? words.kept : words.notKept;
}

/** `problems` keep the text from running. The findings also mark its mistakes, which do not. */
function useFindings(source: string): { readonly problems: readonly FileProblem[]; readonly findings: readonly Finding[] } {
  const text = useWords(EXPERIMENT_WORDS);
  return useMemo(() => {
    const read = readExperiment(source);
    const problems = read.ok ? [] : read.problems;
    const mistakes = read.ok ? mistakesInText(read.file) : [];
    const findings = [
      ...problems.map((each): Finding => ({ ...each, severity: 'error', message: fileProblemText(text, each) })),
      ...mistakes.map((each): Finding => ({ line: each.line, severity: 'error', message: failedExpectationText(text, each) })),
    ];
    return { problems, findings };
  }, [source, text]);
}

/** `source` is the text that the plot shows. */
export function Editor({ source }: { readonly source: string }): ReactNode {
  const text = useWords(EXPERIMENT_WORDS);
  const { parameters } = useRoute();
  const { draft } = parameters;
  const [value, setValue] = useState(() => editedText(draft, source));
  const stored = useRef({ draft, source, value, edits: 0, writtenAt: 0 });
  // Follows Back, Forward and the menus, but not this editor's own writes.
  useEffect(() => {
    if (draft === stored.current.draft && source === stored.current.source) return;
    Object.assign(stored.current, { draft, source, value: editedText(draft, source) });
    setValue(editedText(draft, source));
  }, [draft, source]);
  const store = async (edited: string): Promise<void> => {
    save(stored.current.value, edited);
    stored.current.value = edited;
    const edit = ++stored.current.edits;
    await new Promise((resolve) => setTimeout(resolve, stored.current.writtenAt + WRITE_INTERVAL - performance.now()));
    const packed = edited === source ? undefined : await packExperiment(edited);
    const { id, file } = currentRoute().parameters;
    if (edit !== stored.current.edits || id !== parameters.id || file !== parameters.file) return;
    Object.assign(stored.current, { draft: packed, writtenAt: performance.now() });
    setRouteParameters({ draft: packed });
  };
  const change = (edited: string): void => {
    setValue(edited);
    void store(edited);
  };
  const omitted = useOmittedOptions({ opened: source, source: value, onChange: change });
  const { problems, findings } = useFindings(value);
  const root = useRef<HTMLDivElement>(null);
  // On a phone the editor stands below the plot.
  useEffect(() => void root.current?.scrollIntoView({ block: 'nearest' }), []);
  return (
    <div ref={root} className={styles.editor}>
      <div className={styles.row}>
        <Button
          kind="strong"
          disabled={problems.length > 0}
          onClick={() => void launch(value, { ...pick(parameters, 'measure', 'axis', 'saved'), mode: 'edit' })}
        >
          {text.experiments.run}
        </Button>
        <span className={styles.note}>
          <SavedState id={parameters.saved} source={value} /> {value !== source && text.experiments.notRun}
        </span>
        <span className={styles.end}>
          <ManualLink page="experiments">{text.experiments.details}</ManualLink>
        </span>
      </div>
      {omitted.question}
      <RaftEditor ref={null} label={text.experiments.source} value={value} findings={findings} onChange={change} onBlur={omitted.onBlur} />
      <Problem problems={problems} />
    </div>
  );
}
