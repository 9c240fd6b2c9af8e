/** The logs that are open: read by a worker, of which the page gets the report and the lines that it quotes. */
import { create } from 'zustand';
import type { Input, InputFile, InputProblem, Source } from '#input';
import { Beside } from '#session';
import { broughtFor, openTab } from '#ui/tabs.ts';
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
  | { readonly code: 'no-fit' | 'bad-link' | 'stopped' }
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
  /** The report is in front of the page. */
  readonly isOpen: boolean;
  readonly observed: ObservedFrames | undefined;
  /** The moment that is looked at on the stage; undefined: the stage belongs to the simulator. */
  readonly moment: { readonly at: Micros; readonly line: Place | undefined } | undefined;
}

const NOTHING: Incident = {
  progress: undefined,
  problem: undefined,
  report: undefined,
  isLinked: false,
  shared: undefined,
  isOpen: false,
  observed: undefined,
  moment: undefined,
};
const store = create<Incident>(() => NOTHING);

export const useIncident = store;

let worker: Beside<LogsRequest, LogsReply> | undefined;
const quotes = new Map<number, (quote: Quote) => void>();
let asked = 0;

export function readSources(sources: readonly Source[]): void {
  if (sources.length > 0) begin({ type: 'read', sources, format: lineFormat() });
}

function begin(request: LogsRequest): void {
  close();
  store.setState({ progress: 0, isLinked: request.type === 'open' });
  worker = new Beside(() => new Worker(new URL('../core/logs-worker.ts', import.meta.url), { type: 'module' }), {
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
export function close(): void {
  worker?.end();
  worker = undefined;
  quotes.clear();
  store.setState(NOTHING);
}

export function showReport(isOpen: boolean): void {
  store.setState({ isOpen });
}

/** Shows the real cluster at that moment, in place of the run that is open; of several things at once, what that line says. */
export function showMoment(at: Micros, line?: Place): void {
  store.setState({ moment: { at, line }, isOpen: false });
  const { observed } = store.getState();
  const [first, last] = [observed?.frames[0], observed?.frames.at(-1)];
  const time = at - (observed?.begin ?? 0);
  const isHere = first !== undefined && last !== undefined && time >= first.time && time <= last.time;
  if (observed?.isWhole !== true && !isHere) worker?.ask({ type: 'frames', around: at });
}

export function leaveStage(): void {
  store.setState({ moment: undefined });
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
      store.setState({ shared: reply });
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
      else store.setState({ progress: undefined, report, isOpen: true });
      return false;
    }
  }
}

export function fail(problem: Problem): void {
  close();
  store.setState({ problem });
}

/** Opens files that were dropped on the page, if some begin as logs do. */
export async function takeFiles(sources: readonly Source[], input: Input): Promise<boolean> {
  if (!input.files.some(isLog)) return false;
  openTab('server-logs');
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
    reader.end().counts.some(({ understood, program }) => understood > 0 || program !== undefined) || /^.{0,40}\d\d:\d\d:\d\d/.test(head)
  );
}

const link = broughtFor('server-logs');
if (link !== null) begin({ type: 'open', link });
