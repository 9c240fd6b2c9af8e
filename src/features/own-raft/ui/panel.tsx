/** The Code screen: the editor in its own column, and the result of Check above the run. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { navigate, setRouteParameters, useRoute } from '#page/route.ts';
import { RULE_CHANGES } from '#scenario';
import type { Frame } from '#sim';
import { Button, TextButton } from '#ui/controls/button.tsx';
import { lazy } from '#ui/controls/loading/lazy.ts';
import { Segmented } from '#ui/controls/segmented.tsx';
import { useWords } from '#ui/feature-text.ts';
import { save } from '#ui/kit/files.ts';
import { Alert, Box, Note, Row } from '#ui/kit/pages.ts';
import { AboveStage, OverStage, ScreenAside, UpdateOffer } from '#ui/kit/screens.ts';
import { StoredWork } from '#ui/kit/stored-work.ts';
import { Throttled, useFrame, useSession, useSetup } from '#ui/session-context.tsx';
import { handlerName } from '#view/step';
import { ruleChangeOf } from '../core/paper/changes.ts';
import { nameOfChange } from '../core/paper/diff.ts';
import { EXERCISE_IDS, isExercise } from '../exercises.ts';
import { OWN_WORDS } from '../text/index.ts';
import { isStall } from '../view/verdict-text.ts';
import { CallView } from './call-view.tsx';
import { Change } from './change.tsx';
import { CheckButton, useStartLogs } from './check-button.tsx';
import styles from './panel.module.css';
import { type Problem, ProblemCard, RepeatButton } from './problem-card.tsx';
import { Checklist, CheckStatus, SnapshotsOption } from './report.tsx';
import { Share } from './share.tsx';
import { StartOver } from './start-over.tsx';
import { copyOf } from './stored-programs.ts';
import { TaskGuide, TaskLink } from './task-guide.tsx';
import { useDifference, useMistake } from './use-mistake.ts';
import { useVerdict } from './use-verdict.ts';
import {
  builtInSource,
  followRun,
  isPaperVariant,
  OWN,
  originOfRun,
  PAPER,
  programs,
  type RunOrigin,
  run,
  SNAPSHOT_PAPER,
  select,
  usePrograms,
  useSelectedSource,
  useStoredStages,
  useWorkbench,
} from './workbench.ts';

const Editor = lazy(async () => (await import('./editor.tsx')).Editor);

export function CodeScreen(): ReactNode {
  const { panel: words } = useWords(OWN_WORDS).own;
  const { exercise } = useRoute().parameters;
  const requested = exercise !== undefined && isKnown(exercise) ? exercise : undefined;
  const setup = useSetup();
  useEffect(() => followRun(setup, requested), [setup, requested]);
  useProgramInRoute(exercise);
  const { attempt, selected } = useWorkbench();
  const source = useSelectedSource();
  const origin = originOfRun(setup, selected, source);
  const problem = useOpenProblem(origin, source);
  const { views, shown, setShown } = useViews();
  const syntaxLine = attempt?.problem?.kind === 'source' && attempt.source === source ? attempt.problem.line : undefined;
  const task = <Task hasProblem={problem !== undefined} />;
  return (
    <>
      <ScreenAside label={words.name} className={styles.screen}>
        <Toolbar />
        {exercise !== undefined && requested === undefined && (
          <Alert>
            {words.unknownExercise(exercise.slice(0, 40))} <UpdateOffer />
          </Alert>
        )}
        {isPaperVariant(selected) && (
          <>
            {task}
            <Change />
          </>
        )}
        {shown === 'task' && <TaskLink />}
        {programs.hasUnsaved() && <Alert>{words.notSaved}</Alert>}
        <div className={styles.code}>
          <Editor faultyLine={syntaxLine ?? (origin === 'editor' ? problem?.line : undefined)} />
        </div>
        <div className={styles.foot}>
          <StoredWork />
          <TextButton onClick={() => save('raft.ts', source)}>{words.download}</TextButton>
        </div>
      </ScreenAside>
      <AboveStage className={styles.results} aria-label={words.results}>
        {!isPaperVariant(selected) && <Checklist onExplain={() => setShown('task')} />}
        <div className={styles.findings}>
          {!isPaperVariant(selected) && task}
          <CheckStatus isRunEdited={problem !== undefined && origin === 'earlier'} />
          {problem && <ProblemCard {...problem} isEdited={origin === 'earlier'} />}
        </div>
        {shown !== 'task' && <Origin origin={origin} hasProblem={problem !== undefined} />}
        {views.length > 1 && (
          <div className={styles.views}>
            <Segmented
              label={words.shown}
              segments={views.map((value) => ({ value, content: words[value] }))}
              chosen={shown}
              onChoose={setShown}
            />
          </div>
        )}
      </AboveStage>
      {shown === 'task' && <TaskGuide />}
      {shown === 'handler' && (
        <Throttled>
          <Step mistake={problem?.blamed} />
        </Throttled>
      )}
    </>
  );
}

/** Says so if the run does not use the code in the editor, and offers to repeat it. A problem's card does both for edited code. */
function Origin({ origin, hasProblem }: { readonly origin: RunOrigin; readonly hasProblem: boolean }): ReactNode {
  const { panel: words } = useWords(OWN_WORDS).own;
  const canRepeat = useSetup().code?.recording !== undefined && !hasProblem && origin !== 'other';
  const hasSentence = origin !== 'editor' && !(origin === 'earlier' && hasProblem);
  if (!hasSentence && !canRepeat) return null;
  return (
    <Row className={styles.originRow}>
      {hasSentence && (
        <p className={styles.origin} data-origin={origin}>
          {words.origins[origin]}
        </p>
      )}
      {canRepeat && <RepeatButton />}
    </Row>
  );
}

