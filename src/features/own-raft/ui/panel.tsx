/** The Code screen: Run and Check, their result, the calls of the step, and the editor. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { navigate, setRouteParameters, useRoute } from '#page/route.ts';
import { RULE_CHANGES } from '#scenario';
import type { Frame } from '#sim';
import { Button } from '#ui/controls/button.tsx';
import { lazy } from '#ui/controls/loading/lazy.ts';
import { useWords } from '#ui/feature-text.ts';
import { ScreenAside, UpdateOffer } from '#ui/kit/screens.ts';
import { StoredWork } from '#ui/kit/stored-work.ts';
import { Throttled, useFrame, useSession, useSetup } from '#ui/session-context.tsx';
import { handlerName } from '#view/step';
import { ruleChangeOf } from '../core/paper/changes.ts';
import { nameOfChange, withoutName } from '../core/paper/diff.ts';
import { EXERCISE_IDS, isExercise } from '../exercises.ts';
import { OWN_WORDS } from '../text/index.ts';
import { isStall } from '../view/verdict-text.ts';
import { CallView } from './call-view.tsx';
import { Change } from './change.tsx';
import styles from './panel.module.css';
import { AttemptStatus, VerdictCard } from './report.tsx';
import { Share } from './share.tsx';
import { StartOver } from './start-over.tsx';
import { copyOf } from './stored-programs.ts';
import { useDifference, useMistake } from './use-mistake.ts';
import { useVerdict } from './use-verdict.ts';
import {
  builtInSource,
  cancel,
  check,
  followRun,
  isPaperVariant,
  OWN,
  PAPER,
  programs,
  run,
  SNAPSHOT_PAPER,
  select,
  showLine,
  sourceOfRun,
  usePrograms,
  useSelectedSource,
  useWorkbench,
} from './workbench.ts';

const Editor = lazy(async () => (await import('./editor.tsx')).Editor);

export function CodeScreen(): ReactNode {
  const { panel: words } = useWords(OWN_WORDS).own;
  const { exercise } = useRoute().parameters;
  const setup = useSetup();
  const { attempt, selected } = useWorkbench();
  const source = useSelectedSource();
  const verdict = useVerdict();
  const mistake = useMistake(verdict);
  const difference = useDifference();
  // The last step of a changed rule's run is a consequence, often in a handler that was not changed.
  const blamed = setup.algorithm === 'paper' ? difference?.frame : verdict && !isStall(verdict) ? mistake : undefined;
  useEffect(() => followRun(setup), [setup]);
  useProgramInRoute(exercise);
  const isEdited = attempt !== undefined && withoutName(attempt.source) !== withoutName(source);
  const isSourceOfRun = withoutName(sourceOfRun(setup) ?? '') === withoutName(source);
  const problem = mistake?.handled?.at(-1)?.problem;
  const thrownIn = isSourceOfRun && problem !== undefined && 'line' in problem ? problem.line : undefined;
  const faultyLine = attempt?.problem?.kind === 'source' && !isEdited ? attempt.problem.line : thrownIn;
  const line = blamed === undefined || sourceOfRun(setup) === undefined ? undefined : (thrownIn ?? handlerLine(source, blamed));
  // After a pass, the recorded failure is that of older code.
  const isOutdated = attempt?.hasPassed === true && setup.code?.recording !== undefined && sourceOfRun(setup) !== undefined;
  return (
    <ScreenAside label={words.name} className={styles.screen}>
      <Toolbar />
      {exercise !== undefined && !isKnown(exercise) && (
        <p className={styles.status} role="alert" data-tone="bad">
          {words.unknownExercise(exercise.slice(0, 40))} <UpdateOffer />
        </p>
      )}
      <Task />
      {isPaperVariant(selected) && <Change />}
      {programs.hasUnsaved() && (
        <p className={styles.status} role="alert" data-tone="bad">
          {words.notSaved}
        </p>
      )}
      <AttemptStatus isEdited={isEdited} />
      <div className={styles.result}>
        {verdict && mistake && !isOutdated && (
          <VerdictCard
            verdict={verdict}
            frame={mistake}
            difference={difference}
            onShowCode={line === undefined ? undefined : () => showLine(line)}
          />
        )}
        {(setup.code !== undefined || setup.algorithm !== undefined) && (
          <Throttled>
            <Step mistake={blamed} />
          </Throttled>
        )}
      </div>
      <div className={styles.code}>
        <Editor faultyLine={faultyLine} shownLine={isSourceOfRun && !isOutdated ? line : undefined} />
      </div>
      <Share />
      <StoredWork />
    </ScreenAside>
  );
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

function Toolbar() {
  const session = useSession();
  const text = useWords(OWN_WORDS);
  const { own, language } = text;
  const { given } = useSetup();
  const { panel: words, exercises, paper } = own;
  const { selected, linked, attempt, wantsSnapshots } = useWorkbench();
  const { sources } = usePrograms();
  const [startsFromGiven, setStartsFromGiven] = useState(false);
  const offered = isPaperVariant(selected) ? given : undefined;
  const start = startsFromGiven ? offered : undefined;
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
    <div className={styles.row}>
      <select aria-label={words.program} value={selected} onChange={({ target }) => openProgram(target.value)}>
        {[OWN, ...EXERCISE_IDS].map(option)}
        <optgroup label={paper.questions}>{[PAPER, SNAPSHOT_PAPER, ...RULE_CHANGES.map(({ id }) => id)].map(option)}</optgroup>
        {others.map(option)}
      </select>
      <Button onClick={() => void run(session, undefined, start)}>{words.run}</Button>
      <Button kind="strong" onClick={() => (attempt?.isBusy ? cancel() : void check(session, text, start))}>
        {attempt?.isBusy ? words.cancel : isPaperVariant(selected) ? paper.ask : words.check}
      </Button>
      {!isPaperVariant(selected) && !isExercise(selected) && (
        <label className={styles.row}>
          <input type="checkbox" checked={wantsSnapshots} onChange={() => useWorkbench.setState({ wantsSnapshots: !wantsSnapshots })} />
          {words.withSnapshots}
        </label>
      )}
      {offered !== undefined && (
        <label className={styles.row}>
          <input type="checkbox" checked={startsFromGiven} onChange={() => setStartsFromGiven(!startsFromGiven)} />
          {paper.fromGiven}
        </label>
      )}
    </div>
  );
}

/** Says what the selected program is. A changed rule stays in view, and its reason appears once the check has answered. */
function Task() {
  const { own, language } = useWords(OWN_WORDS);
  const { panel: words, exercises, paper } = own;
  const { selected: id, attempt } = useWorkbench();
  const { sources } = usePrograms();
  const [original, change] = [builtInSource(id), ruleChangeOf(id)?.[language]];
  if (id === OWN || copyOf(id) !== undefined || (attempt !== undefined && change === undefined)) return null;
  if (original === undefined) return <p className={styles.status}>{words.linkedHint}</p>;
  const isAnswered = attempt?.hasPassed !== undefined && attempt.source === original;
  const about = isExercise(id) ? `${exercises[id].about} ${words.exerciseHint}` : (change?.[1] ?? paper.programHint);
  return (
    <p className={styles.status}>
      {about} {isAnswered && change?.[2]}{' '}
      <StartOver label={isExercise(id) ? words.startOver : paper.restore} source={sources[id] ?? original} original={original} />
    </p>
  );
}

