/** The log of a real etcd that is open: it stays in the browser's memory until it is closed. */
import { create } from 'zustand';
import type { Source } from '#input';
import { inPieces } from '#ui/export/in-pieces.ts';
import { broughtFor, openTab } from '#ui/tabs.ts';
import { isSegment, type LogFile, type LogProblem, type RealLog, type RealRun, readRealLog, replaying } from '../core/index.ts';

/** How far the opening is. */
export interface Done {
  readonly of: 'bytes' | 'entries';
  readonly count: number;
}

interface Opened {
  /** Undefined: nothing is being opened. */
  readonly done: Done | undefined;
  readonly log: (RealLog & RealRun) | undefined;
  /** Why there is none. */
  readonly problem: LogProblem | undefined;
  /** The entry that a link led to; else the last one is shown. */
  readonly index: number | undefined;
}

const NOTHING: Opened = { done: undefined, log: undefined, problem: undefined, index: undefined };
const store = create<Opened>(() => NOTHING);

export const useOpenedLog = store;

/** Of the files that were opened last. */
let running = new AbortController();

export function closeLog(): void {
  running.abort();
  store.setState(NOTHING);
}

export async function openLog(files: readonly LogFile[], index?: number): Promise<void> {
  if (files.length === 0) return;
  closeLog();
  running = new AbortController();
  const { signal } = running;
  const tell = (of: Done['of']) => (count: number) => {
    if (!signal.aborted) store.setState({ done: { of, count } });
  };
  tell('bytes')(0);
  const opened = await read(files, tell, signal);
  if (!signal.aborted) store.setState({ ...opened, index });
}

async function read(files: readonly LogFile[], tell: (of: Done['of']) => (count: number) => void, stop: AbortSignal): Promise<Opened> {
  try {
    const log = await readRealLog(files, tell('bytes'));
    const { member, cluster, entries, commit, problem, states, parts } = log;
    if (entries.length === 0) return { ...NOTHING, problem };
    const run = await inPieces(replaying(log), tell('entries'), stop);
    return run === undefined ? NOTHING : { ...NOTHING, log: { member, cluster, entries, commit, problem, states, parts, ...run } };
  } catch {
    return { ...NOTHING, problem: { code: 'unreadable', file: '', offset: 0 } };
  }
}

/** Files that were dropped on the page, if a segment is among them. */
export async function takeFiles(sources: readonly Source[]): Promise<boolean> {
  const files = sources.flatMap((source) => ('blob' in source ? [source.blob as File] : []));
  if (!files.some(isSegment)) return false;
  openTab('etcd');
  void openLog(files);
  return true;
}

const link = broughtFor('etcd');
if (link !== null) void openLink(link);

async function openLink(text: string): Promise<void> {
  const { unlinked } = await import('./log-link.ts');
  const linked = unlinked(text);
  if (linked === undefined) store.setState({ ...NOTHING, problem: { code: 'bad-link', file: '', offset: 0 } });
  else await openLog([linked.file], linked.index);
}
