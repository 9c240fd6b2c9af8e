/** Opens a member's files as users bring them: single files, a folder or an archive. */
import { InputError, type InputFile, type InputOptions, type InputProblem, openInput, type Source } from '#input';
import { FileError, type ReadableFile } from './files.ts';
import { isSegment } from './log.ts';
import { type MemberFiles, openMemberFiles, type Stage } from './member-files.ts';

interface SourceOptions extends Pick<InputOptions, 'signal'> {
  /** Awaited between pieces of work. */
  readonly onProgress?: (stage: Stage, done: number, total: number) => void | Promise<void>;
  /** Stores unpacked bytes outside the heap. A compressed database needs it, since it is not read in order. */
  readonly spool: (pieces: AsyncIterable<Uint8Array>) => Promise<Source>;
}

export interface OpenedSources extends MemberFiles {
  /** Files that could not be read or unpacked. */
  readonly inputProblems: readonly InputProblem[];
  /** The names of files that were not needed. */
  readonly unused: readonly string[];
}

const FIRST_SEGMENT = '0000000000000000-0000000000000000.wal';

export function isMemberFile(file: InputFile): boolean {
  return file.kind === 'bbolt' || file.kind === 'wal' || isSegment(file);
}

/** Throws a FileError or an InputError if nothing can be shown. */
export async function openSources(sources: readonly Source[], { onProgress, spool, ...options }: SourceOptions): Promise<OpenedSources> {
  let isUnpacking = true;
  const { files, skipped } = await openInput(sources, {
    ...options,
    // If the callback rejects, the signal cancels the read.
    onProgress: ({ done, total }) => void (isUnpacking && Promise.resolve(onProgress?.('unpacking', done, total)).catch(() => {})),
  });
  const inputProblems = skipped.filter(({ code }) => code !== 'system');
  const logs = files.filter(({ kind }) => kind === 'wal');
  const renamed = logs.length === 1 && !files.some(isSegment) ? logs[0] : undefined;
  const readable = new Map<InputFile, ReadableFile>();
  for (const file of files) {
    if (file === renamed) readable.set(file, { ...(await segmentOf(file, spool)), name: FIRST_SEGMENT });
    else if (isSegment(file)) readable.set(file, await segmentOf(file, spool));
    else if (file.kind === 'bbolt' || file.name === 'db') readable.set(file, await randomAccessTo(file, spool));
  }
  isUnpacking = false;
  const opened = await openMemberFiles([...readable.values()], onProgress).catch((error: unknown) => {
    const [cause] = inputProblems;
    throw cause !== undefined && error instanceof FileError && error.problem.code === 'no-segment'
      ? new InputError(cause.path, cause)
      : error;
  });
  const isUsed = (file: ReadableFile | undefined) => file !== undefined && !opened.skipped.includes(file);
  return { ...opened, inputProblems, unused: files.filter((file) => !isUsed(readable.get(file))).map(({ name }) => name) };
}

async function randomAccessTo(file: InputFile, spool: SourceOptions['spool']): Promise<ReadableFile> {
  if (!file.isCompressed) return exactly(file, await file.randomAccess());
  const source = await spool(file.bytes());
  if ('cause' in source) throw new InputError(file.path, source.cause);
  const { blob } = source;
  return exactly(file, {
    size: blob.size,
    read: async (offset, length) => new Uint8Array(await blob.slice(offset, offset + length).arrayBuffer()),
  });
}

/** A segment is read in order, so a compressed one is unpacked as it is read. */
async function segmentOf(file: InputFile, spool: SourceOptions['spool']): Promise<ReadableFile> {
  if (!file.isCompressed || file.size === undefined) return randomAccessTo(file, spool);
  const read = async (offset: number, length: number) => {
    const bytes = new Uint8Array(length);
    let filled = 0;
    for await (const piece of file.bytes({ from: offset })) {
      bytes.set(piece.subarray(0, length - filled), filled);
      filled += piece.length;
      if (filled >= length) break;
    }
    return bytes.subarray(0, filled);
  };
  return exactly(file, { size: file.size, read });
}

/** Reports a file that shrank after it was opened, as that of a running member can. */
function exactly({ name }: InputFile, access: Omit<ReadableFile, 'name'>): ReadableFile {
  const read = async (offset: number, length: number) => {
    const bytes = await access.read(offset, length);
    if (bytes.length < length) throw new FileError('truncated', name, offset + bytes.length);
    return bytes;
  };
  return { name, size: access.size, read };
}
