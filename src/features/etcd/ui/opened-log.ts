/** The opened files of a real etcd. A database stays on disk, and is read again for each page of keys. */

import { create } from 'zustand';
import { type Input, type Source, sourcesOfFiles } from '#input';
import { navigate } from '#page/route.ts';
import { isMemberFile, type OpenedSources, openSources, type Stage } from '../core/index.ts';
import { cancellable, type Problem, problemOf, spool } from './reading.ts';

interface Opened {
  /** Undefined: nothing is being opened. */
  readonly done: { readonly stage: Stage; readonly fraction: number } | undefined;
  readonly files: OpenedSources | undefined;
  /** Why there are none. */
  readonly problem: Problem | undefined;
  /** The entry that a link led to; else the last one is shown. */
  readonly index: number | undefined;
  /** The link's payload, if the files came from one. */
  readonly link: string | undefined;
}

const NOTHING: Opened = { done: undefined, files: undefined, problem: undefined, index: undefined, link: undefined };
const SCREEN = 'etcd-files';

const store = create<Opened>(() => NOTHING);

export const useOpenedLog = store;

/** Of the files that were opened last. */
let running = new AbortController();

export function closeLog(): void {
  running.abort();
  store.setState(NOTHING);
}

/** Closes the files, and shows the way to open others. */
export function leaveLog(): void {
  closeLog();
  navigate({ screen: SCREEN });
}

export async function openLog(sources: readonly Source[], index?: number, link?: string): Promise<void> {
  if (sources.length === 0) return;
  closeLog();
  store.setState({ link });
  if (link === undefined) navigate({ screen: SCREEN });
  running = new AbortController();
  const { signal } = running;
  const show = (stage: Stage, done: number, total: number) => store.setState({ done: { stage, fraction: done / total } });
  show('unpacking', 0, 1);
  const opened = await openSources(sources, { signal, spool, onProgress: cancellable(signal, show) }).then(
    (files) => ({ files }),
    (error: unknown) => ({ problem: problemOf(error) }),
  );
  if (!signal.aborted) store.setState({ ...NOTHING, ...opened, index, link });
}

/** Opens files that were dropped on the page, if a segment or a database is among them. */
export async function takeFiles(sources: readonly Source[], { files }: Input): Promise<boolean> {
  if (!files.some(isMemberFile)) return false;
  void openLog(sources);
  return true;
}

export async function openLink(text: string): Promise<void> {
  const { unlinked } = await import('./log-link.ts');
  const linked = unlinked(text);
  if (linked === undefined) store.setState({ ...NOTHING, problem: { code: 'bad-link', file: '', offset: 0 } });
  else await openLog(sourcesOfFiles([linked.file]), linked.index, text);
}
