/** The logs that are open: read by a worker, of which the page gets the report and the lines that it quotes. */

import { proxy, type Remote, wrap } from 'comlink';
import { create } from 'zustand';
import { type Input, type InputFile, mayHoldEtcdData, type Source } from '#input';
import { isExampleId } from '#page/example-files.ts';
import { FILES_PARAMETER, keepFiles, keptFiles, newFilesId } from '#page/kept-files.ts';
import { currentRoute, navigate, type RouteParameters } from '#page/route.ts';
import { startTaskWorker } from '#page/start-task-worker.ts';
import { PLAIN_TEXT, preference, type StoredValue } from '#page/storage.ts';
import {
  type Analysis,
  LogReader,
  type Micros,
  type ObservedFrames,
  type Place,
  type Problem,
  type Quote,
  type Report,
} from '../core/index.ts';
import { exampleLogs } from './example-logs.ts';

interface Incident {
  /** In percent, while files are being read. */
  readonly progress?: number | undefined;
  readonly problem?: Problem;
  readonly report?: Report;
  /** The report came from a link, which does not hold the lines. */
  readonly isLinked?: boolean;
  /** The report's facts for the address: the link that it came from, or else one with neutral names. Undefined if they do not fit. */
  readonly link?: string | undefined;
  readonly observed?: ObservedFrames | undefined;
  /** Names the browser's copy of the files in the address. */
  readonly filesId?: string | undefined;
  /** False if the browser could not keep that copy. */
  readonly isKept?: boolean;
}

const store = create<Incident>(() => ({}));

export const useIncident = store;
export const LINK_PARAMETER = 'server-logs';
const FORMAT_KEY = 'flotilla/line-format';
/** The user's format of lab log lines. */
export const lineFormat: StoredValue<string> = preference(FORMAT_KEY, PLAIN_TEXT, '');

/** The number of lines shown before and after a quoted one. */
const CONTEXT_LINES = 6;

let worker: Worker | undefined;
let analysis: Remote<Analysis> | undefined;
/** The places for the next pass over the files, and the result of the latest pass that was scheduled. */
let pending: { readonly places: Place[]; quotes?: Promise<readonly Quote[] | undefined> } = { places: [] };

/** Calls the worker. If the call fails, the report closes with an error. Once the report is closed, pending calls never settle. */
export async function ask<T>(call: (analysis: Remote<Analysis>) => Promise<T>): Promise<T | undefined> {
  return analysis && call(analysis).catch(() => void fail({ code: 'stopped' }));
}

/** Starts a new worker with files or a link. Returns whether they gave a report. */
async function load(source: readonly Source[] | string, address: Pick<Incident, 'filesId' | 'link'>): Promise<boolean> {
  const isLinked = typeof source === 'string';
  reset({ ...address, progress: 0, isLinked });
  try {
    const own = startTaskWorker('logs');
    for (const type of ['error', 'messageerror']) own.addEventListener(type, () => worker === own && fail({ code: 'stopped' }));
    [worker, analysis] = [own, wrap<Analysis>(own)];
    // Progress has its own channel, so it can arrive after the result.
    const onPercent = (progress: number): void => store.setState(({ report }) => (worker === own && !report ? { progress } : {}));
    const result = await (isLinked ? analysis.open(source) : analysis.read(source, lineFormat.get(), Date.now() * 1_000, proxy(onPercent)));
    if ('code' in result) fail(result);
    else store.setState({ progress: undefined, report: result });
  } catch {
    fail({ code: 'stopped' });
  }
  // Addresses get copied and stay in the browser's history, so this link has neutral names.
  if (!isLinked && !isExampleId(address.filesId)) void ask(async (remote) => store.setState({ link: (await remote.share(true))?.link }));
  return store.getState().report !== undefined;
}

