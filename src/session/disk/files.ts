/** A node's directory out of the page and into it: what a person downloads, and what becomes of the files that they pick. */
import { InputError, type InputFile, type InputProblem, openInput, type Source } from '#input';
import { type DirectoryFile, type PortableFile, packFile } from '#node';
import type { NodeId } from '#raft';
import { DISK_FILE, LIMITS, loadedBytes } from '#sim';
import { writeTar } from './tar.ts';

export interface PickedFile {
  /** With its folders, as far as the browser tells them. */
  readonly path: string;
  readonly blob: Blob;
}

/** Why the picked files are no disk; `detail`: the file's name, or nothing. */
export interface DiskProblem {
  readonly code: /** Not one of them is a segment of a log. */
    | 'no-log'
    | 'too-many'
    /** The same name twice: the directories of two members. */
    | 'twice'
    /** A path that leads out of its folder. */
    | 'bad-path'
    | 'file-too-large'
    /** All together, with the zeros at their ends. */
    | 'all-too-large'
    /** More than a scenario can carry, preallocated zeros not counted. */
    | 'too-much'
    /** It is named like an archive, but is none. */
    | 'bad-archive'
    /** `cause` says why. */
    | 'unreadable';
  readonly detail: string;
  readonly cause?: InputProblem;
}

type DiskRead =
  | {
      readonly ok: true;
      readonly files: readonly PortableFile[];
      /** Files that are no part of a log or a snapshot: `db`, temporary and set-aside ones. */
      readonly leftOut: number;
      /** Their paths. */
      readonly skipped: readonly string[];
    }
  | { readonly ok: false; readonly problem: DiskProblem };

/** One archive, laid out as etcd's data directory: what its own tools can read. */
export function diskArchive(node: NodeId, files: readonly DirectoryFile[]): { readonly name: string; readonly blob: Blob } {
  const name = `node-${node}`;
  return { name: `${name}.tar`, blob: writeTar(files.map(({ path, bytes }) => ({ path: `${name}/member/${path}`, bytes }))) };
}

/** Reads the segments and snapshots of a directory, of a part of one, or of an archive. */
export async function readDisk(sources: readonly Source[] | Promise<readonly Source[]>): Promise<DiskRead> {
  try {
    const { files, skipped } = await openInput(await sources);
    // An unreadable file may be a segment, and a log without one would look like data loss.
    const cause = skipped.find(({ code }) => code !== 'system' && code !== 'special');
    if (cause !== undefined) throw new InputError(cause.path, cause);
    const [only] = files;
    if (files.length === 1 && only !== undefined && /\.(tar|tgz|gz|zip)$/i.test(only.name)) return problem('bad-archive', only.name);
    return await readFiles(files, skipped);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { ok: false, problem: { code: 'unreadable', detail: '', cause: error.problem } };
  }
}

async function readFiles(picked: readonly InputFile[], ignored: readonly InputProblem[]): Promise<DiskRead> {
  const outside = picked.find(({ path }) => path.split(/[\\/]/).includes('..'));
  if (outside !== undefined) return problem('bad-path', outside.name);
  const wanted = new Map<string, { readonly file: InputFile; readonly size: number }>();
  for (const file of picked) {
    const path = placeOf(file.name);
    if (path === undefined) continue;
    if (wanted.has(path)) return problem('twice', file.name);
    const size = file.size ?? (await file.randomAccess()).size;
    if (size > LIMITS.diskFileBytes) return problem('file-too-large', file.name);
    wanted.set(path, { file, size });
  }
  if (![...wanted.keys()].some((path) => path.startsWith('wal/'))) return problem('no-log', '');
  if (wanted.size > LIMITS.diskFiles) return problem('too-many', `${wanted.size}`);
  if ([...wanted.values()].reduce((sum, { size }) => sum + size, 0) > LIMITS.diskFilesBytes) return problem('all-too-large', '');
  const files: PortableFile[] = [];
  for (const [path, { file, size }] of wanted) {
    const bytes = new Uint8Array(size);
    let offset = 0;
    for await (const piece of file.bytes()) {
      bytes.set(piece, offset);
      offset += piece.length;
    }
    files.push(packFile({ path, bytes }));
    if (loadedBytes(...files) > LIMITS.loadedBytes) return problem('too-much', '');
  }
  const skipped = [...picked.filter(({ name }) => placeOf(name) === undefined), ...ignored].map(({ path }) => path);
  return { ok: true, files: files.sort((a, b) => (a.path < b.path ? -1 : 1)), leftOut: skipped.length, skipped };
}

/** Where a file of that name stands in a member's directory; undefined: it is no segment and no snapshot. */
function placeOf(name: string): string | undefined {
  return [`wal/${name}`, `snap/${name}`].find((path) => DISK_FILE.test(path));
}

function problem(code: DiskProblem['code'], detail: string): DiskRead {
  return { ok: false, problem: { code, detail } };
}
