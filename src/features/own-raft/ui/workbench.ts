/** The state of the panel: the user's programs, and what Run and Check have done. It outlives the panel, so a check continues behind other tabs. */

import { create } from 'zustand';
import { currentRoute } from '#page/route.ts';
import { useWorkStore, workStore } from '#page/work/store.ts';
import { possibilityOf, type Scenario } from '#scenario';
import type { Session } from '#session';
import { type ClusterSetup, DEFAULT_SETUP, type GivenLogs } from '#sim';
import { openRun } from '#ui/kit/run.ts';
import type { CheckFailure, CheckOptions, CheckProgress, CheckReport, Retry } from '../core/check/check.ts';
import { changeCheckOptions, changedSource, paperCluster, ruleChangeOf } from '../core/paper/changes.ts';
import { nameOfChange, withoutName } from '../core/paper/diff.ts';
import { hasSnapshots, PAPER_SOURCE, SNAPSHOT_SOURCE } from '../core/paper/source.ts';
import { recordedFrames } from '../core/recording.ts';
import { exerciseSource, isExercise } from '../exercises.ts';
import SKELETON from '../programs/skeleton-ts.txt?raw';
import { checkInSandbox, clusterForProgram, SandboxError, type SandboxFailure, sandboxedProgram } from '../sandbox/client.ts';
import { problemsOf } from '../view/checklist.ts';
import { firstDifference, noteOfChange, scenesOfChange } from '../view/difference.ts';
import type { OwnCatalogue } from '../view/verdict-text.ts';
import { copyOf, digestOf, type Programs, StoredPrograms, type StoredStage } from './stored-programs.ts';

export const OWN = 'own';
/** The built-in program of `algorithm: paper`, as a draft to change. */
export const PAPER = 'paper';
/** The same with snapshots. */
export const SNAPSHOT_PAPER = 'snapshots-paper';

/** The entries between two snapshots after a click on Run. */
const SNAPSHOT_EVERY = 5;

/** Returns the source with which a built-in program starts; undefined for the user's own and for code from a link. */
export function builtInSource(id: string | null): string | undefined {
  const change = ruleChangeOf(id);
  if (change !== undefined) return changedSource(change);
  if (id === SNAPSHOT_PAPER) return SNAPSHOT_SOURCE;
  return id === PAPER ? PAPER_SOURCE : isExercise(id) ? exerciseSource(id) : undefined;
}

/** Returns true for the paper's program and its variants, which are checked without the referee. */
export function isPaperVariant(id: string): boolean {
  return id === PAPER || id.endsWith(`-${PAPER}`) || ruleChangeOf(copyOf(id)?.original ?? id) !== undefined;
}

/** The progress and outcome of one click on Run or Check. */
export interface Attempt {
  /** The program, and its source at that click. */
  readonly id: string;
  readonly source: string;
  /** The cluster that was on the stage at that click. */
  readonly setup: ClusterSetup;
  readonly isBusy: boolean;
  readonly report?: CheckReport;
  readonly progress?: CheckProgress | undefined;
  readonly problem?: SandboxFailure;
  readonly hasPassed?: boolean;
  /** Present if the check started from given logs: whether the unchanged rules can reach them. */
  readonly givenLogs?: 'possible' | 'impossible' | 'unknown';
}

interface Workbench {
  /** The program that this tab's editor shows. */
  readonly selected: string;
  /** The code that links have brought, by id. */
  readonly linked: Readonly<Record<string, string>>;
  readonly attempt: Attempt | undefined;
  /** The selected program's last finished check. It stays on the checklist after a click on Run, unless the code cannot run. */
  readonly lastCheck: Attempt | undefined;
  /** The user has asked for snapshots, and so for the sixth stage. */
  readonly wantsSnapshots: boolean;
  /** The user wants a changed rule to start from the given logs on the stage. */
  readonly startsFromGiven: boolean;
  /** The line that the editor should move to; a new object for each request. */
  readonly target: { readonly line: number } | undefined;
}

export const programs = new StoredPrograms(workStore);

export const useWorkbench = create<Workbench>(() => ({
  selected: firstSelected(),
  linked: {},
  wantsSnapshots: false,
  startsFromGiven: false,
  attempt: undefined,
  lastCheck: undefined,
  target: undefined,
}));

/** The states that the search for a history of given logs may visit. It runs on the page's thread. */
const SEARCH_BUDGET = 5_000;

/** The program behind each run, with its source if this page has made the run. */
const programsOfRuns = new WeakMap<NonNullable<ClusterSetup['code']>, { readonly id: string; readonly source?: string }>();
/** By program and given logs. */
const retries = new Map<string, Retry>();
let cancelCheck: AbortController | undefined;

