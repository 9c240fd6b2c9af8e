/** An open draft: its scenes and questions, and the same lesson as source text. */

import { type FocusEventHandler, type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { useRoute } from '#page/route.ts';
import { oneOf, preference } from '#page/storage.ts';
import { BOOKMARKS_KEPT, type Outline, readScenarioFile, type ScenarioFile, withTitle } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import type { CodeEditorHandle } from '#ui/controls/editor/code-editor.tsx';
import { useOmittedOptions } from '#ui/controls/editor/omitted-options.tsx';
import type { Finding } from '#ui/controls/editor/raft-editor.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { lazy } from '#ui/controls/loading/lazy.ts';
import { ManualLink } from '#ui/controls/manual-link.tsx';
import { Menu, MenuItem } from '#ui/controls/menu.tsx';
import { Segmented } from '#ui/controls/segmented.tsx';
import { useWords } from '#ui/feature-text.ts';
import { UndoButtons, useHasUnsavedInput } from '#ui/kit/editing.ts';
import { save } from '#ui/kit/files.ts';
import { draftPreview, leaveLesson, openLessonSource, playableDraft } from '#ui/kit/lesson.ts';
import { Note, Row } from '#ui/kit/pages.ts';
import { ScreenAside, useIsDesktop } from '#ui/kit/screens.ts';
import { StoredWork } from '#ui/kit/stored-work.ts';
import { fileStem } from '#view/export';
import { EXPORT_WORDS } from '#view/text';
import { CREATE_WORDS } from '../text/index.ts';
import { AddToAssignment } from './add-to-assignment.tsx';
import { type Analysis, analyse, findingsOf, finishedRun, useAnalysis } from './analysis.ts';
import { CardList } from './card-list.tsx';
import styles from './create.module.css';
import { BackToPart } from './lecture/back-to-part.tsx';
import { runRequest } from './open-draft.ts';
import { useStageSync } from './stage-sync.ts';
import { type DraftState, useDraft } from './use-draft.ts';
import { useOneHistory } from './use-one-history.ts';

const RaftEditor = lazy(async () => (await import('#ui/controls/editor/raft-editor.tsx')).RaftEditor);

const FINDINGS_SHOWN = 3;
const PREVIEW = 'preview';

const PANES = ['cards', 'text', 'both'] as const;
type Pane = (typeof PANES)[number];
const TAB_KEY = 'flotilla/editor-tab';
const preferredPane = preference(TAB_KEY, oneOf(PANES), 'cards');

/** A challenge has no form, and neither has a text that opens with an error, so both open as source. Only a wide screen has room for both panes. */
function usePane(hasNoForm: boolean): readonly [Pane, (pane: Pane) => void] {
  const [chosen, setChosen] = useState<Pane>();
  if (hasNoForm && chosen === undefined) setChosen('text');
  const isDesktop = useIsDesktop();
  const pane = chosen ?? preferredPane.get();
  const choose = (next: Pane): void => {
    setChosen(next);
    preferredPane.set(next);
  };
  return [pane === 'both' && !isDesktop ? 'cards' : pane, choose];
}

function useOmittedInDraft({ source, change }: DraftState, analysis: Analysis | undefined): ReturnType<typeof useOmittedOptions> {
  const [opened] = useState(source);
  const played = useRef<ScenarioFile>(undefined);
  if (analysis?.source === opened) played.current = analysis.played.run?.file;
  const omitted = useOmittedOptions({ opened, played: played.current, source, onChange: change });
  // The question says how the text runs, which is known only once it has played.
  return analysis === undefined ? { ...omitted, question: null } : omitted;
}

/** `isCut`: the draft has just been made from a run with more scenes than it can hold. */
export function DraftEditor({ id, isCut }: { readonly id: string; readonly isCut: boolean }) {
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
  const isNeverPlayed = hasError && outline === undefined && analysis.played.run === undefined;
  const isChallenge = analysis?.played.run?.start !== undefined;
  const [pane, setPane] = usePane(isChallenge || (hasError && outline === undefined));
  const panes = useIsDesktop() ? PANES : PANES.filter((each) => each !== 'both');
  const omitted = useOmittedInDraft(draft, analysis);
  const editor = useRef<CodeEditorHandle>(null);
  const goTo = ({ line, column }: Finding) => {
    if (pane === 'cards') setPane('text');
    requestAnimationFrame(() => editor.current?.goTo(line, column));
  };
  return (
    <ScreenAside label={words.label} className={styles.panel} isNarrow={pane !== 'both'}>
      <div className={styles.column} data-density="roomy" data-pane={pane}>
        <BackToPart />
        <TitleField draft={draft} onBlur={omitted.onBlur} />
        <div className={styles.tabs} data-density="dense">
          <Segmented
            label={words.panes.label}
            segments={panes.map((value) => ({ value, content: words.panes[value] }))}
            chosen={pane}
            onChoose={setPane}
          />
          <SaveStatus draft={draft} />
          <UndoButtons history={history} />
        </div>
        {isCut && <Note role="status">{words.fromLink.cut(BOOKMARKS_KEPT)}</Note>}
        {isNeverPlayed && (
          <p className={styles.notice} role="status">
            {words.unreadable}
          </p>
        )}
        {omitted.question}
        {isChallenge && <Note>{words.challengeAbout}</Note>}
        <div className={styles.panes}>
          <div className={styles.cardsPane}>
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
              onBlur={omitted.onBlur}
            />
          </div>
        </div>
        <FindingList findings={findings} onGo={goTo} />
        <Foot draft={draft} analysis={analysis} />
        <StoredWork />
      </div>
    </ScreenAside>
  );
}

function FindingList({ findings, onGo }: { readonly findings: readonly Finding[]; readonly onGo: (finding: Finding) => void }): ReactNode {
  const { create: words } = useWords(CREATE_WORDS);
  const { exports } = useWords(EXPORT_WORDS);
  return (
    <ul className={styles.findings} aria-label={words.findings} aria-live="polite">
      {findings.slice(0, FINDINGS_SHOWN).map((finding) => (
        <li key={`${finding.line} ${finding.message}`}>
          <button type="button" data-severity={finding.severity} onClick={() => onGo(finding)}>
            {exports.file.line(finding.line, finding.message)}
          </button>
        </li>
      ))}
    </ul>
  );
}

function SaveStatus({ draft: { isSaved, isDeleted } }: { readonly draft: DraftState }): ReactNode {
  const { create: words } = useWords(CREATE_WORDS);
  const formProblem = useHasUnsavedInput() ? words.form.notSaved : undefined;
  const storageProblem = isDeleted ? words.deleted : words.notSaved;
  const problem = isSaved ? formProblem : storageProblem;
  return (
    <span className={problem === undefined ? styles.saved : styles.error} role="status">
      {problem ?? words.saved}
    </span>
  );
}

interface TitleFieldProps {
  readonly draft: DraftState;
  readonly onBlur: FocusEventHandler;
}

function TitleField({ draft: { source, change }, onBlur }: TitleFieldProps): ReactNode {
  const { create: words } = useWords(CREATE_WORDS);
  // While the author types, the field keeps spaces and an empty text, which the file does not.
  const [typed, setTyped] = useState<{ readonly text: string; readonly source: string }>();
  const last = useRef('');
  last.current = useMemo(() => {
    const read = readScenarioFile(source);
    return read.ok ? read.file.title : last.current;
  }, [source]);
  const title = last.current === words.templates.lesson ? '' : last.current;
  return (
    <input
      className={styles.title}
      aria-label={words.title}
      placeholder={words.askTitle}
      value={typed?.source === source ? typed.text : title}
      maxLength={80}
      onBlur={(event) => {
        setTyped(undefined);
        onBlur(event);
      }}
      onChange={({ target: { value } }) => {
        const titled = value.trim() === '' ? source : withTitle(source, value);
        setTyped({ text: value, source: titled });
        change(titled, 'title');
      }}
    />
  );
}

function Foot({ draft: { source, read }, analysis }: { readonly draft: DraftState; readonly analysis: Analysis | undefined }) {
  const { create: words } = useWords(CREATE_WORDS);
  const { exports } = useWords(EXPORT_WORDS);
  const run = finishedRun(analysis);
  useEffect(() => {
    // The analysis that is shown may lag behind the text, and the link must not.
    playableDraft.current = async () => finishedRun(await analyse(read()))?.of ?? 'unfinished';
    return () => {
      playableDraft.current = null;
    };
  }, [read]);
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
  const download = (): void => save(exports.file.name(fileStem(analysis?.played.run?.file.title ?? 'lesson')), source);
  return (
    <Row className={styles.foot}>
      <Button kind="strong" title={words.previewAbout} disabled={run === undefined} onClick={preview}>
        {words.preview}
      </Button>
      <AddToAssignment lesson={{ source }} disabled={run === undefined} />
      <Menu label={words.more} title={words.more} face={<Icon name="more" />} tone="bare" align="end" opensUp>
        <MenuItem title={exports.file.download} onClick={download} />
        <ManualLink page="lessons">{words.manual}</ManualLink>
      </Menu>
    </Row>
  );
}
