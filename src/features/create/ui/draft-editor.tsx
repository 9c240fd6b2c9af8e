/** An open draft: its scenes and questions, and beside them the same lesson as text. */

import { useEffect, useMemo, useRef, useState } from 'react';
import { useRoute } from '#page/route.ts';
import { type Outline, readScenarioFile, withTitle } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import type { CodeEditorHandle } from '#ui/controls/editor/code-editor.tsx';
import type { Finding } from '#ui/controls/editor/raft-editor.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { lazy } from '#ui/controls/loading/lazy.ts';
import { ManualLink } from '#ui/controls/manual-link.tsx';
import { useWords } from '#ui/feature-text.ts';
import { UndoButtons, useHasUnsavedInput } from '#ui/kit/editing.ts';
import { save } from '#ui/kit/files.ts';
import { draftPreview, leaveLesson, openLessonSource, playableDraft, type UndoHistory } from '#ui/kit/lesson.ts';
import { openDialog } from '#ui/kit/screens.ts';
import { StoredWork } from '#ui/kit/stored-work.ts';
import { fileStem } from '#view/export';
import { CREATE_WORDS } from '../text/index.ts';
import { AddToAssignment } from './add-to-assignment.tsx';
import { type Analysis, analyse, findingsOf, finishedRun, useAnalysis } from './analysis.ts';
import { CardList } from './card-list.tsx';
import styles from './create.module.css';
import { runRequest } from './open-draft.ts';
import { useStageSync } from './stage-sync.ts';
import { type DraftState, useDraft } from './use-draft.ts';
import { useOneHistory } from './use-one-history.ts';

const RaftEditor = lazy(async () => (await import('#ui/controls/editor/raft-editor.tsx')).RaftEditor);

const FINDINGS_SHOWN = 3;
const PREVIEW = 'preview';

export function DraftEditor({ id }: { readonly id: string }) {
  const text = useWords(CREATE_WORDS);
  const { create: words } = text;
  const draft = useDraft(id);
  const analysis = useAnalysis(draft.source);
  const findings = useMemo(() => (analysis === undefined ? [] : findingsOf(text, analysis)), [text, analysis]);
  const lastOutline = useRef<Outline>(undefined);
  lastOutline.current = analysis?.outline ?? lastOutline.current;
  const outline = lastOutline.current;
  const sync = useStageSync(draft, analysis);
  const history = useOneHistory(draft, sync, analysis?.outline);
  const hasError = analysis !== undefined && analysis.outline === undefined;
  const isChallenge = analysis?.played.run?.start !== undefined;
  const [pane, setPane] = useState<'cards' | 'text'>('cards');
  const editor = useRef<CodeEditorHandle>(null);
  const goTo = ({ line, column }: Finding) => {
    setPane('text');
    requestAnimationFrame(() => editor.current?.goTo(line, column));
  };
  return (
    <>
      <Head draft={draft} history={history} />
      <div className={styles.switch}>
        {(['cards', 'text'] as const).map((name) => (
          <Button key={name} aria-pressed={pane === name} onClick={() => setPane(name)}>
            {words.panes[name]}
          </Button>
        ))}
      </div>
      <div className={styles.panes} data-pane={pane}>
        <div className={styles.cardsPane}>
          {isChallenge && <p className={styles.muted}>{words.challengeAbout}</p>}
          {!isChallenge && outline !== undefined && (
            <CardList draft={draft} outline={outline} hasError={hasError} findings={findings} sync={sync} />
          )}
        </div>
        <div className={styles.textPane}>
          <RaftEditor
            label={words.editor}
            ref={editor}
            value={draft.source}
            findings={analysis?.source === draft.source ? findings : undefined}
            onChange={(value) => draft.change(value, 'typing')}
          />
        </div>
      </div>
      <ul className={styles.findings} aria-label={words.findings} aria-live="polite">
        {findings.slice(0, FINDINGS_SHOWN).map((finding) => (
          <li key={`${finding.line} ${finding.message}`}>
            <button type="button" data-severity={finding.severity} onClick={() => goTo(finding)}>
              {text.exports.file.line(finding.line, finding.message)}
            </button>
          </li>
        ))}
      </ul>
      <Foot draft={draft} analysis={analysis} />
      <StoredWork />
    </>
  );
}

function Head({ draft: { source, change }, history }: { readonly draft: DraftState; readonly history: UndoHistory }) {
  const { create: words } = useWords(CREATE_WORDS);
  // While the author types, the field keeps spaces and an empty text, which the file does not.
  const [typed, setTyped] = useState<{ readonly text: string; readonly source: string }>();
  const last = useRef('');
  last.current = useMemo(() => {
    const read = readScenarioFile(source);
    return read.ok ? read.file.title : last.current;
  }, [source]);
  return (
    <header className={styles.head}>
      <input
        className={styles.title}
        aria-label={words.title}
        value={typed?.source === source ? typed.text : last.current}
        maxLength={80}
        onBlur={() => setTyped(undefined)}
        onChange={({ target: { value } }) => {
          const titled = value.trim() === '' ? source : withTitle(source, value);
          setTyped({ text: value, source: titled });
          change(titled, 'title');
        }}
      />
      <UndoButtons history={history} />
    </header>
  );
}

function Foot({
  draft: { id, source, isSaved, isDeleted },
  analysis,
}: {
  readonly draft: DraftState;
  readonly analysis: Analysis | undefined;
}) {
  const { create: words, exports } = useWords(CREATE_WORDS);
  const run = finishedRun(analysis);
  const isFormIncomplete = useHasUnsavedInput();
  useEffect(() => {
    playableDraft.current = run?.of ?? null;
    return () => {
      playableDraft.current = null;
    };
  }, [run]);
  const preview = () => {
    const onLeave = () => {
      runRequest.isPending = true;
    };
    openLessonSource(source, {
      item: PREVIEW,
      label: words.previewing,
      onLeave,
      closing: { label: words.backToEditing, onClick: leaveLesson },
    });
  };
  // After a reload or Back, the route names the preview that was open.
  const { item } = useRoute().parameters;
  useEffect(() => {
    if (item === PREVIEW) preview();
  });
  useEffect(() => {
    draftPreview.current = run?.steps.some(({ question }) => question) ? preview : null;
    return () => {
      draftPreview.current = null;
    };
  });
  // The analysis that is shown may lag behind the text, and the link must not.
  const share = async () => {
    const latest = finishedRun(await analyse(source));
    if (latest === undefined) return;
    playableDraft.current = latest.of;
    openDialog('share');
  };
  return (
    <footer className={styles.foot}>
      <Button kind="strong" disabled={run === undefined} onClick={() => void share()}>
        <Icon name="share" size={16} />
        {words.getLink}
      </Button>
      <Button disabled={run === undefined} onClick={preview}>
        {words.preview}
      </Button>
      <AddToAssignment lesson={{ source, draft: id }} disabled={run === undefined} />
      <Button onClick={() => save(exports.file.name(fileStem(analysis?.played.run?.file.title ?? 'lesson')), source)}>
        {exports.file.download}
      </Button>
      <span className={isSaved && !isFormIncomplete ? styles.saved : styles.error} role="status">
        {isSaved ? (isFormIncomplete ? words.form.notSaved : words.saved) : isDeleted ? words.deleted : words.notSaved}
      </span>
      <ManualLink page="lessons">{words.manual}</ManualLink>
    </footer>
  );
}