function firstSelected(): string {
  const { sources, selected } = programs.read();
  return builtInSource(selected) !== undefined || Object.hasOwn(sources, selected) ? selected : OWN;
}

/** Renders the component again when a program changes, in this tab or in another. */
export function usePrograms(): Programs {
  useWorkStore();
  return programs.read();
}

export function selectedSource({ selected, linked }: Pick<Workbench, 'selected' | 'linked'>): string {
  return programs.read().sources[selected] ?? linked[selected] ?? builtInSource(selected) ?? SKELETON;
}

export function useSelectedSource(): string {
  useWorkStore();
  return useWorkbench((state) => selectedSource(state));
}

/** Returns the stored results of the editor's source. A changed rule is checked differently, so it has none. */
export function useStoredStages(): readonly StoredStage[] | undefined {
  const source = useSelectedSource();
  return useWorkbench(({ selected }) => isPaperVariant(selected)) ? undefined : programs.checkOf(source);
}

export function edit(source: string): void {
  programs.edit(useWorkbench.getState().selected, source);
}

export function select(id: string): void {
  cancel();
  programs.select(id);
  useWorkbench.setState({ selected: id, attempt: undefined, lastCheck: undefined, target: undefined });
}

/** A changed rule has snapshots if its program does. A user's program has them on request. */
function usesSnapshots(id: string, source: string): boolean {
  return isPaperVariant(id) ? hasSnapshots(source) : !isExercise(id) && useWorkbench.getState().wantsSnapshots;
}

export function showLine(line: number): void {
  useWorkbench.setState({ target: { line } });
}

/** Returns the source that made a run, if this page knows it. */
export function sourceOfRun({ code }: ClusterSetup): string | undefined {
  return code && (code.source ?? programsOfRuns.get(code)?.source);
}

/** Whose code a run uses, as seen from the editor. `earlier` is the selected program before an edit, and `recorded` is unknown code. */
export type RunOrigin = 'builtIn' | 'editor' | 'earlier' | 'other' | 'recorded';

export function originOfRun(setup: ClusterSetup, selected: string, source: string): RunOrigin {
  if (setup.code === undefined) return 'builtIn';
  const ofRun = sourceOfRun(setup);
  if (ofRun !== undefined && withoutName(ofRun) === withoutName(source)) return 'editor';
  if ((programsOfRuns.get(setup.code)?.id ?? selected) !== selected) return 'other';
  return ofRun === undefined ? 'recorded' : 'earlier';
}

/** Shows what a newly opened link holds. Its code becomes a program of its own, so it replaces no draft, and it does not run. */
export function followRun({ algorithm, code }: ClusterSetup, requested: string | undefined): void {
  if (code === undefined || programsOfRuns.has(code)) return;
  // A recording without its source belongs to the program with which it opens.
  programsOfRuns.set(code, { id: requested ?? useWorkbench.getState().selected });
  const { source } = code;
  if (source !== undefined) {
    const id = `link-${digestOf(source).toString(36)}${algorithm === 'paper' ? `-${PAPER}` : ''}`;
    programsOfRuns.set(code, { id });
    cancel();
    useWorkbench.setState(({ linked }) => ({
      linked: { ...linked, [id]: source },
      selected: id,
      attempt: undefined,
      lastCheck: undefined,
    }));
  }
}

export function cancel(): void {
  cancelCheck?.abort();
}

/** Runs `work` as the current attempt. `update` has no effect once another attempt has begun. */
async function attempt(
  session: Session,
  work: (begun: Attempt, update: (changes: Partial<Attempt>) => void, signal: AbortSignal) => Promise<void>,
): Promise<void> {
  cancel();
  const controller = new AbortController();
  cancelCheck = controller;
  const state = useWorkbench.getState();
  const begun: Attempt = { id: state.selected, source: selectedSource(state), setup: session.setup(), isBusy: true };
  const update = (changes: Partial<Attempt>): void => {
    if (cancelCheck === controller) useWorkbench.setState(({ attempt: now }) => ({ attempt: now && { ...now, ...changes } }));
  };
  useWorkbench.setState({ attempt: begun });
  try {
    await work(begun, update, controller.signal);
  } catch (error) {
    const problem: SandboxFailure = error instanceof SandboxError ? error.failure : { kind: 'unavailable', text: String(error) };
    update({ problem });
    // The stages that earlier code has passed say nothing about code that cannot run.
    const cannotRun = problem.kind === 'source' || problem.kind === 'stuck';
    if (cannotRun && cancelCheck === controller) useWorkbench.setState({ lastCheck: undefined });
  }
  update({ isBusy: false, progress: undefined });
}