export function readSources(sources: readonly Source[]): void {
  if (sources.length === 0) return;
  const filesId = newFilesId();
  const replace = currentRoute().screen === 'log-analysis' && store.getState().report === undefined;
  void load(sources, { filesId }).then(async (hasReport) => {
    // A bundle of logs may include a database, which must not stay in the browser.
    const isAllText = store.getState().report?.skipped.length === 0;
    const isKept = hasReport && (isAllText || !(await mayHoldEtcdData(sources))) && (await keepFiles(filesId, sources));
    if (store.getState().filesId === filesId) store.setState({ isKept });
  });
  navigate({ screen: 'log-analysis', parameters: { [FILES_PARAMETER]: filesId } }, { replace });
}

/** Reads an example, or the browser's copy of files that were open earlier. Without a copy, it opens the facts that the address holds. */
export async function reopen(filesId: string | undefined, link: string | undefined): Promise<void> {
  reset({ filesId, link, progress: 0 });
  const isExample = isExampleId(filesId);
  const filesOf = isExample ? exampleLogs : keptFiles<Source>;
  const source = (filesId === undefined ? undefined : await filesOf(filesId)) ?? link;
  if (store.getState().filesId !== filesId) return;
  if (source === undefined) reset({ filesId, ...(isExample && { problem: { code: 'no-example' } }) });
  else await load(source, { filesId, link });
}

/** Closes the report, and shows the way to open other logs. */
export function openOtherLogs(): void {
  reset({});
  navigate({ screen: 'log-analysis' });
}

/** Returns the parameters with which a route names a report. */
export function reportParameters({ link, filesId }: Incident): RouteParameters {
  return { ...(filesId !== undefined && { [FILES_PARAMETER]: filesId }), ...(link !== undefined && { [LINK_PARAMETER]: link }) };
}

/** Opens another screen of the open report. */
export function showScreen(screen: string, parameters: RouteParameters = {}): void {
  const destination = { screen, parameters: { ...reportParameters(store.getState()), ...parameters } };
  navigate(destination, { replace: currentRoute().screen === screen });
}

/** Ends the worker, and replaces the whole state. */
function reset(state: Incident): void {
  worker?.terminate();
  [worker, analysis, pending] = [undefined, undefined, { places: [] }];
  store.setState(state, true);
}

/** Shows the real cluster at that moment. `line` chooses among several events at the same time. */
export function showMoment(at: Micros, line?: Place): void {
  showScreen('incident', { at: `${Math.round(at)}`, ...(line && { line: lineName(line) }) });
}

/** A line of a file, as the route names it. */
export function lineName({ file, line }: Place): string {
  return `${file}.${line}`;
}

/** Fetches the frames around a moment, unless they are here. */
export function loadFrames(at: Micros): void {
  const { observed } = store.getState();
  const [first, last] = [observed?.frames[0], observed?.frames.at(-1)];
  const time = at - (observed?.begin ?? 0);
  const isHere = first !== undefined && last !== undefined && time >= first.time && time <= last.time;
  if (observed?.isWhole !== true && !isHere) void ask(async (remote) => store.setState({ observed: await remote.frames(at) }));
}

/** Quotes a line with its context. Requests that are made together, or during a pass over the files, share the next pass. */
export async function quote(place: Place): Promise<Quote | undefined> {
  const { places, quotes } = pending;
  const index = places.push(place) - 1;
  if (index === 0) pending.quotes = Promise.resolve(quotes).then(() => ask((remote) => remote.quotes(places.splice(0), CONTEXT_LINES)));
  return (await pending.quotes)?.[index];
}

export function fail(problem: Problem): void {
  reset({ problem, filesId: store.getState().filesId });
}

/** Opens files that were dropped on the page, if some begin as logs do. */
export async function takeFiles(sources: readonly Source[], input: Input): Promise<boolean> {
  if (!input.files.some(isLog)) return false;
  readSources(sources);
  return true;
}

/** A log of another Raft implementation counts too, so that it is refused by name. */
function isLog(file: InputFile): boolean {
  if (file.kind !== 'text' && file.kind !== 'json') return false;
  const reader = new LogReader(Date.now() * 1_000);
  const head = file.preview();
  reader.open('');
  reader.feed(head);
  // A system's log may begin with other programs.
  return (
    reader.end().counts.some(({ recognized, program }) => recognized > 0 || program !== undefined) || /^.{0,40}\d\d:\d\d:\d\d/.test(head)
  );
}
