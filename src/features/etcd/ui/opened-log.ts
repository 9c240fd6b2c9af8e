/** The opened files of a real etcd. A database stays on disk, and is read again for each page of keys. */

import { create } from 'zustand';
import { type Input, type Source, sourcesOfFiles } from '#input';
import { exampleId, isExampleId } from '#page/example-files.ts';
import { FILES_PARAMETER, newFilesId } from '#page/kept-files.ts';
import { currentRoute, navigate } from '#page/route.ts';
import { Part } from '#session';
import { isMemberFile, type OpenedSources, openSources, type Stage } from '../core/index.ts';
import { cancellable, type Problem, problemOf, spool } from './reading.ts';

interface Opened {
  /** Undefined: nothing is being opened. */
  readonly done: { readonly stage: Stage; readonly fraction: number } | undefined;
  readonly files: OpenedSources | undefined;
  /** Why there are none. */
  readonly problem: Problem | 'no-example' | 'not-kept' | undefined;
  /** The entry that a link led to; else the last one is shown. */
  readonly index: number | undefined;
  /** The link's payload, if the files came from one. */
  readonly link: string | undefined;
  /** Names the files in the address. */
  readonly filesId: string | undefined;
}

const NOTHING: Opened = {
  done: undefined,
  files: undefined,
  problem: undefined,
  index: undefined,
  link: undefined,
  filesId: undefined,
};
const SCREEN = 'etcd-files';
export const EXAMPLE_ID: string = exampleId('restored');

const store = create<Opened>(() => NOTHING);

export const useOpenedLog = store;

/** The files of this visit by their ids, for Back and Forward. They can hold secrets, so the browser stores no copy. */
const chosen = new Map<string, readonly Source[]>();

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
  if (link !== undefined) return read(sources, { index, link });
  const filesId = newFilesId();
  chosen.set(filesId, sources);
  const replace = currentRoute().screen === SCREEN && store.getState().files === undefined;
  const reading = read(sources, { index, filesId });
  navigate({ screen: SCREEN, parameters: { [FILES_PARAMETER]: filesId } }, { replace });
  await reading;
}

/** Reads the example, or files that were open earlier in this visit. */
export async function reopenFiles(filesId: string): Promise<void> {
  closeLog();
  store.setState({ filesId });
  const isExample = isExampleId(filesId);
  const sources = isExample ? await exampleFiles(filesId) : chosen.get(filesId);
  if (store.getState().filesId !== filesId) return;
  if (sources !== undefined) await read(sources, { filesId });
  else store.setState({ problem: isExample ? 'no-example' : 'not-kept' });
}

async function exampleFiles(filesId: string): Promise<readonly Source[] | undefined> {
  if (filesId !== EXAMPLE_ID) return undefined;
  const code = await import('./example-directory.ts').catch(() => undefined);
  return code?.exampleDirectory();
}

async function read(sources: readonly Source[], origin: Partial<Pick<Opened, 'index' | 'link' | 'filesId'>>): Promise<void> {
  closeLog();
  store.setState(origin);
  running = new AbortController();
  const { signal } = running;
  const show = (stage: Stage, done: number, total: number) => store.setState({ done: { stage, fraction: done / total } });
  show('unpacking', 0, 1);
  const opened = await openSources(sources, { signal, spool, onProgress: cancellable(signal, show) }).then(
    (files) => ({ files }),
    (error: unknown) => ({ problem: problemOf(error) }),
  );
  if (!signal.aborted) store.setState({ ...NOTHING, ...opened, ...origin });
}

/** Opens files that were dropped on the page, if a segment or a database is among them. */
export async function takeFiles(sources: readonly Source[], { files }: Input): Promise<boolean> {
  if (!files.some(isMemberFile)) return false;
  void openLog(sources);
  return true;
}

const LINK_CODEC = new Part(() => import('./log-link.ts'));

export async function openLink(text: string): Promise<void> {
  const { unlinked } = await LINK_CODEC.fetch();
  const linked = unlinked(text);
  if (linked === undefined) store.setState({ ...NOTHING, problem: { code: 'bad-link', file: '', offset: 0 } });
  else await openLog(sourcesOfFiles([linked.file]), linked.index, text);
}