/** One step before the mistake, it shows the call that is about to happen. */
function Step({ mistake }: { readonly mistake: Frame | undefined }) {
  const session = useSession();
  const { panel: words, paper } = useWords(OWN_WORDS).own;
  const current = useFrame();
  const setup = useSetup();
  const { algorithm, code } = setup;
  const isRecorded = code?.recording !== undefined;
  const [repeated, setRepeated] = useState<typeof setup>();
  const repeat = async (): Promise<void> => {
    await run(session, session.scenario());
    if (session.setup() !== setup) setRepeated(session.setup());
  };
  const nextStep = algorithm === 'paper' ? paper.difference.next : words.nextStep;
  const frame = mistake?.number === current.number + 1 ? mistake : current;
  if (frame.number === 0 && code === undefined) return null;
  const calls = (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard.
    <section className={styles.step} aria-label={words.handler} tabIndex={0}>
      <p className={styles.status}>{frame === current ? words.step(frame.number) : nextStep(frame.number)}</p>
      <CallView frame={frame} />
      {isRecorded && (
        <div className={styles.row}>
          <Button onClick={() => void repeat()}>{words.repeat}</Button>
        </div>
      )}
      {repeated === setup && <p role="status">{words.repeated}</p>}
    </section>
  );
  if (setup.given === undefined || code !== undefined) return calls;
  // Until the editor's code runs from the given logs, the editor needs the space more.
  return (
    <details>
      <summary>{words.handler}</summary>
      {calls}
    </details>
  );
}
