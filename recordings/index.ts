/** Locates the recordings that conformance tests replay. README.md in this folder describes each set. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

/** The sets in this folder. Each is a folder or a `.tar.gz` archive of that name. */
export const RECORDING_SETS = [
  'raft-generated',
  'raft-extended',
  'golden-wal',
  'etcd-stories',
  'etcd-random',
  'etcdctl',
  'incidents',
  'staged',
] as const;
export type RecordingSet = (typeof RECORDING_SETS)[number];

/** The environment variable that names the optional folder of files written by others. */
export const EXTERNAL_VARIABLE = 'FLOTILLA_EXTERNAL_DATA';

/** For each part of the external folder: where it is, and the names of its subfolders. */
const EXTERNAL_PARTS = {
  transcripts: { path: 'raft/transcripts', names: /^(?:interaction|confchange|quorum)$/ },
  logForms: { path: 'review/logs', names: /^(?:\d\d-|more$)/ },
  incidents: { path: 'logs', names: /^(?:field|lab)-/ },
  figure16: { path: 'findings/experiments', names: /^data$/ },
} as const;
export type ExternalPart = keyof typeof EXTERNAL_PARTS;

export interface Transcript {
  /** The folder's name and the file's name, such as `etcdctl/lock.txt`. */
  readonly name: string;
  readonly text: string;
}

/** Searches upwards, because `scripts/run.mjs` runs a bundled copy of this module from another folder. */
function findRoot(folder: string): string {
  if (existsSync(join(folder, 'recordings', 'README.md'))) return folder;
  if (dirname(folder) === folder) throw new Error(`No recordings folder above ${import.meta.dirname}.`);
  return findRoot(dirname(folder));
}

const ROOT = findRoot(import.meta.dirname);

/** Returns the folder that holds a set. An archive is unpacked on first use; callers must not change the files. */
export function recordingFolder(set: RecordingSet): string {
  const plain = join(ROOT, 'recordings', set);
  const archive = `${plain}.tar.gz`;
  if (existsSync(archive) && existsSync(plain)) throw new Error(`Both ${plain} and its archive exist. Pack the folder and remove it.`);
  if (existsSync(archive)) return join(unpack(readFileSync(archive)), set);
  if (existsSync(plain)) return plain;
  throw new Error(`The recordings are missing: neither ${plain} nor ${archive} exists.`);
}

/** Unpacks into a cache folder named by the archive's hash. The folder appears atomically, so parallel test files can share it. */
function unpack(archive: Buffer): string {
  const cache = join(ROOT, 'node_modules', '.cache', 'flotilla-recordings');
  const folder = join(cache, createHash('sha256').update(archive).digest('hex').slice(0, 16));
  if (existsSync(folder)) return folder;
  mkdirSync(cache, { recursive: true });
  const partial = mkdtempSync(join(cache, 'partial-'));
  try {
    execFileSync('tar', ['-xzmf', '-'], { cwd: partial, input: archive, stdio: 'pipe' });
    renameSync(partial, folder);
  } catch (error) {
    // The rename fails when another process has finished first.
    if (!existsSync(folder)) throw error;
  } finally {
    rmSync(partial, { recursive: true, force: true });
  }
  return folder;
}

/**
 * Returns the subfolders of one part of the external data, or none if the variable is unset or the folder has only the other part.
 * A relative path starts at the repository's root. Throws if the variable names a folder that has neither part.
 */
export function externalFolders(part: ExternalPart, named: string = process.env[EXTERNAL_VARIABLE] ?? ''): readonly string[] {
  if (named === '') return [];
  const subfolders = ({ path, names }: (typeof EXTERNAL_PARTS)[ExternalPart]): string[] => {
    const folder = resolve(ROOT, named, path);
    const found = existsSync(folder) ? readdirSync(folder).filter((name) => names.test(name)) : [];
    return found.sort().map((name) => join(folder, name));
  };
  if (Object.values(EXTERNAL_PARTS).every((each) => subfolders(each).length === 0)) {
    throw new Error(
      `${EXTERNAL_VARIABLE} is ${named}, which has neither raft/transcripts/{interaction,confchange,quorum} nor logs/{field,lab}-*. ` +
        'Correct it or unset it; see recordings/README.md.',
    );
  }
  return subfolders(EXTERNAL_PARTS[part]);
}

/** Reads the `.txt` files of a folder, sorted by name. */
export function transcriptsIn(folder: string): readonly Transcript[] {
  const names = readdirSync(folder).filter((name) => name.endsWith('.txt'));
  return names.sort().map((name) => ({ name: `${basename(folder)}/${name}`, text: readFileSync(join(folder, name), 'utf8') }));
}
