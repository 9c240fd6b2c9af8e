/** Sources for the command line: paths of files and folders, pipes, and standard input. */
import {
  closeSync,
  createReadStream,
  mkdtempSync,
  openSync,
  readdirSync,
  readSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { INPUT_LIMITS, InputError, type InputLimits, unreadable } from './problem.ts';
import { byPath, isSystemName, type Sliceable, type Source } from './source.ts';

interface PathOptions {
  /** The stream that the path `-` reads. The default is the standard input of the process. */
  readonly stdin?: AsyncIterable<Uint8Array>;
  readonly limits?: Partial<InputLimits>;
}

/** The path of the source for `-`. */
export const STDIN_PATH = 'stdin';

/** A folder stands for all files below it, in the order of their paths. A path that cannot be read becomes a skipped file. */
export async function sourcesOfPaths(paths: readonly string[], options: PathOptions = {}): Promise<readonly Source[]> {
  const { files, unpackedBytes } = { ...INPUT_LIMITS, ...options.limits };
  const sources: (readonly Source[])[] = [];
  for (const path of paths) {
    try {
      const stats = path === '-' ? undefined : statSync(path);
      if (stats === undefined) sources.push([await spool(STDIN_PATH, options.stdin ?? process.stdin, unpackedBytes)]);
      else if (stats.isDirectory()) sources.push(sourcesBelow(path, files));
      else if (stats.isFile()) sources.push([{ path, blob: fileBlob(path, stats.size), isNamed: true }]);
      else sources.push([await spool(path, createReadStream(path), unpackedBytes)]);
    } catch (error) {
      if (error instanceof InputError) throw error;
      sources.push([{ path, cause: unreadable(error) }]);
    }
  }
  return sources.flat();
}

/** Follows symbolic links, as in `/var/log/containers`, but enters each folder once. */
function sourcesBelow(root: string, limit: number): readonly Source[] {
  const sources: Source[] = [];
  const visited = new Set<string>();
  const visit = (path: string, isSystem: boolean): readonly string[] => {
    const stats = isSystem ? undefined : statSync(path);
    if (stats === undefined) sources.push({ path, cause: { code: 'system' } });
    else if (stats.isFile()) sources.push({ path, blob: fileBlob(path, stats.size), isNamed: true });
    else if (!stats.isDirectory() || visited.has(realpathSync(path))) sources.push({ path, cause: { code: 'special' } });
    else {
      visited.add(realpathSync(path));
      return readdirSync(path).sort();
    }
    return [];
  };
  const queue = [{ path: root, isSystem: false }];
  for (const { path, isSystem } of queue) {
    try {
      for (const name of visit(path, isSystem)) queue.push({ path: join(path, name), isSystem: isSystemName(name) });
    } catch (error) {
      sources.push({ path, cause: unreadable(error) });
    }
    if (sources.length > limit) throw new InputError(root, { code: 'too-many', limit });
  }
  return sources.sort(byPath);
}

/** Opens the file for each read, so that a folder of any size needs one descriptor and nothing has to be closed. */
function fileBlob(path: string, size: number): Sliceable {
  return blobOf(size, (bytes, offset) => {
    const descriptor = openSync(path, 'r');
    try {
      return readSync(descriptor, bytes, 0, bytes.length, offset);
    } finally {
      closeSync(descriptor);
    }
  });
}

function blobOf(size: number, readInto: (bytes: Uint8Array, offset: number) => number): Sliceable {
  const read = async (from: number, to: number) => {
    const bytes = new Uint8Array(to - from);
    const count = readInto(bytes, from);
    return count === bytes.length ? bytes.buffer : bytes.buffer.slice(0, count);
  };
  return { size, slice: (from, to) => ({ arrayBuffer: () => read(from, to) }) };
}

/** Copies a pipe into a temporary file, so that it can be read again without being kept in memory. */
async function spool(path: string, pieces: AsyncIterable<Uint8Array>, limit: number): Promise<Source> {
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-'));
  const descriptor = openSync(join(folder, 'input'), 'w+', 0o600);
  try {
    // The open descriptor keeps the data until the process ends, however it ends.
    rmSync(folder, { recursive: true });
  } catch {
    // Some Windows file systems cannot remove the folder of an open file.
    process.once('exit', () => {
      closeSync(descriptor);
      rmSync(folder, { recursive: true, force: true });
    });
  }
  let size = 0;
  for await (const piece of pieces) {
    size += piece.length;
    if (size > limit) throw new InputError(path, { code: 'too-large', size: undefined, limit });
    writeFileSync(descriptor, piece);
  }
  return { path, blob: blobOf(size, (bytes, offset) => readSync(descriptor, bytes, 0, bytes.length, offset)), isNamed: true };
}
