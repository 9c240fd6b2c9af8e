/** The logs that are open: read by a worker, of which the page gets the report and the lines that it quotes. */

import { create } from 'zustand';
import type { Input, InputFile, InputProblem, Source } from '#input';
import { FILES_PARAMETER, keepFiles, keptFiles, newFilesId } from '#page/kept-files.ts';
import { currentRoute, navigate, type RouteParameters } from '#page/route.ts';
import { Beside } from '#session';
import {
  LogReader,
  type LogsReply,
  type LogsRequest,
  type Micros,
  type ObservedFrames,
  type Place,
  type Quote,
  type Report,
} from '../core/index.ts';
import { lineFormat } from './line-format.ts';

export type Problem =
  | { readonly code: 'no-fit' | 'bad-link' | 'later-version' | 'stopped' }
  | { readonly code: 'unreadable'; readonly cause: InputProblem }
  /** The files were read, but give no report. */
  | { readonly code: 'refused'; readonly report: Report };

type Shared = Extract<LogsReply, { readonly type: 'link' }>;

interface Incident {
  /** 0 to 1; undefined: nothing is being read. */
  readonly progress: number | undefined;
  readonly problem: Problem | undefined;
  readonly report: Report | undefined;
  /** It came by a link, without the lines. */
  readonly isLinked: boolean;
  readonly shared: Shared | undefined;
  /** The report's facts for the address: the link that it came by, or else one with neutral names. Undefined if they do not fit. */
  readonly link: string | undefined;
  readonly observed: ObservedFrames | undefined;
  /** Names the browser's copy of the files in the address. */
  readonly filesId: string | undefined;
  /** False if there is no such copy. */
  readonly isKept: boolean;
}

const NOTHING: Incident = {
  progress: undefined,
  problem: undefined,
  report: undefined,
  isLinked: false,
  shared: undefined,
  link: undefined,
  observed: undefined,
  filesId: undefined,
  isKept: true,
};
const store = create<Incident>(() => NOTHING);

export const useIncident = store;

let worker: Beside<LogsRequest, LogsReply> | undefined;
const quotes = new Map<number, (quote: Quote) => void>();
let asked = 0;
/** The worker's next link is the one for the address. */
let isAddressPending = false;
/** The files that are being read. The browser keeps a copy only if they give a report. */
let unkept: readonly Source[] | undefined;

export const LINK_PARAMETER = 'server-logs';

export function readSources(sources: readonly Source[]): void {
  if (sources.length === 0) return;
  const filesId = newFilesId();
  const replace = currentRoute().screen === 'log-analysis' && store.getState().report === undefined;
  begin({ type: 'read', sources, format: lineFormat() });
  store.setState({ filesId });
  unkept = sources;
  navigate({ screen: 'log-analysis', parameters: { [FILES_PARAMETER]: filesId } }, { replace });
}

/** Reads the browser's copy of files that were open earlier. Without a copy, it opens the facts that the address holds. */
export async function reopenFiles(filesId: string, link: string | undefined): Promise<void> {
  close();
  store.setState({ filesId, progress: 0 });
  const sources = await keptFiles<Source>(filesId);
  if (store.getState().filesId !== filesId) return;
  if (sources !== undefined) begin({ type: 'read', sources, format: lineFormat() });
  else if (link !== undefined) begin({ type: 'open', link });
  else close();
  store.setState({ filesId, link });
}

export function openLink(link: string): void {
  begin({ type: 'open', link });
  store.setState({ link });
}

/** Closes the report, and shows the way to open other logs. */
export function openOtherLogs(): void {
  close();
  navigate({ screen: 'log-analysis' });
}

/** Opens another screen of the open report. */
export function showScreen(screen: string, parameters: RouteParameters = {}): void {
  const { link, filesId } = store.getState();
  const report = { ...(filesId !== undefined && { [FILES_PARAMETER]: filesId }), ...(link !== undefined && { [LINK_PARAMETER]: link }) };
  const destination = { screen, parameters: { ...report, ...parameters } };
  navigate(destination, { replace: currentRoute().screen === screen });
}

function begin(request: LogsRequest): void {
  close();
  store.setState({ progress: 0, isLinked: request.type === 'open' });
  worker = new Beside(() => new Worker(new URL('../../../task-worker.ts', import.meta.url), { type: 'module', name: 'logs' }), {
    // Of a large file; whoever waits can cancel.
    patience: undefined,
    heard,
    failed: () => fail({ code: 'stopped' }),
  });
  worker.ask(request);
}

/** Asks for the link; it comes as `shared`. */
export function share(isNeutral: boolean): void {
  store.setState({ shared: undefined });
  worker?.ask({ type: 'share', isNeutral });
}

/** Also ends what is being read. */
function close(): void {
  worker?.end();
  worker = undefined;
  quotes.clear();
  unkept = undefined;
  store.setState(NOTHING);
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
  if (observed?.isWhole !== true && !isHere) worker?.ask({ type: 'frames', around: at });
}

/** The line, and so many around it. */
export function quote(place: Place, around: number): Promise<Quote> {
  asked += 1;
  const id = asked;
  return new Promise((resolve) => {
    quotes.set(id, resolve);
    worker?.ask({ type: 'quote', id, place, around });
  });
}

function heard(reply: LogsReply): boolean {
  switch (reply.type) {
    case 'progress':
      store.setState({ progress: reply.part });
      return true;
    case 'quote':
      quotes.get(reply.id)?.(reply.quote);
      quotes.delete(reply.id);
      return false;
    case 'frames':
      store.setState({ observed: reply.observed });
      return false;
    case 'link':
      store.setState(isAddressPending ? { link: reply.link } : { shared: reply });
      isAddressPending = false;
      return false;
    case 'problem':
      fail({ code: reply.problem });
      return false;
    case 'unreadable':
      fail({ code: 'unreadable', cause: reply.problem });
      return false;
    case 'report': {
      const { report } = reply;
      if (report.members.length === 0) fail({ code: 'refused', report });
      else showReport(report);
      return false;
    }
  }
}

function showReport(report: Report): void {
  isAddressPending = !store.getState().isLinked;
  // Addresses get copied and stay in the browser's history, so this link has neutral names.
  if (isAddressPending) worker?.ask({ type: 'share', isNeutral: true });
  store.setState({ progress: undefined, report });
  const { filesId } = store.getState();
  if (unkept === undefined || filesId === undefined) return;
  void keepFiles(filesId, unkept).then((isKept) => store.getState().filesId === filesId && store.setState({ isKept }));
}

export function fail(problem: Problem): void {
  const { filesId } = store.getState();
  close();
  store.setState({ problem, filesId });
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