type Shown = 'task' | 'cluster' | 'handler';

/** The views beside the code. The task gives way to the run when Run or Check has one to show. */
function useViews(): { readonly views: readonly Shown[]; readonly shown: Shown; readonly setShown: (shown: Shown) => void } {
  const { code, algorithm } = useSetup();
  const { attempt, selected } = useWorkbench();
  const [chosen, setShown] = useState<Shown>();
  // Until the student's code has run, the stage has only an unrelated run.
  const wanted = chosen ?? (code === undefined && selected === OWN ? 'task' : 'cluster');
  const isBusy = attempt?.isBusy;
  useEffect(() => {
    if (isBusy !== undefined) setShown((now) => (now === 'task' ? undefined : now));
  }, [isBusy]);
  // The keys of playback still work under the task, which must not cover their effect.
  const { store } = useSession();
  useEffect(() => {
    if (wanted !== 'task') return undefined;
    return store.subscribe(({ playing, runId, cursor }, before) => {
      const hasMoved = before.status === 'ready' && runId === before.runId && cursor !== before.cursor;
      if (!before.playing && (playing || hasMoved)) setShown('cluster');
    });
  }, [store, wanted]);
  const views: Shown[] = isPaperVariant(selected) ? ['cluster'] : ['task', 'cluster'];
  if (code !== undefined || algorithm !== undefined) views.push('handler');
  return { views, shown: views.includes(wanted) ? wanted : 'cluster', setShown };
}

/** Returns the problem of the open run, unless it is another program's or a later result has replaced it. `blamed` is the call to fix. */
function useOpenProblem(origin: RunOrigin, source: string): (Problem & { readonly blamed: Frame | undefined }) | undefined {
  const setup = useSetup();
  const { attempt } = useWorkbench();
  const verdict = useVerdict();
  const frame = useMistake(verdict);
  const difference = useDifference();
  const stored = useStoredStages();
  // After a reload there is no attempt, and only the stored result says that the code in the editor has passed.
  const hasLaterResult =
    attempt === undefined
      ? stored?.every(({ passed }) => passed)
      : attempt.setup === setup && (attempt.hasPassed || attempt.problem?.kind === 'source');
  const isReplaced = origin !== 'editor' && hasLaterResult;
  if (verdict === undefined || frame === undefined || origin === 'other' || isReplaced) return undefined;
  // The last step of a changed rule's run is a consequence, often in a handler that was not changed.
  const blamed = setup.algorithm === 'paper' ? difference?.frame : isStall(verdict) ? undefined : frame;
  const thrown = frame.handled?.at(-1)?.problem;
  const thrownIn = thrown !== undefined && 'line' in thrown ? thrown.line : undefined;
  // An edit may have moved the line of an exception, whereas a handler can be found by its name.
  const isLineUnknown = origin === 'recorded' || (origin === 'earlier' && thrownIn !== undefined);
  const line = isLineUnknown ? undefined : (thrownIn ?? handlerLine(source, blamed));
  return { verdict, frame, difference, line, blamed };
}

/** Keeps the selected program and the route's `exercise` equal. Code from a link is named by the link's run instead. */
function useProgramInRoute(exercise: string | undefined): void {
  const selected = useWorkbench((state) => state.selected);
  useEffect(() => {
    if (exercise !== undefined && isKnown(exercise) && exercise !== useWorkbench.getState().selected) select(exercise);
  }, [exercise]);
  const previous = useRef(selected);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each selection must reach the route.
  useEffect(() => {
    // An effect before this one may just have selected another program.
    const now = useWorkbench.getState().selected;
    if (now !== previous.current || exercise === undefined) setRouteParameters({ exercise: isKnown(now) ? now : undefined });
    previous.current = now;
  }, [selected, exercise]);
}

