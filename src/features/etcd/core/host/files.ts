/**
 * The files of an etcd machine, on its simulated disk. Writes are durable at once. Directories exist only through the files in them.
 *
 * The node reads its log from the root of the disk, so one data directory at a time is mounted there. All other files are under `files/`.
 */
import { latin1Bytes, latin1Text } from '#common';
import type { Disk } from '#wal';
import { bytesOfText, textOfBytes } from '../bytes.ts';

const ROOT = 'files';
/** Holds the name of the mounted data directory. */
const MOUNT = 'host/mount';
/** The folders of a data directory. `info` has what etcd keeps in the `meta` bucket of its database. */
const DATA_FOLDERS = ['wal', 'snap', 'newest', 'info'];

/** The message is the reason, as `strerror` gives it. */
export class FileError extends Error {}

/** Removes `~/`, `.` and doubled slashes, and resolves `..`. The working directory is the empty path. */
export function normalPath(path: string): string {
  const parts: string[] = [];
  for (const part of path.replace(/^~(?=\/|$)/, '.').split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return (path.startsWith('/') ? '/' : '') + parts.join('/');
}

export function readJson<T>(disk: Disk, path: string): T | undefined {
  const file = disk.read(path);
  return file && (JSON.parse(textOfBytes(latin1Text(file.buffer.subarray(0, file.used)))) as T);
}

/** Settings and metadata are small, and are written even if the disk is full. */
export function writeJson(disk: Disk, path: string, value: unknown): void {
  const { capacity } = disk;
  disk.capacity = Number.MAX_SAFE_INTEGER;
  disk.put(path, latin1Bytes(bytesOfText(JSON.stringify(value))));
  disk.capacity = capacity;
}

export class Files {
  private readonly disk: Disk;
  private readonly isRunning: () => boolean;

  /** `isRunning` tells whether a process uses the mounted data directory. */
  constructor(disk: Disk, isRunning: () => boolean) {
    this.disk = disk;
    this.isRunning = isRunning;
  }

  get mounted(): string | undefined {
    return readJson<string>(this.disk, MOUNT);
  }

  kindOf(path: string): 'file' | 'directory' | undefined {
    const name = normalPath(path);
    if (this.all().has(name)) return 'file';
    return name === '' || name === '/' || this.under(name).length > 0 ? 'directory' : undefined;
  }

  /** The names in a directory, sorted. */
  list(path: string): readonly string[] {
    const name = normalPath(path);
    const names = this.under(name).map(([file]) => file.slice(prefixOf(name).length).split('/')[0] ?? '');
    return [...new Set(names)].filter((each) => each !== '').sort();
  }

  read(path: string): Uint8Array {
    const file = this.disk.read(this.all().get(normalPath(path)) ?? '');
    if (file === undefined) throw new FileError(this.kindOf(path) === undefined ? 'No such file or directory' : 'Is a directory');
    const bytes = new Uint8Array(file.size);
    bytes.set(file.buffer.subarray(0, file.used));
    return bytes;
  }

  /** Creates missing parent directories. */
  write(path: string, bytes: Uint8Array): void {
    const name = normalPath(path);
    if (this.kindOf(name) === 'directory') throw new FileError('Is a directory');
    this.checkTarget(name);
    if (!this.disk.put(`${ROOT}/${name}`, bytes)) throw new FileError('No space left on device');
  }

  /** Removes a file, or a directory with everything in it. */
  remove(path: string): void {
    for (const [, stored] of this.release(normalPath(path))) this.disk.lose(stored);
  }

  rename(from: string, to: string): void {
    const [source, target] = [normalPath(from), normalPath(to)];
    if (isWithin(target, source)) throw new FileError('Invalid argument');
    const taken = this.kindOf(target);
    if (taken === 'directory' || (taken === 'file' && this.kindOf(source) === 'directory')) throw new FileError('File exists');
    this.checkTarget(target);
    for (const [name, stored] of this.release(source)) this.disk.move(stored, `${ROOT}/${target}${name.slice(source.length)}`);
  }

  /** Copies a directory with everything in it. */
  copy(from: string, to: string): void {
    const [source, target] = [normalPath(from), normalPath(to)];
    if (isWithin(target, source)) throw new FileError('Invalid argument');
    if (this.kindOf(target) !== undefined) throw new FileError('File exists');
    if (isInDataDirectory(source)) throw new FileError(WHOLE_DIRECTORY);
    this.checkTarget(target);
    try {
      for (const [name] of this.under(source)) this.write(target + name.slice(source.length), this.read(name));
    } catch (error) {
      this.remove(target);
      throw error;
    }
  }

  /** Where a file of a data directory, such as `info/member`, is on the disk. */
  storedPath(directory: string, file: string): string {
    // A disk that was loaded from outside has a log but no mount.
    return (this.mounted ?? directory) === directory && this.hasRootData() ? file : `${ROOT}/${directory}/member/${file}`;
  }

  hasLog(directory: string): boolean {
    return this.disk.list(this.storedPath(directory, 'wal')).length > 0;
  }

  /** Writes the files of `source` as a new data directory. */
  createDataDirectory(directory: string, source: Disk): void {
    this.checkTarget(directory);
    try {
      for (const path of dataPaths(source, '')) {
        const file = source.read(path);
        if (file !== undefined) this.write(`${directory}/member/${path}`, file.buffer.subarray(0, file.used));
      }
    } catch (error) {
      this.remove(directory);
      throw error;
    }
  }

  /** No process may be running. */
  mount(directory: string): void {
    if (this.mounted === directory) return;
    this.unmount();
    const prefix = `${ROOT}/${directory}/member/`;
    for (const path of dataPaths(this.disk, prefix)) this.disk.move(prefix + path, path);
    writeJson(this.disk, MOUNT, directory);
  }

  private hasRootData(): boolean {
    return dataPaths(this.disk, '').length > 0;
  }

  private unmount(): void {
    const { mounted } = this;
    if (mounted === undefined) return;
    for (const path of dataPaths(this.disk, '')) this.disk.move(path, `${ROOT}/${mounted}/member/${path}`);
    this.disk.lose(MOUNT);
  }

  /** Returns the files at or under `name`, after unmounting the data directory if they include it. */
  private release(name: string): readonly (readonly [string, string])[] {
    if (isInDataDirectory(name)) throw new FileError(WHOLE_DIRECTORY);
    const { mounted } = this;
    if (mounted !== undefined && isWithin(`${mounted}/member`, name)) {
      if (this.isRunning()) throw new FileError('etcd is using this data directory; stop it first with "pkill etcd"');
      this.unmount();
    }
    return [...this.all()].filter(([file]) => isWithin(file, name));
  }

  private checkTarget(name: string): void {
    const { mounted } = this;
    if (mounted !== undefined && isWithin(name, `${mounted}/member`)) throw new FileError(WHOLE_DIRECTORY);
    if ([...this.all().keys()].some((file) => name.startsWith(`${file}/`))) throw new FileError('Not a directory');
  }

  private under(directory: string): readonly (readonly [string, string])[] {
    return [...this.all()].filter(([file]) => file.startsWith(prefixOf(directory)));
  }

  /** Maps the path of every file to its path on the disk. The simulator's own metadata is included. */
  private all(): ReadonlyMap<string, string> {
    const { mounted, disk } = this;
    const plain = disk.list(ROOT).map((name) => [name, `${ROOT}/${name}`] as const);
    const data = mounted === undefined ? [] : dataPaths(disk, '').map((path) => [`${mounted}/member/${path}`, path] as const);
    return new Map([...plain, ...data]);
  }
}

const WHOLE_DIRECTORY = 'a data directory can only be changed as a whole in this simulator';

function isInDataDirectory(name: string): boolean {
  return new RegExp(`/member/(${DATA_FOLDERS.join('|')})(/|$)`).test(name);
}

function prefixOf(directory: string): string {
  return directory === '' || directory === '/' ? directory : `${directory}/`;
}

function isWithin(path: string, directory: string): boolean {
  return path === directory || path.startsWith(prefixOf(directory));
}

function dataPaths(disk: Disk, prefix: string): readonly string[] {
  return DATA_FOLDERS.flatMap((folder) => disk.list(prefix + folder).map((name) => `${folder}/${name}`));
}