/** Work that ends after the user has left must not replace the run of another screen. */
function isCodeOpen(): boolean {
  const { screen, parameters } = currentRoute();
  return (parameters.from ?? screen) === 'code';
}

interface RunOptions {
  /** A run whose commands are repeated up to `step`, which by default is the step that is shown. */
  readonly recorded?: Scenario;
  readonly step?: number | undefined;
  /** The logs from which a changed rule starts. */
  readonly given?: GivenLogs | undefined;
}

/** Puts the selected program on three nodes and plays, or repeats a recorded run with it. */
export function run(session: Session, { recorded, step, given }: RunOptions): Promise<void> {
  return attempt(session, async ({ id, source }, _update, signal) => {
    const snapshots = usesSnapshots(id, source);
    const plain: ClusterSetup = isPaperVariant(id) ? paperCluster(given, snapshots) : { ...DEFAULT_SETUP, voters: 3, algorithm: 'own' };
    const fresh = snapshots ? { ...plain, snapshots, snapshotEvery: SNAPSHOT_EVERY } : plain;
    const [program, cluster] = await Promise.all([sandboxedProgram(source), clusterForProgram(source, recorded?.cluster ?? fresh, signal)]);
    if (signal.aborted || !isCodeOpen()) return;
    const scenario: Scenario = { version: 1, name: 'own-raft', seed: 1, acts: [], ...recorded, cluster };
    await session.openProgram(
      scenario,
      recorded === undefined ? cluster.voters : (step ?? session.store.getState().cursor),
      program,
      digestOf(source),
    );
    const { code } = session.setup();
    if (code?.digest !== digestOf(source)) return;
    programsOfRuns.set(code, { id, source });
    if (recorded === undefined) session.play();
  });
}

/** Runs the stages, and opens the finding that matters most. A changed rule may start from `given` logs. */
export function check(session: Session, text: OwnCatalogue, given?: GivenLogs): Promise<void> {
  return attempt(session, async (begun, update, signal) => {
    const { id, source } = begun;
    const snapshots = usesSnapshots(id, source);
    const options: CheckOptions = isPaperVariant(id)
      ? changeCheckOptions(id, given, snapshots)
      : { stages: snapshots ? [1, 2, 3, 4, 5, 6] : undefined };
    const start = `${id} ${snapshots} ${JSON.stringify(given)}`;
    const report = await checkInSandbox(
      source,
      { ...options, retry: retries.get(start) ?? options.retry },
      (progress) => update({ progress }),
      signal,
    );
    const { failure, faults } = report;
    update({ report, progress: undefined, hasPassed: failure === undefined });
    if (given !== undefined) update({ givenLogs: possibilityOf(given, SEARCH_BUDGET, 'paper').verdict });
    if (signal.aborted) return;
    useWorkbench.setState((state) => ({ lastCheck: state.attempt }));
    if (!isPaperVariant(id) && id in programs.read().sources) programs.recordCheck(source, report.stages);
    const fault = faults.at(-1);
    if (fault === undefined) retries.delete(start);
    else retries.set(start, fault.retry);
    const [problem] = problemsOf(report);
    if (problem === undefined && isExercise(id)) programs.markSolved(id);
    if (problem !== undefined && isCodeOpen()) await openFinding(session, text, begun, problem);
  });
}

/** The name of a changed rule to which its author has given none. */
export function defaultName({ own, language }: OwnCatalogue, id: string): string {
  return ruleChangeOf(copyOf(id)?.original ?? id)?.[language][0] ?? own.paper.changedRule;
}

/** Opens a finding one step before the mistake. The run of a changed rule has scenes, and opens before the change first acts. */
export async function openFinding(
  session: Session,
  text: OwnCatalogue,
  { id, source }: Attempt,
  { scenario, verdict }: CheckFailure,
): Promise<void> {
  if (scenario.cluster.code !== undefined) programsOfRuns.set(scenario.cluster.code, { id, source });
  if (!isPaperVariant(id)) return session.openScenario(scenario, Math.max(0, verdict.frame - 1));
  const frames = recordedFrames(scenario);
  const step = firstDifference(frames)?.frame.number ?? verdict.frame;
  const name = nameOfChange(source).trim() || defaultName(text, id);
  const prepared = builtInSource(id) === withoutName(source) ? ruleChangeOf(id)?.[text.language][1] : undefined;
  const opening = { name, note: prepared ?? noteOfChange(text, source) };
  await openRun(session, { ...scenario, name }, Math.max(0, step - 1), scenesOfChange(text, frames, verdict, opening));
}