/** Adds a history entry, so that Back returns to the previous program. */
function openProgram(id: string): void {
  if (isKnown(id)) navigate({ screen: 'code', parameters: { exercise: id } });
  select(id);
}

function isKnown(id: string): boolean {
  return id === OWN || (copyOf(id) !== undefined && id in programs.read().sources) || builtInSource(id) !== undefined;
}

/** Returns the line that defines the handler of a frame's last call. */
function handlerLine(source: string, frame: Frame | undefined): number | undefined {
  const call = frame?.handled?.at(-1);
  const position =
    call === undefined ? -1 : source.split('\n').findIndex((line) => new RegExp(`(^|[^.\\w])${handlerName(call)}\\s*[(=]`).test(line));
  return position < 0 ? undefined : position + 1;
}

function Toolbar(): ReactNode {
  const session = useSession();
  const { own, language } = useWords(OWN_WORDS);
  const { given } = useSetup();
  const { panel: words, exercises, paper } = own;
  const { selected, linked, attempt, startsFromGiven } = useWorkbench();
  const { sources } = usePrograms();
  const start = useStartLogs();
  const others = Object.keys({ ...sources, ...linked }).filter((id) => id.startsWith('link-') || copyOf(id) !== undefined);
  const titleOf = (id: string): string => {
    const copy = copyOf(id);
    if (copy !== undefined) return words.copy(copy.number, titleOf(copy.original));
    if (id === OWN) return words.myCode;
    if (id === PAPER) return paper.program;
    if (id === SNAPSHOT_PAPER) return paper.programWithSnapshots;
    if (isExercise(id)) return exercises[id].title;
    return ruleChangeOf(id)?.[language][0] ?? words.linkedCode(nameOfChange(sources[id] ?? linked[id] ?? '') || id.slice('link-'.length));
  };
  const option = (id: string) => (
    <option key={id} value={id}>
      {titleOf(id)}
    </option>
  );
  return (
    <Row className={styles.toolbar} data-density="roomy">
      <select aria-label={words.program} value={selected} onChange={({ target }) => openProgram(target.value)}>
        {[OWN, ...EXERCISE_IDS].map(option)}
        <optgroup label={paper.questions}>{[PAPER, SNAPSHOT_PAPER, ...RULE_CHANGES.map(({ id }) => id)].map(option)}</optgroup>
        {others.map(option)}
      </select>
      <Button onClick={() => void run(session, { given: start })}>{words.run}</Button>
      <CheckButton kind="strong" className={styles.check}>
        {attempt?.isBusy ? words.cancel : isPaperVariant(selected) ? paper.ask : words.check}
      </CheckButton>
      <Share />
      {!isPaperVariant(selected) && !isExercise(selected) && <SnapshotsOption />}
      {given !== undefined && isPaperVariant(selected) && (
        <label className={styles.option}>
          <input type="checkbox" checked={startsFromGiven} onChange={() => useWorkbench.setState({ startsFromGiven: !startsFromGiven })} />
          {paper.fromGiven}
        </label>
      )}
    </Row>
  );
}

/** Says what the selected program is. A changed rule stays in view, and its reason appears once the check has answered. */
function Task({ hasProblem }: { readonly hasProblem: boolean }): ReactNode {
  const { own, language } = useWords(OWN_WORDS);
  const { panel: words, exercises, paper } = own;
  const { selected: id, attempt } = useWorkbench();
  const [original, change] = [builtInSource(id), ruleChangeOf(id)?.[language]];
  if (attempt !== undefined && change === undefined) return null;
  if (id === OWN || copyOf(id) !== undefined) return !hasProblem && <Note>{words.begin}</Note>;
  if (original === undefined) return <p className={styles.status}>{words.linkedHint}</p>;
  const isAnswered = attempt?.hasPassed !== undefined && attempt.source === original;
  const about = isExercise(id) ? `${exercises[id].about} ${words.exerciseHint}` : (change?.[1] ?? paper.programHint);
  return (
    <p className={styles.status}>
      {about} {isAnswered && change?.[2]}{' '}
      <StartOver key={id} id={id} label={isExercise(id) ? words.startOver : paper.restore} original={original} />
    </p>
  );
}

/** One step before the mistake, it shows the call that is about to happen. */
function Step({ mistake }: { readonly mistake: Frame | undefined }): ReactNode {
  const { panel: words, paper } = useWords(OWN_WORDS).own;
  const current = useFrame();
  const nextStep = useSetup().algorithm === 'paper' ? paper.difference.next : words.nextStep;
  const frame = mistake?.number === current.number + 1 ? mistake : current;
  return (
    <OverStage className={styles.step} aria-label={words.handler} tabIndex={0}>
      <Box>
        <Note>{frame === current ? words.step(frame.number) : nextStep(frame.number)}</Note>
        <CallView frame={frame} />
      </Box>
    </OverStage>
  );
}
